#include "core/cluster/alerts/alerts.h"
#include "core/cluster/status/restore_estimate.h"
#include "core/cluster/status/restore_tests.h"
#include "core/project/calendar.h"
#include "tests/support/promised_fields.h"

#include <gtest/gtest.h>

namespace howdah::test::restore_estimate_test {
namespace {

constexpr qint64 gib = qint64{1} << 30;
constexpr qint64 hour = 3600;

QDateTime testTime()
{
    return QDateTime::fromSecsSinceEpoch(1'800'000'000, Qt::UTC);
}

/// 100 GiB, backed up ten hours ago, and 400 GiB of WAL since. The test took 10 s for each GiB of files, and 20 s for each of WAL.
ClusterStatus measured(const QByteArray &walBytes = "2147483648")
{
    ClusterStatus status;
    BackupStatus &backup = status.backups.emplace_back();
    backup.type = "full";
    backup.databaseSize = 100 * gib;
    backup.started = testTime().toSecsSinceEpoch() - 10 * hour;
    backup.stopped = backup.started + 600;
    backup.walFrom = "000000010000001000000000";
    status.archivedTo = "0000000200000073000000FF";
    status.restoreTests = {parseRestoreTestRecord(
        R"({"repository": 1, "last_passed": {"result": "passed", "finished": 1795000000, "seconds": 99, "rates": {"file_bytes": 1073741824,
            "file_seconds": 10, "wal_seconds": 40, "other_seconds": 5, "segment_bytes": 16777216, "wal_bytes": )"
        + walBytes + "}}}")};
    return status;
}

TEST(RestoreEstimate, ScalesTheRatesOfTheLastTest)
{
    const RestoreEstimate estimate = restoreEstimate(measured(), 1).value_or(RestoreEstimate());
    EXPECT_EQ(estimate.walBytes, 400 * gib);
    EXPECT_EQ(estimate.seconds, 5 + 1000 + 8000);
    EXPECT_FALSE(estimate.lacksWalRate);
    expectPromised("restore-estimates.txt", {QJsonObject{{"restore_estimates", restoreEstimatesJson(measured())}}});
}

TEST(RestoreEstimate, IsUnknownWithoutATestAndALowerBoundWithoutAReplay)
{
    ClusterStatus status = measured("0");
    const RestoreEstimate estimate = restoreEstimate(status, 1).value_or(RestoreEstimate());
    EXPECT_TRUE(estimate.lacksWalRate);
    EXPECT_EQ(estimate.seconds, 1005);
    EXPECT_FALSE(restoreEstimate(status, 2));
    status.restoreTests = {parseRestoreTestRecord(
        R"({"repository": 1, "last_passed": {"result": "passed", "finished": 1795000000, "seconds": 3}})")};
    EXPECT_FALSE(restoreEstimate(status, 1)) << "a test of an earlier release has no rates";
}

TEST(RestoreEstimate, TheProposedScheduleIsTheLeastFrequentThatMeetsTheObjective)
{
    const ClusterStatus status = measured();
    const RestoreEstimate estimate = restoreEstimate(status, 1).value_or(RestoreEstimate());
    const double rate = walRate(status, testTime()).value_or(0); // each hour adds 800 s of replay
    const std::optional<CalendarEvent> event = parseCalendar(scheduleForObjective(estimate, rate, hour));
    EXPECT_EQ(event.value_or(CalendarEvent()).hours, (std::vector{0, 3, 6, 9, 12, 15, 18, 21}));
    EXPECT_EQ(scheduleForObjective(estimate, rate, 1800), "");
    EXPECT_EQ(secondsToWrite(status, 80 * gib, testTime()), 2 * hour);
}

} // namespace
} // namespace howdah::test::restore_estimate_test
