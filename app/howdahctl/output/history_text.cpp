#include "app/howdahctl/output/history_text.h"

#include "core/base/moment.h"
#include "core/base/task_table.h"
#include "core/cluster/incident/incident_text.h"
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
        // PostgreSQL's reason names the last step of the replay, not the target that the user chose.
        const QString reason =
            end.isPromotion() || end.when.isValid() ? end.reason : QStringLiteral("the recovery target of a restore");
        lines << QStringLiteral("timeline %1 ended at LSN %2: %3  %4  %5")
                     .arg(end.timeline)
                     .arg(lsnText(static_cast<quint64>(end.position)), reason, end.when.toString(Qt::ISODate),
                          end.newLeader.isEmpty() ? QString() : QStringLiteral("new leader: %1").arg(end.newLeader))
                     .trimmed();
        if (const std::optional<FailoverLoss> loss = lossAt(end, cluster, facts);
            loss && (!end.endsRestore || loss->count > 0)) {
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

std::vector<Incident> lossesToAcknowledge(const Project &project, const ClusterFacts &facts,
                                          const IncidentEvidence &evidence)
{
    const std::vector<Incident> incidents =
        incidentsOf({project.cluster, facts, patroniHistoryOf(facts), evidence.marks, evidence.operations});
    if (std::ranges::none_of(incidents, &Incident::hasLost))
        return {};
    return unacknowledgedLosses(incidents, ClusterJournal::of(project.id).read(QDateTime::currentDateTimeUtc()));
}

QString lossesText(const std::vector<Incident> &losses)
{
    QString text;
    for (const Incident &incident : losses) {
        if (incident.loss && incident.loss->record.state == LossRecord::State::Unsupported)
            text += QStringLiteral("  %1; %2\n").arg(lossHeadline(*incident.loss), lossDetail(*incident.loss));
    }
    return text.isEmpty() ? text
                          : QStringLiteral("Lost in a failover\n%1  To hide this, run %2\n")
                                .arg(text, taskCommand(TaskId::Acknowledge));
}

QStringList incidentLines(const std::vector<Incident> &incidents)
{
    QStringList lines;
    for (const Incident &incident : incidents) {
        lines << QStringLiteral("  ") + incidentLine(incident, QDateTime::currentDateTime());
        for (const QString &detail : incidentDetails(incident))
            lines << QStringLiteral("    ") + detail;
    }
    return lines;
}

QJsonArray incidentsJson(const std::vector<Incident> &incidents)
{
    QJsonArray all;
    for (const Incident &incident : incidents)
        all << toJson(incident);
    return all;
}

} // namespace howdah::ctl
