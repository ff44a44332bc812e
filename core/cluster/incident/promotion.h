#pragma once

#include "core/cluster/incident/incidents.h"

namespace howdah {

/// Why a timeline ended with a promotion, and how long clients could not write. `previous` is the end of the timeline before. Pure.
[[nodiscard]] Incident promotionIncident(const TimelineEnd &end, const TimelineEnd &previous,
                                         const std::optional<FailoverLoss> &loss, const JournalMarks &marks);

} // namespace howdah
