#include "core/cluster/status/restore_estimate.h"

#include "core/base/amount.h"
#include "core/base/moment.h"
#include "core/cluster/cluster_text.h"

#include <QJsonArray>

#include <algorithm>
#include <cmath>

namespace howdah {

namespace {

/// From the start of the first segment to the end of the last, whatever their timelines.
qint64 walBetween(const QString &first, const QString &last, qint64 segmentBytes)
{
    const auto start = [segmentBytes](const QString &name) {
        return std::ldexp(name.mid(8, 8).toUInt(nullptr, 16), 32)
               + static_cast<double>(name.mid(16).toUInt(nullptr, 16)) * static_cast<double>(segmentBytes);
    };
    const bool areSegments = first.size() == 24 && last.size() == 24;
    return areSegments ? static_cast<qint64>(std::clamp(start(last) - start(first), 0.0, 1e18)) + segmentBytes : 0;
}

const RestoreTestRun *measuredTest(const ClusterStatus &status, int repository)
{
    const auto test = std::ranges::find(status.restoreTests, repository, &RestoreTestStatus::repository);
    return test != status.restoreTests.end() && test->lastPassed && test->lastPassed->rates ? &*test->lastPassed
                                                                                            : nullptr;
}

qint64 scaledSeconds(qint64 bytes, qint64 measuredBytes, double measuredSeconds)
{
    const double share = measuredBytes > 0 ? static_cast<double>(bytes) / static_cast<double>(measuredBytes) : 0;
    return std::llround(std::clamp(share * measuredSeconds, 0.0, 1e12));
}

QString rateText(qint64 bytes, double seconds)
{
    return bytesText(static_cast<qint64>(static_cast<double>(bytes) / std::max(seconds, 0.001)));
}

} // namespace

std::optional<RestoreEstimate> restoreEstimate(const ClusterStatus &status, int repository)
{
    const auto backup = std::find_if(status.backups.rbegin(), status.backups.rend(), [&](const BackupStatus &one) {
        return one.repository == repository && !one.failed;
    });
    const RestoreTestRun *test = measuredTest(status, repository);
    if (backup == status.backups.rend() || test == nullptr)
        return std::nullopt;
    const RestoreRates rates = test->rates.value_or(RestoreRates());
    RestoreEstimate estimate{repository, *backup, *test};
    estimate.walBytes = walBetween(backup->walFrom, status.repository(repository).archivedTo, rates.segmentBytes);
    estimate.withoutWal =
        std::llround(rates.otherSeconds) + scaledSeconds(backup->databaseSize, rates.fileBytes, rates.fileSeconds);
    estimate.seconds = estimate.withoutWal + scaledSeconds(estimate.walBytes, rates.walBytes, rates.walSeconds);
    estimate.lacksWalRate = rates.walBytes == 0;
    return estimate;
}

std::optional<RestoreEstimate> fastestRestoreEstimate(const ClusterStatus &status)
{
    const std::optional<RestoreEstimate> first = restoreEstimate(status, 1);
    const std::optional<RestoreEstimate> second = restoreEstimate(status, 2);
    return !first || (second && second->seconds < first->seconds) ? second : first;
}

QString restoreTimeText(const RestoreEstimate &estimate)
{
    const qint64 minutes = estimate.seconds / 60;
    const QString span =
        minutes < 60 ? spanText(estimate.seconds) : ClusterText::tr("%1 h %2 min").arg(minutes / 60).arg(minutes % 60);
    return (estimate.lacksWalRate ? ClusterText::tr("at least %1") : ClusterText::tr("about %1")).arg(span);
}

QString restoreEstimateText(const std::optional<RestoreEstimate> &estimate)
{
    if (!estimate)
        return ClusterText::tr("The time that a restore takes is unknown until a restore test has measured it.");
    const RestoreRates rates = estimate->test.rates.value_or(RestoreRates());
    const QString replay = estimate->lacksWalRate
                               ? ClusterText::tr("had no WAL to measure")
                               : ClusterText::tr("replayed %1 of WAL at %2/s")
                                     .arg(bytesText(rates.walBytes), rateText(rates.walBytes, rates.walSeconds));
    return ClusterText::tr(
               "A restore to the present takes %1, for %2 of data and %3 of WAL. Basis: restore tests up to "
               "%4, which restored %5 at %6/s on %7, and %8. Their other steps took %9.")
        .arg(restoreTimeText(*estimate), bytesText(estimate->backup.databaseSize), bytesText(estimate->walBytes),
             momentText(estimate->test.finished), bytesText(rates.fileBytes),
             rateText(rates.fileBytes, rates.fileSeconds), estimate->test.host, replay,
             spanText(std::llround(rates.otherSeconds)));
}

QJsonArray restoreEstimatesJson(const ClusterStatus &status)
{
    QJsonArray all;
    for (const int repository : {1, 2}) {
        if (const std::optional<RestoreEstimate> estimate = restoreEstimate(status, repository))
            all.append(QJsonObject{{QStringLiteral("repository"), repository},
                                   {QStringLiteral("seconds"), estimate->seconds},
                                   {QStringLiteral("lower_bound"), estimate->lacksWalRate},
                                   {QStringLiteral("backup"), estimate->backup.label},
                                   {QStringLiteral("data_bytes"), estimate->backup.databaseSize},
                                   {QStringLiteral("wal_bytes"), estimate->walBytes},
                                   {QStringLiteral("tested"), estimate->test.finished.toString(Qt::ISODate)}});
    }
    return all;
}

std::optional<double> walRate(const ClusterStatus &status, const QDateTime &now)
{
    const BackupStatus *since = nullptr;
    for (const BackupStatus &backup : status.backups) {
        if (since == nullptr || backup.started <= now.toSecsSinceEpoch() - 3600)
            since = &backup;
    }
    if (since == nullptr || since->started <= 0 || since->started >= now.toSecsSinceEpoch())
        return std::nullopt;
    // Another segment size changes the result by less than 4 GiB.
    const RestoreTestRun *test = measuredTest(status, since->repository);
    const qint64 segmentBytes = (test != nullptr ? test->rates : std::nullopt).value_or(RestoreRates()).segmentBytes;
    const qint64 bytes = walBetween(since->walFrom, status.repository(since->repository).archivedTo, segmentBytes);
    if (bytes == 0)
        return std::nullopt;
    return static_cast<double>(bytes) / static_cast<double>(now.toSecsSinceEpoch() - since->started);
}

std::optional<qint64> secondsToWrite(const ClusterStatus &status, qint64 bytes, const QDateTime &now)
{
    const std::optional<double> rate = walRate(status, now);
    if (!rate)
        return std::nullopt;
    return std::llround(std::min(static_cast<double>(bytes) / *rate, 1e12));
}

QString scheduleForObjective(const RestoreEstimate &estimate, double walPerSecond, qint64 objective)
{
    const RestoreRates rates = estimate.test.rates.value_or(RestoreRates());
    // A backup counts only once it has finished, and its replay starts where it began.
    const qint64 backupSeconds = std::max<qint64>(0, estimate.backup.stopped - estimate.backup.started);
    const qint64 running = estimate.backup.type == u"full" ? 0 : backupSeconds;
    for (const int hours : {12, 8, 6, 4, 3, 2, 1}) {
        const double wal = std::min(walPerSecond * static_cast<double>(hours * 3600LL + running), 1e18);
        if (estimate.withoutWal + scaledSeconds(static_cast<qint64>(wal), rates.walBytes, rates.walSeconds)
            <= objective)
            return QStringLiteral("*-*-* 00/%1:30:00").arg(hours);
    }
    return {};
}

} // namespace howdah
