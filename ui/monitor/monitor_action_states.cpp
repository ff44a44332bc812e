// Which of Monitor's actions are available now, and why not.

#include "ui/monitor/monitor_actions.h"

#include "core/cluster/alerts/what_if.h"
#include "core/cluster/operation/leader_lock.h"
#include "core/cluster/status/cluster_operation.h"
#include "core/plan/context.h"
#include "core/workflow/operation/operation_handler.h"
#include "ui/document/tasks.h"
#include "ui/monitor/operations/config_dialog.h"
#include "ui/theme/icons.h"
#include "ui/widgets/text.h"

#include <QAction>

#include <algorithm>

namespace howdah::ui {

QString MonitorActions::obstacle(const OperationForecast &seen) const
{
    return readOnly_                             ? tr("Read-only mode is on")
           : !watching_                          ? tr("Open Monitor first to load the cluster status")
           : !workspace_.monitor.hasAnswers()    ? tr("The hosts have not responded yet")
           : workspace_.monitor.answering() == 0 ? tr("No host is responding")
           : seen.refused                        ? seen.refused->what
                                                 : QString();
}

bool MonitorActions::isAllowed(const QAction *action, const QString &host) const
{
    return action == restart        ? obstacle(seen(Restart{host})).isEmpty()
           : action == reinitialize ? obstacle(copying(host)).isEmpty()
                                    : action->isEnabled();
}

void MonitorActions::judge(QAction *action, const OperationForecast &seen) const
{
    QString why = obstacle(seen);
    const bool off = !why.isEmpty();
    if (off && seen.refused && why == seen.refused->what && !seen.refused->hint.isEmpty())
        why += QStringLiteral(": ") + withTaskNames(seen.refused->hint);
    action->setEnabled(!off);
    action->setToolTip(off ? why : seen.title);
}

void MonitorActions::update()
{
    updateCluster();
    updateMember();
    updateHost();
    updateBackups();
}

OperationForecast MonitorActions::seen(const Operation &operation) const
{
    return forecast(operation, workspace_.monitor.project(), workspace_.monitor.status());
}

OperationForecast MonitorActions::copying(const QString &member) const
{
    OperationForecast beside = seen(Reinitialize{member});
    return beside.refused ? seen(Reinitialize{member, true}) : beside;
}

void MonitorActions::updateCluster()
{
    const ClusterStatus &status = workspace_.monitor.status();

    OperationForecast move = seen(Switchover{});
    if (move.refused && status.paused && !status.leader.isEmpty() && !uncheckedLeader(status))
        move.refused.reset(); // paused: whom to take is chosen in the dialog
    judge(switchover, move);
    judge(releaseSlot, seen(ReleaseSlots{}));
    judge(acknowledge, OperationForecast{tr("Acknowledge lost transactions"), {}});
    judge(cancelSwitchover, seen(CancelSwitchover{}));
    cancelSwitchover->setVisible(status.scheduled.has_value());
    QString candidate;
    for (const CandidateVerdict &verdict : candidateVerdicts(status, status.leader)) {
        if (candidate.isEmpty() || !seen(Failover{verdict.member}).refused)
            candidate = verdict.member;
        if (!seen(Failover{candidate}).refused)
            break;
    }
    judge(failover, seen(Failover{candidate}));
    OperationForecast pausing = status.paused ? seen(Resume{}) : seen(Pause{});
    // A major upgrade and a restore pause the cluster, and resume it themselves.
    if (const auto operation = operationOf(workspace_.monitor.project(), workspace_.monitor.facts());
        operation && operation->reach == OperationReach::Data)
        pausing.refused = Error{ErrorKind::Blocked, operationText(*operation, QDateTime::currentDateTimeUtc()), {}, {}};
    judge(pause, pausing);
    pause->setText(status.paused ? tr("&Resume…") : tr("&Pause…"));
    pause->setIcon(
        icon(status.paused ? QStringLiteral("media-playback-start") : QStringLiteral("media-playback-pause")));

    OperationForecast config{tr("Change Patroni’s dynamic configuration"), {}};
    if (!dynamicConfigOf(workspace_.monitor))
        config.refused = Error{ErrorKind::Blocked, tr("Could not read the configuration from any member"), {}, {}};
    judge(configure, config);
    const std::optional<Error> foreign = refusalOfForeign(workspace_.monitor.project());
    OperationForecast measuring{tr("Measure downtime and data loss when the leader changes"), {}};
    measuring.refused = foreign;
    judge(drill, measuring);
    for (const auto &[action, title] :
         {std::pair{upgrade, tr("Upgrade PostgreSQL to a new major version, or roll that back")},
          std::pair{migrate, tr("Move databases from another server into this cluster")},
          std::pair{addReplica, tr("Add a PostgreSQL host to the cluster")},
          std::pair{replaceHost, tr("Move the roles of a host to a new host")}}) {
        OperationForecast change{title, {}};
        change.refused = foreign;
        judge(action, change);
    }
    for (QAction *action : {recover, keptCopies, charts, allLogs, report, supportBundle})
        action->setEnabled(watching_);
    drift->setEnabled(dynamicConfigOf(workspace_.monitor).has_value());
}

void MonitorActions::updateMember()
{
    const ClusterStatus &status = workspace_.monitor.status();
    const Host *host = workspace_.monitor.project().findHost(member_);
    OperationForecast none;
    none.refused = Error{ErrorKind::Blocked, tr("Select a database host first"), {}, {}};
    if (std::ranges::any_of(status.members,
                            [&](const MemberStatus &one) { return one.name == member_ && !one.inProject; }))
        none.refused = notInProject(member_);
    const bool database = host != nullptr && host->has(Role::Postgres);
    judge(cancelRestart, database ? seen(CancelRestart{member_}) : none);
    const auto scheduled = std::any_of(status.members.begin(), status.members.end(), [&](const MemberStatus &member) {
        return member.name == member_ && member.restartsAt.isValid();
    });
    cancelRestart->setVisible(scheduled);
    terminal->setEnabled(host != nullptr);
    psql->setEnabled(database);
    judge(restart, database                               ? seen(Restart{member_})
                   : member_.isEmpty() || host != nullptr ? seen(RollingRestart{RollingRestart::Of::All})
                                                          : none);
    OperationForecast reloading = database ? seen(Reload{member_}) : none;
    if (database && workspace_.monitor.host(member_).isLost())
        reloading.refused = Error{ErrorKind::Blocked, tr("%1 is unreachable").arg(member_), {}, {}};
    judge(reload, reloading);
    judge(reinitialize, database ? copying(member_) : none);
    OperationForecast order{tr("Start or stop services on %1").arg(member_), {}};
    if (host == nullptr || host->roles.empty())
        order.refused = Error{ErrorKind::Blocked, tr("Select a host first"), {}, {}};
    else if (workspace_.monitor.host(member_).isLost())
        order.refused = Error{ErrorKind::Blocked, tr("%1 is unreachable").arg(member_), {}, {}};
    judge(services, order);
    for (QAction *action : {logs, files, copyFacts}) {
        action->setEnabled(host != nullptr && watching_);
        action->setToolTip(host == nullptr ? tr("Select a host first") : member_);
    }
    activity->setEnabled(database && watching_);
    activity->setToolTip(database ? tr("Show sessions, running queries and blocking locks") : none.refused->what);
}

void MonitorActions::updateHost()
{
    const Project &project = workspace_.monitor.project();
    const bool isOut = workspace_.monitor.status().isOutOfService(member_);
    OperationForecast change{
        isOut ? tr("Return %1 to service").arg(member_) : tr("Take %1 out of service").arg(member_), {}};
    change.refused = refusalOfForeign(project);
    OperationForecast rolling{tr("Reboot some or all hosts, one at a time"), {}};
    rolling.refused = change.refused;
    if (project.findHost(member_) == nullptr)
        change.refused = Error{ErrorKind::Blocked, tr("Select a host first"), {}, {}};
    judge(takeOut, change);
    takeOut->setText(isOut ? tr("Ret&urn to service…") : tr("Take o&ut of service…"));
    takeOut->setIcon(icon(isOut ? QStringLiteral("media-playback-start") : QStringLiteral("media-playback-pause")));
    judge(reboot, rolling);
}

void MonitorActions::updateBackups()
{
    const Project &project = workspace_.monitor.project();
    const ClusterStatus &status = workspace_.monitor.status();
    OperationForecast backup{tr("Back up %1 now").arg(project.cluster), {}};
    if (project.isForeign())
        backup.refused = refusalOfForeign(project);
    else if (project.backup.type == RepositoryType::None)
        backup.refused = Error{ErrorKind::Blocked, tr("No backup repository is configured"), {}, {}};
    else if (status.leader.isEmpty())
        backup.refused = Error{ErrorKind::Blocked, tr("Cannot back up: the cluster has no leader"), {}, {}};
    else if (status.unreachable.contains(status.leader) || project.findHost(status.leader) == nullptr)
        backup.refused = uncheckedLeader(status);
    judge(backUp, backup);
    backup.title = tr("Mark this moment, so that you can restore to it by name");
    judge(restorePoint, backup);
    OperationForecast test{tr("Test that the newest backup of %1 can be restored").arg(project.cluster), {}};
    if (project.backup.type == RepositoryType::None)
        test.refused = backup.refused;
    judge(testRestore, test);
    OperationForecast back{
        tr("Point-in-time recovery (PITR) of %1, in place or to a separate directory").arg(project.cluster), {}};
    back.refused = backup.refused;
    if (back.refused && status.leader.isEmpty() && project.backup.type != RepositoryType::None)
        back.refused->what = tr("The cluster has no leader. Use Cluster > Recover… first");
    judge(restore, back);
    back.title = tr("Recover a table or a database from a backup, while the cluster keeps running");
    judge(recoverTable, back);
}

} // namespace howdah::ui
