#pragma once

#include "core/plan/upgrade_state.h"
#include "core/workflow/workflow.h"

namespace howdah {

// What the facts say about a major upgrade or its rollback. All but surveyForUpgrade() are pure.

/// The facts for a deployment of version `to` (0 = the project's), with the layout of the data and the copies that an upgrade has kept.
/// Hosts may be unreachable: an interrupted run must be able to continue without them.
[[nodiscard]] Result<Survey> surveyForUpgrade(ClusterSession &session, int to, const std::stop_token &stop);
/// The same request, without the kept copies.
[[nodiscard]] SurveyOptions upgradeSurveyOptions(int to);

[[nodiscard]] Project withPostgresVersion(Project project, int version);
/// Where a member has the programs of a version, whether or not its package source offers that.
[[nodiscard]] QString binDirectoryOn(const Snapshot &snapshot, const QString &member, int version);
[[nodiscard]] QString dataDirectoryOn(const Snapshot &snapshot, const QString &member);
[[nodiscard]] QStringList memberNames(const Project &project);
/// The highest major version among the members' data directories; 0 = no member has one.
[[nodiscard]] int dataVersion(const Snapshot &snapshot);
/// Of one member; 0 = it has no data directory, or is unreachable.
[[nodiscard]] int dataVersionOn(const Snapshot &snapshot, const QString &member);
[[nodiscard]] bool hasReflinksOn(const Snapshot &snapshot, const QString &member);
/// pg_upgrade keeps them from version 17 on. After a rollback, their consumers are ahead of them.
[[nodiscard]] inline bool keepsLogicalSlots(const UpgradeState &state)
{
    return !state.isRollback && state.from >= 17;
}
/// Whether strict synchronous mode blocks writes while so many replicas are being reinitialized.
[[nodiscard]] bool blocksWritesWithout(const Project &project, qsizetype replicas);

/// Assigns each member its part. Error: Blocked, if the cluster cannot be checked or upgraded as it is.
[[nodiscard]] Result<UpgradeState> newUpgrade(const Snapshot &snapshot, int to, const QString &stamp);

struct Rollback {
    UpgradeState state;
    QDateTime stopped;          ///< when the old version was shut down, UTC
    bool isFromReplica = false; ///< so its unlogged tables are empty
};
/// To the data that the newest upgrade has kept, which may be `unfinished`. Error: Blocked.
[[nodiscard]] Result<Rollback> newRollback(const Snapshot &snapshot, const std::optional<UpgradeState> &unfinished,
                                           const QString &stamp);

/// ".before-upgrade-20261123-101500": the suffix that a member's replaced data gets.
[[nodiscard]] QString replacedSuffix(const UpgradeState &state, const QString &member);
/// The suffix of the directory that becomes the member's data; "" = it is reinitialized.
[[nodiscard]] QString incomingSuffix(const UpgradeState &state, const QString &member);
inline constexpr QLatin1String upgradingSuffix(".upgrading");
inline constexpr QLatin1String linkedSuffix(".upgrade-linked");

/// Where a member stores the figures of its last rehearsal.
[[nodiscard]] QString rehearsalFile(const QString &cluster);

} // namespace howdah
