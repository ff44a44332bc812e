#include "core/cluster/alerts/alert_rules.h"
#include "core/cluster/status/backup_disk.h"

#include <gtest/gtest.h>

namespace howdah::test::backup_disk_test {
namespace {

constexpr qint64 gigabyte = 1'000'000'000;
constexpr qint64 day = 86'400;

/// A weekly full backup of 10 GB, kept for 7 days, and 1 GB of WAL a day.
struct Sight {
    Project project;
    ClusterFacts facts;
    ClusterStatus status;

    Sight(qint64 days, qint64 available)
    {
        project.hosts.resize(2);
        project.hosts[0].name = "pg1";
        project.hosts[0].roles = {Role::Postgres};
        project.hosts[1].name = "backup1";
        project.hosts[1].roles = {Role::Backup};
        project.backup.type = RepositoryType::Host;
        project.backup.host.name = "backup1";
        project.backup.path = "/backup/demo";
        HostFacts &host = facts["backup1"];
        host.clock = days * day * 1000;
        Mount mount;
        mount.target = "/backup";
        mount.available = available;
        host.mounts.push_back(mount);
        for (qint64 taken = 0; taken <= days; taken += 7) {
            BackupStatus backup;
            backup.type = "full";
            backup.stopped = taken * day;
            backup.repositorySize = 10 * gigabyte;
            status.backups.push_back(backup);
        }
        host.directorySizes["/backup/demo"] = (10 * std::ssize(status.backups) + days) * gigabyte;
        addBackupDisks(status, project, facts);
    }

    [[nodiscard]] std::vector<Alert> alerts() const
    {
        std::vector<Alert> found;
        addBackupHostAlerts({project, status, facts, {}, {}}, found);
        return found;
    }
};

TEST(BackupDisk, ForecastCoversThePeakBeforeTheFirstExpiry)
{
    // The peak is on day 14, with three full backups and the WAL of 14 days.
    for (const qint64 days : {1, 3, 6, 7, 10, 13}) {
        const Sight sight(days, 100 * gigabyte);
        const qint64 growth = 44 * gigabyte - sight.facts["backup1"].directorySizes["/backup/demo"];
        ASSERT_EQ(sight.status.backupDisks.size(), 1U);
        EXPECT_GE(sight.status.backupDisks[0].needed, growth) << days;
        EXPECT_LE(sight.status.backupDisks[0].needed, growth + growth / 4) << days;
        EXPECT_TRUE(sight.alerts().empty()) << days;
        EXPECT_EQ(Sight(days, growth - gigabyte).alerts().size(), 1U) << days;
    }
}

TEST(BackupDisk, TheNextFullBackupMustFitFromTheFirstDay)
{
    EXPECT_TRUE(Sight(0, 11 * gigabyte).alerts().empty());
    const std::vector<Alert> alerts = Sight(0, 9 * gigabyte).alerts();
    ASSERT_EQ(alerts.size(), 1U);
    EXPECT_EQ(alerts[0].kind, AlertKind::BackupSpace);
}

TEST(BackupDisk, AnotherVersionIsAProblemOnTheLeader)
{
    Sight sight(0, 100 * gigabyte);
    sight.status.leader = "pg1";
    sight.facts["pg1"].installed["pgbackrest"] = "2.55.1-1";
    sight.facts["backup1"].installed["pgbackrest"] = "2.55.1-2.pgdg13+1";
    EXPECT_TRUE(sight.alerts().empty());
    sight.facts["backup1"].installed["pgbackrest"] = "2.56.0-1";
    const std::vector<Alert> alerts = sight.alerts();
    ASSERT_EQ(alerts.size(), 1U);
    EXPECT_EQ(alerts[0].kind, AlertKind::BackupVersion);
    EXPECT_EQ(alerts[0].level, AlertLevel::Problem);
}

} // namespace
} // namespace howdah::test::backup_disk_test
