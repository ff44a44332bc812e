#include "core/cluster/alerts/nagios_line.h"

#include "core/base/line_splitter.h"
#include "core/cluster/alerts/alert_rules.h"
#include "core/project/calendar.h"
#include "core/project/repositories.h"

#include <algorithm>
#include <array>

namespace howdah {

namespace {

constexpr qsizetype nagiosTextBytes = 600;
constexpr qsizetype nagiosAlertsShown = 3;
constexpr qint64 nagiosDay = 86400;

QString nagiosText(NagiosState state, const QString &message)
{
    static constexpr std::array names{"OK", "WARNING", "CRITICAL", "UNKNOWN"};
    QString text = printable(message.simplified()).replace(QLatin1Char('|'), QLatin1Char('/'));
    if (text.toUtf8().size() > nagiosTextBytes) {
        text.truncate(nagiosTextBytes);
        while (text.toUtf8().size() > nagiosTextBytes || text.back().isHighSurrogate())
            text.chop(1);
        text += QLatin1String("...");
    }
    return QStringLiteral("HOWDAH %1 - %2").arg(QLatin1String(names.at(static_cast<size_t>(state))), text);
}

NagiosState nagiosStateOf(const ClusterStatus &status, const std::vector<Alert> &alerts)
{
    const auto has = [&](AlertLevel level) {
        return std::any_of(alerts.begin(), alerts.end(), [&](const Alert &alert) { return alert.level == level; });
    };
    if (has(AlertLevel::Problem) || std::ranges::find(alerts, AlertKind::Decommissioned, &Alert::kind) != alerts.end())
        return NagiosState::Critical;
    if (has(AlertLevel::Warning))
        return NagiosState::Warning;
    if (has(AlertLevel::Unknown))
        return NagiosState::Unknown;
    return status.isHealthy() ? NagiosState::Ok : NagiosState::Warning;
}

/// The worst value of each figure over all hosts, so that the labels do not depend on the hosts. Absent if no host reported it.
struct WorstFigures {
    std::optional<qint64> lag;
    std::optional<qint64> diskPercent;
    std::optional<qint64> connectionsPercent;
    std::optional<qint64> archiveWait;
    std::optional<qint64> lastBackup; ///< seconds since the epoch
};

WorstFigures worstFigures(const AlertInput &input)
{
    WorstFigures worst;
    const auto raise = [](std::optional<qint64> &figure, qint64 value) {
        figure = std::max(figure.value_or(0), value);
    };
    for (const MemberStatus &member : input.status.members) {
        if (const std::optional<qint64> behind = member.behind())
            raise(worst.lag, *behind);
        if (member.sessions && member.maxSessions.value_or(0) > 0)
            raise(worst.connectionsPercent, 100LL * *member.sessions / *member.maxSessions);
    }
    for (const Host &host : input.project.hosts) {
        const auto facts = input.facts.constFind(host.name);
        if (facts == input.facts.cend())
            continue;
        if (const std::optional<DiskUsage> disk = fullestDisk(input.project, host, *facts))
            raise(worst.diskPercent, disk->percent);
        if (facts->live && facts->live->waitingToArchive)
            raise(worst.archiveWait,
                  facts->live->waitingSince > 0 ? facts->clock / 1000 - facts->live->waitingSince : 0);
    }
    for (const BackupStatus &backup : input.status.backups) {
        if (!backup.failed)
            raise(worst.lastBackup, backup.stopped);
    }
    return worst;
}

/// The longest time between two scheduled backups plus the slack; empty without a schedule.
QString backupAgeThreshold(const Project &project, const AlertLimits &limits)
{
    std::optional<qint64> days;
    const Repository repository = repositoryOf(project, 1);
    for (const auto &[type, schedule] : repository.schedules()) {
        if (schedule.isEmpty())
            continue;
        const qint64 between = mostDaysBetween(schedule);
        days = std::min(days.value_or(between), between);
    }
    return days ? QString::number(*days * nagiosDay + limits.backupOverdueHours * 3600LL) : QString();
}

/// The worst figures of all poolers that answered.
QStringList poolerPerformanceData(const ClusterStatus &status, const AlertLimits &limits)
{
    std::optional<int> waiting;
    qint64 wait = 0;
    qint64 percent = 0;
    for (const BalancerStatus &balancer : status.balancers) {
        for (const PoolerStatus &pooler : balancer.poolers) {
            if (!pooler.figures)
                continue;
            const PoolerFact &figures = *pooler.figures;
            waiting = std::max(waiting.value_or(0), figures.waiting);
            wait = std::max(wait, figures.longestWait);
            percent = std::max(percent, 100LL * (figures.active + figures.waiting) / std::max(figures.maxClients, 1));
        }
    }
    if (!waiting)
        return {};
    return {QStringLiteral("pooler_waiting=%1;;;0").arg(*waiting),
            QStringLiteral("pooler_wait=%1ms;%2;;0").arg(wait).arg(limits.poolerWaitLong * 1000),
            QStringLiteral("pooler_clients=%1").arg(percent) + QLatin1Char('%')
                + QStringLiteral(";%1;;0;100").arg(limits.poolerClientsPercent)};
}

/// label=value[unit];warning;critical;minimum;maximum. A threshold "N:" alerts below N.
QString performanceData(const AlertInput &input, const AlertLimits &limits)
{
    const ClusterStatus &status = input.status;
    QStringList data;
    const auto add = [&](const char *label, std::optional<qint64> value, const QString &rest) {
        if (value)
            data << QLatin1String(label) + QLatin1Char('=') + QString::number(*value) + rest;
    };
    const WorstFigures worst = worstFigures(input);

    add("members",
        std::count_if(status.members.begin(), status.members.end(),
                      [](const MemberStatus &member) { return member.state.acceptsConnections(); }),
        QStringLiteral(";%1:;1:;0;%1").arg(status.members.size()));
    if (status.etcdVoters > 0)
        add("etcd_members", status.etcdHealthy,
            QStringLiteral(";%1:;%2:;0;%1").arg(status.etcdVoters).arg(status.etcdVoters / 2 + 1));
    add("lag", worst.lag, QStringLiteral("B;%1;;0").arg(status.lagLimit));
    add("disk", worst.diskPercent,
        QLatin1Char('%')
            + QStringLiteral(";%1;%2;0;100").arg(limits.diskWarningPercent).arg(limits.diskProblemPercent));
    add("connections", worst.connectionsPercent,
        QLatin1Char('%') + QStringLiteral(";%1;99;0;100").arg(limits.connectionsPercent));
    if (worst.lastBackup)
        add("backup_age", std::max<qint64>(input.now.toSecsSinceEpoch() - *worst.lastBackup, 0),
            QStringLiteral("s;%1;;0").arg(backupAgeThreshold(input.project, limits)));
    add("archive_wait", worst.archiveWait, QStringLiteral("s;%1;;0").arg(limits.archivingLate));
    if (!status.certificates.empty())
        add("certificate_days", input.now.secsTo(status.certificates.front().until) / nagiosDay,
            QStringLiteral(";%1:;%2:").arg(limits.certificateWarningDays).arg(limits.certificateProblemDays));
    data << poolerPerformanceData(status, limits);
    const auto knowsHolder = [](const BalancerStatus &one) { return one.virtualIp && one.virtualIp->held.has_value(); };
    if (std::ranges::any_of(status.balancers, knowsHolder))
        add("virtual_ip_holders", virtualIpHolders(status.balancers).size(), QStringLiteral(";;1:1;0"));
    return data.join(QLatin1Char(' '));
}

} // namespace

NagiosResult nagiosResult(const AlertInput &input, const std::vector<Alert> &alerts)
{
    const NagiosState state = nagiosStateOf(input.status, alerts);
    QStringList parts;
    if (state == NagiosState::Ok)
        parts << QStringLiteral("healthy, leader %1.").arg(input.status.leader);
    else if (!input.status.isHealthy() && (alerts.empty() || alerts.front().level == AlertLevel::Notice))
        parts << QStringLiteral("not healthy; run howdahctl status for details.");
    const qsizetype shown = std::min<qsizetype>(std::ssize(alerts), nagiosAlertsShown);
    for (qsizetype i = 0; i < shown; ++i) {
        const Alert &alert = alerts[static_cast<size_t>(i)];
        parts << QStringLiteral("[%1] %2").arg(name(alert.kind), alert.what);
    }
    if (std::ssize(alerts) > shown)
        parts << QStringLiteral("(%1 more)").arg(std::ssize(alerts) - shown);
    return {state, nagiosText(state, input.project.cluster + QLatin1String(": ") + parts.join(QLatin1Char(' ')))
                       + QLatin1String(" | ") + performanceData(input, input.project.thresholds)};
}

NagiosResult nagiosFailure(const Error &error)
{
    QString text = error.what;
    if (!error.evidence.isEmpty())
        text += QLatin1String(": ") + error.evidence;
    if (!error.hint.isEmpty())
        text += QStringLiteral(" (%1)").arg(error.hint);
    return {NagiosState::Unknown, nagiosText(NagiosState::Unknown, text)};
}

} // namespace howdah
