#include "core/workflow/operation/operation_workflow.h"

#include "core/project/availability/member_check_names.h"
#include "core/workflow/operation/switchover_proof.h"
#include "tests/unit/workflow/fake_cluster.h"

#include <gmock/gmock.h>

namespace howdah::test::operation_workflow_test {
namespace {

using testing::HasSubstr;

CommandOutput http(const QByteArray &status, const QByteArray &body = {})
{
    return {0, "HTTP/1.0 " + status + "\r\n\r\n" + body, {}};
}

class Operations : public testing::Test, protected FakeCluster {
protected:
    /// `meanwhile`: the cluster after the review.
    Outcome operate(const Operation &operation, const QString &typed = {},
                    const std::optional<ClusterState> &meanwhile = {})
    {
        OperationWorkflow workflow(operation);
        const Prepared reviewed = prepare(workflow);
        if (meanwhile)
            show({*meanwhile});
        Outcome outcome = run(workflow, reviewed, typed);
        result_ = workflow.result();
        return outcome;
    }

    void expectSwitchover(const CommandOutput &answer, std::vector<ClusterState> states)
    {
        host("pg1").expect({.contains = "CHECKPOINT", .as = "postgres"});
        host("pg1").expect({.contains = "has flushed it"});
        host("pg1").expect({.contains = "POST /switchover", .answer = thenShow(std::move(states), answer)});
    }

    [[nodiscard]] OperationResult result() const
    {
        EXPECT_TRUE(result_);
        return result_.value_or(OperationResult());
    }

    std::optional<OperationResult> result_;
};

TEST_F(Operations, PollsUntilTheClusterShowsTheResult)
{
    expectSwitchover(http("200 OK", "Successfully switched over"),
                     {{}, {.leader = {}}, {.leader = "pg2", .states = {{"pg1", "stopped"}}}, {.leader = "pg2"}});
    const Outcome outcome = operate(Switchover{"pg2"});
    EXPECT_EQ(errorOf(outcome), "");
    EXPECT_EQ(outcome.details.value(0), "Successfully switched over");
    EXPECT_NE(result().open, "") << "no member check has reported on the fork";
    EXPECT_TRUE(result().settled);
    EXPECT_EQ(result().answer.answered, Answered::Done);
    EXPECT_EQ(result().leader, "pg2");
    EXPECT_THAT(events.lines(LogLevel::Wait).join('\n').toStdString(),
                testing::ContainsRegex("no leader.*pg2 is the leader"));
    EXPECT_EQ(trace().count("pg1: facts"), 2 + 1 + 4 + 1 + 1)
        << "two plans, the check, four polls, the fork, and the verification";
}

TEST_F(Operations, ACandidateThatDoesNotConfirmIsRefusedBeforeTheRequest)
{
    host("pg1").expect({.contains = "CHECKPOINT"});
    host("pg1").expect({.contains = "has flushed it", .err = "howdah-error candidate-behind 6400 pg2\n", .status = 1});
    const Error error = operate(Switchover{"pg2"}).error.value_or(Error());
    EXPECT_EQ(error.code, "candidate-behind");
    EXPECT_EQ(error.kind, ErrorKind::Blocked);
}

TEST_F(Operations, ASwitchoverThatPatroniDropsEndsAtOnce)
{
    expectSwitchover(http("503 Service Unavailable", "Switchover failed"), {{}});
    EXPECT_EQ(operate(Switchover{"pg2"}).error.value_or(Error()).code, "request-rejected");
    EXPECT_EQ(result().answer.answered, Answered::Refused);
}

TEST_F(Operations, ASwitchoverFailsIfTheFormerLeaderHasCommitsAfterTheFork)
{
    const Wait wait = compareWithFork(project, "pg1", factsOf({})).until.value_or(Wait());
    const auto stateWith = [&](const QByteArray &report, bool expired = false) {
        ClusterFacts facts = factsOf({.leader = "pg2", .timeline = 5});
        facts["pg1"].files[MemberCheckNames{"demo"}.stateFile()].content = Secret(R"({"losses": [)" + report + "]}");
        return wait.check({facts, CommandOutput(), {}, expired});
    };
    EXPECT_NE(doubtAboutSwitchover(project, "pg1", factsOf({.timeline = 0}), factsOf({.leader = "pg2"})), "");
    const QByteArray older = R"({"timeline": 3, "lost": 1, "transactions": [{"xid": 7}]})";
    EXPECT_EQ(stateWith(older).kind, WaitState::Kind::Pending);
    EXPECT_EQ(stateWith(older, true).kind, WaitState::Kind::Met);
    EXPECT_NE(stateWith(older, true).progress, "");
    EXPECT_EQ(stateWith(older + R"(, {"timeline": 4, "lost": 0})").kind, WaitState::Kind::Met);
    EXPECT_EQ(stateWith(R"({"timeline": 4, "lost": 1, "transactions": [{"xid": 9}]})").error.code, "commits-lost");
}

TEST_F(Operations, TheClusterIsCheckedAgainBeforeTheStepThatInterrupts)
{
    const ClusterState stalled{.states = {{"pg2", "in archive recovery"}}};
    show({{}, {}, stalled}); // the review, the plan under the lock, the check
    EXPECT_EQ(operate(Switchover{"pg2"}).error.value_or(Error()).code, "cluster-unsafe");
    EXPECT_TRUE(host("pg1").ran().empty());
}

TEST_F(Operations, AFailedStartEndsARestartAlthoughPatroniGivesNoAnswer)
{
    project.patroni.foreign.unit = "patroni.service"; // without a way back
    host("pg2").expect(
        {.contains = "POST /restart", .answer = thenShow({{.states = {{"pg2", "start failed"}}}}, {7, {}, {}})});
    EXPECT_EQ(operate(Restart{"pg2"}).error.value_or(Error()).code, "start-failed");
}

TEST_F(Operations, ALostAnswerIsNoFailure)
{
    expectSwitchover({7, {}, {}}, {{.leader = "pg2"}});
    EXPECT_EQ(errorOf(operate(Switchover{"pg2"})), "");
    EXPECT_EQ(result().answer.answered, Answered::Unsure);
    EXPECT_TRUE(result().settled);
}

TEST_F(Operations, AnIndefiniteAnswerIsNotShownAsTheResult)
{
    expectSwitchover(http("503 Service Unavailable", "Switchover status unknown"), {{.leader = "pg2"}});
    const Outcome outcome = operate(Switchover{"pg2"});
    EXPECT_EQ(errorOf(outcome), "");
    EXPECT_FALSE(outcome.details.contains(result().answer.text));
}

TEST_F(Operations, AFailedCheckpointDoesNotPreventASwitchover)
{
    host("pg1").expect({.contains = "CHECKPOINT", .err = "too many clients", .status = 2});
    host("pg1").expect({.contains = "has flushed it"});
    host("pg1").expect({.contains = "POST /switchover", .answer = thenShow({{.leader = "pg2"}}, http("200 OK"))});
    EXPECT_EQ(errorOf(operate(Switchover{"pg2"})), "");
}

TEST_F(Operations, AScheduledSwitchoverOnlySendsItsRequest)
{
    host("pg1").expect({.contains = "scheduled_at", .out = http("202 Accepted").out});
    EXPECT_EQ(operate(Switchover{"pg2", QDateTime::currentDateTimeUtc().addDays(1)}).summary, "scheduled");
}

TEST_F(Operations, ARefusalEndsTheWait)
{
    expectSwitchover(http("412 Precondition Failed", "leader name does not match"), {{}});
    const Outcome outcome = operate(Switchover{"pg2"});
    EXPECT_EQ(errorKindOf(outcome), ErrorKind::Blocked);
    EXPECT_THAT(errorOf(outcome), HasSubstr("Nothing was changed"));
    EXPECT_EQ(result().answer.answered, Answered::Refused);
    EXPECT_EQ(result().answer.text, "leader name does not match");
    EXPECT_FALSE(result().settled);
}

TEST_F(Operations, ThePreviewOfASwitchoverNamesUnloggedTables)
{
    show({{.unloggedTable = "shop.public.basket"}});
    OperationWorkflow workflow(Switchover{"pg2"});
    EXPECT_THAT(prepare(workflow).forecast.effects.join('\n').toStdString(), HasSubstr("shop.public.basket"));
}

TEST_F(Operations, OnlyAReinitializationQueriesTheRepository)
{
    OperationWorkflow failover(Failover{"pg2"});
    EXPECT_FALSE(prepare(failover).facts.value("pg1").backupInfo);
    OperationWorkflow reinitialize(Reinitialize{"pg2"});
    EXPECT_TRUE(prepare(reinitialize).facts.value("pg1").backupInfo);
}

TEST_F(Operations, APointlessOperationIsNotSent)
{
    EXPECT_EQ(errorKindOf(operate(Switchover{"pg1"})), ErrorKind::Blocked);
    EXPECT_FALSE(result_);
}

// Clients may have written to the new leader while the user typed the cluster name.
TEST_F(Operations, AFailoverIsRefusedIfALeaderWasElectedDuringTheReview)
{
    show({{.leader = {}}});
    EXPECT_THAT(errorOf(operate(Failover{"pg2"}, "demo", ClusterState())),
                HasSubstr("pg1 is the leader and is healthy"));
}

TEST_F(Operations, AFailoverThatTheLockHolderDropsEndsAtOnceWithTheWayOut)
{
    const ClusterState crashing{.states = {{"pg1", "starting"}}};
    show({crashing});
    host("pg2").expect({.contains = "POST /failover",
                        .answer = thenShow({crashing}, http("503 Service Unavailable", "Failover failed"))});
    const Error error = operate(Failover{"pg2"}, "demo").error.value_or(Error());
    EXPECT_EQ(error.code, "request-rejected");
    EXPECT_THAT(error.hint.toStdString(), HasSubstr("howdahctl stop PROJECT pg1 patroni"));
}

TEST_F(Operations, AFailoverEndsTheWaitForTheRepositoryOnlyOfACandidateThatReportsIt)
{
    ClusterFacts facts = factsOf({.leader = {}});
    facts["pg2"].clock = 1'000'000;
    facts["pg2"].files[MemberCheckNames{"demo"}.stateFile()].content =
        Secret(QByteArray(R"({"time": 1000, "faults": [], "awaits_archive": true})"));
    const auto stepsFor = [&](const QString &candidate) {
        QStringList ids;
        for (const Step &step : OperationWorkflow(Failover{candidate}).plan({project, {}, facts, {}, {}}).steps)
            ids << step.id;
        return ids.join(' ').toStdString();
    };
    EXPECT_EQ(stepsFor("pg2"), "pg2/archive pg2/failover");
    EXPECT_EQ(stepsFor("pg3"), "pg3/failover");
}

TEST_F(Operations, AFailoverDoesNotContactAHostThatWasUnreachableInTheReview)
{
    show({{.leader = {}}});
    OperationWorkflow workflow(Failover{"pg2"});
    Prepared reviewed = prepare(workflow);
    reviewed.failures.insert("pg3", {ErrorKind::Connect, "no route to host", {}, {}});
    host("pg2").expect({.contains = "POST /failover", .answer = thenShow({{.leader = "pg2"}}, http("200 OK"))});
    EXPECT_EQ(errorOf(run(workflow, reviewed, "demo")), "");
    EXPECT_TRUE(trace().contains("pg2: lock"));
    EXPECT_FALSE(trace().contains("pg3: lock"));
}

TEST_F(Operations, ALeaderThatWasElectedDuringTheReviewIsNotInterrupted)
{
    for (const Operation &operation : std::vector<Operation>{Switchover{"pg3"}, Restart{"pg2"}, ServiceOrder{"pg2"}}) {
        show({{}});
        const Outcome outcome = operate(operation, {}, ClusterState{.leader = "pg2"});
        EXPECT_EQ(errorKindOf(outcome), ErrorKind::Blocked);
        EXPECT_THAT(errorOf(outcome), HasSubstr("pg2 has become the leader"));
    }
}

TEST_F(Operations, AResultThatCannotBeObservedIsNotAssumed)
{
    host("pg1").expect({.contains = "PATCH /config", .status = 28});
    EXPECT_EQ(errorKindOf(operate(PatchConfig{QJsonObject{{"ttl", 40}}})), ErrorKind::NotConverged);
    EXPECT_EQ(result().answer.answered, Answered::Unsure);
    EXPECT_FALSE(result().settled);
}

TEST_F(Operations, AnUnreachableMemberIsAConnectionError)
{
    show({{.dead = {"pg2"}}});
    EXPECT_EQ(errorKindOf(operate(Reload{"pg2"})), ErrorKind::Connect);
    show({{.dead = {"pg1", "pg2", "pg3"}}});
    EXPECT_EQ(errorKindOf(operate(Switchover{"pg2"})), ErrorKind::Connect);
}

TEST_F(Operations, ThePasswordTravelsOnStdinAndIsMaskedInTheAnswer)
{
    host("pg2").expect({.contains = "POST /reload", .out = http("202 Accepted", storedSecret).out});
    EXPECT_EQ(errorOf(operate(Reload{"pg2"})), "");
    EXPECT_EQ(result().answer.text, "•••••");
    const Command sent = host("pg2").ran().at(0);
    const QByteArray credentials = (QByteArray("patroni:") + storedSecret).toBase64();
    EXPECT_TRUE(sent.input().contains("Authorization: Basic " + credentials));
    const QString shown = sent.shellWords() + sent.display() + sent.fullText();
    EXPECT_FALSE(shown.contains(storedSecret) || shown.contains(credentials));
}

TEST_F(Operations, OverwritingDataNeedsTheNameOfThatMember)
{
    for (const char *typed : {"", "pg1", "demo"}) {
        const Outcome refused = operate(Reinitialize{"pg2", true}, typed);
        EXPECT_EQ(errorKindOf(refused), ErrorKind::Blocked);
        EXPECT_THAT(errorOf(refused), HasSubstr("the data directory of pg2"));
    }
    OperationWorkflow workflow(Reinitialize{"pg2", true});
    const Consent forAnother = Consent::typed({"pg1", {{"the data directory of pg1", {}}}}, "pg1").value();
    EXPECT_EQ(errorKindOf(runWorkflow(workflow, prepare(workflow), forAnother, session(), options, {})),
              ErrorKind::Blocked);

    host("pg2").expect({.contains = "POST /reinitialize", .out = http("200 OK").out});
    host("pg2").expect({.contains = "until this member is running"});
    EXPECT_EQ(errorOf(operate(Reinitialize{"pg2", true}, "pg2")), "");
}

TEST_F(Operations, ReinitializingRecreatesALostSlotFirst)
{
    OperationWorkflow workflow(Reinitialize{"pg2", true});
    Prepared snapshot = prepare(workflow);
    snapshot.facts["pg1"].live = LivePostgres();
    snapshot.facts["pg1"].live->risks.replicationSlots = {{.name = "pg2", .physical = true, .lost = true}};
    const Plan plan = workflow.plan(snapshot);
    ASSERT_EQ(plan.steps.size(), 3);
    EXPECT_EQ(plan.steps[0].host, "pg1");
    EXPECT_TRUE(plan.steps[0].optional);
    EXPECT_THAT(commandsOf(plan.steps[0]).at(0).input().toStdString(),
                testing::AllOf(HasSubstr("pg_drop_replication_slot"), HasSubstr("slot_name = 'pg2'")));
    EXPECT_EQ(plan.steps[1].needs, QStringList{plan.steps[0].id});
}

TEST_F(Operations, NoMemberIsReinitializedDuringAnElection)
{
    EXPECT_THAT(errorOf(operate(Reinitialize{"pg2"}, {}, ClusterState{.leader = {}})), HasSubstr("no leader"));
}

TEST_F(Operations, ACancelledReinitializationNamesTheOldData)
{
    host("pg2").expect(
        {.matches = [](const Command &) { return true; },
         .answer = thenShow({{.leader = {}, .states = {{"pg2", "creating replica"}}}}, {0, "kept as /old\n", {}})});
    options.events = [this](const RunEvent &event) {
        if (const auto *log = std::get_if<StepLog>(&event.what); log != nullptr && log->level == LogLevel::Wait)
            stopSource.request_stop();
    };
    const Outcome outcome = operate(Reinitialize{"pg2"});
    EXPECT_EQ(errorKindOf(outcome), ErrorKind::Cancelled);
    EXPECT_THAT(errorOf(outcome), HasSubstr("kept as /old"));
}

TEST_F(Operations, ARollingRestartEndsAtTheFirstRefusal)
{
    host("pg2").expect({.contains = "POST /restart", .out = http("409 Conflict", "there is a scheduled restart").out});
    EXPECT_EQ(errorKindOf(operate(RollingRestart{})), ErrorKind::Blocked);
    EXPECT_EQ(result().answer.answered, Answered::Refused);
    EXPECT_FALSE(result().settled);
}

TEST_F(Operations, AnUnclearAnswerInARollingRestartIsNoRefusal)
{
    host("pg2").expect(
        {.contains = "POST /restart", .out = http("503 Service Unavailable", "postgres is still starting").out});
    host("pg2").expect({.contains = "restore the last values that started"});
    const Outcome outcome = operate(RollingRestart{});
    EXPECT_EQ(errorKindOf(outcome), ErrorKind::NotConverged);
    EXPECT_THAT(errorOf(outcome), testing::Not(HasSubstr("Nothing was changed")));
    EXPECT_EQ(result().answer.answered, Answered::Unsure);
}

TEST_F(Operations, AMemberThatDoesNotStartEndsARollingRestartWithItsWayBack)
{
    const auto codeAfter = [&](const QByteArray &report, int status) {
        host("pg2").expect({.contains = "POST /restart", .out = http("503 Service Unavailable", "restart failed").out});
        host("pg2").expect({.contains = "restore the last values that started",
                            .out = "howdah-way-back " + report + '\n',
                            .status = status});
        const Outcome outcome = operate(RollingRestart{});
        EXPECT_EQ(outcome.run.value_or(RunReport()).startedSteps, QStringList{"pg2/restart"});
        EXPECT_EQ(errorOf(outcome).find("huge_pages") != std::string::npos, report.contains("huge_pages"));
        return codeOf(outcome.error.value_or(Error()));
    };
    const QByteArray setting = R"([["huge_pages = 'on'", "huge_pages", "try"]])";
    EXPECT_EQ(codeAfter(R"({"restored": )" + setting + '}', 0), "change-taken-back");
    EXPECT_EQ(codeAfter(R"({"restored": )" + setting + '}', 1), "start-failed");
    EXPECT_EQ(codeAfter(R"({"by_hand": )" + setting + '}', 0), "start-failed");
    EXPECT_EQ(codeAfter("{}", 0), "start-failed");
}

TEST_F(Operations, ARollingRestartStopsWhenTheLeaderChanges)
{
    for (const char *leader : {"", "pg3"}) {
        show({{}});
        host("pg2").expect({.contains = "POST /restart", .answer = thenShow({{.leader = leader}}, http("200 OK"))});
        EXPECT_EQ(errorKindOf(operate(RollingRestart{})), ErrorKind::Blocked) << leader;
        EXPECT_FALSE(result_) << "no request went to pg3, so there is no answer";
    }
}

TEST_F(Operations, AServiceIsStoppedByACommandOnItsHost)
{
    host("pg2").expect({.display = "systemctl stop patroni_demo.service",
                        .as = "root",
                        .answer = thenShow({{}, {.states = {{"pg2", "stopped"}}}})});
    EXPECT_EQ(errorOf(operate(ServiceOrder{"pg2", ServiceId::Patroni, false})), "");
    EXPECT_EQ(result().answer.answered, Answered::Done);
    EXPECT_TRUE(result().settled);
}

TEST_F(Operations, AStartedMemberIsAwaitedOnItsHostWhileItIsRewound)
{
    show({{.states = {{"pg2", "stopped"}}}});
    host("pg2").expect({.display = "systemctl start patroni_demo.service", .as = "root"});
    host("pg2").expect({.contains = "until this member is running", .answer = thenShow({{}})});
    EXPECT_EQ(errorOf(operate(ServiceOrder{"pg2", ServiceId::Patroni, true})), "");
    EXPECT_TRUE(result().settled);
}

TEST_F(Operations, AMemberWithoutReadableDataIsAwaitedInTheDirectoryOfTheProject)
{
    project.postgres.dataParent = "/srv";
    show({{.states = {{"pg2", "stopped"}}}});
    OperationWorkflow workflow(ServiceOrder{"pg2", ServiceId::Patroni, true});
    Prepared prepared = prepare(workflow);
    prepared.facts["pg2"].control.clear();
    const Plan plan = workflow.plan(prepared);
    ASSERT_EQ(plan.steps.size(), 2);
    EXPECT_THAT(commandsOf(plan.steps[1]).at(0).argv().last().toStdString(), HasSubstr(R"("data":"/srv/data_demo")"));
}

TEST_F(Operations, AUnitThatDoesNotStartIsARefusal)
{
    show({{.states = {{"pg2", "stopped"}}}});
    host("pg2").expect({.display = "systemctl start patroni_demo.service",
                        .as = "root",
                        .err = "Unit patroni_demo.service not found.",
                        .status = 5});
    EXPECT_EQ(errorKindOf(operate(ServiceOrder{"pg2", ServiceId::Patroni, true})), ErrorKind::Blocked);
    EXPECT_EQ(result().answer.answered, Answered::Refused);
    EXPECT_TRUE(result().answer.text.contains("not found"));
}

TEST_F(Operations, StopWaitingStillSendsTheRequest)
{
    expectSwitchover(http("200 OK"), {{}});
    OperationWorkflow workflow(Switchover{"pg2"});
    workflow.stopWaiting();
    EXPECT_EQ(errorKindOf(run(workflow)), ErrorKind::NotConverged);
}

} // namespace
} // namespace howdah::test::operation_workflow_test
