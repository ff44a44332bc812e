#pragma once

#include "core/base/advice.h"
#include "core/cluster/status/cluster_status.h"

namespace howdah {

/// A member that runs while nobody leads.
struct Contender {
    QString name;
    int timeline = 0;
    quint64 position = 0; ///< where its WAL ends
    bool operator==(const Contender &) const = default;
};

/// An election that nobody wins, however long one waits: with check_timeline, Patroni lets no member lead that lacks the newest timeline, and at
/// the same time none whose WAL ends before another's, whatever timeline that is on. Only a failover by hand ends it.
struct HeldElection {
    Contender newest; ///< of those who run: on the newest timeline, and farthest there
    Contender other;  ///< whose WAL ends farther, on an older timeline; without a name: there is none
    int lost = 0;     ///< the cluster's timeline, where nobody who runs is on it; 0: `newest` is
    bool operator==(const HeldElection &) const = default;
};

/// `timeline`: the cluster's, as far as it is known; 0 = not. Pure.
[[nodiscard]] std::optional<HeldElection> heldElection(const std::vector<Contender> &contenders, int timeline);

/// The same of a live cluster. Nothing while somebody leads, or etcd has no quorum. Pure.
[[nodiscard]] std::optional<HeldElection> heldElection(const ClusterStatus &status, const ClusterFacts &facts);

/// Why nobody takes over, and the way out. `missing`: members that do not run, by whose return it may end, too.
[[nodiscard]] QString causeOf(const HeldElection &held);
[[nodiscard]] Advice wayOutOf(const HeldElection &held, const QStringList &missing);

/// Of an election that synchronous mode blocks: see awaitedByElection().
[[nodiscard]] QString awaitedMembersCause(const QStringList &awaited);
[[nodiscard]] Advice awaitedMembersAdvice(const QStringList &awaited);

} // namespace howdah
