#pragma once

#include "core/history/prometheus_client.h"
#include "core/history/reading.h"

namespace howdah {

using MemberReadings = QMap<QString, std::vector<Reading>>;

/// The readings that Prometheus has, one for each complete `step` from `from` to `to`. `mounts`: the members' data disks.
[[nodiscard]] Result<MemberReadings> storedReadings(PrometheusClient &prometheus, const Project &project,
                                                    const QStringList &mounts, qint64 from, qint64 to, qint64 step,
                                                    const std::stop_token &stop);
/// Of the series that its query returns. Pure.
[[nodiscard]] MemberReadings readingsOfSeries(const QJsonArray &series, qint64 step);

/// Prometheus saw the whole of each step, so this computer's readings only fill in what it lacks. Pure.
[[nodiscard]] std::vector<Reading> combined(const std::vector<Reading> &stored, const std::vector<Reading> &own,
                                            qint64 step);

} // namespace howdah
