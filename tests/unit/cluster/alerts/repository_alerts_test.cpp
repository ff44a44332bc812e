#include "tests/unit/cluster/live_cluster.h"

#include <gtest/gtest.h>

namespace howdah::test::repository_alerts_test {
namespace {

LiveCluster withTwoRepositories()
{
    LiveCluster cluster;
    cluster.project.backup.second.type = RepositoryType::Posix;
    cluster.project.backup.second.path = "/mnt/second";
    for (HostFacts &host : cluster.facts)
        host.secondBackupInfo = host.backupInfo;
    return cluster;
}

TEST(RepositoryAlerts, AnOutageOfTheFirstLeavesTheSecondUsable)
{
    LiveCluster cluster = withTwoRepositories();
    EXPECT_TRUE(cluster.alerts().empty());
    EXPECT_EQ(cluster.status().backups.size(), 2U);
    for (HostFacts &host : cluster.facts) {
        if (std::exchange(host.backupInfo, std::nullopt))
            host.backupFault = "no answer within 5 s";
        if (host.live && !host.live->inRecovery)
            host.live->failedWal = "000000010000000000000009";
    }
    const ClusterStatus status = cluster.status();
    ASSERT_EQ(status.backups.size(), 1U);
    EXPECT_EQ(status.backups.front().repository, 2);
    EXPECT_FALSE(status.repository(1).read);
    EXPECT_TRUE(status.withOnlyRepository(2).repositoryRead);
    EXPECT_TRUE(cluster.alert(AlertKind::RepositoryUnreadable).value_or(Alert()).what.contains("repository 1"));
    const QString cause = cluster.alert(AlertKind::Archiving).value_or(Alert()).cause;
    EXPECT_TRUE(cause.startsWith("repository 1") && cause.contains("pg_wal grows")) << cause.toStdString();
}

TEST(RepositoryAlerts, BackupsInTheFirstDoNotCountForTheSecond)
{
    LiveCluster cluster = withTwoRepositories();
    for (HostFacts &host : cluster.facts) {
        if (host.secondBackupInfo)
            host.secondBackupInfo = QJsonArray{QJsonObject{{"name", "demo"}, {"status", QJsonObject{{"code", 2}}}}};
    }
    const Alert alert = cluster.alert(AlertKind::BackupMissing).value_or(Alert());
    EXPECT_TRUE(alert.what.contains("repository 2 (/mnt/second)")) << alert.what.toStdString();
    EXPECT_EQ(alert.subject, "repo2/");
}

} // namespace
} // namespace howdah::test::repository_alerts_test
