#pragma once

#include "core/cluster/operation/operation.h"
#include "ui/document/workspace.h"
#include "ui/monitor/operations/pause_keeper.h"

#include <QAction>
#include <QPointer>

class QDialog;
class QLabel;
class QToolBar;

namespace howdah::ui {

class WorkflowDialog;

/// What can be asked of the cluster and of the selected member: an action each, off with the reason in its tooltip. Menus and the toolbar
/// show the same ones; every action that changes something there has the property "changesHosts".
class MonitorActions final : public QObject {
    Q_OBJECT

public:
    MonitorActions(Workspace &workspace, QWidget *window);

    QAction *switchover;
    QAction *failover;
    QAction *drill;
    QAction *upgrade;
    QAction *migrate;
    QAction *pause;            ///< or resume, by what the cluster is
    QAction *cancelSwitchover; ///< visible while one is scheduled
    QAction *parameters;       ///< the project's; Patroni's configuration for a cluster that Howdah does not deploy
    QAction *configure;        ///< Patroni's configuration, as text
    QAction *operations;       ///< the panel
    QAction *releaseSlot;      ///< offered by its alert
    QAction *acknowledge;      ///< lost commits; offered by their alert
    QAction *restart;
    QAction *reload;
    QAction *reinitialize;
    QAction *services;
    QAction *takeOut; ///< or return, by what the selected host is
    QAction *reboot;
    QAction *files;
    QAction *activity; ///< of the selected member's sessions
    QAction *recover;
    QAction *addReplica;
    QAction *replaceHost;
    QAction *backUp;
    QAction *restorePoint;
    QAction *testRestore;
    QAction *restore;
    QAction *recoverTable;
    QAction *keptCopies;
    QAction *logs;          ///< changes nothing, as the next
    QAction *copyFacts;     ///< of the selected host
    QAction *cancelRestart; ///< visible while one is scheduled for the member
    QAction *drift;
    QAction *charts;
    QAction *allLogs;
    QAction *report; ///< for audits
    QAction *supportBundle;
    QAction *users;
    QAction *clients;  ///< how they connect; changes nothing
    QAction *terminal; ///< changes nothing by itself
    QAction *psql;     ///< likewise

    void fill(QToolBar *bar);
    void setMember(const QString &host);
    void setReadOnly(bool readOnly);
    /// While nobody watches, what is known of the cluster is of the past, and nothing can be asked for.
    void setWatching(bool watching);
    void update();
    /// As action->isEnabled(), were `host` the selected member.
    [[nodiscard]] bool isAllowed(const QAction *action, const QString &host) const;
    /// For the alert with that subject.
    void trigger(QAction *action, const QString &subject);
    void restartAll();
    void failOverTo(const QString &candidate);
    /// Invalid: to the moment that was tried last, else now.
    void restoreTo(const QDateTime &moment);
    [[nodiscard]] PauseKeeper &pauseKeeper() { return pauseKeeper_; }

Q_SIGNALS:
    void reviewRequested(); ///< everything is to be compared with the project
    void replacementRequested(const QString &host,
                              const QString &successor); ///< its replacement has been added to the project
    void told(const QString &text); ///< what came of something that was not asked for at this moment
    void parametersRequested();
    void usersRequested();
    void operationsRequested();
    void logsRequested(const QString &host);
    void filesRequested(const QString &host);
    void activityRequested();
    void chartsRequested();
    void copyRequested();

private:
    QAction *make(const QString &icon, const QString &text, const std::function<void()> &ask);
    [[nodiscard]] OperationForecast seen(const Operation &operation) const;
    [[nodiscard]] OperationForecast copying(const QString &member) const; ///< refused: in neither way
    void updateCluster();
    void updateMember();
    void updateBackups();
    [[nodiscard]] QString obstacle(const OperationForecast &seen) const; ///< "" = it can be asked for
    void judge(QAction *action, const OperationForecast &seen) const;
    void open(QDialog *dialog);
    void ask(const Operation &operation);
    void openAndPlan(WorkflowDialog *dialog);
    void updateHost();
    void pauseFailover();
    void upgradeCluster();
    void migrateDatabases();
    void editConfiguration();
    void askForNewHost(bool replaces);
    void openShell(QStringList (*commandFor)(const Project &, const Host &, const QString &knownHostsFile));

    Workspace &workspace_;
    QWidget *window_;
    QString member_;
    bool readOnly_ = false;
    bool watching_ = true;
    PauseKeeper pauseKeeper_;
    QDateTime tried_; ///< the moment of the last restore that was looked at
    QLabel *memberTitle_ = nullptr;
    QPointer<QDialog> dialog_;
};

} // namespace howdah::ui
