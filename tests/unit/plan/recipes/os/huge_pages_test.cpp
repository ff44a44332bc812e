#include "core/project/huge_pages.h"
#include "tests/unit/plan/scenarios.h"

#include <gtest/gtest.h>

namespace howdah::test::huge_pages_test {
namespace {

TEST(HugePages, are_allowed_before_the_first_start)
{
    Project project = plainProject();
    project.postgres.hugePages = true;
    EXPECT_TRUE(waitsFor(Simulation(project).plan(), "pg1/patroni", "pg1/huge-pages"));
}

TEST(HugePages, turning_them_on_and_off_restarts_nothing)
{
    Simulation simulation = converged(plainProject());
    simulation.project.postgres.hugePages = true;
    const Plan on = simulation.plan();
    ASSERT_NE(on.find("pg2/huge-pages"), nullptr);
    for (const Step &step : on.steps)
        EXPECT_TRUE(step.restarts().isEmpty());
    simulation.run();
    EXPECT_TRUE(contentIn(simulation.facts["pg2"], hugePagesFile("prod")).contains("vm.nr_overcommit_hugepages"));
    EXPECT_TRUE(simulation.plan().isEmpty());

    simulation.project.postgres.hugePages = false;
    const Plan off = simulation.plan();
    ASSERT_NE(off.find("pg2/huge-pages"), nullptr);
    EXPECT_EQ(off.find("pg2/huge-pages")->changes.front().commands.front().argv().last(), hugePagesFile("prod"));
}

TEST(HugePages, the_kernel_of_a_container_is_not_changed)
{
    Simulation simulation = converged(plainProject());
    simulation.project.postgres.hugePages = true;
    simulation.facts["pg3"].container = true;
    const Plan plan = simulation.plan();
    ASSERT_EQ(plan.blocked.size(), 1U);
    EXPECT_EQ(plan.blocked.front().code, "unsupported-system");
    EXPECT_EQ(plan.find("pg3/huge-pages"), nullptr);
}

} // namespace
} // namespace howdah::test::huge_pages_test
