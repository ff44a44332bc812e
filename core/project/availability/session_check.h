#pragma once

#include <algorithm>

namespace howdah {

/// The timing of the health check whose second failure closes a member's sessions, in seconds.
struct SessionCheck {
    int timeout = 0;
    int retryDelay = 0; ///< sessions survive a restart of Patroni that is shorter than this
};

/// HAProxy must drop a silent leader before its lock can expire. That takes the interval between two checks, two
/// timeouts and the retry delay. The lock was renewed at most one loop before the leader became silent.
[[nodiscard]] constexpr SessionCheck sessionCheck(int ttl, int loopWait)
{
    constexpr int interval = 2;
    constexpr int margin = 1;
    constexpr int restart = 6;
    constexpr int longest = 7; // the same for most settings, because a change reloads HAProxy
    const int available = ttl - loopWait - interval - margin;
    const int timeout = std::clamp((available - restart) / 2, 2, 5);
    return {timeout, std::clamp(available - 2 * timeout, 1, longest)};
}

} // namespace howdah
