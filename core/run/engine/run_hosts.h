#pragma once

#include "core/run/engine/executor.h"

#include <shared_mutex>

namespace howdah {

/// The connections of one run. A transport serves one thread at a time, and each host has one worker. So a worker holds `inUse` shared for
/// a command on its own host, and exclusively to poll the cluster or to run a command on another host.
struct RunHosts {
    const Transports &transports;
    std::shared_mutex inUse{};
};

} // namespace howdah
