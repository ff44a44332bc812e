#pragma once

#include "core/base/advice.h"
#include "core/facts/facts.h"
#include "core/project/project.h"
#include "core/secrets/secret_store.h"

namespace howdah {

struct HostSecrets {
    Secrets found;
    /// Names of the project's secrets that the hosts do not hold. Call markAsUnknown() for each one that the store lacks too.
    QStringList unknown;
};

/// Reads the cluster's secrets from the facts of a deployment survey (factRequest); some hosts may be missing. If the hosts disagree, as
/// after an interrupted rotation, the value that the running server accepts wins, and then the one that most hosts have. Pure.
/// Error: Blocked, if neither decides.
[[nodiscard]] Result<HostSecrets> secretsOnHosts(const Project &project, const ClusterFacts &facts);

/// For a name in HostSecrets::unknown: why the secret cannot be recovered, and the command that replaces it.
[[nodiscard]] Advice howToReplace(const Project &project, const QString &name);

} // namespace howdah
