#pragma once

#include "core/workflow/workflow.h"

namespace howdah {

/// The roles whose password Howdah has set since that time, according to the deployment record, each with its verifier. The verifier is
/// empty if the secrets do not have the current password. Pure.
[[nodiscard]] QMap<QString, Secret> passwordsRotatedSince(const Snapshot &snapshot, const QDateTime &time);

} // namespace howdah
