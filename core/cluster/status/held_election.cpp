#include "core/cluster/status/held_election.h"

#include "core/cluster/status/member_detail.h"
#include "core/facts/live/live_parser.h"

#include <QCoreApplication>
#include <QJsonArray>

#include <algorithm>
#include <tuple>

namespace howdah {

namespace {

struct HeldWords {
    Q_DECLARE_TR_FUNCTIONS(howdah::Alerts)
};

} // namespace

std::optional<HeldElection> heldElection(const std::vector<Contender> &contenders, int timeline)
{
    if (contenders.empty())
        return std::nullopt;
    const Contender &newest =
        *std::max_element(contenders.begin(), contenders.end(), [](const Contender &a, const Contender &b) {
            return std::tie(a.timeline, a.position) < std::tie(b.timeline, b.position);
        });
    const Contender &farthest =
        *std::max_element(contenders.begin(), contenders.end(),
                          [](const Contender &a, const Contender &b) { return a.position < b.position; });
    HeldElection held{newest, {}, newest.timeline < timeline ? timeline : 0};
    if (farthest.position > newest.position)
        held.other = farthest;
    return held.lost == 0 && held.other.name.isEmpty() ? std::nullopt : std::optional(held);
}

std::optional<HeldElection> heldElection(const ClusterStatus &status, const ClusterFacts &facts)
{
    if (!status.leader.isEmpty() || status.etcd.spare() < 0)
        return std::nullopt;
    std::vector<Contender> contenders;
    for (const MemberStatus &member : status.members) {
        const MemberDetail detail = memberDetail(facts.value(member.name), member.name);
        const qint64 position = std::max(detail.received.value_or(0), detail.replayed.value_or(0));
        // Patroni asks nobody who is tagged nofailover.
        if (member.isListed() && servesIn(member.state) && !member.noFailover && member.timeline > 0 && position > 0)
            contenders.push_back({member.name, member.timeline, static_cast<quint64>(position)});
    }
    int timeline = 0;
    for (const HostFacts &host : facts)
        timeline = std::max(timeline, timelineAfter(host.patroniHistory.value_or(QJsonArray())));
    return heldElection(contenders, timeline);
}

QString causeOf(const HeldElection &held)
{
    if (held.lost != 0)
        return HeldWords::tr("the cluster went on to timeline %1, and no member that runs was there: %2 is on %3")
            .arg(held.lost)
            .arg(held.newest.name)
            .arg(held.newest.timeline);
    return HeldWords::tr("%1 is on the older timeline %2, and its WAL ends farther than that of %3 on %4; so Patroni "
                         "lets neither lead")
        .arg(held.other.name)
        .arg(held.other.timeline)
        .arg(held.newest.name)
        .arg(held.newest.timeline);
}

QString wayOutOf(const HeldElection &held, const QStringList &missing)
{
    const QString &name = held.newest.name;
    const QString who = missing.join(QStringLiteral(", "));
    if (held.lost != 0 && !who.isEmpty())
        return HeldWords::tr(
                   "Bring back %1: the newest rows are there alone. Only if that is impossible, go on without "
                   "them: howdahctl failover PROJECT %2.")
            .arg(who, name);
    const QString failover = HeldWords::tr("This does not end by itself: howdahctl failover PROJECT %1. Of those who "
                                           "run, it has the newest rows; copy "
                                           "nobody anew before.")
                                 .arg(name);
    return who.isEmpty() ? failover
                         : HeldWords::tr("If you can, bring back %1 first, which may have newer rows.").arg(who)
                               + QLatin1Char(' ') + failover;
}

} // namespace howdah
