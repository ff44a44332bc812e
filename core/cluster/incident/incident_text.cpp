#include "core/cluster/incident/incident_text.h"

#include "core/base/amount.h"
#include "core/base/moment.h"

#include <QCoreApplication>

#include <array>

namespace howdah {

namespace {

struct IncidentWords {
    Q_DECLARE_TR_FUNCTIONS(howdah::Incident)
};

struct CauseWords {
    const char *code = "unknown";
    QString sentence{}; ///< %1 is the host
};

CauseWords causeWords(const Incident &incident)
{
    using enum JournalMark::Kind;
    switch (incident.cause.value_or(Elected)) {
    case PowerLost: return {"power", IncidentWords::tr("%1 lost power or crashed.")};
    case Rebooted: return {"reboot", IncidentWords::tr("%1 was shut down or rebooted.")};
    case Booted:
        return {"unknown", IncidentWords::tr("%1 restarted; cause unknown, because it keeps no journal across boots.")};
    case FencedDisk: return {"disk", IncidentWords::tr("%1 fenced itself, because its disk did not complete writes.")};
    case FencedServer: return {"hang", IncidentWords::tr("%1 fenced itself, because PostgreSQL did not respond.")};
    case DiskFull: return {"disk", IncidentWords::tr("A disk of %1 was full.")};
    case DiskError: return {"disk", IncidentWords::tr("A disk of %1 failed.")};
    case Switchover: return {"switchover", IncidentWords::tr("Switchover from %1.")};
    case PatroniStopped: return {"stopped", IncidentWords::tr("Patroni on %1 was stopped.")};
    case Crashed:
    case Recovering: return {"crash", IncidentWords::tr("PostgreSQL on %1 crashed.")};
    case EtcdLost: return {"etcd", IncidentWords::tr("%1 lost its connection to etcd.")};
    case PatroniKilled: return {"crash", IncidentWords::tr("Patroni on %1 crashed or was killed.")};
    case Shutdown:
        if (incident.timeline == 0)
            return {"stopped", IncidentWords::tr("PostgreSQL on %1 was restarted.")};
        break;
    default: break;
    }
    return {"unknown", IncidentWords::tr("%1 stopped being the leader; cause unknown.")};
}

QString causeSentence(const Incident &incident)
{
    if (incident.kind == Incident::Kind::Restore)
        return IncidentWords::tr(
            "The cluster was restored from a backup; changes after the recovery target were discarded.");
    if (incident.host.isEmpty())
        return incident.timeline > 0 ? IncidentWords::tr("A member was promoted; cause unknown.")
                                     : IncidentWords::tr("A load balancer found no leader; cause unknown.");
    const QString sentence = causeWords(incident).sentence.arg(incident.host);
    return incident.others.isEmpty()
               ? sentence
               : sentence + u' ' + IncidentWords::tr("Also on %1.").arg(incident.others.join(QStringLiteral(", ")));
}

QString outcomeSentence(const Incident &incident)
{
    const bool isPromotion = incident.kind != Incident::Kind::Outage && incident.kind != Incident::Kind::Restart;
    if (isPromotion && (incident.newLeader.isEmpty() || incident.kind == Incident::Kind::Restore))
        return {};
    if (!incident.isMeasured)
        return isPromotion ? IncidentWords::tr("%1 became the leader; the duration is unknown.").arg(incident.newLeader)
               : incident.kind == Incident::Kind::Outage ? IncidentWords::tr("The duration is unknown.")
                                                         : QString();
    const QString duration = incidentDuration(incident);
    if (isPromotion)
        return IncidentWords::tr("%1 became the leader after an outage of %2.").arg(incident.newLeader, duration);
    return (incident.kind == Incident::Kind::Outage ? IncidentWords::tr("Writes resumed after %1.")
                                                    : IncidentWords::tr("The host was running again after %1."))
        .arg(duration);
}

} // namespace

QString incidentDuration(const Incident &incident)
{
    if (!incident.isMeasured)
        return {};
    const QString span = spanText(std::max<qint64>(1, (incident.from.msecsTo(incident.to) + 500) / 1000));
    return incident.isEstimate ? IncidentWords::tr("about %1").arg(span) : span;
}

QString lossSentence(const Incident &incident)
{
    // A member that is promoted again keeps all its WAL, and writes no report.
    if (!incident.loss || (incident.kind == Incident::Kind::Outage && incident.loss->unknown == u"no-report"))
        return {};
    QString headline = lossHeadline(*incident.loss);
    headline.front() = headline.front().toUpper();
    return headline + u'.';
}

QString incidentText(const Incident &incident)
{
    return QStringList{causeSentence(incident), outcomeSentence(incident), lossSentence(incident)}
        .join(u' ')
        .simplified();
}

QString incidentLine(const Incident &incident, const QDateTime &now)
{
    const QString time = clockText(incident.from, now);
    return QStringLiteral("%1: %2").arg(incident.isEstimate ? IncidentWords::tr("About %1").arg(time) : time,
                                        incidentText(incident));
}

QStringList incidentDetails(const Incident &incident)
{
    QStringList lines;
    if (!incident.operation.isEmpty())
        lines << IncidentWords::tr("during the operation: %1").arg(incident.operation);
    if (!lossSentence(incident).isEmpty())
        lines << lossDetail(*incident.loss);
    return lines;
}

QString incidentReport(const QString &cluster, const Incident &incident)
{
    QStringList lines{
        IncidentWords::tr("Cluster %1: %2").arg(cluster, incidentText(incident)),
        (incident.isEstimate ? IncidentWords::tr("Start (estimated): %1") : IncidentWords::tr("Start: %1"))
            .arg(momentText(incident.from))};
    if (incident.to > incident.from)
        lines << IncidentWords::tr("End: %1").arg(momentText(incident.to));
    for (const QString &detail : incidentDetails(incident))
        lines << QStringLiteral("- ") + detail;
    return lines.join(u'\n');
}

QJsonObject toJson(const Incident &incident)
{
    static constexpr std::array kinds{"failover", "switchover", "outage", "restart", "restore"};
    const auto textOrNull = [](const QString &text) { return text.isEmpty() ? QJsonValue() : text; };
    const bool isLossKnown = incident.loss && incident.loss->unknown.isEmpty();
    return {{"kind", kinds.at(static_cast<std::size_t>(incident.kind))},
            {"what", incidentText(incident)},
            {"start", incident.from.toString(Qt::ISODateWithMs)},
            {"start_estimated", incident.isEstimate},
            {"end", textOrNull(incident.to.toString(Qt::ISODateWithMs))},
            {"duration_ms", incident.isMeasured ? incident.from.msecsTo(incident.to) : QJsonValue()},
            {"hosts", QJsonArray::fromStringList(
                          incident.host.isEmpty() ? QStringList() : QStringList{incident.host} + incident.others)},
            {"cause", causeWords(incident).code},
            {"new_leader", textOrNull(incident.newLeader)},
            {"timeline", incident.timeline > 0 ? incident.timeline : QJsonValue()},
            {"lost", isLossKnown ? incident.loss->count : QJsonValue()},
            {"operation", textOrNull(incident.operation)}};
}

} // namespace howdah
