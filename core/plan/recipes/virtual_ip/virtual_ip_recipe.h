#pragma once

#include "core/plan/context.h"
#include "core/plan/plan_builder.h"

namespace howdah {

/// Also for a project without a virtual IP address: the hosts may still have one.
void askForVirtualIp(const Project &project, const Host &host, FactRequest &request);

/// Refuses an address that cannot work, or that would take traffic from another host.
void refuseUnusableVirtualIp(const PlanContext &context, PlanBuilder &plan);

/// The steps "virtual-ip-stop" and "virtual-ip" of the load balancers, and "virtual-ip-remove" of hosts that no longer need keepalived.
void planVirtualIp(const PlanContext &context, PlanBuilder &plan);

/// The "virtual-ip-remove" steps. They must finish before a firewall blocks VRRP, or several hosts would take the address.
[[nodiscard]] QStringList virtualIpRemovalSteps(const Project &project);

/// Stops the cluster's keepalived, which releases the address, and removes its files. Adds nothing if the host has none.
void removeVirtualIp(const Project &project, const HostFacts &facts, StepBuilder &step);

/// Sentences without a full stop: what the deployment means for the clients of the present address.
[[nodiscard]] QStringList lostVirtualIpLines(const PlanContext &context);

/// Ends when this load balancer or another one has the address.
[[nodiscard]] Command awaitVirtualIp(const Project &project);

} // namespace howdah
