#pragma once

#include "core/cluster/alerts/alerts.h"
#include "core/cluster/journal/cluster_journal.h"

namespace howdah {

/// Decides which problems are recorded as events. The hosts are polled at different times, so a single status can show a problem that
/// never existed.
class ProblemLog {
public:
    struct Changes {
        std::vector<Alert> confirmed;
        std::vector<JournalEntry> entries; ///< of the confirmed problems, and of those that have ended
    };

    /// A problem that is present at the first call is not an event. One of a host without facts has not been seen to end.
    [[nodiscard]] Changes update(const std::vector<Alert> &alerts, const ClusterFacts &facts, const QDateTime &now);

private:
    struct Problem {
        Alert alert;
        QDateTime firstSeen;
        std::optional<JournalEntry> entry{};
        bool isOld = false;
    };

    std::vector<Problem> problems_;
    bool hasStarted_ = false;
};

/// Whether `end` records that the problem of `raised` has ended.
[[nodiscard]] bool resolves(const JournalEntry &end, const JournalEntry &raised);

} // namespace howdah
