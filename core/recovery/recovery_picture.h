#pragma once

#include "core/cluster/operation/operation.h"
#include "core/plan/recovery_target.h"
#include "core/recovery/etcd_picture.h"

namespace howdah {

enum class RecoveryVerdict {
    Nothing,  ///< it has a leader, and everything that answers runs
    Heals,    ///< everything runs that is needed; it chooses its leader by itself
    Start,    ///< something is to be started
    EtcdLost, ///< etcd's quorum is lost for good, and then something is to be started
    Restore,  ///< of a cluster that lives: back to a moment
    Refused   ///< it cannot be decided, or must not be done
};

/// The recovery target, and where to restore.
struct RestoreOrder {
    RecoveryTarget target{};
    QString on{};          ///< the member that makes the copy; "" = whoever has most room
    int timeline = 0;      ///< along which one, where an earlier restore left a branch behind; 0 = the leader's
    bool onlyCopy = false; ///< beside the cluster, which stays as it is
    int leaderTimeline =
        0;              ///< set by restorePicture(); the repository may have a higher one that the cluster never used
    int repository = 1; ///< the only one that is read
};

/// What a cluster that is down has left, which member is newest, and what brings it back in which order.
struct RecoveryPicture {
    RecoveryVerdict verdict = RecoveryVerdict::Refused;
    QString summary{};       ///< one sentence
    QStringList found{};     ///< a line a member and a voter
    QString newest{};        ///< whose data goes farthest; "" while there is a leader, or none can be told
    QStringList strangers{}; ///< members with another cluster's data: never started
    QStringList unknown{};   ///< members that could not be read: one may be newer
    EtcdPicture etcd{};
    std::vector<RecoveryStep> steps{};
    RestoreOrder restore{};       ///< of RecoveryVerdict::Restore
    OperationForecast forecast{}; ///< what carrying it out means, and what is to be typed for it
};

/// Pure.
[[nodiscard]] RecoveryPicture recoveryPicture(const Project &project, const RecoveryLook &look);

} // namespace howdah
