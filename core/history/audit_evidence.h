#pragma once

#include "core/cluster/journal/host_history.h"
#include "core/facts/facts.h"
#include "core/history/incident_evidence.h"
#include "core/project/project.h"
#include "core/remote/transport.h"
#include "core/workflow/users/access_report.h"

namespace howdah {

/// All that a report is made of.
struct AuditEvidence {
    Project project;
    ClusterFacts facts{};
    QMap<QString, Error> failures{};     ///< of the hosts that did not answer
    std::vector<JournalEntry> journal{}; ///< this computer's and the hosts', with deployments; oldest first
    QStringList journalLacks{};          ///< why that may not be all of it
    QDateTime since{};
    QDateTime now{};
    QString who{};                 ///< makes the report
    QStringList unreadHistories{}; ///< hosts
    IncidentEvidence incidents{};
    AccessReport access{};
};

/// One look at every host, which changes nothing, and this computer's journals of the last days. What cannot be had is part of the evidence.
[[nodiscard]] AuditEvidence gatherEvidence(const Project &project, int days, const TransportFactory &connect,
                                           const QString &knownHostsFile, const std::stop_token &stop);

/// Adds the operations of the period that the local event history does not have.
void addHostHistory(AuditEvidence &evidence, HostHistory history);

/// Adds the cluster's runs whose logs are in that folder, unless the hosts have reported them.
void addRuns(AuditEvidence &evidence, const QString &folder);

} // namespace howdah
