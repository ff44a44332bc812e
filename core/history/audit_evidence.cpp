#include "core/history/audit_evidence.h"

#include "core/history/history_text.h"
#include "core/project/tls_names.h"
#include "core/run/journal/journal.h"
#include "core/run/journal/journal_folder.h"
#include "core/run/report.h"
#include "core/run/survey/survey.h"
#include "core/run/survey/watch.h"

#include <QFileInfo>

#include <algorithm>

namespace howdah {

namespace {

FactRequest evidenceRequest(const Project &project, const Host &host)
{
    FactRequest request = healthRequest(project, host);
    if (host.has(Role::Postgres)) {
        request.packages << QStringLiteral("pgbackrest");
        request.files << tlsAuthorityFile(project.cluster);
        request.files.removeDuplicates();
    }
    if (host.has(Role::Haproxy))
        request.packages << QStringLiteral("haproxy");
    return request;
}

QString kindOfRun(const RunSummary &run)
{
    for (const PhaseSummary &phase : run.phases) {
        if (phase.name == u"update" || phase.name == u"extensions" || phase.name == u"lists")
            return HistoryText::tr("Update");
        if (phase.name == u"old-server" || phase.name == u"take-over")
            return HistoryText::tr("Adoption");
        if (phase.name == u"leave" || phase.name == u"give-back")
            return HistoryText::tr("Undo adoption");
        if (phase.name == u"member-gone")
            return HistoryText::tr("Host removal");
        if (phase.name == u"decommission" || phase.name == u"stop-clients" || phase.name == u"test-archive")
            return HistoryText::tr("Decommissioning");
    }
    return HistoryText::tr("Deployment");
}

JournalEntry entryOfRun(const RunSummary &run, const QString &who)
{
    const QString outcome = !run.outcome                           ? HistoryText::tr("no result in the run log")
                            : run.outcome == RunOutcome::Succeeded ? HistoryText::tr("done")
                            : run.outcome == RunOutcome::Failed    ? HistoryText::tr("failed")
                                                                   : HistoryText::tr("stopped");
    const QDateTime began = QDateTime::fromMSecsSinceEpoch(run.started, Qt::UTC);
    return {JournalEntry::Kind::Asked,
            began,
            began.addMSecs(run.milliseconds),
            {},
            HistoryText::tr("%1, %2 of %3 steps")
                .arg(kindOfRun(run))
                .arg(run.count(StepState::Finished))
                .arg(run.plannedSteps),
            outcome,
            who};
}

/// The hosts have an entry for a run that they saw to its end.
bool isListed(const AuditEvidence &evidence, const RunSummary &run)
{
    return std::ranges::any_of(evidence.journal, [&](const JournalEntry &entry) {
        return entry.from.toMSecsSinceEpoch() == run.started && entry.who == evidence.who;
    });
}

} // namespace

void addHostHistory(AuditEvidence &evidence, HostHistory history)
{
    std::erase_if(history.entries,
                  [&](const JournalEntry &entry) { return std::max(entry.from, entry.to) < evidence.since; });
    evidence.journal = withHostHistory(std::move(evidence.journal), history.entries);
    evidence.unreadHistories = history.unread;
}

void addRuns(AuditEvidence &evidence, const QString &folder)
{
    for (const QString &path : journalsOf(folder, evidence.project.cluster)) {
        const QFileInfo file(path);
        if (file.lastModified() < evidence.since)
            continue;
        const Result<Journal> journal = readJournal(path);
        if (!journal)
            evidence.journalLacks << journal.error().what;
        else if (const RunSummary run = summarize(journal->events); run.started == 0)
            evidence.journalLacks << HistoryText::tr("Run log %1 has no record of a started run").arg(path);
        else if (!isListed(evidence, run))
            evidence.journal.push_back(entryOfRun(run, file.owner()));
    }
    std::stable_sort(evidence.journal.begin(), evidence.journal.end(),
                     [](const JournalEntry &a, const JournalEntry &b) { return a.from < b.from; });
}

AuditEvidence gatherEvidence(const Project &project, int days, const TransportFactory &connect,
                             const QString &knownHostsFile, const std::stop_token &stop)
{
    const Survey found = survey(project, connect, {}, {false, knownHostsFile, true, evidenceRequest}, {}, stop);
    AuditEvidence evidence{project, found.facts, found.failures};
    evidence.now = QDateTime::currentDateTimeUtc();
    evidence.since = evidence.now.addDays(-days);
    evidence.who = whoIsHere();
    evidence.journal = ClusterJournal::of(project.id).read(evidence.since, &evidence.journalLacks);
    addHostHistory(evidence, readHostHistory(project, found.transports, stop));
    addRuns(evidence, journalFolder());
    evidence.incidents = readIncidentEvidence(project, found, evidence.since, std::chrono::seconds(30), stop);
    evidence.access = readAccessReport(project, found, stop);
    return evidence;
}

} // namespace howdah
