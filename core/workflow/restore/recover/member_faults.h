#pragma once

#include "core/workflow/restore/recover/recovery_look.h"

namespace howdah {

// Faults of a host that neither starting services nor waiting resolves.

/// An unmounted disk of /etc/fstab may hold the newest data of PostgreSQL or etcd, so no member may be elected or replaced without it.
[[nodiscard]] std::optional<Error> refusedUnmountedDisk(const RecoveryLook &look);

/// For a recovery without steps: why the cluster will not heal by itself. `newestFirst` are the members that hold its data.
[[nodiscard]] std::optional<Error> refusedWaiting(const RecoveryLook &look,
                                                  const std::vector<const MemberFound *> &newestFirst);

/// A sentence for each member whose disk is unmounted or full, or whose PostgreSQL is down after an error.
[[nodiscard]] QStringList memberFaults(const RecoveryLook &look);

} // namespace howdah
