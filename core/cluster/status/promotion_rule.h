#pragma once

#include "core/cluster/status/cluster_status.h"

// The one rule for which members Patroni may promote. electable() in core/programs/howdah/member/clearance.py is its counterpart on the
// hosts, and tests/cases/promotion is the table of cases for both. Everything here is pure.

namespace howdah {

enum class Promotion {
    Election,   ///< after the leader is lost or stopped
    Switchover, ///< to a named candidate, which Howdah first makes a synchronous standby
};

enum class PromotionObstacle {
    None,
    NotListed,
    NotRunning,
    Diverged,
    NoFailover,
    Watchdog,
    NoSync,
    OldTimeline,
    NotSynchronous,
    Lag,
    NoQuorum,
};

struct CandidateVerdict {
    QString member;
    PromotionObstacle obstacle = PromotionObstacle::None;
    QString reason;                  ///< the obstacle, or what a promotion would lose
    std::optional<qint64> lossBytes; ///< at most this much committed WAL is missing; absent if unknown
    QStringList awaited{};           ///< with NoQuorum and NotSynchronous: members that may have commits which it lacks

    [[nodiscard]] bool can() const { return obstacle == PromotionObstacle::None; }
};

/// Patroni ignores synchronous mode in a standby cluster.
[[nodiscard]] SynchronousMode synchronousModeInEffect(const ClusterStatus &status);

/// Whether the member's tags or watchdog rule out the promotion, whatever its state is by then.
[[nodiscard]] bool isBarred(const MemberStatus &member, const ClusterStatus &status, Promotion promotion);

/// `leader` is the member that is lost or steps down, and may be empty.
[[nodiscard]] CandidateVerdict promotionVerdict(const MemberStatus &member, const ClusterStatus &status,
                                                const QString &leader, Promotion promotion);

/// Every member but `leader`, best first.
[[nodiscard]] std::vector<CandidateVerdict> candidateVerdicts(const ClusterStatus &status, const QString &leader,
                                                              Promotion promotion = Promotion::Election);

/// The members without which no election can succeed; empty if one can, or if no member would help.
[[nodiscard]] QStringList awaitedByElection(const std::vector<CandidateVerdict> &verdicts);

/// "pg2: it is tagged nofailover; pg3: it is not a synchronous standby"
[[nodiscard]] QString reasonsOf(const std::vector<CandidateVerdict> &verdicts);

/// In strict synchronous mode: whether commits are blocked while that replica is away, or has become the leader.
[[nodiscard]] bool stopsWrites(const ClusterStatus &status, const QString &replica);

} // namespace howdah
