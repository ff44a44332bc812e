#pragma once

#include "core/workflow/operation/operation_handler.h"

namespace howdah {

enum class SwitchoverPace {
    Prompt, ///< a person has asked for it: it cancels a running backup
    Patient ///< it is a step of a run that nobody watches: it waits for a backup, and for a replica that has just restarted
};

/// Waits for a running backup on the leader, and runs a checkpoint. The checkpoint may take as long as it advances.
[[nodiscard]] Command prepareSwitchover(const Project &project, bool mayCancelBackup);
/// Waits for as long as a backup advances. That can take hours, so it belongs in a step before all checks.
[[nodiscard]] Change awaitBackup(const Project &project);

/// Adds prepareSwitchover(), and the confirmation that the candidate has every commit. `candidate`: "" = any that Patroni may choose.
void addSwitchoverChecks(OperationRequest &request, const QString &candidate, const OperationContext &context,
                         SwitchoverPace pace);

/// A patient switchover to the replica that Patroni chooses. It is skipped unless `member` is the leader when its turn comes, and repeated
/// while Patroni refuses it.
[[nodiscard]] OperationRequest switchoverIfLeader(const Project &project, const QString &member,
                                                  const Secret &restPassword);
/// Waits until that replica, or else any, can be promoted, so that the first request succeeds. It gives up without an error.
[[nodiscard]] Change awaitSwitchoverCandidate(const Project &project, const QString &candidate = {});

} // namespace howdah
