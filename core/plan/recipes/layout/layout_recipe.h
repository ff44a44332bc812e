#pragma once

#include "core/plan/context.h"
#include "core/plan/plan_builder.h"

namespace howdah {

// WAL and tablespaces outside the data directory. The project declares them (disk_layout.h), or they were created manually and only the links of a
// data directory show them.

void askForLayout(const Project &project, FactRequest &request);

/// <host>/layout creates the directories before Patroni starts. <host>/mounts makes Patroni require the disks of manually created ones.
void planLayout(const PlanContext &context, PlanBuilder &plan);
/// <leader>/tablespaces
void planTablespaces(const PlanContext &context, PlanBuilder &plan);

/// Whether a deployment can create this tablespace directory of the leader on a new member.
[[nodiscard]] bool createsDirectory(const PlanContext &context, const Host &host, const QString &directory);

/// The script that both replica creation methods call.
inline constexpr auto replicaLayoutPath = "/usr/local/lib/howdah/replica-layout";
/// The command of a replica creation method, with the declared directories in its environment.
[[nodiscard]] QString withLayoutEnvironment(const Project &project, const QString &command);

} // namespace howdah
