#pragma once

#include "core/cluster/activity/top_queries.h"
#include "core/history/prometheus_client.h"

#include <QDateTime>

namespace howdah {

/// For topQueriesCommand(): more than the collector exports, so that each of those has its text.
inline constexpr int comparedQueries = 400;

/// What the `known` queries of a member took after a moment, until now or for a day, and in a period of the same length before it.
/// Errors: Usage, if that is less than a minute; those of the client.
[[nodiscard]] Result<TopQueries> compareQueries(PrometheusClient &prometheus, const Project &project,
                                                const QString &member, const TopQueries &known, const QDateTime &moment,
                                                const std::stop_token &stop);
/// The 50 whose time has grown most, of the series that its query returns. Pure.
[[nodiscard]] TopQueries comparisonOfSeries(const QJsonArray &series, const TopQueries &known, qint64 seconds);

} // namespace howdah
