#pragma once

#include "core/facts/facts.h"
#include "core/project/project.h"
#include "core/secrets/secret_store.h"

namespace howdah {

/// The CA certificates, the revocation list, and each host's certificate and key, as far as these hosts have them. Pure.
/// Error: Blocked, if the hosts disagree.
[[nodiscard]] Result<Secrets> certificatesOnHosts(const Project &project, const ClusterFacts &facts);

} // namespace howdah
