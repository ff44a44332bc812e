#include "core/history/merged_log.h"

#include <algorithm>

namespace howdah {

std::size_t MergedLog::add(std::vector<HostLine> lines)
{
    constexpr qint64 moment = 2000; // milliseconds
    const auto byTime = [](const HostLine &a, const HostLine &b) { return a.when < b.when; };
    std::stable_sort(lines.begin(), lines.end(), byTime);
    std::size_t staying = lines_.size();
    bool isLate = !lines.empty() && !lines_.empty() && lines.front().when < lines_.back().when - moment;
    for (HostLine &line : lines) {
        if (line.isCut) {
            wholeSince_ = std::max(wholeSince_.value_or(0), line.when);
            isLate = true;
        }
        lines_.push_back(std::move(line));
    }
    if (isLate) {
        std::stable_sort(lines_.begin(), lines_.end(), byTime);
        staying = 0;
    }
    if (lines_.size() > most_) {
        lines_.erase(lines_.begin(), lines_.end() - static_cast<std::ptrdiff_t>(most_ / 2));
        wholeSince_ = std::max(wholeSince_.value_or(0), lines_.front().when);
        staying = 0;
    }
    return staying;
}

} // namespace howdah
