#pragma once

#include "core/workflow/workflow.h"

namespace howdah {

/// True if no deployment is possible: a certificate must be issued, and the secrets lack the CA key.
[[nodiscard]] bool needsNewAuthority(const Snapshot &snapshot);

/// Puts the next step of a CA rotation into the snapshot's secrets, and returns what the user must do after it. If needsNewAuthority(), it also
/// removes the new hosts from the snapshot's project: they can join once all hosts trust a CA that can issue their certificates.
[[nodiscard]] Result<Advice> advanceAuthority(Snapshot &snapshot);

} // namespace howdah
