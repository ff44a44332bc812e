// What earlier releases have stored on a member or in a repository. See tests/cases/promises/README.md.

#include "core/cluster/journal/failover_loss.h"
#include "core/cluster/status/member_report.h"
#include "core/cluster/status/migration_status.h"
#include "core/cluster/status/repository_status.h"
#include "core/cluster/status/restore_points.h"
#include "core/facts/member/site_facts.h"
#include "core/project/availability/member_check_names.h"
#include "tests/support/local_script.h"
#include "tests/support/promised_fields.h"
#include "tests/support/source_path.h"

#include <gtest/gtest.h>

#include <QJsonArray>
#include <QJsonDocument>

namespace howdah::test::stored_state_test {
namespace {

QJsonObject stored(const QString &name)
{
    return QJsonDocument::fromJson(contentOf(sourcePath("/tests/cases/promises/stored/5e7c190b/" + name))).object();
}

HostFacts withState(const QString &name)
{
    HostFacts host;
    host.clock = stored(name).value("time").toInteger() * 1000;
    host.files[MemberCheckNames{"east"}.stateFile()].content = Secret(QJsonDocument(stored(name)).toJson());
    return host;
}

TEST(Promises, TheReportOfAMemberCheck)
{
    const MemberReport fenced = memberReport("east", withState("state-after-fence.json"));
    ASSERT_TRUE(fenced.fence);
    EXPECT_EQ(fenced.fence->detail, "/data1/data_east");
    EXPECT_EQ(fenced.fence->since.toSecsSinceEpoch(), 1798883605);
    EXPECT_FALSE(fenced.isFenced);
    const MemberReport behind = memberReport("east", withState("state-with-backlog.json"));
    EXPECT_EQ(behind.state, MemberReport::State::Current);
    EXPECT_EQ(behind.backlogFiles, 4);
    EXPECT_EQ(behind.backlogDirectory, "/data1/wal_transfer_east/backlog-7726145614464357218");
}

TEST(Promises, TheStateOfTwoSites)
{
    ClusterFacts facts{{"pg1", withState("state-with-backlog.json")}};
    facts["pg1"].patroniConfig = stored("primary-site.json");
    const SiteFacts primary{.role = SiteRole::Primary,
                            .generation = 1798883545,
                            .ownDigest = "da9e936285c135e1",
                            .peerDigest = "da0f7f984d9f1cff",
                            .isReported = true,
                            .lagSeconds = 0,
                            .peerRole = SiteRole::Standby,
                            .peerLeader = "pg4",
                            .peerKnows = "da9e936285c135e1",
                            .peerMembers = {{"pg4", "streaming"}}};
    EXPECT_TRUE(siteFactsOf(facts, MemberCheckNames{"east"}.stateFile()) == primary);
    facts["pg1"].patroniConfig = stored("standby-site.json");
    const SiteFacts standby{.role = SiteRole::Standby,
                            .generation = 1798883545,
                            .ownDigest = primary.peerDigest,
                            .peerDigest = primary.ownDigest};
    EXPECT_TRUE(siteFactsOf(facts) == standby);
}

TEST(Promises, TheStateOfAnOnlineMigration)
{
    ClusterFacts facts;
    facts["pg1"].operations.migration = QJsonObject{
        {"request", stored("migration-request.json")}, {"primary", true}, {"record", stored("migration-record.json")}};
    const std::optional<MigrationStatus> migration = migrationOf(facts);
    ASSERT_TRUE(migration);
    EXPECT_EQ(migration->phase, MigrationStatus::Phase::Ready);
    EXPECT_TRUE(migration->isOnline() && migration->hasCopy && migration->isSubscribed && !migration->locksSource);
    EXPECT_EQ(migration->source(), "old");
    EXPECT_EQ(migration->tables, 3);
}

/// Of timelines 1 to 7, if pg1 has the sample `name` at `path`.
std::vector<FailoverLoss> storedLosses(const QString &name, const QString &path, int skippedTimelines = 0)
{
    ClusterFacts facts;
    facts["pg1"].files[path].content = Secret(contentOf(sourcePath("/tests/cases/promises/stored/1fa67a03/" + name)));
    std::vector<FailoverLoss> losses;
    TimelineEnd end;
    end.reason = "no recovery target specified";
    for (const qint64 fork : {0xC001C0, 0xE00238, 0x10001C0, 0x12001C0, 0x14001C0, 0x16001C0, 0x18001C0}) {
        end.position = fork;
        ++end.timeline;
        end.next = end.timeline + 1 + skippedTimelines;
        losses.push_back(lossAt(end, "east", facts).value());
    }
    return losses;
}

void expectStoredLosses(const std::vector<FailoverLoss> &losses, const QJsonArray &transactions)
{
    const auto json = [](const QJsonValue &member, const QJsonValue &lost, const QJsonValue &unknown,
                         const QJsonArray &listed = {}) {
        return QJsonObject{{"former_leader", member},
                           {"lost", lost},
                           {"unknown_because", unknown},
                           {"unconfirmed", false},
                           {"transactions", listed}};
    };
    const QJsonArray expected{json("pg1", 3, {}, transactions), json("pg1", 0, {}),
                              json("pg1", {}, "space"),         json("pg1", {}, "rewound"),
                              json("pg1", {}, "incomplete"),    json("pg1", {}, "asynchronous-commit"),
                              json({}, {}, "no-report")};
    QJsonArray found;
    for (const FailoverLoss &loss : losses)
        found << toJson(loss);
    EXPECT_EQ(QJsonDocument(found).toJson().toStdString(), QJsonDocument(expected).toJson().toStdString());
    EXPECT_EQ(losses.at(0).tables, (QStringList{"app: orders", "app: sales.\"Größe\""}));
}

TEST(Promises, TheReportsOfLostTransactions)
{
    const MemberCheckNames names{"east"};
    QJsonArray transactions = QJsonDocument::fromJson(R"([
        {"xid": 728, "committed": "2027-01-04T15:23:57.187Z", "tables": ["app: orders"]},
        {"xid": 729, "committed": "2027-01-04T15:23:57.187Z", "tables": ["app: sales.\"Größe\""]},
        {"xid": 730, "committed": "2027-01-04T15:23:57.188Z", "tables": ["app: orders", "app: sales.\"Größe\""]}])")
                                  .array();
    expectStoredLosses(storedLosses("losses.json", names.lossesFile()), transactions);
    transactions.removeAt(1); // the state has only the first and the last
    expectStoredLosses(storedLosses("state-with-losses.json", names.stateFile()), transactions);

    QStringList reasons;
    for (const FailoverLoss &loss : storedLosses("losses.json", names.lossesFile(), 1))
        reasons << toJson(loss).value("unknown_because").toString();
    expectWords("losses.unknown_because", reasons);
}

TEST(Promises, TheRestorePointsInARepository)
{
    Project project;
    project.hosts.emplace_back().name = "pg1";
    project.hosts.back().roles = {Role::Postgres};
    ClusterFacts facts;
    facts["pg1"].backupInfo =
        QJsonDocument::fromJson(contentOf(sourcePath("/tests/cases/promises/stored/7060efd5/restore-points.json")))
            .array();
    ClusterStatus status;
    status.cluster = "demo";
    addRepositoryStatus(status, project, facts);
    ASSERT_EQ(status.backups.size(), 1U);
    QStringList points;
    for (const RestorePoint &point : status.backups.front().points)
        points << point.time.toString(Qt::ISODateWithMs) + ' ' + point.name;
    EXPECT_EQ(points, (QStringList{"2027-01-09T13:52:29.810Z release 42", "2027-01-09T13:52:30.030Z Größe=1/2 %",
                                   "2027-01-09T13:52:30.614Z release 42"}));
    EXPECT_EQ(restorePointsJson(status), QJsonDocument::fromJson(R"([
        {"name": "release 42", "time": "2027-01-09T13:52:30.614Z", "repository": 1},
        {"name": "Größe=1/2 %", "time": "2027-01-09T13:52:30.030Z", "repository": 1}])")
                                             .array());
}

} // namespace
} // namespace howdah::test::stored_state_test
