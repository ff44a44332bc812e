#pragma once

#include "core/cluster/incident/incidents.h"

namespace howdah {

/// One row of the list of events.
struct EventEntry {
    enum class Category { Incident, Run, Problem, Backup };
    Category category = Category::Incident;
    ClusterEvent event;
    std::optional<Incident> incident{};
    std::vector<ClusterEvent> parts{}; ///< what Monitor has observed meanwhile
};

/// Newest first. An observation is a part of the incident or the operation that it falls into; the others are grouped by time. Pure.
[[nodiscard]] std::vector<EventEntry> eventEntries(const std::vector<Incident> &incidents,
                                                   const std::vector<ClusterEvent> &events);

} // namespace howdah
