#include "core/history/stored_readings.h"

#include <QJsonObject>
#include <QRegularExpression>

#include <cmath>

namespace howdah {

namespace {

/// $peak spans one step, and $rate enough samples for a rate.
const char *expressionOf(Figure figure)
{
    switch (figure) {
    case Figure::Transactions: // by the collector's clock, because it runs less often than Prometheus scrapes
        return "rate(howdah_postgres_transactions_total{$node}[$rate]) / on (host) "
               R"((rate(howdah_collector_timestamp_seconds{$node, part="sql"}[$rate]) > 0))";
    case Figure::Sessions: return "max_over_time(howdah_postgres_connections{$node}[$peak])";
    case Figure::Wal: // Patroni reports 0 on a replica
        return R"(clamp_min(deriv((patroni_xlog_location{job="$cluster-patroni"} > 0)[$rate:$fine]), 0))";
    case Figure::Lag:
        return "label_replace(max by (standby) (max_over_time(howdah_postgres_standby_lag_bytes{$node}[$peak]) and "
               R"re(max_over_time(howdah_postgres_standby_streaming{$node}[$peak]) == 1), "host", "$1", "standby", "(.*)"))re";
    case Figure::Disk:
        return R"(100 - 100 * min_over_time(node_filesystem_avail_bytes{$node, mountpoint=~"$mounts"}[$peak]))"
               R"( / max_over_time(node_filesystem_size_bytes{$node, mountpoint=~"$mounts"}[$peak]))";
    case Figure::Checkpoints: return "changes(howdah_postgres_checkpoint_timestamp_seconds{$node}[$peak])";
    case Figure::Cpu:
        return R"(100 - 100 * avg by (host) (sum by (host, cpu) (rate(node_cpu_seconds_total{$node, mode=~"idle|iowait"}[$rate]))))";
    case Figure::Memory:
        return "100 - 100 * min_over_time(node_memory_MemAvailable_bytes{$node}[$peak])"
               " / max_over_time(node_memory_MemTotal_bytes{$node}[$peak])";
    case Figure::DiskBusy: break;
    }
    return "clamp_max(100 * rate(node_disk_io_time_seconds_total{$node}[$rate]), 100)";
}

QString readingsQuery(const Project &project, QStringList mounts, qint64 step)
{
    constexpr qint64 scrape = 15;
    static const QRegularExpression plainPath(QStringLiteral(R"(\A[\w/.-]+\z)")); // a host has named it
    QStringList parts;
    for (const Figure figure : allFigures)
        parts << QStringLiteral(R"(label_replace(max by (host) (%1), "figure", "%2", "", ""))")
                     .arg(QLatin1String(expressionOf(figure)), QString::number(static_cast<int>(figure)));
    mounts = mounts.filter(plainPath);
    mounts.removeDuplicates();
    const auto seconds = [](qint64 count) { return QString::number(count) + u's'; };
    return parts.join(QStringLiteral(" or "))
        .replace(QStringLiteral("$node"), QStringLiteral(R"(job="$cluster-node")"))
        .replace(QStringLiteral("$cluster"), project.cluster)
        .replace(QStringLiteral("$peak"), seconds(step + scrape))
        .replace(QStringLiteral("$rate"), seconds(std::max(step, 4 * scrape)))
        .replace(QStringLiteral("$fine"), seconds(std::max(step / 10, scrape)))
        .replace(QStringLiteral("$mounts"), mounts.join(u'|'));
}

} // namespace

Result<MemberReadings> storedReadings(PrometheusClient &prometheus, const Project &project, const QStringList &mounts,
                                      qint64 from, qint64 to, qint64 step, const std::stop_token &stop)
{
    return prometheus
        .ask("query_range",
             {{QStringLiteral("query"), readingsQuery(project, mounts, step)},
              {QStringLiteral("start"), QString::number((from / step + 1) * step)},
              {QStringLiteral("end"), QString::number(to / step * step)},
              {QStringLiteral("step"), QString::number(step)}},
             stop)
        .map([&](const QJsonArray &series) { return readingsOfSeries(series, step); });
}

MemberReadings readingsOfSeries(const QJsonArray &series, qint64 step)
{
    QMap<QString, QMap<qint64, Reading>> byTime;
    for (const QJsonValue one : series) {
        const auto figure = static_cast<std::size_t>(one[u"metric"][u"figure"].toString().toUInt());
        for (const QJsonValue point : figure < allFigures.size() ? one[u"values"].toArray() : QJsonArray()) {
            const double value = point[1].toString().toDouble();
            const qint64 until = std::max<qint64>(point[0].toInteger(), 1) - 1; // the last second of its step
            if (!std::isfinite(value))
                continue;
            Reading &reading = byTime[one[u"metric"][u"host"].toString()][until];
            reading.until = until;
            reading.seconds = step;
            reading[allFigures.at(figure)] = std::max(value, 0.0);
        }
    }
    MemberReadings readings;
    for (const auto &[host, own] : byTime.asKeyValueRange())
        readings.insert(host, {own.begin(), own.end()});
    return readings;
}

std::vector<Reading> combined(const std::vector<Reading> &stored, const std::vector<Reading> &own, qint64 step)
{
    QMap<qint64, Reading> steps;
    for (const Reading &reading : stored)
        steps.insert(reading.until / step, reading);
    for (const Reading &reading : own) {
        if (!steps.contains(reading.until / step))
            steps.insert(reading.until / step, reading);
        Reading &both = steps[reading.until / step];
        for (const Figure figure : allFigures)
            both[figure] = both[figure] ? both[figure] : reading[figure];
    }
    return {steps.begin(), steps.end()};
}

} // namespace howdah
