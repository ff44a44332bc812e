#pragma once

#include "core/remote/interaction.h"
#include "core/remote/ssh/session.h"

#include <map>
#include <mutex>

namespace howdah::ssh {

/// Each host has one open question at a time. Those of different hosts can be open together.
struct HostKeyLocks {
    std::mutex mutex;                        ///< for `questions`, and for appending to known_hosts
    std::map<QString, std::mutex> questions; ///< by the host's name in known_hosts
};

/// Holds the server's key against known_hosts. Unknown: asks, and remembers an accepted key. Changed, or known with
/// another type only: ErrorKind::KeyChanged, without any way to accept. Cancelled: while the question was open.
Result<> checkHostKey(const Session &session, const HostConfig &config, InteractionHandler &interaction,
                      HostKeyLocks &locks, const std::stop_token &stop);

} // namespace howdah::ssh
