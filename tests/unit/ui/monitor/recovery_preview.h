#pragma once

#include "ui/monitor/backups/recovery_dialog.h"

namespace howdah::test {

/// Shows the picture with a plan that has a step for each of its steps.
inline void showPicture(ui::RecoveryDialog &dialog, const RecoveryPicture &picture)
{
    ui::ComparedPlan plan;
    plan.forecast = picture.forecast;
    for (const RecoveryStep &step : picture.steps)
        appendStep(plan.plan, step.host, "step", step.title);
    dialog.setPicture(picture, plan);
}

} // namespace howdah::test
