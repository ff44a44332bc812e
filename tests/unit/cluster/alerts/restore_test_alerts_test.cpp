#include "core/cluster/status/restorable.h"
#include "core/cluster/status/restore_tests.h"
#include "tests/support/promised_fields.h"
#include "tests/unit/cluster/live_cluster.h"

#include <gtest/gtest.h>

namespace howdah::test::restore_test_alerts_test {
namespace {

class RestoreTestAlerts : public testing::Test, protected LiveCluster {
protected:
    /// The last test that is more than a day in the past was due on 15 November.
    void schedule(const QDateTime &since)
    {
        project.backup.test.schedule = "Sun *-*-* 05:00:00";
        for (const char *host : {"pg1", "pg2", "pg3"}) {
            facts[host].units["restore_test_demo.timer"] = {"loaded", "active", {}, {}, {}};
            facts[host].files["/var/lib/howdah-restore-test/demo.scheduled"].content =
                Secret(QByteArray::number(since.toSecsSinceEpoch()) + '\n');
        }
    }
    [[nodiscard]] std::string raised() const
    {
        QStringList found;
        for (const Alert &each : alerts()) {
            if (name(each.kind).startsWith("restore-test") || each.kind == AlertKind::BackupTimer)
                found << name(each.kind) + ' ' + name(each.level);
        }
        return found.join(", ").toStdString();
    }
};

TEST_F(RestoreTestAlerts, AScheduleThatIsNotDeployedYetRaisesNothing)
{
    project.backup.test = {};
    for (const char *host : {"pg1", "pg2", "pg3"})
        facts[host].units["restore_test_demo.timer"] = {};
    EXPECT_EQ(raised(), "");
}

TEST_F(RestoreTestAlerts, ATimerThatWasRemovedFromAllMembersIsReported)
{
    schedule(now.addDays(-30));
    for (const char *host : {"pg1", "pg2", "pg3"})
        facts[host].units["restore_test_demo.timer"] = {};
    EXPECT_EQ(raised(), "backup-timer warning");
}

TEST_F(RestoreTestAlerts, WithoutAScheduleOnlyAFailureIsReported)
{
    facts["pg1"].units["restore_test_demo.timer"] = {};
    EXPECT_EQ(raised(), "");
    recordRestoreTest("pg2", "skipped", now.addDays(-90), "no-space");
    EXPECT_EQ(raised(), "");
    recordRestoreTest("pg2", "failed", now.addDays(-80), "sql");
    EXPECT_EQ(raised(), "restore-test-failed problem");
}

TEST_F(RestoreTestAlerts, TheLatestRunOfAnyMemberCounts)
{
    schedule(now.addDays(-30));
    recordRestoreTest("pg3", "passed", now.addDays(-3));
    recordRestoreTest("pg2", "failed", now.addDays(-2), "backup-damaged");
    EXPECT_EQ(raised(), "restore-test-failed problem");
    EXPECT_EQ(status().restoreTests.at(0).lastPassed.value().host, "pg3");
    recordRestoreTest("pg1", "passed", now.addDays(-1));
    EXPECT_EQ(raised(), "");
}

TEST_F(RestoreTestAlerts, ASkippedTestDoesNotClearAFailure)
{
    recordRestoreTest("pg2", "failed", now.addDays(-2), "backup-damaged");
    recordRestoreTest("pg3", "skipped", now.addDays(-1), "interrupted");
    EXPECT_EQ(raised(), "restore-test-failed problem");
    recordRestoreTest("pg3", "skipped", now, "no-space");
    EXPECT_EQ(raised(), "") << "pgbackrest verify has found the repository intact";
    recordRestoreTest("pg2", "failed", now.addDays(-2), "amcheck");
    EXPECT_EQ(raised(), "restore-test-failed problem");
}

TEST_F(RestoreTestAlerts, ARestoreThatWouldMissTheObjectiveIsReported)
{
    ClusterStatus measured = status();
    ASSERT_FALSE(measured.backups.empty());
    RestoreTestRun run;
    run.rates = RestoreRates{.fileBytes = 1, .otherSeconds = 600};
    measured.restoreTests = {{1, run, run, {}}};
    const auto isRaised = [&](int minutes) {
        project.backup.restoreObjectiveMinutes = minutes;
        const std::vector<Alert> all = alertsOf({project, measured, facts, {}, now});
        return std::ranges::count(all, AlertKind::RestoreTime, &Alert::kind) == 1;
    };
    EXPECT_TRUE(isRaised(9));
    EXPECT_FALSE(isRaised(10) || isRaised(0));
}

TEST(RestoreTestRecord, AppliesOnlyToTheLocationThatWasTested)
{
    const QByteArray json =
        R"({"location": "/old", "last": {"result": "passed", "finished": 1795000000, "seconds": 3}})";
    EXPECT_TRUE(parseRestoreTestRecord(json, {}, "/old").last);
    EXPECT_FALSE(parseRestoreTestRecord(json, {}, "/new").last);
}

TEST_F(RestoreTestAlerts, AVerifiedRepositoryIsNotAPassedTest)
{
    schedule(now.addDays(-30));
    recordRestoreTest("pg2", "skipped", now, "no-space");
    EXPECT_EQ(raised(), "restore-test-skipped warning");
    EXPECT_TRUE(alert(AlertKind::RestoreTestSkipped).value().what.contains("only pgbackrest verify"));
}

TEST_F(RestoreTestAlerts, ATestIsOverdueOnlyIfTheTimerExistedWhenItWasDue)
{
    schedule(now.addDays(-6));
    EXPECT_EQ(raised(), "");
    schedule(now.addDays(-30));
    EXPECT_EQ(raised(), "restore-test-overdue warning");
    recordRestoreTest("pg2", "passed", now.addDays(-14));
    EXPECT_EQ(raised(), "restore-test-overdue warning");
    lose("pg3");
    EXPECT_EQ(raised(), "restore-test-overdue unknown");
    recordRestoreTest("pg2", "passed", now.addDays(-7));
    EXPECT_EQ(raised(), "");
}

TEST_F(RestoreTestAlerts, AnInactiveTimerIsReportedWhereTheProjectWantsOne)
{
    schedule(now);
    facts["pg3"].units["restore_test_demo.timer"].active = "inactive";
    EXPECT_EQ(raised(), "backup-timer warning");
    project.backup.test.host = "pg2";
    EXPECT_EQ(raised(), "");
}

TEST_F(RestoreTestAlerts, ARecordFromTheFutureDoesNotHideAFailure)
{
    facts["pg3"].clock = now.toMSecsSinceEpoch();
    recordRestoreTest("pg3", "passed", now.addDays(2));
    recordRestoreTest("pg2", "failed", now, "amcheck");
    EXPECT_EQ(raised(), "restore-test-failed problem");
}

TEST(RestoreTestRecord, MalformedRunsAreLeftOut)
{
    const QByteArray good = R"({"last": {"result": "passed", "finished": 1795000000, "seconds": 3}})";
    EXPECT_TRUE(parseRestoreTestRecord(good).last);
    for (const QByteArray &bad :
         {QByteArray(), QByteArray("[1]"), good.chopped(1), QByteArray(good + QByteArray(9000, ' ')),
          QByteArray(good).replace("passed", "fine"), QByteArray(good).replace("1795000000", "9e18"),
          QByteArray(good).replace("1795000000", "\"now\""), QByteArray(good).replace(": 3", ": -3")})
        EXPECT_FALSE(parseRestoreTestRecord(bad).last) << bad.left(90).toStdString();
    EXPECT_FALSE(
        parseRestoreTestRecord(QByteArray(good).replace("passed", "failed").replace("last", "last_passed")).lastPassed);
}

TEST(RestoreTestRecord, TextIsBoundedAndHasNoControlCharacters)
{
    const RestoreTestRun run = parseRestoreTestRecord(R"({"last": {"result": "failed", "finished": 1, "seconds": 0,
        "host": "a\u001b[2J\nb", "checks": ["sql", "<b>"], "detail": ")"
                                                      + QByteArray(5000, 'x') + "\"}}")
                                   .last.value();
    EXPECT_EQ(run.host, "a [2J b");
    EXPECT_EQ(run.checks, QStringList{"sql"});
    EXPECT_EQ(run.detail.size(), 400);
}

TEST(Promises, RestoreTests)
{
    LiveCluster cluster;
    cluster.recordRestoreTest("pg2", "passed", cluster.now);
    const QJsonArray windows = recoverableJson(cluster.status(), cluster.facts);
    RestoreTestRun run = cluster.status().restoreTests.at(0).last.value();
    const QJsonObject withoutCommit{{"recoverable", windows}, {"run", toJson(run)}};
    run.recoveredTo = cluster.now;
    expectPromised("restore-tests.txt", {withoutCommit, QJsonObject{{"recoverable", windows}, {"run", toJson(run)}}});
    expectWords<RestoreTestResult>("restore_tests.result");
}

} // namespace
} // namespace howdah::test::restore_test_alerts_test
