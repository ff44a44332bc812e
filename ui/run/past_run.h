#pragma once

#include "core/cluster/journal/cluster_journal.h"
#include "core/run/journal/journal_folder.h"
#include "ui/document/run.h"

namespace howdah::ui {

/// The arguments of Run::replay() for a run log.
struct PastRun {
    std::shared_ptr<const ComparedPlan> compared;
    std::vector<RunEvent> events;
    RunEnd end;
};

/// The event that an operation has left with its title and result. Absent for a deployment, and for a run that did not end.
[[nodiscard]] std::optional<JournalEntry> eventOf(const RunLogFile &file, const std::vector<JournalEntry> &events);
[[nodiscard]] QString titleOf(const RunLogFile &file, const std::optional<JournalEntry> &event);
/// The plan has only the steps that the log mentions. A file that cannot be read gives a run with that error.
[[nodiscard]] PastRun readPastRun(const RunLogFile &file, const Project &project,
                                  const std::optional<JournalEntry> &event = {});

} // namespace howdah::ui
