#pragma once

#include "core/plan/context.h"
#include "core/plan/plan_builder.h"

namespace howdah {

/// Requests the configuration that take_over.sh saved when it adopted the host's server.
void askForSavedConfiguration(FactRequest &request);

/// Stores the primary's settings and pg_ident.conf on a standby that is to be adopted; take_over.sh installs them. Adds nothing if they could not be
/// read, and take_over.sh then refuses the standby.
void sendPrimaryConfiguration(const PlanContext &context, const Host &standby, StepBuilder &step);

} // namespace howdah
