#pragma once

#include "core/base/guard.h"
#include "core/workflow/restore/recover/recovery_look.h"
#include "core/workflow/restore/recovery_step.h"

namespace howdah {

// A restore that was cut short with Patroni stopped: by then members' data are renamed, or the restored copy stands in the place of some.

/// When it cannot be told whether the copy stands anywhere: renamed data could not follow it, nor it them.
[[nodiscard]] std::optional<Error> refusedCutRestore(const RecoveryLook &look);

/// What comes before anything else, and in `look` it is done: Patroni does not run where data are about to change, and until the copy stands
/// anywhere, renamed data get their name back. None while somebody leads.
[[nodiscard]] std::vector<RecoveryStep> settleCutRestore(RecoveryLook &look);

/// What that means for the cluster, which goes on from `newest`; "" = there was no such restore.
[[nodiscard]] QString meaningOfCutRestore(const std::vector<RecoveryStep> &settling, const MemberFound &newest);

/// Adds what comes before a member without data is started. Its disk may have no space for a new copy beside what the restore has left.
void addRejoinSteps(const MemberFound &member, const QString &leader, std::vector<RecoveryStep> &steps);
/// What those steps destroy. A working copy is no loss.
[[nodiscard]] std::vector<Loss> overwrittenData(const std::vector<RecoveryStep> &steps);

/// What comes before Patroni on a member, whose data may be restored ones: these end their recovery at the moment that they were restored to.
[[nodiscard]] std::vector<RecoveryStep> openRestored(const MemberFound &member);

} // namespace howdah
