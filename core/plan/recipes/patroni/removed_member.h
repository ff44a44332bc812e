#pragma once

#include "core/plan/context.h"
#include "core/plan/plan_builder.h"

namespace howdah {

/// The file that `remove` and `decommission` leave on a PostgreSQL host. It says how to read the data that stays there.
[[nodiscard]] QString removalNote(const QString &cluster);

/// Whether the host has left the cluster, and still has its data, or may have it on a disk that is not mounted.
[[nodiscard]] bool hasDataOfRemovedMember(const PlanContext &context, const Host &host);

/// A deployment neither starts such data nor initializes over it: it may be older than the cluster, or may have been written to since.
void refuseRemovedMembers(const PlanContext &context, PlanBuilder &plan);

} // namespace howdah
