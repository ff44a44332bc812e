#include "core/history/incident_evidence.h"

#include "core/cluster/journal/host_history.h"
#include "core/history/history_text.h"

#include <future>

namespace howdah {

IncidentEvidence readIncidentEvidence(const Project &project, const Survey &found, const QDateTime &since,
                                      std::chrono::seconds limit, const std::stop_token &stop)
{
    const Command command =
        journalMarksCommand(project, patroniHistoryOf(found.facts), since, QDateTime::currentDateTimeUtc(), limit);
    std::vector<std::pair<QString, std::future<Result<CommandOutput>>>> reads;
    for (const QString &host : found.facts.keys()) {
        const std::shared_ptr<Transport> transport = found.transports.value(host);
        reads.emplace_back(host,
                           std::async(std::launch::async, [&, transport] { return transport->run(command, stop); }));
    }
    IncidentEvidence evidence;
    for (auto &[host, read] : reads) {
        if (const Result<CommandOutput> output = read.get())
            evidence.marks.merge(parseJournalMarks(host, output->out));
        else
            evidence.unread
                << HistoryText::tr("could not read the systemd journal on %1: %2").arg(host, output.error().what);
    }
    evidence.operations = readHostHistory(project, found.transports, stop).entries;
    return evidence;
}

std::vector<Incident> incidentsSince(const Project &project, const ClusterFacts &facts,
                                     const IncidentEvidence &evidence, const QDateTime &since)
{
    std::vector<Incident> incidents =
        incidentsOf({project.cluster, facts, patroniHistoryOf(facts), evidence.marks, evidence.operations});
    std::erase_if(incidents, [&](const Incident &incident) { return std::max(incident.from, incident.to) < since; });
    return incidents;
}

} // namespace howdah
