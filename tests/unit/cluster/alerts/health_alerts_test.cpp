#include "core/facts/json.h"
#include "core/facts/live/live_parser.h"
#include "tests/unit/cluster/live_cluster.h"

#include <gtest/gtest.h>

namespace howdah::test::health_alerts_test {
namespace {

using Kind = AlertKind;
using Level = AlertLevel;

class HealthAlerts : public testing::Test {
protected:
    HealthAlerts()
    {
        health().archive.timeline = health().archive.newestTimeline = 2;
        cluster_.facts["pg1"].live->replication[0].replayBehind = 0;
    }
    HealthFacts &health()
    {
        std::optional<HealthFacts> &found = cluster_.facts["pg1"].health;
        return found ? *found : found.emplace();
    }
    /// As the leader's live_sql reports them.
    void setRisks(const QByteArray &json)
    {
        cluster_.facts["pg1"].live->risks =
            parseLivePostgres(R"({"in_recovery": false, "risks": )" + json + '}')->risks;
    }
    /// The only alert, which must be of this kind and level.
    Alert only(Kind kind, Level level) const
    {
        const std::vector<Alert> all = cluster_.alerts();
        EXPECT_EQ(all.size(), 1U);
        Alert alert = all.empty() ? Alert() : all.front();
        EXPECT_EQ(name(alert.kind).toStdString(), name(kind).toStdString());
        EXPECT_EQ(alert.level, level);
        return alert;
    }

    LiveCluster cluster_;
};

TEST_F(HealthAlerts, AWalGapIsAProblem)
{
    EXPECT_TRUE(cluster_.alerts().empty());
    health().archive.missing = {1, "000000020000000000000007"};
    EXPECT_TRUE(only(Kind::ArchiveGap, Level::Problem).what.contains("000000020000000000000007"));
    health().archive.missing = {};
    health().archive.backupDiverged = true;
    EXPECT_TRUE(only(Kind::ArchiveGap, Level::Problem).next.contains("--type full"));
}

TEST_F(HealthAlerts, AForeignTimelineIsSupersededByASwitchover)
{
    health().archive.newestTimeline = 3;
    health().archive.promotionSkipsThem = true;
    EXPECT_TRUE(only(Kind::ArchiveTimeline, Level::Problem).next.contains("switchover"));
    health().archive.promotionSkipsThem = false;
    EXPECT_TRUE(only(Kind::ArchiveTimeline, Level::Problem).next.contains("00000003"));
    cluster_.facts["pg1"].patroni->insert("timeline", 3);
    EXPECT_FALSE(cluster_.alert(Kind::ArchiveTimeline)) << "the leader was promoted again since the check";
}

TEST_F(HealthAlerts, ABackupWithMissingFilesIsAProblem)
{
    health().backup = {"20261122-020000F", {2, "20261122-020000F/bundle/1"}, {}};
    EXPECT_TRUE(only(Kind::BackupIncomplete, Level::Problem).next.contains("--type full"));
}

TEST_F(HealthAlerts, ACheckThatFailsIsUnknown)
{
    health().backup.fault = "ERROR: timed out";
    EXPECT_EQ(only(Kind::CheckIncomplete, Level::Unknown).cause, "ERROR: timed out");
}

TEST_F(HealthAlerts, AnOwnArchiveCommandThatFailsIsAProblem)
{
    cluster_.project.backup.type = RepositoryType::None;
    cluster_.facts["pg1"].live->failedWal = "000000020000000000000007";
    EXPECT_TRUE(only(Kind::Archiving, Level::Problem).next.contains("archive_command"));
}

TEST_F(HealthAlerts, EachMemberMustReadTheRepository)
{
    cluster_.facts["pg3"].backupInfo = *parseJsonArray("pgbackrest", R"([{"name": "demo", "status": {"code": 99},
        "repo": [{"status": {"code": 99, "message": "HTTP request failed with 403\n*** Path"}}]}])");
    const Alert alert = only(Kind::RepositoryUnreadable, Level::Warning);
    EXPECT_EQ(alert.host, "pg3");
    EXPECT_TRUE(alert.what.contains("403"));

    cluster_.facts["pg3"].backupInfo = cluster_.facts["pg2"].backupInfo;
    cluster_.facts["pg1"].backupInfo.reset();
    cluster_.facts["pg1"].backupFault = "no answer within 8 s";
    EXPECT_EQ(only(Kind::RepositoryUnreadable, Level::Warning).host, "pg1");
}

TEST_F(HealthAlerts, LostSlots)
{
    setRisks(R"({"slots": [{"name": "pg2", "physical": true, "lost": true}]})");
    EXPECT_TRUE(only(Kind::SlotLost, Level::Warning).next.startsWith("Deploy"));
    EXPECT_TRUE(cluster_.status().members[1].slotLost);
    EXPECT_FALSE(cluster_.status().members[2].slotLost);
    setRisks(R"({"slots": [{"name": "cdc", "lost": true}]})");
    EXPECT_TRUE(only(Kind::SlotLost, Level::Warning).next.contains("pg_drop_replication_slot('cdc')"));
}

TEST_F(HealthAlerts, SlotsThatRetainWal)
{
    setRisks(R"({"slots": [{"name": "a", "retained": 1000}, {"name": "b", "active": true, "retained": 2000000000},
        {"name": "pg2", "physical": true, "retained": 2000000000}]})");
    EXPECT_TRUE(cluster_.alerts().empty());
    setRisks(R"({"slots": [{"name": "cdc", "retained": 2000000000}]})");
    only(Kind::SlotRetention, Level::Warning);
    setRisks(R"({"slots": [{"name": "cdc", "active": true, "retained": 3000, "safe": 1000}]})");
    only(Kind::SlotRetention, Level::Warning);
}

TEST_F(HealthAlerts, OldTransactions)
{
    setRisks(
        R"({"prepared": {"seconds": 59}, "idle": {"seconds": 599}, "lock": {"seconds": 299}, "horizon": {"age": 9}})");
    EXPECT_TRUE(cluster_.alerts().empty());
    setRisks(R"({"prepared": {"gid": "it's", "database": "app", "seconds": 60}})");
    EXPECT_TRUE(only(Kind::PreparedTransaction, Level::Warning).next.contains("ROLLBACK PREPARED 'it''s'"));
    setRisks(R"({"idle": {"pid": 7, "seconds": 600}})");
    EXPECT_TRUE(only(Kind::IdleTransaction, Level::Warning).next.contains("pg1 --terminate 7"));
    setRisks(R"({"lock": {"pid": 7, "seconds": 300}})");
    only(Kind::LockWait, Level::Warning);
    setRisks(R"({"horizon": {"holder": "slot", "name": "cdc", "age": 50000000}})");
    EXPECT_TRUE(only(Kind::XminHorizon, Level::Warning).cause.contains("slot cdc"));
}

TEST_F(HealthAlerts, SequencesNearTheirLimit)
{
    health().sequences = {{"app", "public.t_id_seq", 0.84, false, "public.t", "id"}};
    EXPECT_TRUE(cluster_.alerts().empty());
    health().sequences[0].used = 0.85;
    only(Kind::SequenceLimit, Level::Warning);
    health().sequences[0].used = 0.95;
    EXPECT_TRUE(only(Kind::SequenceLimit, Level::Problem).next.contains("ALTER TABLE public.t ALTER id TYPE bigint"));
}

TEST_F(HealthAlerts, Md5PasswordsAreNamed)
{
    health().md5Roles = QStringList{"legacy"};
    EXPECT_TRUE(only(Kind::Md5Password, Level::Warning).next.contains(R"(\password "legacy")"));
}

TEST_F(HealthAlerts, UnsafeSettingsCountEvenIfAllMembersAgree)
{
    for (const auto &[setting, level] : {std::pair{"fsync", Level::Problem}, std::pair{"autovacuum", Level::Warning}}) {
        for (const char *member : {"pg1", "pg2", "pg3"})
            cluster_.facts[member].settings.emplace().inForce[setting].value = "off";
        EXPECT_TRUE(only(Kind::UnsafeSetting, level).what.contains("pg1, pg2, pg3"));
    }
}

TEST(HealthCheckText, DescribesHaproxyCodes)
{
    EXPECT_EQ(healthCheckText("L7STS/503"), "Patroni reports not ready");
    EXPECT_EQ(healthCheckText("L4CON"), "Patroni is unreachable");
    EXPECT_EQ(healthCheckText("NEW"), "NEW");
}

} // namespace
} // namespace howdah::test::health_alerts_test
