#include "core/cluster/operation/promotion_preview.h"

#include "core/cluster/operation/operation_parts.h"
#include "core/cluster/status/promotion_rule.h"
#include "core/facts/member/member_comparison.h"

namespace howdah {

QString unloggedOnReplicasText(const ClusterStatus &status)
{
    return Words::tr("These unlogged tables and sequences are empty afterward: %1.")
        .arg(shortList(status.unloggedOnReplicas));
}

void addUnloggedTables(OperationForecast &forecast, const ClusterStatus &status, const QString &remedy)
{
    const MemberStatus *leader = memberOf(status, status.leader);
    const bool isLeaderUnread = leader == nullptr || !leader->unloggedTables;
    if (isLeaderUnread && !status.unloggedOnReplicas.isEmpty()) {
        forecast.warn(unloggedOnReplicasText(status));
    } else if (isLeaderUnread) {
        forecast.warn(Words::tr("Unlogged tables are emptied. Howdah could not check whether %1 has any.")
                          .arg(leader == nullptr ? status.cluster : leader->name));
    } else if (!leader->unloggedTables->isEmpty()) {
        forecast.warn(
            Words::tr("These unlogged tables and sequences lose their contents: %1. %2")
                .arg(shortList(*leader->unloggedTables),
                     remedy.isEmpty() ? Words::tr("To keep them, run ALTER TABLE … SET LOGGED first.") : remedy));
        forecast.danger = std::max(forecast.danger, 2);
        forecast.sideLosses.push_back({Words::tr("the contents of unlogged tables")});
    }
}

void addPromotionEffects(OperationForecast &forecast, const QString &candidate, const ClusterStatus &status)
{
    addUnloggedTables(forecast, status);
    for (const MemberStatus &member : status.members) {
        if (member.name == status.leader
            || (candidate.isEmpty() ? isBarred(member, status, Promotion::Election) : member.name != candidate))
            continue;
        for (const MemberDifference &difference : member.differences) {
            forecast.warn(difference.what + QLatin1Char(' ') + difference.hint);
            forecast.danger = std::max(forecast.danger, difference.critical ? 2 : 0);
        }
    }
}

} // namespace howdah
