#pragma once

#include "core/workflow/workflow.h"

namespace howdah {

// Applies the table of conditions (core/cluster/operation/condition_table.h) to a workflow.

/// Strictest first. Pure.
[[nodiscard]] std::vector<Condition> conditionsIn(const Project &project, ClusterFacts facts, const QDateTime &now,
                                                  const std::vector<OperationIntent> &intents);

/// Adds the refusal, the losses that require confirmation, and the warnings to the plan and its forecast. Pure.
void applyConditions(const WorkflowInfo &info, Prepared &prepared);

/// Polls the cluster before a step that interrupts service. Error: Blocked, for a refusal, or for a condition that requires a confirmation
/// which `prepared` did not ask for.
[[nodiscard]] Result<> recheckConditions(const WorkflowInfo &info, const Prepared &prepared, const Step &step,
                                         ClusterSession &session, const std::stop_token &stop);

/// For the locks, before the first step. A deployment works on several hosts at once, so it names all that it interrupts or starts.
/// Empty if the run can cause alerts on any host from its start.
[[nodiscard]] QStringList interruptedFromStart(const WorkflowInfo &info, const Prepared &prepared);

} // namespace howdah
