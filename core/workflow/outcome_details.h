#pragma once

#include "core/workflow/workflow.h"

namespace howdah {

/// Adds a line to the details, unless it is empty. Details are plain text, so the summary keeps their tasks; set it first.
inline void addDetail(Outcome &outcome, const Advice &line)
{
    if (line.isEmpty())
        return;
    outcome.details << line;
    outcome.summary.tasks.insert(outcome.summary.tasks.end(), line.tasks.begin(), line.tasks.end());
}

} // namespace howdah
