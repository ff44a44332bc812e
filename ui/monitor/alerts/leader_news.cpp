#include "ui/monitor/alerts/leader_news.h"

#include "core/base/moment.h"
#include "ui/document/cluster_monitor.h"
#include "ui/widgets/text.h"

#include <QCoreApplication>

#include <algorithm>

namespace howdah::ui {

namespace {

struct Words {
    Q_DECLARE_TR_FUNCTIONS(howdah::ui::LeaderNews)
};

/// %1 is the member.
QString adviceForOldLeader(const ClusterMonitor &monitor, const QString &member)
{
    const Project &project = monitor.project();
    const auto host = monitor.facts().constFind(member);
    // A host always listens for SSH, so an empty list was not read, and does not show that a server is stopped.
    const bool isReached = host != monitor.facts().constEnd() && !host->listeners.empty();
    if (monitor.status().paused)
        return isReached && !host->isListening(project.postgres.port)
                   ? Words::tr("PostgreSQL on %1 is stopped. Resume automatic failover before you start it.")
                   : Words::tr("The cluster is paused, so %1 does not demote itself. Make sure that it is stopped.");
    if (!isReached)
        return Words::tr("Start %1 again and it rejoins as a replica, or replace the host.");
    return host->isListening(project.patroni.restPort)
               ? Words::tr("%1 is back, but is not a healthy replica yet.")
               : Words::tr("Patroni is not running on %1. Start it with Member > Start or stop services.");
}

} // namespace

LeaderNews leaderNewsOf(const ClusterMonitor &monitor, qint64 now)
{
    const std::optional<LeaderChange> &change = monitor.leaderChange();
    if (!change || !change->isFailure)
        return {};
    const QDateTime today = QDateTime::fromMSecsSinceEpoch(now);
    const QString event = Words::tr("%1 failed or was cut off at %2; %3 took over after %4.")
                              .arg(change->from, clockText(change->lastSeen, today), change->to,
                                   durationText(change->lastSeen.msecsTo(change->firstSeen)));
    const ClusterStatus &status = monitor.status();
    const auto old = std::ranges::find(status.members, change->from, &MemberStatus::name);
    if (status.leader != change->to || old == status.members.end()
        || (old->patroniAnswers && old->state.acceptsConnections()))
        return {};
    const QString loss = change->wasSynchronous
                             ? Words::tr("%1 was a synchronous replica, so it has every synchronous commit.")
                             : Words::tr("Commits that had not reached %1 are lost.");
    return {event, loss.arg(change->to) + u' ' + adviceForOldLeader(monitor, change->from).arg(change->from),
            change->from};
}

} // namespace howdah::ui
