#pragma once

#include "core/plan/summary/plan_summary.h"

#include <QJsonObject>
#include <QString>

namespace howdah::ctl {

enum class PlanDetail {
    Steps,    ///< what each step does
    Commands, ///< also its commands and diffs, with scripts and programs by name
    Full      ///< also their arguments, and their text once each
};

/// The plan as people read it: steps in order, by host.
[[nodiscard]] QString planText(const Plan &plan, PlanDetail detail = PlanDetail::Steps);
/// What somebody should know who runs it without reading it; "" = nothing.
[[nodiscard]] QString notesText(const Plan &plan);
/// A warning for each reduction; "" = none.
[[nodiscard]] QString reductionsText(const PlanSummary &summary);
[[nodiscard]] QJsonObject planJson(const Plan &plan);

/// A deployment plan: its summary, then planText().
[[nodiscard]] QString deploymentText(const Project &project, const ClusterFacts &facts, const Plan &plan,
                                     PlanDetail detail = PlanDetail::Steps);
/// planJson() with the field "summary".
[[nodiscard]] QJsonObject deploymentJson(const Project &project, const ClusterFacts &facts, const Plan &plan);

} // namespace howdah::ctl
