#pragma once

#include "core/workflow/restore/recover/recovery_picture.h"

namespace howdah {

/// Who takes part in a restore.
struct RestoreMembers {
    QString leader;
    QStringList replicas;        ///< without RestoreOrder::on
    QMap<QString, QString> data; ///< member → data directory
    bool hasDeclaredSlots = false;
    bool hasStandbySite = false;
};

/// The steps of a restore, in order. The first one runs on the leader.
[[nodiscard]] std::vector<RecoveryStep> restoreSteps(const RestoreOrder &order, const RestoreMembers &members);

} // namespace howdah
