#include "core/history/query_comparison.h"

#include "core/history/history_text.h"

#include <QJsonObject>

#include <algorithm>

namespace howdah {

Result<TopQueries> compareQueries(PrometheusClient &prometheus, const Project &project, const QString &member,
                                  const TopQueries &known, const QDateTime &moment, const std::stop_token &stop)
{
    const qint64 seconds = std::min<qint64>(moment.secsTo(QDateTime::currentDateTimeUtc()), 86'400);
    if (seconds < 60)
        return fail(ErrorKind::Usage,
                    HistoryText::tr("cannot compare the queries yet: less than a minute has passed since that time"),
                    HistoryText::tr("Wait, or choose an earlier time."));
    QStringList parts;
    for (const char *figure : {"calls", "seconds"}) {
        for (const bool isBefore : {false, true})
            parts
                << QStringLiteral(
                       R"(label_replace(increase(howdah_postgres_statement_%1_total{job="%2-node", host="%3"}[%4s]%5), "figure", "%1%6", "", ""))")
                       .arg(QLatin1String(figure), project.cluster, member, QString::number(seconds),
                            isBefore ? QStringLiteral(" offset %1s").arg(seconds) : QString(),
                            QLatin1String(isBefore ? "-before" : ""));
    }
    return prometheus
        .ask("query",
             {{QStringLiteral("query"), parts.join(QStringLiteral(" or "))},
              {QStringLiteral("time"), QString::number(moment.toSecsSinceEpoch() + seconds)}},
             stop)
        .map([&](const QJsonArray &series) { return comparisonOfSeries(series, known, seconds); });
}

TopQueries comparisonOfSeries(const QJsonArray &series, const TopQueries &known, qint64 seconds)
{
    QMap<QString, QMap<QString, double>> figures;
    for (const QJsonValue one : series) {
        const double value = one[u"value"][1].toString().toDouble();
        figures[one[u"metric"][u"statement"].toString()].insert(one[u"metric"][u"figure"].toString(),
                                                                value > 0 ? std::min(value, 1e15) : 0);
    }
    TopQueries compared{.queries = {}, .comparedSeconds = seconds};
    double all = 0;
    for (KnownQuery query : known.queries) {
        const QMap<QString, double> own = figures.take(query.id);
        query.rows = 0;
        query.calls = qRound64(own.value(QStringLiteral("calls")));
        query.callsBefore = qRound64(own.value(QStringLiteral("calls-before")));
        query.milliseconds = 1000 * own.value(QStringLiteral("seconds"));
        query.millisecondsBefore = 1000 * own.value(QStringLiteral("seconds-before"));
        all += query.milliseconds;
        if (query.calls + query.callsBefore > 0)
            compared.queries.push_back(query);
    }
    for (KnownQuery &query : compared.queries)
        query.share = all > 0 ? query.milliseconds / all : 0;
    std::ranges::stable_sort(compared.queries, std::less(),
                             [](const KnownQuery &query) { return query.millisecondsBefore - query.milliseconds; });
    compared.known = static_cast<int>(compared.queries.size());
    compared.queries.resize(std::min<std::size_t>(compared.queries.size(), 50));
    return compared;
}

} // namespace howdah
