#pragma once

#include "core/kit/kit.h"

namespace howdah {

/// The kit for a first deployment on empty hosts that restores from repository 1 or 2. It has no devices, permissions to wipe or servers to
/// adopt, and no secret that would block that deployment. Error: Blocked if the project has no such repository, or Howdah did not deploy it.
[[nodiscard]] Result<Kit> kitForRebuild(Kit kit, int repository);

/// A new address also discards the cluster address and the SSH settings of the old host.
void moveHost(Host &host, const QString &address);

/// To be confirmed before a rebuild.
[[nodiscard]] QString oldHostsWarning();
/// What to check before the deployment of a kitForRebuild(), one sentence each.
[[nodiscard]] QStringList rebuildNotes(const Kit &kit);

/// Stores the secrets, and writes the project file with the kit's files next to it. Their names derive from `projectFile`, never from the
/// kit. Returns their paths. Changes nothing if a file or a stored secret would be replaced; after any other failure it can be repeated.
[[nodiscard]] Result<QStringList> installKit(const Kit &kit, const QString &projectFile, SecretStore &store);

} // namespace howdah
