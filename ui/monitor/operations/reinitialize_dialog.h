#pragma once

#include "ui/monitor/operations/operation_dialog.h"

class QComboBox;

namespace howdah::ui {

/// Copying a replica anew: beside its old data or over them, from where the cluster is configured to or from the leader.
class ReinitializeDialog final : public OperationDialog {
    Q_OBJECT

public:
    ReinitializeDialog(Workspace &workspace, const QString &member, QWidget *parent = nullptr);

private:
    void update();

    QString member_;
    QComboBox *old_;
    QComboBox *from_;
};

} // namespace howdah::ui
