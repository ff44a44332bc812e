#include "app/howdahctl/output/history_text.h"

#include "core/cluster/journal/failover_loss.h"
#include "core/facts/postgres/lsn.h"

namespace howdah::ctl {

namespace {

QStringList lostTransactionLines(const FailoverLoss &loss)
{
    QStringList lines;
    for (const LostTransaction &one : loss.transactions)
        lines << QStringLiteral("    %1  %2  %3")
                     .arg(QString::number(one.id), one.committed.toString(Qt::ISODateWithMs),
                          one.tables.join(QStringLiteral(", ")));
    if (const qint64 more = loss.count - lines.size(); more > 0 && !lines.isEmpty())
        lines.insert(lines.size() - 1, QStringLiteral("    (%1 more)").arg(more));
    return lines;
}

} // namespace

QStringList historyLines(const QJsonArray &history, const QString &cluster, const ClusterFacts &facts, bool listsLosses)
{
    QStringList lines;
    for (const TimelineEnd &end : timelineEnds(history)) {
        lines << QStringLiteral("timeline %1 ended at LSN %2: %3  %4  %5")
                     .arg(end.timeline)
                     .arg(lsnText(static_cast<quint64>(end.position)), end.reason, end.when.toString(Qt::ISODate),
                          end.newLeader.isEmpty() ? QString() : QStringLiteral("new leader: %1").arg(end.newLeader))
                     .trimmed();
        if (const std::optional<FailoverLoss> loss = lossAt(end, cluster, facts)) {
            lines << QStringLiteral("  %1; %2").arg(lossHeadline(*loss), lossDetail(*loss));
            lines << (listsLosses ? lostTransactionLines(*loss) : QStringList());
        }
    }
    return lines;
}

QJsonArray lossesJson(const QJsonArray &history, const QString &cluster, const ClusterFacts &facts)
{
    QJsonArray all;
    for (const TimelineEnd &end : timelineEnds(history)) {
        if (const std::optional<FailoverLoss> loss = lossAt(end, cluster, facts)) {
            QJsonObject object = toJson(*loss);
            object.insert(u"timeline", end.timeline);
            object.insert(u"fork_lsn", lsnText(static_cast<quint64>(end.position)));
            object.insert(u"ended", end.when.isValid() ? end.when.toString(Qt::ISODate) : QJsonValue());
            all << object;
        }
    }
    return all;
}

} // namespace howdah::ctl
