#include "core/cluster/status/next_backup.h"

#include "tests/support/promised_fields.h"

#include "core/facts/host/unit_parser.h"
#include "core/project/layout/restore_test_names.h"

#include <gtest/gtest.h>

namespace howdah::test::next_backup_test {
namespace {

TEST(NextBackup, IsTheEarliestOfTheActiveBackupTimers)
{
    Project project;
    project.cluster = "prod";
    const auto timer = [](const QString &name, const char *state, const char *next) {
        return "Names=" + name.toUtf8() + "\nActiveState=" + state + "\nNextElapseUSecRealtime=" + next + "\n\n";
    };
    HostFacts leader;
    leader.units = *parseUnits(timer("pgbackrest_prod_full.timer", "active", "Sun 2030-05-05 01:00:00 UTC")
                               + timer("pgbackrest_prod_diff.timer", "active", "Thu 2030-05-02 01:00:00 UTC")
                               + timer("pgbackrest_prod_incr.timer", "inactive", "")
                               + timer(RestoreTestNames(project).timer(), "active", "Wed 2030-05-01 01:00:00 UTC"));
    EXPECT_EQ(nextBackup(project, leader).toString(Qt::ISODate), "2030-05-02T01:00:00Z");
    const QJsonObject scheduled{{"next_backup", nextBackupJson(project, leader)}};
    leader.units["pgbackrest_prod_diff.timer"].nextElapse = 0; // its backup is running
    EXPECT_FALSE(nextBackup(project, leader).isValid());
    expectPromised("next-backup.txt", {scheduled, QJsonObject{{"next_backup", nextBackupJson(project, leader)}}});
}

} // namespace
} // namespace howdah::test::next_backup_test
