#pragma once

#include "core/base/advice.h"
#include "core/cluster/status/cluster_status.h"

#include <chrono>
#include <functional>
#include <stop_token>

namespace howdah {

/// What the hosts tell at this moment. Blocks as long as that takes.
using FactLook = std::function<ClusterFacts(const std::stop_token &stop)>;

/// Looks until the cluster is healthy and every load balancer that runs goes to its leader, or until it can no longer be put down to what
/// takes its time: a replica that has just been started reads the archive before it streams, and Patroni tells of it with a delay of up to
/// loop_wait; one whose host lost its power cannot stream before the leader has given up the connection of before, a minute later
/// (wal_sender_timeout). The last look; that of `first` when nothing was to be waited for.
[[nodiscard]] ClusterStatus awaitHealthy(const Project &project, const ClusterFacts &first, const FactLook &look,
                                         const std::stop_token &stop,
                                         std::chrono::milliseconds pause = std::chrono::seconds(1));

/// Is all that keeps it from being healthy replicas that run and do not stream yet?
[[nodiscard]] bool isCatchingUp(const ClusterStatus &status);

/// Why it is not healthy, in one line: "pg3 is in archive recovery"; "" when it is.
[[nodiscard]] QString unhealthyText(const ClusterStatus &status);

/// What to do next about it, with `howdahctl` and the project's file.
[[nodiscard]] Advice unhealthyHint(const ClusterStatus &status, const QString &projectFile);

} // namespace howdah
