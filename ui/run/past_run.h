#pragma once

#include "core/run/journal/journal_folder.h"
#include "ui/document/run.h"

namespace howdah::ui {

/// The arguments of Run::replay() for a run log.
struct PastRun {
    std::shared_ptr<const ComparedPlan> compared;
    std::vector<RunEvent> events;
    RunEnd end;
};

[[nodiscard]] QString titleOf(const RunLogFile &file);
/// The plan has only the steps that the log mentions. A file that cannot be read gives a run with that error.
[[nodiscard]] PastRun readPastRun(const RunLogFile &file, const Project &project);

} // namespace howdah::ui
