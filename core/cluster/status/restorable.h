#pragma once

#include "core/cluster/status/cluster_status.h"

namespace howdah {

/// The times that no restore reaches, because WAL is missing. It ends with the next backup.
struct RecoveryGap {
    QDateTime from;
    QDateTime until;
    QString missing; ///< its first WAL file
};

/// The recovery targets that the repository allows: from the end of the oldest backup on, as far as the archive is complete.
struct Restorable {
    QDateTime since; ///< UTC; invalid = nothing can be restored
    QDateTime until; ///< end of the newest backup, or the time of the newest archived WAL before `missing`
    int full = 0;    ///< backups by type, without failed ones
    int differential = 0;
    int incremental = 0;
    bool archiving = true;         ///< WAL comes: `until` moves on
    QString waitsFor;              ///< the WAL file that could not be archived; "" = none
    QString missing;               ///< the first WAL file after the newest backup that the archive lacks; "" = none
    std::vector<RecoveryGap> gaps; ///< between `since` and `until`, oldest first

    /// From `since` to `until`, without the gaps.
    [[nodiscard]] std::vector<std::pair<QDateTime, QDateTime>> ranges() const;
};

/// Pure.
[[nodiscard]] Restorable restorable(const ClusterStatus &status, const ClusterFacts &facts);
/// The ranges of each repository.
[[nodiscard]] QJsonArray recoverableJson(const ClusterStatus &status, const ClusterFacts &facts);

} // namespace howdah
