#include "core/facts/host/clock_skew.h"

#include <algorithm>
#include <vector>

namespace howdah {

qint64 clockSkew(qint64 start, qint64 end, qint64 before, qint64 after)
{
    constexpr qint64 good = 250; // milliseconds on either side
    const qint64 least = end - after;
    const qint64 most = start - before;
    if (most - least <= 2 * good)
        return least + (most - least) / 2;
    return least > 0 ? least : most < 0 ? most : 0;
}

const HostFacts *middleClock(const ClusterFacts &facts)
{
    std::vector<const HostFacts *> byClock;
    for (const HostFacts &host : facts)
        byClock.push_back(&host);
    if (byClock.empty())
        return nullptr;
    std::stable_sort(byClock.begin(), byClock.end(),
                     [](const HostFacts *a, const HostFacts *b) { return a->clockSkew < b->clockSkew; });
    return byClock[(byClock.size() - 1) / 2];
}

} // namespace howdah
