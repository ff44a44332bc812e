#pragma once

#include "ui/document/run.h"
#include "ui/run/run_timeline.h"

namespace howdah::ui {

struct StepCounts {
    int done = 0;
    int failed = 0;
    int running = 0;
    int planned = 0;
};

[[nodiscard]] StepCounts countsOf(const Run &run, const RunTimeline &timeline);
/// "10 of 37 steps done, 1 failed", and what the run is doing outside its steps.
[[nodiscard]] QString progressText(const Run &run, const RunTimeline &timeline);
/// A line for each host: how many steps remain, and which one is interrupted.
[[nodiscard]] QString remainingText(const RunTimeline &timeline);
/// What a verified deployment to a running cluster has changed, in one line.
[[nodiscard]] QString changeText(const Run &run);
/// The result of a run in one line; "" = it has not succeeded, or has more to say.
[[nodiscard]] QString successLine(const Run &run);

} // namespace howdah::ui
