#pragma once

#include "core/facts/facts.h"
#include "core/plan/plan.h"
#include "core/project/project.h"

#include <chrono>

namespace howdah {

// Protects clients while steps of a plan interrupt a member. Each function adds steps before and after them, on every load balancer that answered.
// Those steps are optional, so a load balancer never prevents the operation. On the host, a guard undoes the pause or the drain by itself if
// Howdah does not.

/// Steps that run in sequence, by id. Both may be the same.
struct StepRange {
    QString first;
    QString last;
};

/// How long PAUSE waits for open transactions, during which no other transaction can start.
inline constexpr std::chrono::seconds poolerPauseWait{5};
/// The longest pause. PgBouncer disconnects a client that has waited for query_wait_timeout, which is 120 s.
inline constexpr std::chrono::seconds poolerPauseLimit{90};
/// How long a drained replica waits for its open transactions.
inline constexpr std::chrono::seconds replicaDrainWait{30};

struct PoolerPause {
    QString leader; ///< nothing is paused unless this member is the leader when the time comes
    /// The members that can be the leader afterwards; for a restart, the leader itself. The pooler resumes as soon as one of them accepts
    /// writes. Empty: it resumes only after the last step, however often PostgreSQL starts meanwhile.
    QStringList successors;
    /// Runs on the leader before the checkpoint and the pause. Put everything here that takes time, such as a Change::when.
    std::vector<Change> preparation{};
};

/// The pooler is in transaction mode, and at least one load balancer can pause it.
[[nodiscard]] bool pausesPooler(const Project &project, const ClusterFacts &facts);
/// Does nothing unless pausesPooler().
void pausePooler(Plan &plan, const StepRange &steps, const PoolerPause &pause, const Project &project,
                 const ClusterFacts &facts);
/// For a switchover that does not pause the pooler: HAProxy learns of the new leader at once, instead of at its next health check.
void routeToNewLeader(Plan &plan, const StepRange &steps, const PoolerPause &pause, const Project &project,
                      const ClusterFacts &facts);
/// The leader's long transactions, and the clients of the pooler that a pause does not protect.
[[nodiscard]] std::vector<Note> poolerPauseNotes(const QString &leader, const Project &project,
                                                 const ClusterFacts &facts);

/// Readers have another server to use, and at least one load balancer can drain.
[[nodiscard]] bool drainsReplicas(const Project &project, const ClusterFacts &facts);
/// Does nothing unless drainsReplicas(). To combine it with a pause of the same steps, drain first. A leader that is drained gets no readers after
/// its switchover. The drain ends when the member gets readers again, or at once if it stays down.
void drainReplica(Plan &plan, const StepRange &steps, const QString &member, const Project &project,
                  const ClusterFacts &facts, bool staysDown = false);
/// Why the member is not drained, or not on every load balancer.
[[nodiscard]] std::vector<Note> replicaDrainNotes(const QString &member, const Project &project,
                                                  const ClusterFacts &facts);

/// Adds notes to the first change of a step, if the plan has that step.
void addNotes(Plan &plan, const QString &step, const std::vector<Note> &notes);

/// What did not go as planned, from the output of a step. Empty for a step that none of these functions has added.
[[nodiscard]] QStringList guardWarnings(const Step &step, const Result<CommandOutput> &output);

} // namespace howdah
