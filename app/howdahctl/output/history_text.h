#pragma once

#include "core/cluster/incident/incidents.h"
#include "core/history/incident_evidence.h"

#include <QJsonArray>

namespace howdah::ctl {

/// `history` is Patroni's.
[[nodiscard]] QStringList historyLines(const QJsonArray &history, const QString &cluster, const ClusterFacts &facts,
                                       bool listsLosses);
/// An object for each timeline that a promotion has ended.
[[nodiscard]] QJsonArray lossesJson(const QJsonArray &history, const QString &cluster, const ClusterFacts &facts);

[[nodiscard]] std::vector<Incident> lossesToAcknowledge(const Project &project, const ClusterFacts &facts,
                                                        const IncidentEvidence &evidence = {});
/// For the end of `status`: those that have no alert, because the member check is of 0.11 or earlier.
[[nodiscard]] QString lossesText(const std::vector<Incident> &losses);
[[nodiscard]] QStringList incidentLines(const std::vector<Incident> &incidents);
[[nodiscard]] QJsonArray incidentsJson(const std::vector<Incident> &incidents);

} // namespace howdah::ctl
