#include "app/howdahctl/commands/incident_commands.h"

#include "app/howdahctl/exit_code.h"
#include "app/howdahctl/output/history_text.h"
#include "app/howdahctl/output/json_result.h"
#include "app/howdahctl/terminal/console.h"

#include "core/workflow/losses/acknowledge_workflow.h"
#include "core/workflow/runner.h"

#include <QJsonDocument>

namespace howdah::ctl {

namespace {

constexpr int incidentDays = 30;

std::vector<Incident> readIncidents(const Asked &asked)
{
    const Project &project = asked.session.project();
    const QDateTime since = QDateTime::currentDateTimeUtc().addDays(-incidentDays);
    const IncidentEvidence evidence = readIncidentEvidence(asked.session, asked.found, std::chrono::seconds(20));
    if (std::ranges::none_of(asked.found.facts, [](const HostFacts &host) { return host.patroniHistory.has_value(); }))
        tell(QStringLiteral("howdahctl: could not read Patroni's history, so changes of the leader may be missing"));
    return incidentsSince(project, asked.found.facts, evidence, since);
}

void printIncidentsJson(const std::vector<Incident> &incidents)
{
    print(QString::fromUtf8(QJsonDocument(incidentsJson(incidents)).toJson(QJsonDocument::Compact)));
}

/// It prints no progress, because the command's JSON is one array.
Result<> acknowledgeInCluster(const Asked &asked)
{
    AcknowledgeWorkflow workflow;
    const Prepared prepared = planWorkflow(
        workflow,
        {asked.session.project(), {}, asked.found.facts, asked.found.failures, QDateTime::currentDateTimeUtc()});
    if (!prepared.plan.blocked.empty())
        return fail(prepared.plan.blocked.front());
    ClusterSession cluster = asked.session.cluster(std::nullopt);
    const Outcome outcome = runWorkflow(workflow, prepared, Consent(), cluster, {}, asked.session.stop());
    if (outcome.error)
        return fail(*outcome.error);
    return {};
}

} // namespace

IncidentEvidence readIncidentEvidence(const Session &session, const Survey &found, std::chrono::seconds limit)
{
    IncidentEvidence evidence = howdah::readIncidentEvidence(
        session.project(), found, QDateTime::currentDateTimeUtc().addDays(-incidentDays), limit, session.stop());
    for (const QString &line : std::as_const(evidence.unread))
        tell(QStringLiteral("howdahctl: ") + line);
    return evidence;
}

void printIncidents(const Asked &asked)
{
    const QStringList lines = incidentLines(readIncidents(asked));
    print(QStringLiteral("Incidents in the last %1 days\n%2")
              .arg(incidentDays)
              .arg(lines.isEmpty() ? QStringLiteral("  none found") : lines.join(u'\n')));
}

int showIncidents(const CommonOptions &common)
{
    const Result<Asked> asked = askCluster(common);
    if (!asked)
        return report(asked.error());
    if (common.json)
        printIncidentsJson(readIncidents(*asked));
    else
        printIncidents(*asked);
    return Success;
}

int acknowledgeLosses(const CommonOptions &common)
{
    const Result<Asked> asked = askCluster(common);
    if (!asked)
        return report(asked.error());
    const Project &project = asked->session.project();
    const std::vector<Incident> losses = lossesToAcknowledge(
        project, asked->found.facts,
        common.json ? readIncidentEvidence(asked->session, asked->found, shortJournalRead) : IncidentEvidence());
    if (!openLosses(project.cluster, asked->found.facts).empty()) {
        if (const Result<> stored = acknowledgeInCluster(*asked); !stored)
            return report(stored.error());
    }
    for (const Incident &loss : losses) {
        if (const Result<> added =
                ClusterJournal::of(project.id).append(acknowledgmentOf(loss, QDateTime::currentDateTimeUtc()));
            !added)
            return report(added.error());
    }
    if (common.json)
        printIncidentsJson(losses);
    else
        print(QStringLiteral("Failovers whose losses are now acknowledged: %1").arg(losses.size()));
    return Success;
}

} // namespace howdah::ctl
