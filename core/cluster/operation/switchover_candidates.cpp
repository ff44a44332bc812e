#include "core/cluster/operation/switchover_candidates.h"

#include "core/cluster/operation/conditions.h"
#include "core/cluster/operation/leader_lock.h"
#include "core/cluster/operation/logical_effects.h"
#include "core/cluster/operation/operation_parts.h"

namespace howdah {

namespace {

bool isFlawless(const CandidateVerdict &verdict, const ClusterStatus &status)
{
    const MemberStatus &member = *memberOf(status, verdict.member);
    return verdict.can() && !isNotStreaming(member) && balancersWithoutRoute(status, member.name).isEmpty()
           && !status.logical.unusableCopies.contains(member.name)
           && std::ranges::none_of(member.differences, &MemberDifference::critical);
}

} // namespace

std::vector<CandidateVerdict> switchoverVerdicts(const ClusterStatus &status)
{
    std::vector<CandidateVerdict> verdicts = candidateVerdicts(status, status.leader, Promotion::Switchover);
    std::erase_if(verdicts, [&](const CandidateVerdict &one) {
        return !memberOf(status, one.member)->inProject || status.isOutOfService(one.member);
    });
    std::stable_partition(verdicts.begin(), verdicts.end(),
                          [&](const CandidateVerdict &one) { return isFlawless(one, status); });
    return verdicts;
}

QString flawlessCandidate(const ClusterStatus &status, const QStringList &excluded)
{
    const std::vector<CandidateVerdict> verdicts = switchoverVerdicts(status);
    for (const MemberStatus &member : status.members) {
        const auto verdict = std::ranges::find(verdicts, member.name, &CandidateVerdict::member);
        if (verdict != verdicts.end() && isFlawless(*verdict, status) && !excluded.contains(member.name))
            return member.name;
    }
    return {};
}

QString successorForRestart(const ClusterStatus &status)
{
    const MemberStatus *leader = memberOf(status, status.leader);
    if (leader == nullptr || status.paused || uncheckedLeader(status) || leader->unloggedTables != QStringList()
        || !leader->ownSlots.isEmpty())
        return {};
    QString candidate = flawlessCandidate(status);
    return slotsLostByPromotion(candidate, status).empty() ? candidate : QString();
}

} // namespace howdah
