#include "core/workflow/restore/recovery_plan.h"

#include "core/workflow/restore/recovery_waits.h"
#include "core/workflow/restore/recovery_workflow.h"
#include "tests/unit/plan/plan_golden.h"
#include "tests/unit/plan/plan_text.h"
#include "tests/unit/workflow/fake_cluster.h"
#include "tests/unit/workflow/restore/found.h"
#include "tests/unit/workflow/restore/restorable_cluster.h"

#include <gmock/gmock.h>

namespace howdah::test::recovery_plan_test {
namespace {

using testing::HasSubstr;

const QString stamp = QStringLiteral("20261123-101500");

class RecoveryPlan : public testing::Test, protected FakeCluster {
protected:
    RecoveryPlan()
    {
        found_.project.security.tls = false;
        show({{.patroniRuns = false, .healthyEtcd = {}}});
    }

    [[nodiscard]] Plan plan() const { return planRecovery(found_.project, found_.picture(), stamp); }
    [[nodiscard]] Prepared prepared() const { return {{}, plan(), {}}; }

    Outcome recover(const QString &typed = {})
    {
        FixedWorkflow workflow(*this, plan());
        return run(workflow, prepare(workflow), typed);
    }

    void expect(const char *name, const char *display, const std::vector<ClusterState> &states = {})
    {
        host(name).expect({.display = display, .as = "root", .answer = states.empty() ? nullptr : thenShow(states)});
    }

    Found found_;
};

constexpr auto startEtcd = "systemctl --no-block start etcd";
constexpr auto stopEtcd = "systemctl stop etcd";
constexpr auto startPatroni = "systemctl start patroni_demo.service";

TEST_F(RecoveryPlan, StartsEtcdThenTheNewestMemberThenTheOthers)
{
    expect("pg1", startEtcd);
    expect("pg2", startEtcd);
    expect("pg3", startEtcd, {{.patroniRuns = false, .healthyEtcd = {}}, {.patroniRuns = false}});
    expect("pg1", startPatroni, {{.patroniRuns = false}, {}});
    expect("pg2", startPatroni);
    expect("pg3", startPatroni);
    EXPECT_EQ(errorOf(recover()), "");
    const auto pollsBetween = [all = trace()](const QString &first, const QString &second) {
        return all.mid(0, all.indexOf(second)).mid(all.indexOf(first)).count("pg1: facts");
    };
    EXPECT_EQ(pollsBetween(QString("pg3: ") + startEtcd, QString("pg1: ") + startPatroni), 2);
    EXPECT_EQ(pollsBetween(QString("pg1: ") + startPatroni, QString("pg2: ") + startPatroni), 2);
}

TEST_F(RecoveryPlan, MasksSecretsInHostOutput)
{
    host("pg1").expect({.display = startEtcd, .err = QByteArray("refused ") + storedSecret, .status = 1});
    EXPECT_THAT(errorOf(recover()), HasSubstr("refused •••••"));
}

TEST_F(RecoveryPlan, APossibleLossNeedsTheClusterName)
{
    found_.lose(1);
    for (const char *typed : {"", "Demo", "demo ", "yes"})
        EXPECT_EQ(errorKindOf(recover(typed)), ErrorKind::Blocked) << typed;
}

TEST_F(RecoveryPlan, ARefusedRecoveryDoesNotRun)
{
    for (int number : {1, 2, 3})
        found_.member(number).systemIdentifier = QString::number(number);
    EXPECT_EQ(errorKindOf(recover("demo")), ErrorKind::Blocked);
}

TEST_F(RecoveryPlan, RecreatesEtcdFromTheSurvivor)
{
    found_.voter(2).hasData = false;
    found_.voter(3).hasData = false;
    const QString kept = "/var/lib/etcd/demo.etcd.before-recovery-" + stamp;
    for (const char *name : {"pg2", "pg3", "pg1"})
        expect(name, stopEtcd);
    host("pg1").expect({.contains = "cp -a /var/lib/etcd/demo.etcd " + kept});
    host("pg1").expect({.contains = "ETCD_FORCE_NEW_CLUSTER=true",
                        .answer = thenShow({{.patroniRuns = false, .healthyEtcd = {"pg1"}}})});
    expect("pg1", startPatroni, {{.healthyEtcd = {"pg1"}}});
    for (const char *name : {"pg2", "pg3"}) {
        expect(name, stopEtcd);
        host("pg1").expect({.contains = QString("member add %1 --learner").arg(name),
                            .out = "pg1=http://pg1:2380,pg2=http://pg2:2380\n"});
        host(name).expect({.matches = [](const Command &command) {
            return command.input() == "pg1=http://pg1:2380,pg2=http://pg2:2380\n"
                   && command.display().contains("ETCD_INITIAL_CLUSTER_STATE=existing");
        }});
        host("pg1").expect({.contains = QString("member promote (%1)").arg(name)});
    }
    for (const char *name : {"pg2", "pg3"})
        expect(name, startPatroni);
    const Outcome outcome = recover("demo");
    EXPECT_EQ(errorOf(outcome), "");
    EXPECT_TRUE(outcome.run.value().warnings.empty());
    EXPECT_EQ(keptBy({RecoveryAct::KeepEtcdData, "pg1", {}, {}}, found_.project, {}, stamp), "pg1:" + kept);
}

TEST_F(RecoveryPlan, DoesNotRecreateEtcdWithoutACopyOfItsData)
{
    found_.lose(2);
    found_.lose(3);
    expect("pg1", stopEtcd);
    host("pg1").expect({.contains = "cp -a", .err = "not enough disk space", .status = 1});
    const Outcome outcome = recover("demo");
    EXPECT_EQ(errorKindOf(outcome), ErrorKind::RemoteExit);
    EXPECT_THAT(errorOf(outcome), HasSubstr("not enough disk space"));
}

// It would answer the members that come back, next to the recreated etcd.
TEST_F(RecoveryPlan, DoesNotRecreateEtcdWhileAnOldMemberCannotBeStopped)
{
    found_.letLead(1); // a paused cluster keeps its leader without etcd
    for (int number : {1, 2, 3})
        found_.voter(number).healthy = false;
    found_.look.paused = true;
    found_.voter(2).hasData = false;
    found_.voter(3).hasData = false;
    host("pg2").expect({.display = stopEtcd, .err = "timed out", .status = 1});
    EXPECT_THAT(errorOf(recover("demo")), HasSubstr("timed out"));
}

TEST_F(RecoveryPlan, SkipsAnEtcdMemberThatHasJoinedMeanwhile)
{
    found_.letLead(1);
    found_.voter(3).hasData = false;
    found_.voter(3).healthy = false;
    ASSERT_EQ(stepsOf(found_.picture()), QStringList{"rejoin-etcd pg3"});
    // The first poll after the two plans falls into an election of etcd.
    show({{}, {}, {.healthyEtcd = {}}, {}});
    const Outcome outcome = recover();
    EXPECT_EQ(errorOf(outcome), "");
    EXPECT_TRUE(outcome.run.value().warnings.empty());
}

TEST_F(RecoveryPlan, AnEtcdMemberThatDoesNotJoinIsAWarning)
{
    found_.voter(3).hasData = false;
    show({{.healthyEtcd = {"pg1", "pg2"}}});
    for (const char *name : {"pg1", "pg2"}) {
        expect(name, startEtcd);
        expect(name, startPatroni);
    }
    host("pg3").expect({.display = stopEtcd, .err = "Failed to stop etcd", .status = 1});
    expect("pg3", startPatroni);
    const Outcome outcome = recover();
    EXPECT_EQ(errorOf(outcome), "");
    ASSERT_EQ(outcome.run.value().warnings.size(), 1);
    EXPECT_EQ(outcome.run.value().warnings.front().evidence, "Failed to stop etcd");
}

TEST_F(RecoveryPlan, StoppingIsNoFailure)
{
    host("pg1").expect({.display = startEtcd, .answer = [&](const Command &) {
                            stopSource.request_stop();
                            return CommandOutput();
                        }});
    EXPECT_EQ(errorKindOf(recover()), ErrorKind::Cancelled);
}

TEST_F(RecoveryPlan, NothingIsLeftToRunIfTheClusterCameBackDuringTheReview)
{
    const Prepared reviewed = prepared();
    found_.letLead(2);
    EXPECT_TRUE(plan().isEmpty());
    EXPECT_TRUE(RecoveryWorkflow().confirm(reviewed, prepared()));
}

TEST_F(RecoveryPlan, RunsOnlyStepsThatWereReviewed)
{
    const Prepared allHosts = prepared();
    found_.lose(2);
    found_.lose(3);
    const Prepared recreatesEtcd = prepared();
    EXPECT_FALSE(RecoveryWorkflow().confirm(allHosts, recreatesEtcd));
    EXPECT_FALSE(RecoveryWorkflow().confirm(recreatesEtcd, allHosts));

    found_ = {};
    found_.serveEtcd();
    EXPECT_FALSE(textOf(plan()).contains("ETCD_FORCE_NEW_CLUSTER"));
    EXPECT_TRUE(RecoveryWorkflow().confirm(allHosts, prepared())) << "etcd has started by itself";
}

TEST_F(RecoveryPlan, CrashRecoveryExtendsTheWaitForALeaderUpToTwoHours)
{
    const Wait wait = waitForLeader(project, "pg1", {"pg3"});
    const ClusterFacts starting = factsOf({.leader = {}, .states = {{"pg1", "starting"}}});
    EXPECT_EQ(wait.check({starting, CommandOutput(), std::chrono::hours(1), true}).kind, WaitState::Kind::Progressing);
    const WaitState late = wait.check({starting, CommandOutput(), std::chrono::hours(3), true});
    EXPECT_EQ(late.kind, WaitState::Kind::Failed);
    EXPECT_THAT(late.error.hint.toStdString(), HasSubstr("exist only on pg3"));
}

TEST(RestorePlan, WithholdsDeclaredSlotsBeforeTheDataChanges)
{
    RestorableCluster cluster;
    cluster.project.postgres.logicalSlots = {{"cdc", "app"}};
    const RecoveryPicture picture = cluster.picture();
    const auto position = [&](RecoveryAct act) { return std::ranges::find(picture.steps, act, &RecoveryStep::act); };
    ASSERT_LT(position(RecoveryAct::WithholdSlots), position(RecoveryAct::PutDataAside));
    const Plan plan = planRecovery(cluster.project, picture, stamp);
    const auto step = std::ranges::find_if(plan.steps, [](const Step &one) { return one.id.contains("withhold"); });
    ASSERT_NE(step, plan.steps.end());
    EXPECT_THAT(step->undo.at(0).input().toStdString(), HasSubstr(R"("withheld_slots":{"cdc":null})"));

    cluster.order.onlyCopy = true;
    EXPECT_TRUE(cluster.picture().withheld.empty());
}

TEST(RestorePlan, MatchesTheGoldenPlan)
{
    const RestorableCluster cluster;
    expectGoldenPlan("restore", planRecovery(cluster.project, cluster.picture(), "20261122-120000"));
}

} // namespace
} // namespace howdah::test::recovery_plan_test
