#pragma once

#include "core/cluster/activity/activity.h"
#include "core/cluster/activity/top_queries.h"
#include "core/history/prometheus_client.h"
#include "core/remote/transport.h"
#include "ui/document/background.h"
#include "ui/document/workspace.h"
#include "ui/monitor/monitor_tab.h"

#include <QTimer>

class QCheckBox;
class QComboBox;
class QLabel;
class QPushButton;

namespace howdah::ui {

class QueryList;
class SessionTree;
class TroubleLine;
class ViewSwitch;

/// What the sessions of one member do, looked at every few seconds: who blocks whom, blockers first, then what runs for longest.
/// Or which queries took most of its time.
class ActivityTab final : public MonitorTab {
    Q_OBJECT

public:
    enum View { Sessions, Queries };

    ActivityTab(Workspace &workspace, const QString &member, bool readOnly, QWidget *parent = nullptr);

    void setMember(const QString &member); ///< anything but a database host of the project: follow the leader
    void setReadOnly(bool readOnly);
    void look();
    void showActivity(const Activity &activity);
    void showQueries(const TopQueries &top);

Q_SIGNALS:
    void memberChosen(const QString &member);

protected:
    void startPolling() override;
    void stopPolling() override;
    [[nodiscard]] const Background &worker() const override { return work_; }

private:
    [[nodiscard]] QString member() const { return shown_; }
    void followLeader();
    void restart();
    void listPeriods();
    [[nodiscard]] QDateTime comparedMoment() const; ///< invalid = no comparison
    void changeView(int view);
    void showRead(const QString &counts);
    void updateButtons();
    void askToEnd(SessionEnd how);
    void end(const QString &host, const ServerSession &session, SessionEnd how);
    void recordOnMember(const JournalEntry &entry);
    [[nodiscard]] Result<> connectTo(const QString &host, const Access &access, const std::stop_token &stop);
    /// Connects when it has to, runs and parses in the other thread, and reads in this one; after all that was asked before.
    template <typename Parse, typename Read>
    void ask(const QString &host, const Command &command, Parse parse, Read read, const OutputSink &sink = {});

    Workspace &workspace_;
    const Project project_;
    bool readOnly_;
    PrometheusClient prometheus_;          ///< used by the worker while it runs
    std::unique_ptr<Transport> transport_; ///< used by the worker while it runs
    QString connectedHost_;                ///< of transport_
    int generation_ = 0;                   ///< answers to the polls of an earlier generation are dropped
    int pendingEnds_ = 0;                  ///< confirmed requests to cancel or terminate, which must not be interrupted
    QString shown_;                        ///< the member whose sessions are polled
    QComboBox *member_;
    ViewSwitch *switch_;
    QComboBox *period_;
    QLabel *counts_;
    QLabel *status_;
    TroubleLine *trouble_;
    SessionTree *sessions_;
    QueryList *queries_;
    QLabel *oldest_;
    QLabel *outcome_;
    QCheckBox *idle_;
    QPushButton *record_;
    QPushButton *cancel_;
    QPushButton *end_;
    QTimer again_;
    QList<std::function<void()>> waiting_; ///< asked for while a look was under way
    Background work_;                      // last: its thread ends first
};

} // namespace howdah::ui
