#pragma once

#include "app/howdahctl/session.h"

#include "core/cluster/status/cluster_status.h"

namespace howdah::ctl {

/// A cluster that was asked, and the connections over which.
struct Asked {
    Session session;
    Survey found;
    ClusterStatus status;
};

/// Hosts that do not answer are told; that none does is an error.
[[nodiscard]] Result<Asked> askCluster(const CommonOptions &common);

} // namespace howdah::ctl
