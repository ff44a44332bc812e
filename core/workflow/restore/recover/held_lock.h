#pragma once

#include "core/cluster/status/cluster_status.h"
#include "core/workflow/restore/recover/recovery_picture.h"

namespace howdah {

/// Adds the members that are not in the project, as members that could not be read. If no member reports itself as the leader and the holder
/// of the leader lock could not be read, the lock is believed. Pure.
void addLockHolder(RecoveryLook &look, const ClusterStatus &status);

/// Nothing is started or stopped beside a leader that could not be read: it may be healthy, and no member can be compared with it. Pure.
void heedLeaderLock(const Project &project, const RecoveryLook &look, RecoveryPicture &picture);

} // namespace howdah
