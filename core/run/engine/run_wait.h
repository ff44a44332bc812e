#pragma once

#include "core/resource/wait.h"

#include <stop_token>

namespace howdah {

/// Gathers the current facts of the hosts that respond. It blocks meanwhile.
using FactLook = std::function<ClusterFacts(const std::stop_token &stop)>;

struct WaitOptions {
    FactLook poll;
    std::chrono::milliseconds interval{1000};
    std::chrono::steady_clock::time_point began = std::chrono::steady_clock::now();
    Result<CommandOutput> output{};
    std::function<void(const QString &)> report{}; ///< gets the progress of each poll
};

/// The last poll of a wait.
struct WaitEnd {
    WaitState state; ///< Pending: the limit has passed, or the wait was stopped
    ClusterFacts facts;
    std::chrono::seconds elapsed{0};
    bool expired = false;
};

/// Polls at least once, and until the check decides, its limit has passed or a stop is requested.
[[nodiscard]] WaitEnd runWait(const Wait &wait, const WaitOptions &options, const std::stop_token &stop);

} // namespace howdah
