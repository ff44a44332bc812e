#pragma once

#include "core/base/result.h"
#include "core/facts/facts.h"
#include "core/project/project.h"

namespace howdah {

/// A major upgrade, or its rollback, that has begun. Halfway through, the data directories alone do not show which member was the leader or whether
/// all of them are ready, so the members store this until the run has ended.
struct UpgradeState {
    enum class Phase {
        Starting,  ///< the cluster may be paused
        Paused,    ///< with `leader` as its leader; members may be stopped, but no data directory has changed
        Committed, ///< the data directories are being swapped; from here on the run can only be completed
        Serving    ///< the members run version `to`; statistics and the backup remain
    };

    bool isRollback = false;
    int from = 0;
    int to = 0;
    QString leader{};
    QString stamp{};         ///< "20261123-101500", in the name of the data directories that are replaced
    QString restoredStamp{}; ///< of a rollback: that of the upgrade, whose kept data comes back
    QStringList linked{};    ///< members without reflinks: their old files become the new version's, and are not kept
    QStringList rebuilt{};   ///< members that get no data of version `to`, and are reinitialized
    Phase phase = Phase::Starting;
    bool operator==(const UpgradeState &) const = default;

    [[nodiscard]] UpgradeState in(Phase other) const;
    /// "howdahctl upgrade PROJECT --to 17"
    [[nodiscard]] Advice command() const;
};

[[nodiscard]] QString upgradeStateFile(const QString &cluster);
[[nodiscard]] QString formatUpgradeState(const UpgradeState &state);
/// Absent if no member has the file. Error: Blocked, for a file that is damaged.
[[nodiscard]] Result<std::optional<UpgradeState>> upgradeStateIn(const Project &project, const ClusterFacts &facts);

/// Until the members are serving again, only the upgrade itself may start or configure them.
[[nodiscard]] std::optional<Error> refusalOfInterruptedUpgrade(const Project &project, const ClusterFacts &facts);
/// Names the command that continues it.
[[nodiscard]] Error unfinishedUpgrade(const QString &cluster, const UpgradeState &state);

} // namespace howdah
