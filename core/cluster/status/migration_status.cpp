#include "core/cluster/status/migration_status.h"

#include "core/base/amount.h"
#include "core/base/line_splitter.h"
#include "core/base/task_table.h"

#include <QCoreApplication>
#include <QJsonArray>

#include <array>

namespace howdah {

namespace {

struct MigrationWords {
    Q_DECLARE_TR_FUNCTIONS(howdah::MigrationStatus)
};

void readMigrationRecord(const QJsonObject &record, bool isOfLeader, MigrationStatus &status)
{
    using enum MigrationStatus::Phase;
    status.phase = Copying;
    if (record.value(u"id") != status.request.value(u"id"))
        return;
    const QMap<QString, MigrationStatus::Phase> phases{{QStringLiteral("ready"), Ready},
                                                       {QStringLiteral("cutover"), Cutover},
                                                       {QStringLiteral("verified"), Cutover},
                                                       {QStringLiteral("done"), Done}};
    status.phase = phases.value(record.value(u"phase").toString(), Copying);
    // While the leader has its files, a repeated cutover shows its result.
    if (record.value(u"ended").toBool() && (status.phase != Done || !isOfLeader))
        status.phase = Ended;
    status.hasCopy = !record.value(u"databases").toObject().isEmpty();
    status.isSubscribed = record.value(u"subscribed").toBool();
    status.locksSource = !record.value(u"locks").toObject().isEmpty();
    status.progress = record.value(u"progress").toObject();
    status.error = printable(record.value(u"error").toString().left(500));
    status.tables = record.value(u"tables").toInt();
}

std::optional<qint64> bytesOfSlots(const QJsonValue &value)
{
    return value.isDouble() ? std::optional(std::max<qint64>(0, value.toInteger())) : std::nullopt;
}

QString phaseText(const MigrationStatus &migration)
{
    using enum MigrationStatus::Phase;
    if (migration.isRunning && migration.phase != Ready)
        return migrationProgressText(migration.progress);
    switch (migration.phase) {
    case Unknown: return MigrationWords::tr("its state is unknown");
    case Copying: return MigrationWords::tr("the copy is incomplete");
    case Cutover: return MigrationWords::tr("the cutover was interrupted");
    case Done:
    case Ended: return MigrationWords::tr("its cleanup is incomplete");
    case Ready: break;
    }
    if (!migration.isOnline())
        return MigrationWords::tr("the copy is ready for tests");
    return migration.streams ? MigrationWords::tr("all tables are copied and replicating (%1)").arg(migration.tables)
                             : MigrationWords::tr("replication has stopped");
}

} // namespace

QString MigrationStatus::source() const
{
    return printable(request.value(u"source").toString().left(200));
}

QString migrationDirectory(const QString &cluster)
{
    return QStringLiteral("/var/lib/howdah-migration/") + cluster;
}

std::optional<MigrationStatus> migrationOf(const ClusterFacts &facts)
{
    MigrationStatus status;
    QJsonObject best;
    const auto rank = [](const QJsonObject &answer) {
        return std::pair(answer.value(u"primary").toBool(), answer.contains(u"record"));
    };
    for (const auto &[name, host] : facts.asKeyValueRange()) {
        const std::optional<QJsonObject> &answer = host.operations.migration;
        if (!answer)
            continue;
        status.members << name;
        status.isRunning = status.isRunning || answer->value(u"running").toBool();
        if (rank(*answer) >= rank(best))
            best = *answer;
    }
    if (status.members.isEmpty())
        return std::nullopt;
    status.request = best.value(u"request").toObject();
    if (best.contains(u"record"))
        readMigrationRecord(best.value(u"record").toObject(), best.value(u"primary").toBool(), status);
    const QJsonObject source = best.value(u"source").toObject();
    status.streams = source.value(u"streaming").toInt() >= status.request.value(u"databases").toObject().size();
    status.lagBytes = bytesOfSlots(source.value(u"lag"));
    status.heldBytes = bytesOfSlots(source.value(u"held"));
    return status;
}

std::optional<Error> refusalDuringMigration(const ClusterFacts &facts)
{
    const std::optional<MigrationStatus> migration = migrationOf(facts);
    if (!migration || migration->phase == MigrationStatus::Phase::Ended)
        return std::nullopt;
    return refusal(
        "migration-blocked", MigrationWords::tr("the migration from %1 has not ended").arg(migration->source()),
        advise(MigrationWords::tr("Complete or abort it first, with %1."), {taskCommand(TaskId::Migrate, "PROJECT")}));
}

QString migrationProgressText(const QJsonObject &progress)
{
    const QString database = printable(progress.value(u"database").toString().left(100));
    const QMap<QString, QString> stages{
        {QStringLiteral("dump"), MigrationWords::tr("dumping %1").arg(database)},
        {QStringLiteral("restore"), MigrationWords::tr("restoring %1").arg(database)},
        {QStringLiteral("sync"), MigrationWords::tr("copying the tables")},
        {QStringLiteral("remainder"), MigrationWords::tr("copying what is not replicated")},
        {QStringLiteral("compare"), MigrationWords::tr("comparing the data")}};
    QStringList parts{stages.value(progress.value(u"stage").toString(), MigrationWords::tr("starting"))};
    if (progress.contains(u"tables"))
        parts << MigrationWords::tr("%1 of %2 done")
                     .arg(progress.value(u"copied").toInt())
                     .arg(progress.value(u"tables").toInt());
    if (progress.contains(u"percent"))
        parts << MigrationWords::tr("about %1 percent, %2 left")
                     .arg(progress.value(u"percent").toInt())
                     .arg(spanText(progress.value(u"seconds_left").toInt()));
    return parts.join(QStringLiteral(", "));
}

QString migrationText(const MigrationStatus &migration)
{
    QStringList sentences{MigrationWords::tr("Migration from %1: %2.").arg(migration.source(), phaseText(migration))};
    if (migration.lagBytes && migration.heldBytes)
        sentences << MigrationWords::tr("The lag is %1, and the source holds %2 of WAL for it.")
                         .arg(bytesText(*migration.lagBytes), bytesText(*migration.heldBytes));
    if (migration.locksSource && migration.phase < MigrationStatus::Phase::Done)
        sentences << MigrationWords::tr("The source's writers are locked out.");
    return sentences.join(u' ');
}

QJsonValue migrationJson(const std::optional<MigrationStatus> &migration)
{
    if (!migration)
        return {};
    constexpr std::array phases{"unknown", "copying", "ready", "cutover", "done", "ended"};
    const auto orNull = [](const std::optional<qint64> &value) { return value ? QJsonValue(*value) : QJsonValue(); };
    const auto ofProgress = [&](QStringView key) {
        return migration->isRunning && migration->progress.contains(key) ? migration->progress.value(key)
                                                                         : QJsonValue();
    };
    return QJsonObject{{QStringLiteral("source"), migration->source()},
                       {QStringLiteral("databases"),
                        QJsonArray::fromStringList(migration->request.value(u"databases").toObject().keys())},
                       {QStringLiteral("online"), migration->isOnline()},
                       {QStringLiteral("phase"), QLatin1String(phases.at(static_cast<std::size_t>(migration->phase)))},
                       {QStringLiteral("running"), migration->isRunning},
                       {QStringLiteral("source_locked"), migration->locksSource},
                       {QStringLiteral("percent"), ofProgress(u"percent")},
                       {QStringLiteral("seconds_left"), ofProgress(u"seconds_left")},
                       {QStringLiteral("tables_copied"), ofProgress(u"copied").toInt(migration->tables)},
                       {QStringLiteral("replicating"), migration->streams},
                       {QStringLiteral("lag_bytes"), orNull(migration->lagBytes)},
                       {QStringLiteral("held_wal_bytes"), orNull(migration->heldBytes)}};
}

} // namespace howdah
