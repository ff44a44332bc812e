#pragma once

#include "core/cluster/incident/incidents.h"

#include <QJsonArray>

namespace howdah::ctl {

/// `history` is Patroni's.
[[nodiscard]] QStringList historyLines(const QJsonArray &history, const QString &cluster, const ClusterFacts &facts,
                                       bool listsLosses);
/// An object for each timeline that a promotion has ended.
[[nodiscard]] QJsonArray lossesJson(const QJsonArray &history, const QString &cluster, const ClusterFacts &facts);

/// Those that this user has not acknowledged. It reads no systemd journal, so their causes are unknown.
[[nodiscard]] std::vector<Incident> lossesToAcknowledge(const Project &project, const ClusterFacts &facts);
/// For the end of `status`; empty without a loss.
[[nodiscard]] QString lossesText(const std::vector<Incident> &losses);
[[nodiscard]] QStringList incidentLines(const std::vector<Incident> &incidents);
[[nodiscard]] QJsonArray incidentsJson(const std::vector<Incident> &incidents);

} // namespace howdah::ctl
