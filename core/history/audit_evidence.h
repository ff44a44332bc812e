#pragma once

#include "core/cluster/journal/cluster_journal.h"
#include "core/facts/facts.h"
#include "core/project/project.h"
#include "core/remote/transport.h"

namespace howdah {

/// All that a report is made of.
struct AuditEvidence {
    Project project;
    ClusterFacts facts{};
    QMap<QString, Error> failures{};     ///< of the hosts that did not answer
    std::vector<JournalEntry> journal{}; ///< this computer's, with its deployments; oldest first
    QStringList journalLacks{};          ///< why that may not be all of it
    QDateTime since{};
    QDateTime now{};
    QString who{}; ///< makes the report
};

/// One look at every host, which changes nothing, and this computer's journals of the last days. What cannot be had is part of the evidence.
[[nodiscard]] AuditEvidence gatherEvidence(const Project &project, int days, const TransportFactory &connect,
                                           const QString &knownHostsFile, const std::stop_token &stop);

/// Adds the runs of the cluster whose journals lie in that folder.
void addRuns(AuditEvidence &evidence, const QString &folder);

} // namespace howdah
