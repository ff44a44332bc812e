#include "core/workflow/trials.h"

#include "core/workflow/deploy/status_verdict.h"
#include "tests/unit/workflow/fake_cluster.h"

#include <gmock/gmock.h>

namespace howdah::test::trials_test {
namespace {

class Trials : public testing::Test, protected FakeCluster {
protected:
    Trials()
    {
        for (const char *name : {"pg1", "pg2"})
            workflow_.steps.trials.push_back({name, Command::program({"try"})});
    }

    void answer(const QByteArray &out, int status = 0)
    {
        for (const char *name : {"pg1", "pg2"})
            host(name).expect({.display = "try", .out = out, .status = status});
    }

    FixedWorkflow workflow_{*this, planOf({step("pg1/a")})};
};

TEST_F(Trials, ARefusalBlocksThePreviewOnceForAllHosts)
{
    answer("noise\nhowdah-trial\trefused\tPostgreSQL\ttimezone = 'Berln'\tinvalid value " + QByteArray(storedSecret)
           + '\n');
    const Prepared prepared = prepare(workflow_);
    ASSERT_EQ(prepared.plan.blocked.size(), 1U);
    const Error &error = prepared.plan.blocked.front();
    EXPECT_EQ(error.code, "setting-rejected");
    EXPECT_THAT(error.what.toStdString(), testing::ContainsRegex("pg1, pg2.*timezone.*invalid value"));
    EXPECT_FALSE(error.what.contains(storedSecret));
}

TEST_F(Trials, ANewPlanIsTriedAgainUnderTheLockBeforeAnythingIsStored)
{
    answer("");
    const Prepared prepared = prepare(workflow_);
    answer("howdah-trial\trefused\tPostgreSQL\t\tno\n");
    EXPECT_EQ(errorKindOf(run(workflow_, prepared)), ErrorKind::Blocked);
    EXPECT_FALSE(trace().contains("store"));
}

TEST_F(Trials, ASlowRoundTripIsOneWarning)
{
    answer("howdah-round-trip 31 pg1 pg2\n");
    const Prepared prepared = prepare(workflow_);
    EXPECT_TRUE(prepared.plan.blocked.empty() && prepared.plan.losses().empty());
    const std::vector<Note> notes = prepared.plan.notes();
    ASSERT_EQ(notes.size(), 1U);
    EXPECT_TRUE(notes.front().what.contains("31 ms"));
}

TEST_F(Trials, AnExistingFailureAndATrialThatCannotRunAreWarnings)
{
    for (const auto &[out, status] : {std::pair{"howdah-trial\texisting\tPostgreSQL\t\tno\n", 0}, std::pair{"", 127}}) {
        answer(out, status);
        const Plan plan = prepare(workflow_).plan;
        EXPECT_TRUE(plan.blocked.empty() && plan.losses().empty());
        EXPECT_EQ(plan.notes().size(), 1U);
    }
}

TEST_F(Trials, AHarmfulSettingRequiresTheNameOfTheCluster)
{
    const QByteArray harmful = "howdah-trial\tharmful\tPostgreSQL\tstatement_timeout = '5'\tcanceling statement\n";
    answer(harmful);
    const Prepared prepared = prepare(workflow_);
    answer(harmful);
    EXPECT_EQ(errorKindOf(run(workflow_, prepared)), ErrorKind::Blocked);
    answer(harmful);
    host("pg1").expect({.display = "do pg1/a"});
    EXPECT_EQ(errorOf(run(workflow_, prepared, project.cluster)), "");
}

TEST_F(Trials, AWayBackRunsOnItsHostsOnlyIfItsStepFails)
{
    workflow_.steps.trials.clear();
    for (const char *name : {"pg1", "pg3"}) {
        Change back{"Back", {}, {Command::program({"back"})}, {}, {}};
        back.host = name;
        workflow_.steps.steps.front().wayBack.push_back(back);
    }
    host("pg1").expect({.display = "do pg1/a"});
    EXPECT_EQ(errorOf(run(workflow_)), "");
    host("pg1").expect({.display = "do pg1/a", .status = 1});
    host("pg1").expect({.display = "back", .status = 1});
    host("pg3").expect({.display = "back"});
    const RunReport report = run(workflow_).run.value_or(RunReport());
    ASSERT_EQ(report.waysBack.value("pg1/a").size(), 2U);
    EXPECT_FALSE(report.waysBack.value("pg1/a").front());
    EXPECT_TRUE(report.waysBack.value("pg1/a").back());
}

TEST(StatusVerdict, OnlyNewProblemsAreCausedByARun)
{
    const auto problem = [](AlertKind kind) { return Alert{kind, AlertLevel::Problem, "pg1", "pg1", {}, {}, {}, {}}; };
    const StatusVerdict now{true, {problem(AlertKind::Archiving), problem(AlertKind::ConfigFile)}};
    EXPECT_EQ(causedProblems({true, {}}, now), now.problems);
    EXPECT_EQ(causedProblems({true, {now.problems.back()}}, now), std::vector{now.problems.front()});
    EXPECT_EQ(causedProblems({false, {}}, now), std::vector{now.problems.back()});
}

} // namespace
} // namespace howdah::test::trials_test
