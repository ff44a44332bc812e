#include "core/history/audit_sections.h"

#include "core/base/amount.h"
#include "core/cluster/incident/incident_text.h"
#include "core/cluster/status/restorable.h"
#include "core/cluster/status/restore_tests.h"
#include "core/project/repositories.h"

namespace howdah::audit {

namespace {

QStringList missingOperations(const AuditEvidence &evidence)
{
    QStringList lacks = evidence.journalLacks;
    if (!evidence.unreadHistories.isEmpty())
        lacks << HistoryText::tr("Could not read the history of operations on %1.")
                     .arg(evidence.unreadHistories.join(QStringLiteral(", ")));
    return lacks;
}

ReportSection askedFor(const AuditEvidence &evidence, const QString &title, bool onlyRestores)
{
    ReportSection section{
        title,
        {HistoryText::tr("When"), HistoryText::tr("User"), HistoryText::tr("What"), HistoryText::tr("Outcome")},
        HistoryText::tr("No entries for this period.")};
    section.lacks = missingOperations(evidence);
    for (const JournalEntry &entry : evidence.journal) {
        if (entry.kind != JournalEntry::Kind::Asked)
            continue;
        const QString what = entry.host.isEmpty() ? entry.what : QStringLiteral("%1: %2").arg(entry.host, entry.what);
        if (entry.isRestore || !onlyRestores)
            section.rows << QStringList{timeText(entry.from), orUnknown(entry.who), what, entry.outcome};
        else if (entry.who.isEmpty())
            section.lacks << HistoryText::tr(
                "Entries written by earlier Howdah versions do not identify restores. See the Operations section.");
    }
    section.lacks.removeDuplicates();
    return section;
}

void describeRepository(const Repository &wanted, const ClusterStatus &status, const ClusterFacts &facts,
                        ReportSection &section)
{
    const QString place = wanted.type == RepositoryType::S3
                              ? QStringLiteral("s3://%1%2").arg(wanted.s3.bucket, wanted.path)
                              : locationText(wanted);
    section.notes << (wanted.encrypt
                          ? HistoryText::tr("Configured repository: %1, encrypted; retention in days: %2.")
                          : HistoryText::tr(
                              "Configured repository: %1, not encrypted by pgBackRest; retention in days: %2."))
                         .arg(place, QString::number(wanted.retainDays));
    if (!status.repositoryRead)
        section.lacks << (wanted.number == 2 ? HistoryText::tr("Could not read the second repository. %1")
                                             : HistoryText::tr("Could not read the repository. %1"))
                             .arg(status.repositoryFault);
    for (const auto &[from, to] : restorable(status, facts).ranges())
        section.notes << HistoryText::tr(
                             "According to the repository, point-in-time recovery is possible from %1 to %2.")
                             .arg(timeText(from), timeText(to));
}

} // namespace

ReportSection backups(const AuditEvidence &evidence, const ClusterStatus &status)
{
    ReportSection section{HistoryText::tr("Backups"),
                          {HistoryText::tr("Finished"), HistoryText::tr("Backup"), HistoryText::tr("Type"),
                           HistoryText::tr("Database"), HistoryText::tr("Stored"), HistoryText::tr("Corrupt pages")},
                          HistoryText::tr("The repository contains no backups.")};
    const BackupSettings &wanted = evidence.project.backup;
    if (wanted.type == RepositoryType::None) {
        section.none = HistoryText::tr("Backups are not configured in the project.");
        return section;
    }
    for (const Repository &repository : repositoriesOf(evidence.project))
        describeRepository(repository, status.withOnlyRepository(repository.number), evidence.facts, section);
    for (const BackupStatus &backup : status.backups)
        section.rows << QStringList{timeText(QDateTime::fromSecsSinceEpoch(backup.stopped)),
                                    status.secondRepository
                                        ? HistoryText::tr("%1 (repository %2)").arg(backup.label).arg(backup.repository)
                                        : backup.label,
                                    backup.type,
                                    bytesText(backup.databaseSize),
                                    bytesText(backup.repositorySize),
                                    backup.failed ? HistoryText::tr("found") : HistoryText::tr("none found")};
    return section;
}

ReportSection restoreTests(const AuditEvidence &evidence, const ClusterStatus &status)
{
    ReportSection section{HistoryText::tr("Restore tests"),
                          {HistoryText::tr("Finished"), HistoryText::tr("Repository"), HistoryText::tr("Outcome")},
                          HistoryText::tr("The members have no record of a restore test.")};
    const QString &schedule = evidence.project.backup.test.schedule;
    section.notes << (schedule.isEmpty() || status.restoreTests.empty()
                          ? HistoryText::tr("The project schedules no restore tests.")
                          : HistoryText::tr("Schedule in the project: %1.").arg(schedule));
    for (const MemberStatus &member : status.members) {
        if (member.inProject && !evidence.facts.contains(member.name))
            section.lacks << HistoryText::tr("Could not read the records on %1.").arg(member.name);
    }
    // Without the detail of a failure: the error of a query can quote table data.
    for (const RestoreTestStatus &test : status.restoreTests) {
        const auto add = [&](const RestoreTestRun &run, const QString &outcome) {
            section.rows << QStringList{timeText(run.finished), QString::number(test.repository), outcome};
        };
        if (test.lastPassed)
            add(*test.lastPassed, HistoryText::tr("passed: %1").arg(restoreTestSummary(*test.lastPassed)));
        if (test.last && test.last->result == RestoreTestResult::Failed)
            add(*test.last, HistoryText::tr("failed: %1").arg(restoreTestCause(*test.last)));
        if (test.last && test.last->result == RestoreTestResult::Skipped)
            add(*test.last, HistoryText::tr("skipped: %1").arg(restoreTestCause(*test.last)));
    }
    return section;
}

ReportSection restores(const AuditEvidence &evidence)
{
    return askedFor(evidence, HistoryText::tr("Restore attempts"), true);
}

ReportSection incidents(const AuditEvidence &evidence)
{
    ReportSection section{HistoryText::tr("Incidents and changes of the leader"),
                          {HistoryText::tr("Start"), HistoryText::tr("Duration"), HistoryText::tr("What")},
                          HistoryText::tr("The hosts have no record of any in this period.")};
    section.lacks = evidence.incidents.unread;
    if (std::ranges::none_of(evidence.facts, [](const HostFacts &host) { return host.patroniHistory.has_value(); }))
        section.lacks << HistoryText::tr("Could not read Patroni’s history from any member.");
    for (const Incident &incident :
         incidentsSince(evidence.project, evidence.facts, evidence.incidents, evidence.since))
        section.rows << QStringList{timeText(incident.from), orUnknown(incidentDuration(incident)),
                                    (QStringList{incidentText(incident)} + incidentDetails(incident)).join(u' ')};
    return section;
}

ReportSection drills(const AuditEvidence &evidence)
{
    ReportSection section{HistoryText::tr("Failover drills"),
                          {HistoryText::tr("When"), HistoryText::tr("User"), HistoryText::tr("Type"),
                           HistoryText::tr("Endpoint"), HistoryText::tr("Downtime (s)"),
                           HistoryText::tr("Rows written"), HistoryText::tr("Rows lost")},
                          HistoryText::tr("No drills in this period.")};
    section.lacks = missingOperations(evidence);
    const auto count = [](const std::optional<qint64> &rows) { return rows ? QString::number(*rows) : unknown(); };
    for (const JournalEntry &entry : evidence.journal) {
        if (!entry.drill)
            continue;
        const DrillRecord &drill = *entry.drill;
        section.rows << QStringList{timeText(entry.from),
                                    orUnknown(entry.who),
                                    drill.isCrash ? HistoryText::tr("crash") : HistoryText::tr("switchover"),
                                    QString(drill.endpoint).replace(QLatin1Char(','), QLatin1String(", ")),
                                    drill.downtime ? fractionText(static_cast<double>(*drill.downtime) / 1000, 1)
                                                   : unknown(),
                                    count(drill.rowsWritten),
                                    count(drill.rowsLost)};
    }
    if (!section.rows.isEmpty())
        section.notes << HistoryText::tr("Downtime is the longest interval between two commits of the test client. The "
                                         "Operations section shows how each drill ended.");
    return section;
}

ReportSection problems(const AuditEvidence &evidence)
{
    constexpr qsizetype most = 200; // a link that flaps raises one every minute
    ReportSection section{HistoryText::tr("Recorded problems"),
                          {HistoryText::tr("When"), HistoryText::tr("What")},
                          HistoryText::tr("No entries in this computer’s event history for this period.")};
    section.notes << HistoryText::tr(
        "Problems are recorded only while Monitor is open on this computer. Other periods are not covered.");
    section.lacks = evidence.journalLacks;
    for (const JournalEntry &entry : evidence.journal) {
        if (entry.kind == JournalEntry::Kind::Raised)
            section.rows << QStringList{timeText(entry.from), entry.what};
    }
    if (section.rows.size() > most) {
        section.lacks << HistoryText::tr("Showing the last %1 of %2 entries.").arg(most).arg(section.rows.size());
        section.rows = section.rows.last(most);
    }
    return section;
}

ReportSection operations(const AuditEvidence &evidence)
{
    ReportSection section = askedFor(evidence, HistoryText::tr("Operations"), false);
    section.notes
        << (evidence.project.isForeign()
                ? HistoryText::tr("Source: the event history and run logs of this user account on this computer, which "
                                  "the account can modify. "
                                  "Operations run from elsewhere or manually on the hosts are not included.")
                : HistoryText::tr(
                      "Sources: the last %1 operations of all users, as recorded on the hosts, and this account’s "
                      "event history and run logs. "
                      "User names are reported by each user’s computer, and root on a host can modify the records. "
                      "Operations run without Howdah are not included.")
                      .arg(hostHistoryLimit));
    return section;
}

} // namespace howdah::audit
