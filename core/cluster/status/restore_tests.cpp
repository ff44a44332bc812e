#include "core/cluster/status/restore_tests.h"

#include "core/base/amount.h"
#include "core/cluster/cluster_text.h"
#include "core/project/layout/restore_test_names.h"
#include "core/project/repositories.h"

#include <QJsonDocument>
#include <QRegularExpression>

#include <algorithm>

namespace howdah {

namespace {

constexpr qsizetype largestTestRecord = 8192;

QString recordedText(const QJsonValue &value, qsizetype longest)
{
    static const QRegularExpression unprintable(QStringLiteral(R"(\p{C})"));
    return value.toString().left(longest).replace(unprintable, QStringLiteral(" ")).simplified();
}

QDateTime recordedTime(qint64 seconds, const QDateTime &now)
{
    constexpr qint64 year3000 = 32'503'680'000;
    constexpr qint64 clockTolerance = 3600;
    const qint64 latest = now.isValid() ? now.toSecsSinceEpoch() + clockTolerance : year3000;
    return seconds > 0 && seconds <= latest ? QDateTime::fromSecsSinceEpoch(seconds, Qt::UTC) : QDateTime();
}

std::optional<RestoreRates> recordedRates(const QJsonValue &json)
{
    const auto bytes = [&](QStringView key) { return std::clamp<qint64>(json[key].toInteger(), 0, qint64{1} << 50); };
    const auto seconds = [&](QStringView key) { return std::clamp(json[key].toDouble(), 0.0, 1e9); };
    const RestoreRates rates{bytes(u"file_bytes"),    seconds(u"file_seconds"),  bytes(u"wal_bytes"),
                             seconds(u"wal_seconds"), seconds(u"other_seconds"), bytes(u"segment_bytes")};
    return rates.fileBytes > 0 && rates.segmentBytes > 0 ? std::optional(rates) : std::nullopt;
}

std::optional<RestoreTestRun> recordedRun(const QJsonValue &json, const QDateTime &now)
{
    constexpr qint64 year = 365LL * 86400;
    RestoreTestRun run;
    const QString result = json[QLatin1String("result")].toString();
    for (const RestoreTestResult known : {RestoreTestResult::Passed, RestoreTestResult::Skipped}) {
        if (result == name(known))
            run.result = known;
    }
    run.finished = recordedTime(json[QLatin1String("finished")].toInteger(), now);
    run.seconds = json[QLatin1String("seconds")].toInteger(-1);
    if (result != name(run.result) || !run.finished.isValid() || run.seconds < 0 || run.seconds > year)
        return std::nullopt;
    run.host = recordedText(json[QLatin1String("host")], 64);
    run.backup = recordedText(json[QLatin1String("backup")], 64);
    run.recoveredTo = recordedTime(json[QLatin1String("recovered_to")].toInteger(), now);
    run.reason = recordedText(json[QLatin1String("reason")], 32);
    run.detail = recordedText(json[QLatin1String("detail")], 400);
    const QJsonArray checks = json[QLatin1String("checks")].toArray();
    for (const char *check : {"restore", "amcheck", "sql", "checksums", "repository"}) {
        if (checks.contains(QLatin1String(check)))
            run.checks << QLatin1String(check);
    }
    for (const char *part : {"replay", "amcheck", "checksums"}) {
        if (json[u"omitted"].toArray().contains(QLatin1String(part)))
            run.omitted << QLatin1String(part);
    }
    run.checkedRelations = json[u"relations"][0].toInteger();
    run.relations = json[u"relations"][1].toInteger();
    run.rates = recordedRates(json[u"rates"]);
    return run;
}

/// A test does not clear a failure that it has not checked again. howdah.restore_test.record does the same.
bool leavesStanding(const RestoreTestRun &run, const RestoreTestRun &failure)
{
    const bool isVerified =
        run.reason == QLatin1String("no-space")
        && (failure.reason.contains(QLatin1String("backup")) || failure.reason.startsWith(QLatin1String("repository")));
    const bool isUnchecked = run.result == RestoreTestResult::Skipped
                                 ? !isVerified
                                 : run.result == RestoreTestResult::Passed && run.omitted.contains(failure.reason);
    return failure.result == RestoreTestResult::Failed && isUnchecked;
}

void keepLaterRun(std::optional<RestoreTestRun> &kept, const std::optional<RestoreTestRun> &other)
{
    if (other && (!kept || other->finished > kept->finished))
        kept = other;
}

std::optional<RestoreTestRun> decisiveRun(std::vector<RestoreTestRun> runs)
{
    std::sort(runs.begin(), runs.end(), [](const auto &a, const auto &b) { return a.finished < b.finished; });
    std::optional<RestoreTestRun> last;
    for (const RestoreTestRun &run : runs) {
        if (!last || !leavesStanding(run, *last))
            last = run;
    }
    return last;
}

QByteArray recordedBytes(const HostFacts &facts, const QString &path)
{
    const std::optional<Secret> &content = facts.file(path).content;
    return content ? content->reveal() : QByteArray();
}

QJsonValue isoTimeOrNull(const QDateTime &time)
{
    return time.isValid() ? QJsonValue(time.toString(Qt::ISODate)) : QJsonValue();
}

} // namespace

RestoreTestStatus parseRestoreTestRecord(const QByteArray &json, const QDateTime &now, const QString &location)
{
    RestoreTestStatus status;
    if (json.size() > largestTestRecord)
        return status;
    const QJsonObject record = QJsonDocument::fromJson(json).object();
    if (!location.isEmpty() && record[QLatin1String("location")].toString(location) != location)
        return status;
    status.repository = record[QLatin1String("repository")].toInt();
    status.last = recordedRun(record[QLatin1String("last")], now);
    status.lastPassed = recordedRun(record[QLatin1String("last_passed")], now);
    if (status.lastPassed && status.lastPassed->result != RestoreTestResult::Passed)
        status.lastPassed.reset();
    return status;
}

std::vector<RestoreTestStatus> restoreTestsOf(const Project &project, const ClusterFacts &facts)
{
    const RestoreTestNames names(project);
    std::vector<RestoreTestStatus> tests;
    for (const Repository &repository : repositoriesOf(project)) {
        RestoreTestStatus &test = tests.emplace_back();
        test.repository = repository.number;
        std::vector<RestoreTestRun> runs;
        for (const HostFacts &host : facts) {
            const QDateTime now = host.clock > 0 ? QDateTime::fromMSecsSinceEpoch(host.clock, Qt::UTC) : QDateTime();
            const QByteArray record = recordedBytes(host, names.record(repository.number));
            const RestoreTestStatus own = parseRestoreTestRecord(record, now, locationId(repository));
            const QJsonValue failure =
                own.last ? QJsonDocument::fromJson(record).object().value(QLatin1String("last_failed")) : QJsonValue();
            for (const std::optional<RestoreTestRun> &run : {recordedRun(failure, now), own.last, own.lastPassed}) {
                if (run)
                    runs.push_back(*run);
            }
            keepLaterRun(test.lastPassed, own.lastPassed);
            const QDateTime since =
                recordedTime(recordedBytes(host, names.scheduledSince()).trimmed().toLongLong(), now);
            const bool isScheduled = host.unit(names.timer()).active == QLatin1String("active");
            if (isScheduled && since.isValid() && (!test.scheduledSince.isValid() || since < test.scheduledSince))
                test.scheduledSince = since;
        }
        test.last = decisiveRun(std::move(runs));
    }
    return tests;
}

QString runningRestoreTest(const Project &project, const ClusterFacts &facts)
{
    const RestoreTestNames names(project);
    for (auto host = facts.cbegin(); host != facts.cend(); ++host) {
        for (const char *instance : {RestoreTestNames::scheduled, RestoreTestNames::manual}) {
            if (host->unit(names.service(instance)).active.endsWith(QLatin1String("activating")))
                return host.key();
        }
    }
    return {};
}

QString name(RestoreTestResult result)
{
    switch (result) {
    case RestoreTestResult::Passed: return QStringLiteral("passed");
    case RestoreTestResult::Failed: return QStringLiteral("failed");
    case RestoreTestResult::Skipped: return QStringLiteral("skipped");
    }
    return {};
}

QJsonObject toJson(const RestoreTestRun &run)
{
    return {{QStringLiteral("result"), name(run.result)},
            {QStringLiteral("host"), run.host},
            {QStringLiteral("finished"), run.finished.toString(Qt::ISODate)},
            {QStringLiteral("seconds"), run.seconds},
            {QStringLiteral("backup"), run.backup},
            {QStringLiteral("recovered_to"), isoTimeOrNull(run.recoveredTo)},
            {QStringLiteral("checks"), QJsonArray::fromStringList(run.checks)},
            {QStringLiteral("omitted"), QJsonArray::fromStringList(run.omitted)},
            {QStringLiteral("reason"), run.reason},
            {QStringLiteral("detail"), run.detail}};
}

QJsonArray toJson(const std::vector<RestoreTestStatus> &tests)
{
    const auto runOrNull = [](const std::optional<RestoreTestRun> &run) {
        return run ? QJsonValue(toJson(*run)) : QJsonValue();
    };
    QJsonArray all;
    for (const RestoreTestStatus &test : tests)
        all.append(QJsonObject{{QStringLiteral("repository"), test.repository},
                               {QStringLiteral("last"), runOrNull(test.last)},
                               {QStringLiteral("last_passed"), runOrNull(test.lastPassed)}});
    return all;
}

QString restoreTestSummary(const RestoreTestRun &run)
{
    QStringList checks{run.omitted.contains(u"replay") ? ClusterText::tr("a part of the WAL")
                                                       : ClusterText::tr("WAL replay")};
    if (run.checks.contains(u"amcheck"))
        checks << QStringLiteral("pg_amcheck");
    else if (!run.omitted.contains(u"amcheck"))
        checks << ClusterText::tr("no pg_amcheck (not installed)");
    else if (run.checkedRelations > 0)
        checks << ClusterText::tr("pg_amcheck of at least %1 of %2 relations")
                      .arg(run.checkedRelations)
                      .arg(run.relations);
    if (run.checks.contains(QLatin1String("checksums")))
        checks << QStringLiteral("pg_checksums");
    if (run.checks.contains(QLatin1String("sql")))
        checks << ClusterText::tr("custom SQL");
    const QString summary = ClusterText::tr("backup %1 restored and checked on %2 in %3: %4")
                                .arg(run.backup, run.host, spanText(run.seconds), checks.join(QStringLiteral(", ")));
    return run.omitted.isEmpty() ? summary : ClusterText::tr("%1; the time limit left out the rest").arg(summary);
}

QString restoreTestCause(const RestoreTestRun &run)
{
    const QMap<QString, QString> causes{
        {QStringLiteral("no-backup"), ClusterText::tr("the repository has no backup")},
        {QStringLiteral("repository-unreadable"), ClusterText::tr("the repository could not be read")},
        {QStringLiteral("repository-damaged"), ClusterText::tr("pgbackrest verify found damaged or missing files")},
        {QStringLiteral("backup-damaged"), ClusterText::tr("the newest backup is damaged")},
        {QStringLiteral("replay"), ClusterText::tr("the archived WAL could not be replayed to its end")},
        {QStringLiteral("database"), ClusterText::tr("a restored database does not accept connections")},
        {QStringLiteral("amcheck"), ClusterText::tr("pg_amcheck reported errors in the restored data")},
        {QStringLiteral("checksums"), ClusterText::tr("pg_checksums reported errors in the restored data")},
        {QStringLiteral("sql"), ClusterText::tr("the SQL in backup.test.sql raised an error")},
        {QStringLiteral("no-space"),
         ClusterText::tr("there is not enough disk space, so nothing was restored; only pgbackrest verify was run, and "
                         "it found no errors")},
        {QStringLiteral("stalled"), ClusterText::tr("the test stopped advancing")},
        {QStringLiteral("directory"), ClusterText::tr("the directory in backup.test.directory does not exist")},
        {QStringLiteral("interrupted"), ClusterText::tr("the test was interrupted")}};
    return causes.value(run.reason, ClusterText::tr("the restore did not complete"));
}

QString restoreTestAdvice(const RestoreTestRun &run)
{
    const auto isOneOf = [&](const char *reasons) {
        return QString::fromLatin1(reasons).split(QLatin1Char(' ')).contains(run.reason);
    };
    if (isOneOf("no-backup backup-damaged replay"))
        return ClusterText::tr("Take a full backup now, then run the restore test again.");
    if (isOneOf("repository-damaged"))
        return ClusterText::tr("Take a full backup now; the test fails until the damaged files have expired.");
    if (isOneOf("amcheck checksums database"))
        return ClusterText::tr("Check the same objects on the leader; if they are intact there, take a full backup and "
                               "run the restore test again.");
    if (isOneOf("sql"))
        return ClusterText::tr(
            "Check the data, or correct backup.test.sql and deploy, then run the restore test again.");
    if (isOneOf("no-space"))
        return ClusterText::tr("Free or add disk space on one member, then run the restore test again.");
    if (isOneOf("directory"))
        return ClusterText::tr("Create or mount it on %1, then run the restore test again.").arg(run.host);
    if (isOneOf("interrupted"))
        return ClusterText::tr("Run the restore test again.");
    return ClusterText::tr("Check the log on %1 with journalctl -u 'restore_test_*', then run the restore test again.")
        .arg(run.host);
}

} // namespace howdah
