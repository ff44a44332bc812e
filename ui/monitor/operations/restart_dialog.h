#pragma once

#include "ui/monitor/operations/operation_dialog.h"

class QCheckBox;
class QComboBox;

namespace howdah::ui {

class WhenField;

/// Restarting PostgreSQL on one member, now or at a time; or on several, one after another. On request only where it waits for one.
class RestartDialog final : public OperationDialog {
    Q_OBJECT

public:
    /// Starts with a rolling restart if `member` is empty, or if it and others have a pending restart.
    RestartDialog(Workspace &workspace, const QString &member, QWidget *parent = nullptr);

private:
    void describe(OperationPreview &preview) override;
    void update();

    QString member_;
    QComboBox *which_;
    WhenField *when_;
    QCheckBox *onlyPending_;
    QCheckBox *inPlace_;
    QCheckBox *anyway_;
};

} // namespace howdah::ui
