#pragma once

#include "core/record/project_origin.h"
#include "core/record/revert_limits.h"
#include "core/record/shared_project.h"

namespace howdah {

/// The settings of an earlier revision, put into the user's project.
struct Revert {
    int revision = 0;
    Project project;
    std::vector<RecordedChange>
        changes{}; ///< from the last deployment to that revision; empty = there is nothing to revert
    std::vector<RevertLimit> limits{};
    std::vector<RecordedChange>
        replacedEdits{}; ///< undeployed edits of these settings, from the user's value to the reverted one
    std::vector<RecordedChange> keptEdits{}; ///< other undeployed edits, which are deployed too
    /// For the front of ProjectOrigin::versions. The project would otherwise be refused as older than the cluster.
    QString revertedDigest{};
    QString setting{}; ///< the only one that is reverted; "" = all

    [[nodiscard]] QString title() const;
    [[nodiscard]] QStringList limitLines() const;
};

/// `revision`: 0 = the one before the latest, or before the last change of `setting`. `contents` are those of the project's local files. Pure.
/// Errors: Usage, if the record has no such revision; Blocked, if the project lacks other changes of other users, or if all that has changed
/// since is among the limits.
[[nodiscard]] Result<Revert> planRevert(const ClusterRecord &record, int revision, const Project &project,
                                        const ProjectOrigin &origin, const FileContents &contents = {},
                                        const QString &setting = {});

} // namespace howdah
