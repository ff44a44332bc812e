#pragma once

#include "core/base/error.h"
#include "core/cluster/status/cluster_status.h"

#include <optional>

namespace howdah::ui {

// What must be true before a host is added or replaced. All are pure. The planner has the last word; these checks report its refusals
// before the project is edited. `replaced` is empty for Add replica.

struct ScalingBlocker {
    QString what;
    QString next;
    bool needsSwitchover = false;
    bool operator==(const ScalingBlocker &) const = default;
};

[[nodiscard]] std::optional<ScalingBlocker> scalingBlocker(const Project &project, const ClusterStatus &status,
                                                           const QString &replaced);

/// What the change does and what is left to the user, a sentence or two each.
[[nodiscard]] QStringList scalingNotes(const Project &project, const ClusterStatus &status, const QString &replaced);

/// The host to offer for replacement: an unreachable one, or the selected one, or the last PostgreSQL host that is not the leader.
[[nodiscard]] QString hostToReplace(const Project &project, const ClusterStatus &status, const QString &selected);

/// Why a host that answered cannot be used: its operating system, or a missing mount.
[[nodiscard]] std::optional<Error> unsuitableHost(const Project &project, const Host &host, const HostFacts &facts);

} // namespace howdah::ui
