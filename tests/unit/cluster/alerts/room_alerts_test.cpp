#include "core/facts/postgres/lsn.h"
#include "tests/unit/cluster/live_cluster.h"

#include <gtest/gtest.h>

namespace howdah::test::alerts_test {
namespace {

using Kind = AlertKind;
using Level = AlertLevel;

TEST(RoomAlerts, AServerThatLetsNobodyInIsNotHealthyThoughPatroniSaysThatItRuns)
{
    using Fault = LoginFault::Kind;
    LiveCluster cluster;
    cluster.facts["pg1"].live.reset();
    cluster.facts["pg1"].loginFault = LoginFault{Fault::Silent, "timeout expired"};
    const auto silent = cluster.alert(Kind::NoConnections);
    ASSERT_TRUE(silent);
    EXPECT_EQ(silent->level, Level::Problem);
    EXPECT_EQ(silent->what, "pg1 is not accepting new connections: timeout expired.");
    EXPECT_FALSE(cluster.status().isHealthy());

    cluster.facts["pg1"].loginFault = LoginFault{Fault::Unseen, "psql: not found"};
    EXPECT_EQ(cluster.alert(Kind::NoConnections)->level, Level::Unknown);
    EXPECT_FALSE(cluster.status().isHealthy()) << "nobody knows, which is not well";

    cluster.facts["pg1"].loginFault = LoginFault{Fault::Barred, "FATAL: role \"postgres\" does not exist"};
    EXPECT_EQ(cluster.alert(Kind::NoConnections)->level, Level::Unknown);
    EXPECT_TRUE(cluster.status().isHealthy()) << "it answers";
}

TEST(RoomAlerts, ADiskWithoutReflinksWarnsOnceACopyDoesNotFit)
{
    constexpr qint64 gib = 1LL << 30;
    LiveCluster cluster;
    HostFacts &facts = cluster.facts["pg2"];
    facts.mounts.push_back({"/dev/vdz", "/indexes", "ext4", "rw", 100 * gib, 55 * gib});
    facts.dataParts = {{"pg_tblspc/16384", "/indexes/demo", 45 * gib}};
    EXPECT_FALSE(cluster.alert(Kind::RestoreSpace));
    facts.dataParts.front().size = 47 * gib;
    EXPECT_TRUE(cluster.alert(Kind::RestoreSpace).value().what.contains("pg2:/indexes"));
    facts.dataParts.front().hasReflinks = true;
    EXPECT_FALSE(cluster.alert(Kind::RestoreSpace));
}

TEST(RoomAlerts, ConnectionsAreCountedAgainstWhatClientsMayHave)
{
    LiveCluster cluster;
    cluster.facts["pg1"].live->sessions = 170;
    EXPECT_FALSE(cluster.alert(Kind::ConnectionsUsed));
    cluster.facts["pg1"].live->sessions = 190;
    const auto soon = cluster.alert(Kind::ConnectionsUsed);
    ASSERT_TRUE(soon);
    EXPECT_EQ(soon->level, Level::Warning);
    EXPECT_EQ(soon->what, "pg1: 190 of 200 connections are in use.");
    EXPECT_TRUE(cluster.status().isHealthy());
    cluster.facts["pg1"].live->sessions = 197;
    const auto full = cluster.alert(Kind::NoConnections);
    ASSERT_TRUE(full);
    EXPECT_EQ(full->level, Level::Problem);
    EXPECT_EQ(full->what, "pg1 is not accepting new connections: 197 of 200 connections are in use.");
    EXPECT_FALSE(cluster.status().isHealthy()) << "the last three connections are reserved for superusers";
}

TEST(RoomAlerts, ArchivingThatFailsTellsHowManyFilesWait)
{
    LiveCluster cluster;
    cluster.facts["pg1"].live->failedWal = "0000000200000000000000AA";
    cluster.facts["pg1"].live->waitingToArchive = 412;
    cluster.facts["pg1"].live->archivedAt = cluster.now.toSecsSinceEpoch() - 360;
    const auto alert = cluster.alert(Kind::Archiving);
    ASSERT_TRUE(alert);
    EXPECT_EQ(alert->level, Level::Problem);
    EXPECT_TRUE(alert->what.contains("412 WAL files are waiting"));
    EXPECT_EQ(alert->since, cluster.now.addSecs(-360));
}

TEST(RoomAlerts, ArchivingThatHangsDoesNotFailAndIsToldAllTheSame)
{
    LiveCluster cluster;
    HostFacts &leader = cluster.facts["pg1"];
    const qint64 now = cluster.now.toSecsSinceEpoch();
    leader.clock = now * 1000;
    leader.mounts[0].available = 10LL << 30;
    leader.mounts[0].size = 40LL << 30;
    leader.live->waitingToArchive = 64;
    leader.live->waitingBytes = 1LL << 30;
    leader.live->archivedAt = now - 250;
    leader.live->waitingSince = now - 60;
    EXPECT_FALSE(cluster.alert(Kind::Archiving)) << "a burst";
    leader.live->waitingSince = now - 240;
    const auto alert = cluster.alert(Kind::Archiving);
    ASSERT_TRUE(alert);
    EXPECT_EQ(alert->level, Level::Problem);
    EXPECT_EQ(alert->what, "pg1: 64 WAL files (1.0 GiB) are waiting to be archived, the oldest for 4 min. At this "
                           "rate, the disk will be full in 40 min.");
    EXPECT_TRUE(alert->cause.contains("is not responding")) << alert->cause.toStdString();

    leader.live->archivedAt = now - 1;
    leader.live->waitingBytes = 64LL << 20;
    leader.live->waitingSince = now - 4000;
    const auto slow = cluster.alert(Kind::Archiving);
    ASSERT_TRUE(slow);
    EXPECT_EQ(slow->level, Level::Warning);
    EXPECT_TRUE(slow->cause.contains("generated faster than it can be archived")) << slow->cause.toStdString();
}

TEST(RoomAlerts, DisksWarnFirstAndAreAProblemLater)
{
    LiveCluster cluster;
    cluster.facts["pg2"].mounts[0].available = 8LL << 30;
    EXPECT_EQ(cluster.alert(Kind::DiskFilling)->level, Level::Warning);
    cluster.facts["pg2"].mounts[0].available = 2LL << 30;
    EXPECT_EQ(cluster.alert(Kind::DiskFilling)->level, Level::Problem);
}

TEST(RoomAlerts, TheSystemsDiskCountsOnEveryHost)
{
    LiveCluster cluster;
    cluster.facts["lb1"].mounts[0].available = 8LL << 30;
    const auto balancer = cluster.alert(Kind::DiskFilling);
    ASSERT_TRUE(balancer);
    EXPECT_EQ(balancer->subject, "lb1/");
    EXPECT_FALSE(balancer->next.contains("PostgreSQL"));
}

TEST(RoomAlerts, TheDiskOfEtcdIsToldWhileItStillHasRoomForALogFile)
{
    LiveCluster cluster;
    cluster.facts["pg2"].mounts.push_back({"/dev/vdc", "/var/lib/etcd", "ext4", "rw", 4LL << 30, 900LL << 20});
    const auto early = cluster.alert(Kind::DiskFilling);
    ASSERT_TRUE(early);
    EXPECT_EQ(early->level, Level::Warning) << "78 % full, and nearly at its end";
    EXPECT_TRUE(early->next.contains("this etcd member stops")) << early->next.toStdString();
    cluster.facts["pg2"].mounts.back().available = 100LL << 20;
    EXPECT_EQ(cluster.alert(Kind::DiskFilling)->level, Level::Problem);
    cluster.facts["pg2"].mounts.back() = {"/dev/vdc", "/var/lib/etcd", "ext4", "rw", 500LL << 20, 400LL << 20};
    EXPECT_FALSE(cluster.alert(Kind::DiskFilling)) << "small, and not full";
}

TEST(RoomAlerts, ADiskWithoutInodesIsFull)
{
    LiveCluster cluster;
    cluster.facts["pg3"].mounts[0].inodes = 1000000;
    cluster.facts["pg3"].mounts[0].freeInodes = 20000;
    const auto alert = cluster.alert(Kind::DiskFilling);
    ASSERT_TRUE(alert);
    EXPECT_EQ(alert->level, Level::Problem);
    EXPECT_TRUE(alert->what.contains("only 20000 free inodes")) << alert->what.toStdString();
}

TEST(RoomAlerts, ASlotThatKeepsWalIsNamedWhereItFillsTheDisk)
{
    LiveCluster cluster;
    cluster.facts["pg1"].mounts[0].available = 2LL << 30;
    cluster.facts["pg1"].live->slot = KeepingSlot{"pg3", 31LL << 30};
    EXPECT_TRUE(cluster.alert(Kind::DiskFilling)->cause.contains("slot pg3 retains 31"));
}

} // namespace
} // namespace howdah::test::alerts_test
