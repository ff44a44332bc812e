#pragma once

#include "ui/document/workspace.h"

#include <QWidget>

namespace howdah::ui {

/// Opens the dialogs of the recovery kit, and compares the secrets with the kit after a project is opened or deployed.
class KitFlow final : public QObject {
    Q_OBJECT

public:
    KitFlow(Workspace &workspace, QWidget *window);

    void save();
    /// The end of the wizard: as save(), unless this computer knows a kit of the project.
    void saveFirst();
    void open();

Q_SIGNALS:
    void created(const QString &projectFile, bool isRebuild);

private:
    void check();

    Workspace &workspace_;
    QWidget *window_;
    bool due_ = false; ///< the check waits for the secrets
    Background work_;  // last: its thread ends first
};

} // namespace howdah::ui
