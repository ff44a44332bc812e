#include "core/history/audit_report.h"

#include "core/base/redactor.h"
#include "core/base/text_only.h"
#include "core/cluster/alerts/alerts.h"
#include "core/history/audit_sections.h"
#include "core/project/availability/expected_failover.h"

namespace howdah {

QString audit::unknown()
{
    return HistoryText::tr("unknown");
}

QString audit::orUnknown(const QString &text)
{
    return text.isEmpty() ? unknown() : text;
}

QString audit::timeText(const QDateTime &time)
{
    return orUnknown(time.toUTC().toString(u"yyyy-MM-dd HH:mm:ss"));
}

namespace {

QString replicationText(const PatroniSettings &patroni)
{
    if (patroni.quorumCommit == QuorumCommit::On || patroni.synchronousNodeCount.value_or(1) > 1)
        return replicationModeText(patroni);
    switch (patroni.synchronousMode) {
    case SynchronousMode::On: return HistoryText::tr("synchronous while a replica is available");
    case SynchronousMode::Strict: return HistoryText::tr("synchronous (strict)");
    case SynchronousMode::Off: break;
    }
    return HistoryText::tr("asynchronous");
}

ReportSection summarySection(const AuditEvidence &evidence, const ClusterStatus &status,
                             const std::vector<Alert> &alerts)
{
    const ClusterFacts &facts = evidence.facts;
    const bool isListed =
        std::any_of(facts.begin(), facts.end(), [](const HostFacts &host) { return host.patroniCluster.has_value(); });
    const bool isConfigured =
        std::any_of(facts.begin(), facts.end(), [](const HostFacts &host) { return host.patroniConfig.has_value(); });
    const auto told = [](bool isTold, const QString &text) { return isTold ? text : audit::unknown(); };
    ReportSection section{HistoryText::tr("Summary")};
    section.rows = {
        {HistoryText::tr("State"),
         told(!facts.isEmpty(), isHealthy(status, alerts) ? HistoryText::tr("healthy") : HistoryText::tr("unhealthy"))},
        {HistoryText::tr("Leader"), status.leader.isEmpty() ? told(isListed, HistoryText::tr("none")) : status.leader},
        {HistoryText::tr("Automatic failover"),
         told(isListed, status.paused ? HistoryText::tr("paused") : HistoryText::tr("on"))},
        {HistoryText::tr("Replication"), told(isConfigured, replicationText(status.patroni))},
        {QStringLiteral("etcd"),
         told(status.etcd.reached() > 0,
              HistoryText::tr("%1 of %2 members healthy").arg(status.etcdHealthy).arg(status.etcdVoters))},
        {HistoryText::tr("Period"),
         HistoryText::tr("%1 to %2").arg(audit::timeText(evidence.since), audit::timeText(evidence.now))}};
    for (auto failure = evidence.failures.begin(); failure != evidence.failures.end(); ++failure)
        section.lacks << HistoryText::tr("%1 did not respond: %2").arg(failure.key(), failure->what);
    return section;
}

QString levelText(AlertLevel level)
{
    switch (level) {
    case AlertLevel::Problem: return HistoryText::tr("problem");
    case AlertLevel::Warning: return HistoryText::tr("warning");
    case AlertLevel::Notice: return HistoryText::tr("notice");
    case AlertLevel::Unknown: break;
    }
    return audit::unknown();
}

ReportSection alertSection(const std::vector<Alert> &alerts)
{
    ReportSection section{HistoryText::tr("Current alerts"),
                          {HistoryText::tr("Level"), HistoryText::tr("What"), HistoryText::tr("What to do")},
                          HistoryText::tr("No alerts.")};
    for (const Alert &alert : alerts)
        section.rows << QStringList{levelText(alert.level), alert.what, textOnly(alert.next)};
    return section;
}

void redactAll(QStringList &texts)
{
    for (QString &text : texts)
        text = Redactor().redact(text);
}

} // namespace

AuditReport auditReport(const AuditEvidence &evidence)
{
    const ClusterStatus status = clusterStatus(evidence.project, evidence.facts);
    // An alert about a setting quotes its values.
    std::vector<Alert> alerts = alertsOf({evidence.project, status, evidence.facts, evidence.failures, evidence.now});
    for (Alert &alert : alerts) {
        if (alert.kind == AlertKind::Setting || alert.kind == AlertKind::PendingRestart)
            alert.what =
                HistoryText::tr("The settings in effect on %1 differ from the cluster configuration.").arg(alert.host);
    }
    AuditReport report{HistoryText::tr("Report for cluster %1").arg(evidence.project.cluster),
                       HistoryText::tr("Generated with Howdah at %1 by %2. All times are UTC.")
                           .arg(audit::timeText(evidence.now), evidence.who),
                       {summarySection(evidence, status, alerts), alertSection(alerts),
                        audit::members(evidence, status), audit::versions(evidence), audit::certificates(evidence),
                        audit::roles(evidence), audit::grants(evidence), audit::accessRules(evidence),
                        audit::backups(evidence, status), audit::restoreTests(evidence, status),
                        audit::restores(evidence), audit::incidents(evidence), audit::drills(evidence),
                        audit::problems(evidence), audit::operations(evidence), audit::settings(evidence)}};
    for (ReportSection &section : report.sections) {
        redactAll(section.lacks);
        for (QStringList &row : section.rows)
            redactAll(row);
    }
    return report;
}

} // namespace howdah
