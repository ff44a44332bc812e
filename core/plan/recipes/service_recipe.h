#pragma once

#include "core/plan/context.h"
#include "core/plan/plan_builder.h"
#include "core/resource/files.h"
#include "core/resource/service.h"

namespace howdah {

// What a plan does alike for the rows of clusterServices().

/// The units, files and packages of the host's services, and whether it still has others.
void askForServices(const Project &project, const Host &host, FactRequest &request);

[[nodiscard]] bool isServiceInstalled(ServiceId id, const Project &project, const HostFacts &facts);

/// Writes the files, and starts or restarts the unit. It is for a service whose restart no client notices.
void runBackgroundService(const QString &unit, const Files &files, const HostFacts &facts, StepBuilder &step,
                          OnChange onChange = OnChange::Restart);

/// Stops the service and removes its files, if the host has it. Its packages and its system account stay.
void removeService(ServiceId id, const Project &project, const HostFacts &facts, StepBuilder &step);
/// A step with only that change. It follows the steps in `after`.
void planServiceRemoval(ServiceId id, const PlanContext &context, const Host &host, const char *step,
                        const QStringList &after, PlanBuilder &plan);

} // namespace howdah
