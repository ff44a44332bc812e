#pragma once

#include "core/plan/context.h"
#include "core/plan/plan_builder.h"

namespace howdah {

/// Whether the service's package is among `upgraded`, or its process runs code that has been replaced.
[[nodiscard]] bool isServiceOutdated(ServiceId id, const PlanContext &context, const Host &host,
                                     const QStringList &upgraded);

/// Restarts the outdated services that are running and need no particular order.
void restartOutdatedServices(const PlanContext &context, const Host &host, const QStringList &upgraded,
                             StepBuilder &step);

} // namespace howdah
