// A plan restarts no member for a setting, and says which of its settings will wait for that.

#include "tests/unit/plan/plan_text.h"
#include "tests/unit/plan/scenarios.h"

#include <gmock/gmock.h>

namespace howdah::test::awaited_restart_test {
namespace {

using testing::HasSubstr;
using testing::IsEmpty;

TEST(AwaitedRestart, IsNamedBeforehand)
{
    Simulation simulation = converged(plainProject());
    simulation.project.postgres.parameters["work_mem"] = "48MB";
    EXPECT_THAT(simulation.plan().notes(), IsEmpty());

    simulation.project.postgres.parameters["max_connections"] = "321";
    const std::vector<Note> notes = simulation.plan().notes();
    ASSERT_EQ(notes.size(), 1U);
    EXPECT_EQ(notes.front().what.toStdString(), "changes settings that require a restart: max_connections");
    EXPECT_THAT(notes.front().hint.toStdString(), HasSubstr("howdahctl restart"));
}

TEST(AwaitedRestart, IsNotNamedForTheSameValueInAnotherUnit)
{
    Project project = plainProject();
    project.postgres.parameters["shared_buffers"] = "1GB";
    Simulation simulation = converged(project);
    for (HostFacts &host : simulation.facts)
        host.settings = ServerSettings{{{"shared_buffers", {"131072", {"integer", "8kB"}, {}, {}}}}, {}};
    simulation.project.postgres.parameters["shared_buffers"] = "1024MB";
    EXPECT_THAT(simulation.plan().notes(), IsEmpty());

    simulation.project.postgres.parameters["shared_buffers"] = "1025MB";
    EXPECT_EQ(simulation.plan().notes().size(), 1U);
}

} // namespace
} // namespace howdah::test::awaited_restart_test
