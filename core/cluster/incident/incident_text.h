#pragma once

#include "core/cluster/incident/incidents.h"

namespace howdah {

/// "pg3 lost power or crashed. pg2 became the leader after an outage of about 32 s. Nothing was lost."
[[nodiscard]] QString incidentText(const Incident &incident);
/// "about 32 s"; "" = unknown.
[[nodiscard]] QString incidentDuration(const Incident &incident);
/// Its last sentence; "" = the incident cannot have lost anything.
[[nodiscard]] QString lossSentence(const Incident &incident);
/// incidentText() after its time, which is marked if it is an estimate.
[[nodiscard]] QString incidentLine(const Incident &incident, const QDateTime &now);
/// The operation that was running, and the evidence for the loss.
[[nodiscard]] QStringList incidentDetails(const Incident &incident);
/// For a ticket or a mail.
[[nodiscard]] QString incidentReport(const QString &cluster, const Incident &incident);
[[nodiscard]] QJsonObject toJson(const Incident &incident);

} // namespace howdah
