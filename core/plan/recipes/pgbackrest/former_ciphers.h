#pragma once

#include "core/plan/context.h"
#include "core/plan/plan_builder.h"

namespace howdah {

/// Lists the encryption settings that a member keeps for the former paths of its repositories.
[[nodiscard]] QString formerCipherIndex(const QString &cluster);

/// Copies those settings to each member that lacks them, so that a member that was added later can restore the former backups.
void planFormerCiphers(const PlanContext &context, PlanBuilder &plan);

} // namespace howdah
