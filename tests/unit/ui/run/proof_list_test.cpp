#include "ui/run/proof_list.h"

#include "tests/support/ui/samples.h"
#include "tests/unit/ui/run/run_sample.h"

#include <gtest/gtest.h>

#include <algorithm>

namespace howdah::test {
namespace {

TEST(ProofList, NamesTheMemberThatDoesNotRun)
{
    const Project project = sampleProject();
    ui::DeploymentEnd end = SampleRun(project).proven();
    ClusterStatus status = end.status.value_or(ClusterStatus());
    ASSERT_FALSE(status.members.empty());
    status.members.back().state = "starting";
    end.status = status;
    const std::vector<ui::ProofLine> lines = ui::proofLines(project, end);
    const auto failed = std::ranges::find(lines, ui::State::Problem, &ui::ProofLine::state);
    ASSERT_NE(failed, lines.end());
    EXPECT_EQ(failed->detail.toStdString(), "pg3 is in state \"starting\"");
}

TEST(ProofList, ReportsTheFirstBackupOnlyIfTheRunTookIt)
{
    const Project project = sampleProject();
    ui::DeploymentEnd end = SampleRun(project).proven();
    EXPECT_FALSE(ui::evidenceText(project, end, {}).contains("first backup"));
    end.run.emplace().finishedSteps << "pg1/first-backup";
    EXPECT_TRUE(ui::evidenceText(project, end, {}).contains("first backup"));
}

} // namespace
} // namespace howdah::test
