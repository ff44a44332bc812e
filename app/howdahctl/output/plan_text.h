#pragma once

#include "core/plan/summary/plan_summary.h"

#include <QJsonObject>
#include <QString>

namespace howdah::ctl {

/// The plan as people read it: steps in order, by host, with commands; diffs on request.
[[nodiscard]] QString planText(const Plan &plan, bool withDiffs);
/// What somebody should know who runs it without reading it; "" = nothing.
[[nodiscard]] QString notesText(const Plan &plan);
/// A warning for each reduction; "" = none.
[[nodiscard]] QString reductionsText(const PlanSummary &summary);
[[nodiscard]] QJsonObject planJson(const Plan &plan);

/// A deployment plan: its summary, then planText().
[[nodiscard]] QString deploymentText(const Project &project, const ClusterFacts &facts, const Plan &plan,
                                     bool withDiffs);
/// planJson() with the field "summary".
[[nodiscard]] QJsonObject deploymentJson(const Project &project, const ClusterFacts &facts, const Plan &plan);

} // namespace howdah::ctl
