#include "core/workflow/restore/recover/diverged.h"

#include "core/cluster/operation/operation_parts.h"
#include "core/facts/postgres/lsn.h"

#include <QLocale>

#include <algorithm>

namespace howdah {

std::vector<Diverged> divergedFrom(const RecoveryLook &look, const QString &other)
{
    std::vector<Diverged> all;
    const MemberFound *leading = look.member(other);
    if (leading == nullptr || !leading->position)
        return all;
    for (const MemberFound &member : look.members) {
        if (&member == leading || !member.holds(leading->systemIdentifier)
            || member.position->timeline == leading->position->timeline)
            continue;
        const std::vector<TimelineSwitch> &past = leading->switches;
        const auto left = std::find_if(past.begin(), past.end(), [&](const TimelineSwitch &one) {
            return one.timeline == member.position->timeline;
        });
        if (left == past.end())
            all.push_back({&member, leading, std::nullopt});
        else if (member.position->lsn > left->end)
            all.push_back({&member, leading, left->end});
    }
    return all;
}

QString describe(const Diverged &diverged)
{
    const WalPosition &position = *diverged.member->position;
    if (!diverged.since)
        return Words::tr("%1 is on timeline %2, which is not in the known timeline history of %3. Changes that exist "
                         "only on %1 are not in the cluster, and are discarded when %1 is rewound and rejoins.")
            .arg(diverged.member->name)
            .arg(position.timeline)
            .arg(diverged.other->name);
    return Words::tr("%1 has diverged: it wrote up to %2 on timeline %3, but %4 left that timeline at %5. The changes "
                     "in between are not in the cluster, and are discarded when %1 is rewound and rejoins.")
        .arg(diverged.member->name, lsnText(position.lsn))
        .arg(position.timeline)
        .arg(diverged.other->name, lsnText(*diverged.since));
}

Loss lossOf(const Diverged &diverged)
{
    const MemberFound &member = *diverged.member;
    const QString keep = Words::tr("to keep these changes, copy %1 on %2 first").arg(member.dataDirectory, member.name);
    if (!diverged.since)
        return {Words::tr("changes written only on %1, on timeline %2").arg(member.name).arg(member.position->timeline),
                {keep}};
    return {Words::tr("changes written only on %1, on timeline %2 after %3")
                .arg(member.name)
                .arg(member.position->timeline)
                .arg(lsnText(*diverged.since)),
            {Words::tr("%1 of WAL")
                 .arg(QLocale().formattedDataSize(static_cast<qint64>(member.position->lsn - *diverged.since))),
             keep}};
}

} // namespace howdah
