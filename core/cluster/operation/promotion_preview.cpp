#include "core/cluster/operation/promotion_preview.h"

#include "core/cluster/operation/operation_parts.h"
#include "core/facts/member/member_comparison.h"

namespace howdah {

void addPromotionEffects(OperationForecast &forecast, const QString &candidate, const ClusterStatus &status)
{
    const auto add = [&](const QString &effect, bool critical) {
        forecast.warn(effect);
        forecast.danger = std::max(forecast.danger, critical ? 2 : 0);
    };
    for (const MemberStatus &member : status.members) {
        const bool leads = member.name == status.leader;
        if (leads && !member.unloggedTables)
            add(Words::tr("Unlogged tables are emptied. Howdah could not check whether %1 has any.").arg(member.name),
                false);
        else if (leads && !member.unloggedTables->isEmpty())
            add(Words::tr("These unlogged tables and sequences lose their contents: %1. To keep them, run ALTER TABLE "
                          "… SET LOGGED first.")
                    .arg(shortList(*member.unloggedTables)),
                true);
        if (leads && member.unloggedTables && !member.unloggedTables->isEmpty())
            forecast.sideLosses.push_back({Words::tr("the contents of unlogged tables")});
        if (leads || (candidate.isEmpty() ? member.noFailover : member.name != candidate))
            continue;
        for (const MemberDifference &difference : member.differences)
            add(difference.what + QLatin1Char(' ') + difference.hint, difference.critical);
    }
}

} // namespace howdah
