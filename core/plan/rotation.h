#pragma once

#include "core/base/result.h"
#include "core/project/project.h"
#include "core/secrets/secret_store.h"

namespace howdah {

/// The secrets of the project that are meant by these names; without any, those that nobody but the cluster itself uses.
/// Errors: Usage (the project has none of that name, or it cannot be changed).
[[nodiscard]] Result<QStringList> secretsToRotate(const Project &project, const QStringList &names);

/// Puts a new value in the place of a secret. The old one is kept beside it: until a deployment has ended well, it may be the one in force.
/// One that was replaced before, by a run that was cut, stays as it is: that run is to be finished.
void replaceSecret(Secrets &secrets, const QString &name, const Secret &value);
[[nodiscard]] bool isBeingReplaced(const Secrets &secrets, const QString &name);

/// Is this the name under which the old value of a secret is kept?
[[nodiscard]] bool isReplacedValue(const QString &name);

/// Ends the rotation after a deployment that put `deployed` in effect on every host: removes the old values from `secrets`. A secret that has
/// been rotated again since keeps its old value. True if any was removed.
bool forgetReplacedSecrets(Secrets &secrets, const Secrets &deployed);

} // namespace howdah
