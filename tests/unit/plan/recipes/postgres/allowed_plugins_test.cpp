// output_plugin_libraries, for declared and existing logical slots.

#include "core/facts/member/member_comparison.h"
#include "core/facts/postgres/unmet_settings.h"
#include "core/workflow/update/update.h"
#include "tests/unit/plan/scenarios.h"

#include <gtest/gtest.h>

namespace howdah::test::allowed_plugins_test {
namespace {

constexpr auto parameter = "output_plugin_libraries";

class AllowedPlugins : public testing::Test {
protected:
    AllowedPlugins() { leader().member = MemberFacts{{{"library", "wal2json", {}, "slot cdc", "yes"}}, true}; }
    HostFacts &leader() { return hosts_.facts["pg1"]; }
    [[nodiscard]] std::string wanted() const
    {
        return deployedParameters(hosts_.project, hosts_.facts).value(parameter).toStdString();
    }
    Simulation hosts_ = converged(plainProject());
};

TEST_F(AllowedPlugins, AreThoseOfTheClusterAndOfAllSlots)
{
    hosts_.project.postgres.logicalSlots = {{"other", "app", "My-Plugin"}};
    EXPECT_EQ(wanted(), R"(pgoutput, test_decoding, "My-Plugin", wal2json)");
    leader().settings.emplace().inForce[parameter].value = R"("a, b",pgoutput)";
    EXPECT_EQ(wanted(), R"("a, b", pgoutput, "My-Plugin", wal2json)");
    hosts_.project.postgres.parameters[parameter] = "pgoutput";
    EXPECT_EQ(wanted(), "pgoutput");
}

TEST_F(AllowedPlugins, AreNotSetIfTheDefaultSuffices)
{
    leader().member->requirements.front().name = "pgoutput";
    EXPECT_EQ(wanted(), "");
}

TEST_F(AllowedPlugins, OfAnExistingSlotChangeOnlyTheDcs)
{
    const Plan plan = hosts_.plan();
    ASSERT_EQ(plan.steps.size(), 1U);
    EXPECT_EQ(plan.steps.front().id, "pg1/settings");
}

TEST_F(AllowedPlugins, AreStoredBeforeTheFirstMemberIsUpdated)
{
    for (const char *member : {"pg1", "pg2", "pg3"}) {
        hosts_.facts[member].installed["postgresql-17"] = "17.10-1";
        hosts_.facts[member].candidates["postgresql-17"] = "17.11-1";
    }
    const Plan plan = planUpdate(hosts_.project, hosts_.facts, hosts_.inputs, false);
    EXPECT_TRUE(waitsFor(plan, "pg2/update", "pg1/output-plugins"));
}

TEST_F(AllowedPlugins, MatterOnlyToAServerThatHasTheParameter)
{
    leader().settings.emplace();
    EXPECT_TRUE(unmetSettings({{parameter, "wal2json"}}, leader()).empty());
    EXPECT_TRUE(compareWithLeader(leader(), leader()).empty());
    leader().settings->inForce[parameter].value = "pgoutput, test_decoding";
    EXPECT_EQ(unmetSettings({{parameter, "wal2json"}}, leader()).size(), 1U);
    ASSERT_EQ(compareWithLeader(leader(), leader()).size(), 1U);
    EXPECT_TRUE(compareWithLeader(leader(), leader()).front().critical);
}

} // namespace
} // namespace howdah::test::allowed_plugins_test
