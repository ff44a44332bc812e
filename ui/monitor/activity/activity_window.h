#pragma once

#include "core/cluster/activity/activity.h"
#include "core/cluster/activity/top_queries.h"
#include "core/remote/transport.h"
#include "ui/document/background.h"
#include "ui/document/workspace.h"

#include <QDialog>
#include <QTimer>

class QLabel;
class QPushButton;

namespace howdah::ui {

class QueryList;
class SessionTree;
class TroubleLine;
class ViewSwitch;

/// What the sessions of one member do, looked at every few seconds: who blocks whom, blockers first, then what runs for longest.
/// Or which queries took most of its time.
class ActivityWindow final : public QDialog {
    Q_OBJECT

public:
    enum View { Sessions, Queries };

    ActivityWindow(Workspace &workspace, const QString &member, bool readOnly, QWidget *parent = nullptr);
    void reject() override;

    void look();
    void showActivity(const Activity &activity);
    void showQueries(const TopQueries &top);

private:
    void changeView(int view);
    void showRead(const QString &counts);
    void updateButtons();
    void askToEnd(SessionEnd how);
    void end(const ServerSession &session, SessionEnd how);
    [[nodiscard]] Result<> connectToMember(const Access &access, const std::stop_token &stop);
    /// Connects when it has to, runs and parses in the other thread, and reads in this one; after all that was asked before.
    template <typename Parse, typename Read> void ask(const Command &command, Parse parse, Read read);

    Workspace &workspace_;
    const Project project_;
    const QString member_;
    const bool readOnly_;
    std::unique_ptr<Transport> transport_; ///< used by the worker while it runs
    ViewSwitch *switch_;
    QLabel *counts_;
    QLabel *status_;
    TroubleLine *trouble_;
    SessionTree *sessions_;
    QueryList *queries_;
    QLabel *oldest_;
    QLabel *outcome_;
    QPushButton *cancel_;
    QPushButton *end_;
    QTimer again_;
    QList<std::function<void()>> waiting_; ///< asked for while a look was under way
    Background work_;                      // last: its thread ends first
};

} // namespace howdah::ui
