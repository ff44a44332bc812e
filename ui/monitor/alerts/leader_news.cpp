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

} // namespace

LeaderNews leaderNewsOf(const ClusterMonitor &monitor, qint64 now)
{
    const std::optional<LeaderChange> &change = monitor.leaderChange();
    if (!change)
        return {};
    const QDateTime today = QDateTime::fromMSecsSinceEpoch(now);
    if (!change->isFailure)
        return {Words::tr("The leader changed from %2 to %1 at %3.")
                    .arg(change->to, change->from, clockText(change->firstSeen, today)),
                {}};
    const QString event = Words::tr("%1 went down at %2; %3 took over after %4.")
                              .arg(change->from, clockText(change->lastSeen, today), change->to,
                                   durationText(change->lastSeen.msecsTo(change->firstSeen)));
    const ClusterStatus &status = monitor.status();
    const auto old = std::ranges::find(status.members, change->from, &MemberStatus::name);
    if (status.leader != change->to || old == status.members.end() || (old->patroniAnswers && servesIn(old->state)))
        return {event, {}};
    const QString loss = change->wasSynchronous
                             ? Words::tr("%1 was a synchronous replica, so it has every synchronous commit.")
                             : Words::tr("Commits that had not reached %1 are lost.");
    return {event,
            loss.arg(change->to) + u' '
                + (status.paused ? Words::tr("The cluster is paused, so %1 does not demote itself. Make sure that it "
                                             "is stopped.")
                   : old->patroniAnswers
                       ? Words::tr("%1 is back, but is not a healthy replica yet.")
                       : Words::tr("Start %1 again and it rejoins as a replica, or replace the host."))
                      .arg(change->from),
            change->from};
}

} // namespace howdah::ui
