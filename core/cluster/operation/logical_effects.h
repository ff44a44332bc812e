#pragma once

#include "core/base/advice.h"
#include "core/cluster/operation/operation.h"

namespace howdah {

// For previews: what an operation does to slots, publications and subscriptions, with the remedy. A sentence or two each. Pure.

/// For both, an empty candidate means that Patroni chooses one.
[[nodiscard]] QStringList logicalEffectsOfSwitchover(const ClusterStatus &status, const QString &candidate);
[[nodiscard]] QStringList logicalEffectsOfFailover(const ClusterStatus &status, const QString &candidate);
/// Of a restore or a rollback.
[[nodiscard]] QStringList logicalEffectsOfRestore(const LogicalReplication &logical);
[[nodiscard]] QStringList logicalEffectsOfUpgrade(const LogicalReplication &logical, bool keepsSlots);
[[nodiscard]] QStringList logicalEffectsOfRecoveryFrom(const QString &database, bool isTable,
                                                       const LogicalReplication &logical);
[[nodiscard]] QStringList logicalEffectsOfClone(const LogicalReplication &source);

/// The declared slots that the candidate could not serve as the leader. "" = any replica that Patroni may choose.
[[nodiscard]] std::vector<Loss> slotsLostByPromotion(const QString &candidate, const ClusterStatus &status);
/// For a workflow that changes the leader only as a means.
[[nodiscard]] std::optional<Error> refusalOfAnyPromotion(const ClusterStatus &status);

/// For a result; empty if there are none.
[[nodiscard]] Advice withheldSlotsText(const std::vector<LogicalSlot> &withheld);

/// The withheld slots that the operation names.
[[nodiscard]] std::vector<LogicalSlot> slotsToRelease(const ReleaseSlots &operation, const ClusterStatus &status);

} // namespace howdah
