#pragma once

#include "core/plan/context.h"
#include "core/plan/plan_builder.h"

#include <QVersionNumber>

namespace howdah {

/// The installed version of the component's package, or else the one that a deployment would install. Null if that depends on a source
/// that the deployment has yet to add.
[[nodiscard]] QVersionNumber packagedVersion(const Project &project, const PlanInputs &inputs, const Platform &platform,
                                             const HostFacts &facts, Component component);

/// From Patroni's release notes. Null for a version of PostgreSQL that is newer than the table.
[[nodiscard]] QVersionNumber oldestPatroniFor(int postgres);

/// Refuses a running, installed or offered version that lacks what the project uses, or that cannot join the other members.
void refuseUnsupportedVersions(const PlanContext &context, PlanBuilder &plan);

/// <host>/versions: the same check of the programs that this deployment installs.
void planVersionChecks(const PlanContext &context, PlanBuilder &plan);

/// Those steps, of all hosts. Nothing is formatted or initialized before them.
[[nodiscard]] QStringList versionSteps(const PlanContext &context);

} // namespace howdah
