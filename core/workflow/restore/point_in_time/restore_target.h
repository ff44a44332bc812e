#pragma once

#include "core/workflow/restore/recover/recovery_picture.h"

namespace howdah {

/// What the list of backups and the cluster's history show about a recovery target.
struct TargetAssessment {
    std::optional<BackupStatus>
        backup{}; ///< where the restore starts; an older one, if the target turns out to precede it
    std::optional<Error> refused{};
    QString title{};        ///< of the restore
    QStringList found{};    ///< lines for RecoveryPicture::found
    QStringList effects{};  ///< whether the target is included, and how it is found
    QString lost{};         ///< what a restore of the cluster discards: "all changes made to demo after …"
    QString lostSpan{};     ///< "covers the last 2 h"; empty if the target's time is not known
    bool isEarlier = false; ///< the target precedes a major upgrade or its rollback
};

/// Pure. `now`: UTC.
[[nodiscard]] TargetAssessment assessTarget(const Project &project, const ClusterStatus &status,
                                            const ClusterFacts &facts, const RestoreOrder &order, const QDateTime &now);

} // namespace howdah
