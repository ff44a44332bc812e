#pragma once

#include "core/history/merged_log.h"

#include <QHash>

#include <span>

namespace howdah {

struct FoldedLine {
    HostLine line;
    int repeats = 0; ///< the hidden lines that it stands for
};

/// Shows a host's message once in five minutes, and again after each new message of that host, so that the last lines describe its
/// current state. Lines are the same if they differ only in their timestamps.
class RepeatFolder {
public:
    /// Call with consecutive parts of a log. Repeats of a line from an earlier part are counted on its next occurrence that is shown,
    /// which is the tenth at the latest.
    [[nodiscard]] std::vector<FoldedLine> fold(std::span<const HostLine> lines);

private:
    struct Shown {
        qint64 when = 0;
        int news = 0; ///< of its host, at that time
        int uncounted = 0;
    };
    QHash<QString, Shown> shown_;
    QHash<int, int> news_; ///< the number of new messages, by host
};

} // namespace howdah
