#include "core/workflow/deploy/after_run.h"

#include "core/base/pause.h"
#include "core/run/run_text.h"

namespace howdah {

Result<AfterRun> lookAfterRun(const Project &project, const PlanInputs &inputs,
                              const std::function<Result<Survey>()> &look, const std::stop_token &stop,
                              const Planner &planner, std::chrono::milliseconds pause)
{
    using Clock = std::chrono::steady_clock;
    const Clock::time_point limit = Clock::now() + std::chrono::seconds(project.patroni.loopWait + 50);
    const Clock::time_point settingsLimit = Clock::now() + std::chrono::seconds(project.patroni.loopWait + 5);
    while (true) {
        Result<Survey> found = look();
        if (!found)
            return fail(found.error());
        Plan left = planner(project, found->facts, inputs);
        SettingsSeen settings = settingsSeen(found->facts);
        const bool mayArrive = settings.mayStillArrive() && Clock::now() <= settingsLimit;
        if ((left.isEmpty() && !mayArrive) || Clock::now() > limit)
            return AfterRun{*std::move(found), std::move(left), std::move(settings)};
        if (!pauseFor(pause, stop))
            return fail(ErrorKind::Cancelled, RunText::tr("stopped while the hosts were looked at again"));
    }
}

} // namespace howdah
