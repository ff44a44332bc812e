#pragma once

#include "core/project/project.h"

#include <QDateTime>

namespace howdah {

/// What the test of a bucket found out about the deletion of backups with the members' key.
struct DeletionResult {
    enum class Verdict {
        Untested,
        Protected,    ///< the bucket keeps versions, and the key cannot delete them
        Unversioned,  ///< the bucket keeps no versions
        KeyDeletes,   ///< the key can delete versions
        Unverifiable, ///< MinIO: only Object Lock protects versions, and the key cannot read that setting
    };
    Verdict verdict = Verdict::Untested;
    QDateTime tested{}; ///< UTC
};

/// The test writes to the bucket and needs its key, so `status` and Monitor use the last result on this computer.
void rememberDeletionResult(const QString &projectId, const RepositorySettings &repository,
                            const DeletionResult &result);
[[nodiscard]] DeletionResult lastDeletionResult(const QString &projectId, const RepositorySettings &repository);

} // namespace howdah
