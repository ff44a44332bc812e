#include "app/howdahctl/commands/incident_commands.h"

#include "app/howdahctl/exit_code.h"
#include "app/howdahctl/output/history_text.h"
#include "app/howdahctl/output/json_result.h"
#include "app/howdahctl/terminal/console.h"

#include "core/cluster/journal/host_history.h"

#include <QJsonDocument>

#include <future>

namespace howdah::ctl {

namespace {

constexpr int incidentDays = 30;

JournalMarks readMarks(const Asked &asked, const Command &command)
{
    std::vector<std::pair<QString, std::future<Result<CommandOutput>>>> reads;
    for (const QString &host : asked.found.facts.keys()) {
        const std::shared_ptr<Transport> transport = asked.found.transports.value(host);
        reads.emplace_back(host, std::async(std::launch::async,
                                            [&, transport] { return transport->run(command, asked.session.stop()); }));
    }
    JournalMarks marks;
    for (auto &[host, read] : reads) {
        if (const Result<CommandOutput> output = read.get())
            marks.merge(parseJournalMarks(host, output->out));
        else
            tell(QStringLiteral("howdahctl: could not read the systemd journal on %1: %2")
                     .arg(host, output.error().what));
    }
    return marks;
}

std::vector<Incident> readIncidents(const Asked &asked)
{
    const Project &project = asked.session.project();
    const QDateTime now = QDateTime::currentDateTimeUtc();
    const QDateTime since = now.addDays(-incidentDays);
    const QJsonArray history = patroniHistoryOf(asked.found.facts);
    std::vector<Incident> incidents =
        incidentsOf({project.cluster, asked.found.facts, history,
                     readMarks(asked, journalMarksCommand(project, history, since, now, std::chrono::seconds(20))),
                     readHostHistory(project, asked.found.transports, asked.session.stop()).entries});
    std::erase_if(incidents, [&](const Incident &incident) { return std::max(incident.from, incident.to) < since; });
    if (std::ranges::none_of(asked.found.facts, [](const HostFacts &host) { return host.patroniHistory.has_value(); }))
        tell(QStringLiteral("howdahctl: could not read Patroni's history, so changes of the leader may be missing"));
    return incidents;
}

void printIncidentsJson(const std::vector<Incident> &incidents)
{
    print(QString::fromUtf8(QJsonDocument(incidentsJson(incidents)).toJson(QJsonDocument::Compact)));
}

} // namespace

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
    const std::vector<Incident> losses = lossesToAcknowledge(project, asked->found.facts);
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
