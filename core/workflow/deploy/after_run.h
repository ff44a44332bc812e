#pragma once

#include "core/facts/postgres/unmet_settings.h"
#include "core/plan/planner.h"
#include "core/run/survey/survey.h"

namespace howdah {

/// The hosts after a run, and what a plan of it still finds to do; empty is the proof that it worked.
struct AfterRun {
    Survey found;
    Plan left;
    SettingsSeen settings; ///< what PostgreSQL itself goes by
};

/// Looks again while something is left, for as long as that can be a delay: Patroni tells the dynamic configuration as it read it last, up to
/// loop_wait earlier, and hosts that have just made replicas and a backup may be slow to answer. Then for as long as a member may take to read
/// its settings, while some are not in force. Errors: those of `look`, Cancelled.
[[nodiscard]] Result<AfterRun> lookAfterRun(const Project &project, const PlanInputs &inputs,
                                            const std::function<Result<Survey>()> &look, const std::stop_token &stop,
                                            const Planner &planner = plan,
                                            std::chrono::milliseconds pause = std::chrono::seconds(1));

} // namespace howdah
