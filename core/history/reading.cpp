#include "core/history/reading.h"

#include "core/cluster/status/member_detail.h"

#include <algorithm>

namespace howdah {

namespace {

/// Nothing where a counter was reset.
std::optional<double> growth(qint64 before, qint64 now, double seconds)
{
    const double more = static_cast<double>(now) - static_cast<double>(before);
    return more >= 0 && seconds > 0 ? std::optional(more / seconds) : std::nullopt;
}

void addRates(Reading &reading, const WorkCounters &before, const WorkCounters &now)
{
    const double seconds = (static_cast<double>(now.at) - static_cast<double>(before.at)) / 1000;
    reading[Figure::Transactions] = growth(before.transactions, now.transactions, seconds);
    if (!before.wal || !now.wal)
        return;
    reading[Figure::Wal] = growth(*before.wal, *now.wal, seconds);
    // PostgreSQL's own counter takes in those that it skipped.
    reading[Figure::Checkpoints] = now.checkpoint == before.checkpoint ? 0 : 1;
}

/// The counters start again with a reboot.
void addLoad(Reading &reading, const HostLoad &before, const HostLoad &now)
{
    const double elapsed = static_cast<double>(now.at) - static_cast<double>(before.at);
    if (now.ticks <= before.ticks || elapsed <= 0)
        return;
    const auto percent = [](double part, double whole) { return std::clamp(100 * part / whole, 0.0, 100.0); };
    reading[Figure::Cpu] = 100 - percent(now.idleTicks - before.idleTicks, now.ticks - before.ticks);
    for (const auto &[device, busy] : now.diskBusyMs.asKeyValueRange())
        reading[Figure::DiskBusy] = std::max(reading[Figure::DiskBusy].value_or(0),
                                             percent(busy - before.diskBusyMs.value(device, busy), elapsed));
}

} // namespace

std::optional<Reading> Meter::read(const Project &project, const MemberStatus &member, const HostFacts &facts,
                                   qint64 when)
{
    if (when == when_)
        return std::nullopt;
    const bool goesOn = when > when_ && when - when_ <= longestBlink;
    Reading reading{when, goesOn ? when - when_ : 1};
    reading[Figure::Sessions] = member.sessions;
    reading[Figure::Lag] = member.behind();
    reading[Figure::Disk] = fullestDataDisk(project, facts);
    const LivePostgres live = facts.live.value_or(LivePostgres());
    if (goesOn && work_ && live.work && live.started == started_)
        addRates(reading, *work_, *live.work);
    reading[Figure::Memory] = facts.load ? facts.load->memoryUsed : std::nullopt;
    if (goesOn && load_ && facts.load)
        addLoad(reading, *load_, *facts.load);
    load_ = facts.load;
    when_ = when;
    started_ = live.started;
    work_ = live.work;
    return reading;
}

Reading merged(const Reading &earlier, const Reading &later)
{
    Reading both{later.until, earlier.seconds + later.seconds};
    const double weight = static_cast<double>(later.seconds) / static_cast<double>(both.seconds);
    for (const Figure figure : allFigures) {
        const std::optional<double> a = earlier[figure];
        const std::optional<double> b = later[figure];
        if (!a || !b)
            both[figure] = a ? a : b;
        else if (figure == Figure::Transactions || figure == Figure::Wal || figure == Figure::Cpu
                 || figure == Figure::DiskBusy)
            both[figure] = *a + (*b - *a) * weight;
        else
            both[figure] = figure == Figure::Checkpoints ? *a + *b : std::max(*a, *b);
    }
    return both;
}

std::vector<Reading> thinned(const std::vector<Reading> &readings, qint64 step)
{
    std::vector<Reading> fewer;
    for (const Reading &reading : readings) {
        if (!fewer.empty() && fewer.back().until / step == reading.until / step)
            fewer.back() = merged(fewer.back(), reading);
        else
            fewer.push_back(reading);
    }
    return fewer;
}

std::vector<Stretch> stretchesOf(const std::vector<Reading> &readings, Figure figure, qint64 step)
{
    std::vector<Stretch> stretches;
    const Reading *before = nullptr;
    for (const Reading &reading : readings) {
        const std::optional<double> value = reading[figure];
        if (value) {
            const bool goesOn = before != nullptr
                                && (reading.until / step - before->until / step <= 1
                                    || reading.until - reading.seconds <= before->until);
            if (!goesOn)
                stretches.emplace_back();
            stretches.back().push_back({reading.until, *value});
        }
        before = value ? &reading : nullptr;
    }
    return stretches;
}

} // namespace howdah
