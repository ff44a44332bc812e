#include "core/record/project_settings.h"

#include "core/record/shared_project.h"
#include "tests/unit/plan/plan_fixture.h"

#include <gtest/gtest.h>

namespace howdah::test::project_settings_test {
namespace {

Project merged(const Project &ours, const Project &theirs, const QStringList &keys)
{
    const Result<Project> result = takeSettings(ours, sharedProject(theirs), keys);
    EXPECT_TRUE(result) << result.error().what.toStdString();
    return result.value_or(Project());
}

TEST(TakeSettings, KeepsBothUsersEntriesOfAListAndAMap)
{
    Project ours = plainProject();
    Project theirs = ours;
    ours.postgres.clientNetworks = {"10.1.0.0/16"};
    ours.postgres.parameters["work_mem"] = "9MB";
    theirs.postgres.clientNetworks = {"10.2.0.0/16"};
    theirs.postgres.parameters["pg_stat_statements.max"] = "100";
    const Project both =
        merged(ours, theirs, {"postgres.client_networks[10.2.0.0/16]", "postgres.parameters.pg_stat_statements.max"});
    EXPECT_EQ(both.postgres.clientNetworks, (QStringList{"10.1.0.0/16", "10.2.0.0/16"}));
    EXPECT_EQ(both.postgres.parameters.keys(), (QStringList{"pg_stat_statements.max", "work_mem"}));
}

TEST(TakeSettings, TakingEveryDifferenceGivesTheirProject)
{
    Project full = fullProject();
    full.postgres.hba = {"host all all 10.2.0.0/16 reject", "host all all 10.0.0.0/8 scram-sha-256"};
    full.backup.fullSchedule.clear();
    for (const auto &[ours, theirs] : {std::pair{plainProject(), full}, std::pair{full, plainProject()}}) {
        const QStringList keys = settingsOf(ours).keys() + settingsOf(theirs).keys();
        EXPECT_TRUE(settingsOf(sharedProject(merged(ours, theirs, keys))) == settingsOf(sharedProject(theirs)));
    }
}

TEST(TakeSettings, KeepsThisUsersAccessToAChangedHost)
{
    Project ours = plainProject();
    Project theirs = ours;
    ours.hosts[0].clusterAddress = ours.hosts[0].memberAddress();
    ours.hosts[0].address = "my-alias";
    ours.hosts[0].ssh.key = "/home/bob/key";
    ours.disks.allowWipe = {{"pg3", "disk"}};
    theirs.hosts[0].tags.noSync = true;
    theirs.hosts.erase(theirs.hosts.begin() + 2);
    const Project both = merged(ours, theirs, {"hosts[pg1]", "hosts[pg3]"});
    ours.hosts[0].tags.noSync = true;
    EXPECT_TRUE(both.hosts.at(0) == ours.hosts[0]);
    EXPECT_EQ(both.findHost("pg3"), nullptr);
    EXPECT_TRUE(both.disks.allowWipe.empty());
}

} // namespace
} // namespace howdah::test::project_settings_test
