// What release 5e7c190b has stored on a member. See tests/cases/promises/README.md.

#include "core/cluster/status/member_report.h"
#include "core/cluster/status/migration_status.h"
#include "core/facts/member/site_facts.h"
#include "core/project/availability/member_check_names.h"
#include "tests/support/local_script.h"
#include "tests/support/source_path.h"

#include <gtest/gtest.h>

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

} // namespace
} // namespace howdah::test::stored_state_test
