#pragma once

#include "core/workflow/restore/recover/recovery_picture.h"

namespace howdah {

/// Completes "because …" for a part that has an obstacle.
[[nodiscard]] QString obstacleText(const DataPart &part);

/// Works out how each member would get the restored data, and how much disk space that takes. Pure; it keeps the references.
class RestoreSizing {
public:
    /// `backup`: where the restore starts, if that is known.
    RestoreSizing(const Project &project, const ClusterStatus &status, const ClusterFacts &facts,
                  const std::optional<BackupStatus> &backup);

    /// The member that is to run the restore: the one with a partial copy, else the one that needs the least download.
    [[nodiscard]] QString bestMember(const RestoreOrder &order) const;
    [[nodiscard]] RestoreCost cost(const RestoreOrder &order) const;
    /// A data directory or part that cannot be renamed or copied.
    [[nodiscard]] std::optional<Error> refusedLayout(const RestoreOrder &order) const;
    /// "" = not known. An interrupted in-place restore has left its member only the copy; the result is then the former path.
    [[nodiscard]] QString dataOf(const QString &member, const RestoreOrder &order) const;
    [[nodiscard]] bool hasOnlyWorkingCopy(const QString &member) const;

private:
    [[nodiscard]] std::vector<DataPart> partsOf(const QString &member, const RestoreOrder &order) const;
    [[nodiscard]] bool isSeeded(const QString &member, const RestoreOrder &order) const;
    [[nodiscard]] std::vector<RestoreSpace> spaceOn(const QString &member, const RestoreOrder &order) const;
    [[nodiscard]] std::vector<RestoreSpace> space(const RestoreOrder &order) const;
    [[nodiscard]] bool fitsInPlace(RestoreOrder order) const;

    const ClusterStatus &status_;
    const ClusterFacts &facts_;
    qint64 size_ = 0;  ///< of the larger of the starting and the newest backup
    QString backedUp_; ///< the member from which the starting backup was taken
};

} // namespace howdah
