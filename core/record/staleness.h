#pragma once

#include "core/record/cluster_record.h"
#include "core/record/project_origin.h"

namespace howdah {

/// A change of somebody else that a deployment would undo.
struct MissedChange {
    enum class Kind {
        Setting,  ///< the project still has the earlier value
        Conflict, ///< the project has a third value
        Secret
    };
    Kind kind = Kind::Setting;
    QString key; ///< of a setting, or the name of a secret
    QString theirs{};
    QString ours{};
    Revision revision{};
};

struct Staleness {
    QString base;                     ///< id of the revision that the project is based on; "" = older than the record
    std::vector<MissedChange> missed; ///< oldest revision first

    [[nodiscard]] std::vector<MissedChange> of(MissedChange::Kind kind) const;
};

/// Compares three ways: the project, the record's latest revision, and the revision that the project is based on. That is the one that
/// it resembles most, between the newest in its git history and the one that is remembered for the file. Pure.
[[nodiscard]] Staleness stalenessOf(const ClusterRecord &record, const DeployedState &state,
                                    const ProjectOrigin &origin);

/// Who changed what: a heading for each revision, and an indented line for each change.
[[nodiscard]] QString missedText(const std::vector<MissedChange> &missed);

/// The refusal of a deployment with missed changes. ErrorCode::staleFiles.
[[nodiscard]] Error staleFilesError(const Staleness &staleness, const QString &cluster);

} // namespace howdah
