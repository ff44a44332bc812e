#pragma once

#include "core/cluster/status/promotion_rule.h"

namespace howdah {

/// The candidates for a switchover, best first: one that is not in the project could not be managed as the leader.
/// A switchover loses no WAL, so a critical difference from the leader matters more than lag.
[[nodiscard]] std::vector<CandidateVerdict> switchoverVerdicts(const ClusterStatus &status);

/// The first member without any flaw as a candidate, other than `excluded`; "" = none. It does not depend on the lag, so a second plan has the same.
[[nodiscard]] QString flawlessCandidate(const ClusterStatus &status, const QStringList &excluded = {});

/// Who replaces the leader so that it need not restart in place. "" if that could lose unlogged rows or a logical slot, or is not possible now.
[[nodiscard]] QString successorForRestart(const ClusterStatus &status);

} // namespace howdah
