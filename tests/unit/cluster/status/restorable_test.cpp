#include "core/cluster/status/restorable.h"

#include "tests/unit/cluster/live_cluster.h"

#include <QJsonArray>

#include <gtest/gtest.h>

namespace howdah::test::restorable_test {
namespace {

TEST(Restorable, WithoutABackupWalLeadsNowhere)
{
    LiveCluster cluster;
    for (HostFacts &facts : cluster.facts)
        facts.backupInfo = QJsonArray();
    cluster.facts["pg1"].live->archivedAt = cluster.now.toSecsSinceEpoch();
    const Restorable found = restorable(cluster.status(), cluster.facts);
    EXPECT_FALSE(found.since.isValid());
    EXPECT_FALSE(found.until.isValid());
}

TEST(Restorable, TheEndSurvivesAFailoverAndDoesNotPassWalThatWaits)
{
    LiveCluster cluster;
    HostFacts &leader = cluster.facts["pg1"];
    const qint64 now = cluster.now.toSecsSinceEpoch();
    leader.live.value().archivedAt = 0;
    leader.health.emplace().archive.archivedAt = now - 20;
    EXPECT_EQ(restorable(cluster.status(), cluster.facts).until, cluster.now.addSecs(-20));
    leader.live.value().archivedAt = now;
    leader.live.value().waitingSince = now - 3600;
    EXPECT_EQ(restorable(cluster.status(), cluster.facts).until, cluster.now.addSecs(-3600));
}

TEST(Restorable, FromTheEndOfTheOldestBackupToTheNewestWal)
{
    LiveCluster cluster;
    cluster.facts["pg1"].live->archivedAt = cluster.now.toSecsSinceEpoch() - 14;
    const Restorable found = restorable(cluster.status(), cluster.facts);
    EXPECT_EQ(found.since, cluster.now.addSecs(-10 * 3600));
    EXPECT_EQ(found.until, cluster.now.addSecs(-14));
    EXPECT_EQ(found.full, 1);
    EXPECT_TRUE(found.archiving);
}

TEST(Restorable, EndsAtAGapAndContinuesWithTheNextBackup)
{
    LiveCluster cluster;
    const auto at = [&](int hours) { return cluster.now.addSecs(qint64{hours} * 3600); };
    cluster.facts["pg1"].live->archivedAt = at(0).toSecsSinceEpoch();
    cluster.facts["pg1"].health.emplace().archive.gaps = {
        {"000000010000000000000010", "000000010000000000000012", at(-5).toSecsSinceEpoch()},
        {"000000020000000000000020", "000000020000000000000020", at(-4).toSecsSinceEpoch()}};
    ClusterStatus status = cluster.status();
    status.backups.front().walFrom = status.backups.front().walTo = "000000010000000000000004";
    using Ranges = std::vector<std::pair<QDateTime, QDateTime>>;
    EXPECT_EQ(restorable(status, cluster.facts).ranges(), (Ranges{{at(-10), at(-5)}}));
    EXPECT_EQ(recoverableJson(status, cluster.facts)[0][u"to"], at(-5).toString(Qt::ISODate));

    BackupStatus later = status.backups.front();
    later.walFrom = later.walTo = "000000020000000000000021";
    later.stopped = at(-2).toSecsSinceEpoch();
    status.backups.push_back(later);
    EXPECT_EQ(restorable(status, cluster.facts).ranges(), (Ranges{{at(-10), at(-5)}, {at(-2), at(0)}}));

    status.backups.back().walFrom = status.backups.back().walTo = "000000010000000000000021";
    EXPECT_EQ(restorable(status, cluster.facts).missing, "000000020000000000000020") << "its timeline was abandoned";

    status.backups.back() = status.backups.front();
    status.backups.back().repository = 2;
    EXPECT_EQ(restorable(status, cluster.facts).ranges(), (Ranges{{at(-10), at(0)}})) << "the other repository has it";

    status.backups.pop_back();
    status.backups.front().walTo = "000000010000000000000010";
    EXPECT_EQ(restorable(status, cluster.facts).ranges(), Ranges()) << "the only backup needs the missing WAL";
}

TEST(Restorable, AFailedBackupCountsForNothing)
{
    ClusterStatus status = LiveCluster().status();
    status.backups.front().failed = true;
    EXPECT_FALSE(restorable(status, {}).since.isValid());
}

TEST(Restorable, ArchivingThatFailsIsSaid)
{
    LiveCluster cluster;
    cluster.facts["pg1"].live->failedWal = "0000000200000000000000AA";
    const Restorable found = restorable(cluster.status(), cluster.facts);
    EXPECT_FALSE(found.archiving);
    EXPECT_EQ(found.waitsFor, "0000000200000000000000AA");
    EXPECT_EQ(found.until, found.since) << "nothing after the backup can be relied on";
}

} // namespace
} // namespace howdah::test::restorable_test
