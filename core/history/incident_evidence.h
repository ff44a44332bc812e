#pragma once

#include "core/cluster/incident/incidents.h"
#include "core/run/survey/survey.h"

namespace howdah {

/// What the hosts have logged. Without it, an incident has no cause.
struct IncidentEvidence {
    JournalMarks marks{};
    std::vector<JournalEntry> operations{};
    QStringList unread{}; ///< a sentence for each journal that could not be read
};

/// `limit` applies to the systemd journal of each host.
[[nodiscard]] IncidentEvidence readIncidentEvidence(const Project &project, const Survey &found, const QDateTime &since,
                                                    std::chrono::seconds limit, const std::stop_token &stop);

/// Oldest first. Pure.
[[nodiscard]] std::vector<Incident> incidentsSince(const Project &project, const ClusterFacts &facts,
                                                   const IncidentEvidence &evidence, const QDateTime &since);

} // namespace howdah
