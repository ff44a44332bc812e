#include "core/workflow/deploy/converging_workflow.h"

#include "tests/support/fake_transport.h"
#include "tests/support/source_path.h"
#include "tests/unit/plan/plan_fixture.h"

#include <gtest/gtest.h>

#include <QFile>

namespace howdah::test::converging_workflow_test {
namespace {

/// Its first plans after the run still have a step. Verification ends with the error "converged" once a plan is empty.
class SlowToConverge final : public ConvergingWorkflow {
public:
    [[nodiscard]] WorkflowInfo info(const Project &) const override { return {}; }
    [[nodiscard]] Result<Survey> survey(ClusterSession &, const std::stop_token &) const override { return Survey(); }
    [[nodiscard]] Plan plan(const Snapshot &) const override
    {
        Plan left;
        if (++plans <= stalePlans)
            appendStep(left, "pg1", "config", "Set the dynamic configuration");
        if (plans == stopAtPlan)
            stop.request_stop();
        return left;
    }

    int stalePlans = 0;
    int stopAtPlan = 0;
    mutable int plans = 0;
    mutable std::stop_source stop;

private:
    [[nodiscard]] SurveyOptions surveyOptions() const override { return {}; }
    [[nodiscard]] Result<> converged(const Snapshot &, const ClusterSession &, const std::stop_token &) override
    {
        return fail(ErrorKind::Io, "converged");
    }
};

class Convergence : public testing::Test {
protected:
    Error verify()
    {
        QFile facts(sourcePath("/tests/cases/facts/hosts/debian12-fresh.out"));
        EXPECT_TRUE(facts.open(QIODevice::ReadOnly));
        host_->expect({.display = "collect host information", .out = facts.readAll(), .repeats = true});
        Prepared prepared;
        prepared.project = plainProject();
        prepared.project.hosts.resize(1);
        ClusterSession session(prepared.project, {fakeTransportFactory({host_})});
        return workflow_.verify(prepared, {}, session, workflow_.stop.get_token()).error.value_or(Error());
    }

    std::shared_ptr<FakeHost> host_ = std::make_shared<FakeHost>("pg1");
    SlowToConverge workflow_;
};

TEST_F(Convergence, AnEmptyPlanIsAcceptedAtOnce)
{
    EXPECT_EQ(verify().what, "converged");
    EXPECT_EQ(workflow_.plans, 1);
}

TEST_F(Convergence, WaitsForAConfigurationThatIsReportedLate)
{
    workflow_.stalePlans = 1;
    EXPECT_EQ(verify().what, "converged");
    EXPECT_EQ(workflow_.plans, 2);
}

TEST_F(Convergence, AnUnreachableHostEndsTheWait)
{
    host_->connectFailsOnce({ErrorKind::Connect, "pg1 is gone", {}, {}});
    EXPECT_EQ(verify().what, "pg1 is gone");
    EXPECT_FALSE(workflow_.result().left);
}

TEST_F(Convergence, CancellingEndsTheWait)
{
    workflow_.stalePlans = 1000;
    workflow_.stopAtPlan = 1;
    EXPECT_EQ(verify().kind, ErrorKind::Cancelled);
}

} // namespace
} // namespace howdah::test::converging_workflow_test
