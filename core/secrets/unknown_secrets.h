#pragma once

#include "core/secrets/secret_store.h"

namespace howdah {

/// Records that the cluster has this secret but the store does not, so that no new value is generated for it. Removes a stored value.
void markAsUnknown(Secrets &secrets, const QString &name);

/// True if the secret is marked as unknown and has been given no value since.
[[nodiscard]] bool isUnknown(const Secrets &secrets, const QString &name);

/// The name of the entry that marks a secret as unknown: "unknown/NAME".
[[nodiscard]] QString unknownMarker(const QString &name);

} // namespace howdah
