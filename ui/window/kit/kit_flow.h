#pragma once

#include "ui/document/workspace.h"

#include <QPointer>
#include <QWidget>

namespace howdah::ui {

class NoticeArea;

/// Opens the dialogs of the recovery kit, and shows a reminder if the kit is out of date after a project is opened or deployed.
class KitFlow final : public QObject {
    Q_OBJECT

public:
    KitFlow(Workspace &workspace, NoticeArea &notices, QWidget *window);

    void save();
    void open();

Q_SIGNALS:
    void created(const QString &projectFile, bool isRebuild);
    void checked(bool isMissing); ///< this computer has saved or opened no kit of the project

private:
    void check();
    void remind(const QString &text);

    Workspace &workspace_;
    NoticeArea &notices_;
    QWidget *window_;
    QPointer<QWidget> reminder_;
    QString postponed_; ///< the project for which this window reminds no more
    bool due_ = false;  ///< the check waits for the secrets
    Background work_;   // last: its thread ends first
};

} // namespace howdah::ui
