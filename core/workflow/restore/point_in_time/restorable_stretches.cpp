#include "core/workflow/restore/point_in_time/restorable_stretches.h"

#include "core/base/moment.h"
#include "core/cluster/operation/operation_parts.h"

#include <algorithm>

namespace howdah {

std::vector<LeftBranch> restorableGaps(const Restorable &found, std::vector<LeftBranch> left)
{
    std::erase_if(left, [&](const LeftBranch &branch) {
        return !found.since.isValid() || branch.until <= found.since || branch.from >= found.until;
    });
    return left;
}

namespace {

/// `found` has no gaps.
std::vector<ClusterEvent> stretchesOfRange(const Restorable &found, const std::vector<LeftBranch> &left)
{
    std::vector<ClusterEvent> stretches;
    QDateTime from = found.since;
    for (const LeftBranch &branch : restorableGaps(found, left)) {
        if (branch.until <= from)
            continue;
        if (branch.from > from)
            stretches.push_back({EventLane::Restorable, from, branch.from, Words::tr("to any point in time"),
                                 Words::tr("The cluster was later restored to this point. Changes made from here until "
                                           "%1 are on timeline %2.")
                                     .arg(momentText(branch.until))
                                     .arg(branch.timeline),
                                 false});
        from = branch.until;
    }
    if (from < found.until)
        stretches.push_back({EventLane::Restorable, from, found.until, Words::tr("to any point in time"),
                             !found.missing.isEmpty()
                                 ? Words::tr("WAL file %1 is missing from the archive.").arg(found.missing)
                             : found.archiving ? QString()
                                               : Words::tr("WAL file %1 has not been archived.").arg(found.waitsFor),
                             false});
    return stretches;
}

} // namespace

std::vector<ClusterEvent> restorableStretches(const Restorable &found, const std::vector<LeftBranch> &left)
{
    std::vector<ClusterEvent> stretches;
    std::size_t index = 0;
    for (const auto &[from, until] : found.ranges()) {
        Restorable range = found;
        range.since = from;
        range.until = until;
        if (index < found.gaps.size())
            range.missing = found.gaps[index++].missing;
        std::ranges::copy(stretchesOfRange(range, left), std::back_inserter(stretches));
    }
    return stretches;
}

} // namespace howdah
