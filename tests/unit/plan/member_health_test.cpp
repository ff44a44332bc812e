#include "tests/unit/plan/scenarios.h"

#include <gtest/gtest.h>

#include <algorithm>

namespace howdah::test::member_health_test {
namespace {

QStringList stepsEndingWith(const Simulation &simulation, const char *suffix)
{
    QStringList ids;
    for (const Step &step : simulation.plan().steps) {
        if (step.id.endsWith(QLatin1String(suffix)))
            ids << step.id;
    }
    return ids;
}

TEST(RepositoryAccess, IsVerifiedOnEveryMemberThatHasNotReadTheStanza)
{
    Simulation simulation(fullProject());
    EXPECT_EQ(stepsEndingWith(simulation, "/repository-access"),
              (QStringList{"pg2/repository-access", "pg3/repository-access"}));
    simulation.run();
    EXPECT_TRUE(simulation.plan().steps.empty());
    simulation.facts["pg1"].backupInfo.reset();
    EXPECT_EQ(stepsEndingWith(simulation, ""), QStringList{"pg1/repository-access"});
}

TEST(UnreadFacts, AreNotPlannedAsAbsent)
{
    Simulation simulation(fullProject());
    simulation.run();
    const auto isRefused = [&] {
        const Plan plan = simulation.plan();
        return plan.steps.empty() && !plan.blocked.empty() && plan.blocked.front().code == u"host-unreadable";
    };
    for (DatabaseFact &database : simulation.facts["pg1"].postgres.found()->databases)
        database.extensions = Observed<QStringList>::unread();
    EXPECT_TRUE(isRefused());
    simulation.facts["pg1"].postgres = Observed<PostgresFacts>::unread("too many clients");
    EXPECT_TRUE(isRefused());
}

TEST(InterruptedInitdb, AServerThatRejectsConnectionsIsBootstrappedOnlyIfTheClusterNeverHadALeader)
{
    Simulation simulation = std::ranges::find(scenarios(), "interrupted_initdb", &Scenario::name)->make();
    simulation.facts["pg1"].postgres = Observed<PostgresFacts>::unread("database \"postgres\" does not exist");
    simulation.facts["pg1"].member.emplace().complete = false;
    EXPECT_TRUE(simulation.plan().blocked.empty());
    EXPECT_EQ(stepsEndingWith(simulation, "/roles"), QStringList{"pg1/roles"});
    for (HostFacts &host : simulation.facts)
        host.patroniKeys = PatroniKeys{.initialize = "7711140114283767723", .leader = {}, .configured = true};
    EXPECT_FALSE(simulation.plan().blocked.empty());
    EXPECT_EQ(stepsEndingWith(simulation, "/roles"), QStringList{});
}

TEST(LostSlots, OnlyThoseOfMembersAreRecreated)
{
    Simulation simulation(fullProject());
    simulation.run();
    simulation.facts["pg1"].postgres.found()->lostSlots = QStringList{"barman", "pg2"};
    const Plan plan = simulation.plan();
    ASSERT_EQ(plan.steps.size(), 1U);
    ASSERT_EQ(plan.steps[0].changes.size(), 1U);
    EXPECT_EQ(plan.steps[0].id, "pg1/lost-slots");
    EXPECT_TRUE(plan.steps[0].changes[0].commands.at(0).input().contains("slot_name = 'pg2'"));
}

} // namespace
} // namespace howdah::test::member_health_test
