#pragma once

#include "core/facts/host/out_of_service.h"
#include "core/plan/context.h"

namespace howdah {

// A deployment leaves a host that is out of service as it is. See core/workflow/host/README.md.

void askForOutOfService(const Project &project, FactRequest &request);

[[nodiscard]] QStringList hostsOutOfService(const Project &project, const ClusterFacts &facts);

/// With the remembered facts of each host that is out of service and has not answered.
[[nodiscard]] ClusterFacts withRecalledHosts(const Project &project, ClusterFacts facts);

/// `why` is a clause: "this operation needs that host".
[[nodiscard]] Error refusalOfOutOfService(const QString &host, const QString &why);

[[nodiscard]] Command writeOutOfServiceRecord(const QString &cluster, const OutOfServiceRecord &record);

/// <host>/out-of-service, where a copy of the record is out of date, or lists a host that has left the project.
void planOutOfServiceRecord(const PlanContext &context, PlanBuilder &plan);

/// Blocks a plan that would take a second etcd member or host down.
void refuseSecondOutage(const PlanContext &context, Plan &plan);

} // namespace howdah
