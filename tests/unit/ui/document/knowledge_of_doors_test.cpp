#include "tests/support/ui/samples.h"

#include <gtest/gtest.h>

namespace howdah::test {
namespace {

TEST(KnowledgeOfHosts, IsForgottenWhenTheHostIsReachedElsewhere)
{
    const auto workspace = workspaceFor(sampleProject());
    answerAll(*workspace);
    workspace->document.edit("Address", {}, [](Project &project) { project.hosts[1].address = "10.1.0.99"; });
    EXPECT_EQ(workspace->knowledge.facts("pg2"), nullptr);
    EXPECT_TRUE(workspace->knowledge.itemsOf("pg2").empty());
    for (const PortResult &result : workspace->knowledge.reach())
        EXPECT_TRUE(result.probe.from != "pg2" && result.probe.to != "pg2");
    EXPECT_NE(workspace->knowledge.facts("pg1"), nullptr);
}

TEST(KnowledgeOfHosts, IgnoresWhatTheLastMachineStillAnswers)
{
    const auto workspace = workspaceFor(sampleProject());
    answerAll(*workspace);
    const HostFacts late = *workspace->knowledge.facts("pg2");
    workspace->knowledge.setAsking({"pg1", "pg2"});
    workspace->document.edit("Address", {}, [](Project &project) { project.hosts[1].address = "10.1.0.99"; });
    workspace->knowledge.setAnswer("pg2", late);
    EXPECT_EQ(workspace->knowledge.facts("pg2"), nullptr);
    PreflightReport report;
    report.items.emplace_back().host = "pg2";
    workspace->knowledge.setChecked(workspace->document.project(), report);
    EXPECT_TRUE(workspace->knowledge.itemsOf("pg2").empty());
    workspace->knowledge.setAsking({"pg2"});
    workspace->knowledge.setAnswer("pg2", late);
    EXPECT_NE(workspace->knowledge.facts("pg2"), nullptr);
}

TEST(KnowledgeOfHosts, OutlivesEditsOfOtherThings)
{
    const auto workspace = workspaceFor(sampleProject());
    answerAll(*workspace);
    workspace->document.edit("Port", {}, [](Project &project) { project.postgres.port = 5433; });
    EXPECT_NE(workspace->knowledge.facts("pg2"), nullptr);
}

TEST(KnowledgeOfHosts, KeepsTheTimeOfTheLastFacts)
{
    const auto workspace = workspaceFor(sampleProject());
    answerAll(*workspace);
    const QDateTime seen = workspace->knowledge.answer("pg1").seen;
    failOne(*workspace, "pg1", {ErrorKind::Connect, "No response", {}, {}});
    EXPECT_TRUE(seen.isValid());
    EXPECT_EQ(workspace->knowledge.answer("pg1").seen, seen);
    EXPECT_NE(workspace->knowledge.facts("pg1"), nullptr);
}

} // namespace
} // namespace howdah::test
