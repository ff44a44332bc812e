#include "core/history/audit_sections.h"

#include "core/base/amount.h"
#include "core/cluster/journal/events.h"
#include "core/cluster/status/restorable.h"

namespace howdah::audit {

namespace {

ReportSection askedFor(const AuditEvidence &evidence, const QString &title, bool onlyRestores)
{
    ReportSection section{
        title,
        {HistoryText::tr("When"), HistoryText::tr("Who"), HistoryText::tr("What"), HistoryText::tr("Outcome")},
        HistoryText::tr("This computer’s journal has none in this period.")};
    section.lacks = evidence.journalLacks;
    for (const JournalEntry &entry : evidence.journal) {
        if (entry.kind != JournalEntry::Kind::Asked)
            continue;
        const QString what = entry.host.isEmpty() ? entry.what : QStringLiteral("%1: %2").arg(entry.host, entry.what);
        if (entry.isRestore || !onlyRestores)
            section.rows << QStringList{timeText(entry.from), orUnknown(entry.who), what, entry.outcome};
        else if (entry.who.isEmpty())
            section.lacks << HistoryText::tr(
                "Entries of an earlier Howdah do not say whether they were restores: see who did what.");
    }
    section.lacks.removeDuplicates();
    return section;
}

} // namespace

ReportSection backups(const AuditEvidence &evidence, const ClusterStatus &status)
{
    ReportSection section{HistoryText::tr("Backups"),
                          {HistoryText::tr("Ended"), HistoryText::tr("Backup"), HistoryText::tr("Type"),
                           HistoryText::tr("Database"), HistoryText::tr("Stored"), HistoryText::tr("Damaged pages")},
                          HistoryText::tr("The repository has none.")};
    const BackupSettings &wanted = evidence.project.backup;
    if (wanted.type == RepositoryType::None) {
        section.none = HistoryText::tr("The project has no backups.");
        return section;
    }
    const QString place = wanted.type == RepositoryType::S3
                              ? QStringLiteral("s3://%1%2").arg(wanted.s3.bucket, wanted.path)
                              : wanted.path;
    section.notes << (wanted.encrypt
                          ? HistoryText::tr("By the project: in %1, encrypted; days kept: %2.")
                          : HistoryText::tr("By the project: in %1, not encrypted by pgBackRest; days kept: %2."))
                         .arg(place, QString::number(wanted.retainDays));
    if (!status.repositoryRead)
        section.lacks << HistoryText::tr("The repository could not be read. %1").arg(status.repositoryFault);
    if (const Restorable reach = restorable(status, evidence.facts); reach.since.isValid())
        section.notes << HistoryText::tr("By the repository’s list a restore reaches from %1 to %2.")
                             .arg(timeText(reach.since), timeText(reach.until));
    for (const BackupStatus &backup : status.backups)
        section.rows << QStringList{timeText(QDateTime::fromSecsSinceEpoch(backup.stopped)),
                                    backup.label,
                                    backup.type,
                                    bytesText(backup.databaseSize),
                                    bytesText(backup.repositorySize),
                                    backup.failed ? HistoryText::tr("found") : HistoryText::tr("none found")};
    return section;
}

ReportSection restores(const AuditEvidence &evidence)
{
    return askedFor(evidence, HistoryText::tr("Restores tried"), true);
}

ReportSection leaders(const AuditEvidence &evidence)
{
    ReportSection section{
        HistoryText::tr("Changes of leader"),
        {HistoryText::tr("When"), HistoryText::tr("New leader"), HistoryText::tr("Timeline that ended")},
        HistoryText::tr("Patroni’s history has none in this period.")};
    std::optional<QJsonArray> history;
    for (const HostFacts &host : evidence.facts) {
        if (host.patroniHistory && (!history || host.patroniHistory->size() > history->size()))
            history = host.patroniHistory;
    }
    if (!history)
        section.lacks << HistoryText::tr("No member told Patroni’s history.");
    for (const TimelineEnd &end : timelineEnds(history.value_or(QJsonArray()))) {
        if (!end.when.isValid() || end.when >= evidence.since)
            section.rows << QStringList{timeText(end.when), orUnknown(end.newLeader), QString::number(end.timeline)};
    }
    return section;
}

ReportSection problems(const AuditEvidence &evidence)
{
    constexpr qsizetype most = 200; // a link that flaps raises one every minute
    ReportSection section{HistoryText::tr("Problems seen"),
                          {HistoryText::tr("When"), HistoryText::tr("What")},
                          HistoryText::tr("This computer’s journal has none in this period.")};
    section.notes << HistoryText::tr("Only while Monitor was open on this computer: of other times this says nothing.");
    section.lacks = evidence.journalLacks;
    for (const JournalEntry &entry : evidence.journal) {
        if (entry.kind == JournalEntry::Kind::Raised)
            section.rows << QStringList{timeText(entry.from), entry.what};
    }
    if (section.rows.size() > most) {
        section.lacks << HistoryText::tr("These are the last %1 of %2.").arg(most).arg(section.rows.size());
        section.rows = section.rows.last(most);
    }
    return section;
}

ReportSection operations(const AuditEvidence &evidence)
{
    ReportSection section = askedFor(evidence, HistoryText::tr("Who did what"), false);
    section.notes << HistoryText::tr("From the journals of this account on this computer, which it can change. What "
                                     "was done from elsewhere, or on the hosts by hand, is not in them.");
    return section;
}

} // namespace howdah::audit
