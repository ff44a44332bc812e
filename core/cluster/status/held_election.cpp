#include "core/cluster/status/held_election.h"

#include "core/base/task_table.h"
#include "core/cluster/status/member_detail.h"
#include "core/cluster/status/promotion_rule.h"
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
        const MemberDetail detail = memberDetail(hostIn(facts, member.name), member.name);
        const qint64 position = std::max(detail.received.value_or(0), detail.replayed.value_or(0));
        if (member.isListed() && member.state.acceptsConnections() && !isBarred(member, status, Promotion::Election)
            && member.timeline > 0 && position > 0)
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
        return HeldWords::tr(
                   "the cluster reached timeline %1, but no running member is on that timeline; %2 is on timeline %3")
            .arg(held.lost)
            .arg(held.newest.name)
            .arg(held.newest.timeline);
    return HeldWords::tr("%1 is on the older timeline %2 but has a higher WAL position than %3 on timeline %4, so "
                         "Patroni promotes neither")
        .arg(held.other.name)
        .arg(held.other.timeline)
        .arg(held.newest.name)
        .arg(held.newest.timeline);
}

Advice wayOutOf(const HeldElection &held, const QStringList &missing)
{
    const QString &name = held.newest.name;
    const QString who = missing.join(QStringLiteral(", "));
    const QString sentence =
        who.isEmpty() ? HeldWords::tr("Fail over to %1, which has the latest commits of all running members, and "
                                      "reinitialize no member before that.")
                            .arg(name)
        : held.lost != 0
            ? HeldWords::tr(
                  "Bring %1 back online; only if that is impossible, fail over to %2 and lose the latest commits.")
                  .arg(who, name)
            : HeldWords::tr("Bring %1 back online in case it has newer commits, or fail over to %2; reinitialize no "
                            "member before that.")
                  .arg(who, name);
    return withCommand(sentence, taskCommand(TaskId::Failover, "PROJECT %1", name));
}

QString awaitedMembersCause(const QStringList &awaited)
{
    return HeldWords::tr(
               "in synchronous mode, Patroni promotes no member that may lack an acknowledged commit, and waits for %1")
        .arg(awaited.join(HeldWords::tr(" or ")));
}

Advice awaitedMembersAdvice(const QStringList &awaited)
{
    return withCommand(HeldWords::tr("Bring %1 back online; only if that is impossible, fail over and lose the commits "
                                     "that the new leader lacks.")
                           .arg(awaited.join(HeldWords::tr(" or "))),
                       taskCommand(TaskId::Failover, "PROJECT MEMBER"));
}

} // namespace howdah
