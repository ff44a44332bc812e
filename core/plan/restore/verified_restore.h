#pragma once

#include "core/plan/plan.h"
#include "core/project/project.h"
#include "core/project/target/recovery_target.h"
#include "core/remote/command.h"

namespace howdah {

/// The input of howdah.restore.clone. It removes every file in the directory of `config`.
struct CloneOrder {
    QString stanza;
    QString config;   ///< pgBackRest's configuration file for the source's repository
    QString rolesSql; ///< a file with statements that run on the restored data
    int version = 0;  ///< of the host's PostgreSQL
};

/// The input of the program howdah.restore.main, which both `restore` and `backup.start_from_backup` run.
struct VerifiedRestore {
    QString directory; ///< receives the restored data
    QString binDir{};  ///< empty: the distribution's
    RecoveryTarget target{};
    int timeline = 0; ///< 0: the one that the archive shows to have been active last
    bool onlyCopy = false;
    QString accepted{}; ///< the text of incompleteRestoreFile(), if the DBA has accepted that loss
    int repository = 1;
    bool seed = false;                 ///< start from reflinks to the member's files, where its filesystems have them
    std::optional<CloneOrder> clone{}; ///< restore the backups of another cluster
    EarlierRepository earlier{};
    int usedTimeline = 0; ///< with `earlier`: the new timeline gets a higher number than this
    bool allowBadPages = false;
};

/// The order of the programs that restore or rewind (core/programs/howdah/restore/order.py).
[[nodiscard]] QJsonObject restoreProgramOrder(const Project &project, const char *mode, const VerifiedRestore &restore);
/// Restores the newest intact backup, replays WAL, and verifies the result. The repository is not changed.
[[nodiscard]] Command restoreAndVerify(const Project &project, const VerifiedRestore &restore);
/// On the running member's data directory: finds the target in the archive, and saves what the restore needs to know of the member.
[[nodiscard]] Command prepareInPlace(const Project &project, const VerifiedRestore &restore);
/// Archives the new timeline of verified data.
[[nodiscard]] Command publishTimeline(const Project &project, const QString &directory, const QString &binDir);
/// Where a restore without a target records what it could not reach. A reboot removes the file.
[[nodiscard]] QString incompleteRestoreFile(const Project &project);
/// What the DBA accepts with the text of that file: corrupt pages, or `lostChanges`, in which %1 is the cluster and %2 the text.
[[nodiscard]] Loss lossOfRestore(const QString &cluster, const QString &incomplete, const QString &lostChanges);
/// Exists if a restore has skipped a damaged backup. A reboot removes the file.
[[nodiscard]] QString damagedBackupFile(const Project &project);
/// Whether this is the step of `backup.start_from_backup`.
[[nodiscard]] bool restoresFromBackup(const Step &step);

} // namespace howdah
