#include "core/cluster/alerts/alert_rules.h"

namespace howdah {

void addMemberDifferences(const AlertSight &sight, std::vector<Alert> &found)
{
    using Kind = MemberDifference::Kind;
    for (const MemberStatus &member : sight.input.status.members) {
        for (const MemberDifference &difference : member.differences) {
            if (difference.kind == Kind::Repository) // reported with the backup alerts
                continue;
            const AlertLevel level = difference.kind == Kind::Unknown ? AlertLevel::Unknown
                                     : difference.critical            ? AlertLevel::Problem
                                                                      : AlertLevel::Warning;
            const AlertKind kind =
                difference.kind == Kind::Collation ? AlertKind::CollationVersion : AlertKind::MemberDiffers;
            Alert alert = alertOn(member.name, kind, level, difference.what, {}, difference.hint);
            alert.subject += QStringLiteral("/%1/").arg(static_cast<int>(difference.kind)) + difference.subject;
            found.push_back(alert);
        }
    }
}

} // namespace howdah
