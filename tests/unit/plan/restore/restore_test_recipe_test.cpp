#include "core/plan/restore/restore_test_files.h"
#include "tests/unit/plan/simulation.h"

#include <gtest/gtest.h>

namespace howdah::test::restore_test_recipe_test {
namespace {

std::string membersWithTimer(const Simulation &hosts)
{
    QStringList names;
    for (const HostFacts &host : hosts.facts) {
        if (host.unit(RestoreTestNames(hosts.project).timer()).active == "active")
            names << host.host;
    }
    return names.join(' ').toStdString();
}

TEST(RestoreTestRecipe, TheTimerFollowsTheProjectAndRestartsNoService)
{
    Simulation hosts(fullProject());
    hosts.project.backup.test.schedule.clear();
    hosts.run();
    EXPECT_EQ(membersWithTimer(hosts), "");

    hosts.project.backup.test = newProject().backup.test;
    for (const Step &step : hosts.plan().steps)
        EXPECT_TRUE(step.id.endsWith("/restore-test") && step.restarts().isEmpty()) << step.id.toStdString();
    hosts.run();
    EXPECT_EQ(membersWithTimer(hosts), "pg1 pg2 pg3");
    EXPECT_TRUE(hosts.plan().isEmpty());

    hosts.project.backup.test.host = "pg3";
    hosts.run();
    EXPECT_EQ(membersWithTimer(hosts), "pg3");
    hosts.project.backup.test.schedule.clear();
    hosts.run();
    EXPECT_EQ(membersWithTimer(hosts), "");
    EXPECT_TRUE(hosts.plan().isEmpty());
}

TEST(RestoreTestRecipe, ChangingTheSqlDoesNotResetTheOverdueAlert)
{
    Project project = fullProject();
    project.backup.test.schedule = "weekly";
    Simulation hosts(project);
    EXPECT_TRUE(waitsFor(hosts.plan(), "pg2/restore-test", "pg1/first-backup"));
    hosts.run();
    hosts.project.backup.test.sql = "SELECT 1";
    const Plan plan = hosts.plan();
    ASSERT_EQ(plan.steps.size(), 3U);
    for (const Change &change : plan.steps.front().changes)
        EXPECT_FALSE(change.commands.front().display().startsWith("date "));
}

// Linux limits one argument to 128 KiB, and the program is passed as one.
TEST(RestoreTestRecipe, TheProgramFitsIntoAnArgument)
{
    const ManagedFile program =
        restoreTestFiles(fullProject(), {RestoreTestNames::manual, "pg1", "/data1/data"}).front();
    EXPECT_LT(program.content.reveal().size(), 124 * 1024);
}

} // namespace
} // namespace howdah::test::restore_test_recipe_test
