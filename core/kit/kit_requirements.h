#pragma once

#include "core/project/project.h"
#include "core/secrets/secret_store.h"

#include <functional>

namespace howdah {

// What a kit must have for a rebuild to succeed. Hosts, users, parameters and the cluster's own passwords and certificates are
// not among it: a rebuild works with the kit's values.

/// One digest for each requirement. A kit suffices if it has all digests of the current project; it may have more.
/// They are stored, so a change of how one is computed makes every kit out of date.
/// `contentOf` reads a file that the project names.
[[nodiscard]] QStringList rebuildRequirements(const Project &project,
                                              const std::function<QByteArray(const QString &)> &contentOf);

/// The secrets that read the backups and install the packages. One that is missing has an empty value.
[[nodiscard]] Secrets rebuildSecrets(const Project &project, const Secrets &secrets);

} // namespace howdah
