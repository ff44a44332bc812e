#pragma once

#include "core/plan/planner.h"
#include "core/run/survey/survey.h"

#include <QDateTime>

namespace howdah {

/// Somebody read a plan and agreed to it, and took time for that: the hosts may have changed since `when`, when they were asked for it (UTC).
/// Looks at them once more, unless that was a few seconds ago.
/// Errors: Blocked (another plan comes of it by now: another command, or another order), those of `look`.
[[nodiscard]] Result<> confirmPlan(const Plan &read, const QDateTime &when, const Project &project,
                                   const PlanInputs &inputs, const std::function<Result<Survey>()> &look,
                                   const Planner &planner = plan);

} // namespace howdah
