// Waits, requests, optional and uninterruptible steps, and undo, through execute().

#include "core/run/engine/executor.h"
#include "tests/unit/run/plans.h"
#include "tests/unit/run/scripted_transport.h"

#include <gmock/gmock.h>

namespace howdah::test::step_runner_test {
namespace {

using namespace std::chrono_literals;
using testing::HasSubstr;
using Kind = WaitState::Kind;

/// Returns the states in turn, and the last one from then on.
Wait waitFor(std::vector<WaitState> states, std::chrono::seconds limit = 60s)
{
    return {"it is so", limit,
            [states = std::move(states), next = std::make_shared<std::size_t>(0)](const WaitInput &) {
                return states[std::min((*next)++, states.size() - 1)];
            }};
}

Change changeOf(const Command &command)
{
    return {"change", {}, {command}, {}, {}};
}

/// Steps that run in this order, and have an undo command.
Plan chainOf(const QStringList &ids)
{
    Plan plan;
    for (const QString &id : ids) {
        plan.steps.push_back(step(id, plan.steps.empty() ? QStringList() : QStringList{plan.steps.back().id}));
        plan.steps.back().undo = {named("undo-" + id)};
    }
    return plan;
}

class StepRunner : public testing::Test {
protected:
    using Answer = std::function<Result<CommandOutput>(const Command &, const OutputSink &)>;

    StepRunner()
    {
        for (const QString host : {"pg1", "pg2"})
            transports_[host] =
                std::make_shared<ScriptedTransport>([this, host](const Command &command, const std::stop_token &,
                                                                 const OutputSink &sink) -> Result<CommandOutput> {
                    const QString name = command.argv().last();
                    trace_ << (name.contains('/') ? name : name + '@' + host);
                    return answers_.contains(name) ? answers_[name](command, sink) : CommandOutput();
                });
        options_.pollInterval = 1ms;
        options_.poll = [this](const std::stop_token &) {
            trace_ << "poll";
            return ClusterFacts();
        };
    }

    RunReport run(const Plan &plan)
    {
        return execute(plan, transports_, {}, Redactor({{"key", Secret(QByteArray("fake-secret"))}}), sink_,
                       stop_.get_token(), options_)
            .value();
    }

    RunReport run(std::vector<Change> changes)
    {
        Step only = step("pg1/step");
        only.changes = std::move(changes);
        return run(planOf({only}));
    }

    static Answer prints(const QByteArray &out, int status = 0)
    {
        return [=](const Command &, const OutputSink &sink) {
            sink(Stream::Out, out);
            return CommandOutput{status, out, {}};
        };
    }

    Answer requestsStop(int status = 0)
    {
        return [this, status](const Command &, const OutputSink &) {
            stop_.request_stop();
            return CommandOutput{status, {}, {}};
        };
    }

    [[nodiscard]] std::string trace() const { return trace_.join(' ').toStdString(); }

    Change first_ = changeOf(named("a"));
    Change second_ = changeOf(named("b"));
    QMap<QString, Answer> answers_;
    QStringList trace_;
    Transports transports_;
    ExecutorOptions options_;
    EventLog log_;
    RunEventSink sink_ = log_.sink();
    std::stop_source stop_;
};

TEST_F(StepRunner, PollsBeforeAndAfterTheCommandsUntilTheConditionIsMet)
{
    first_.when = waitFor({{Kind::Pending, "not yet"}, {Kind::Pending, "not yet"}, {Kind::Met}});
    first_.until = waitFor({{Kind::Met, "uses fake-secret"}});
    EXPECT_EQ(run({first_, second_}).outcome, RunOutcome::Succeeded);
    EXPECT_EQ(trace(), "poll poll poll a@pg1 poll b@pg1");
    EXPECT_THAT(log_.lines(LogLevel::Wait).join('|').toStdString(),
                testing::MatchesRegex("not yet [^|]*\\|uses ••••• [^|]*"));
}

TEST_F(StepRunner, SkipsAChangeOrTheRestOfTheStep)
{
    Change third = changeOf(named("c"));
    first_.when = waitFor({{Kind::SkipChange}});
    third.when = waitFor({{Kind::SkipStep}});
    EXPECT_EQ(run({first_, second_, third, changeOf(named("d"))}).finished, 1);
    EXPECT_EQ(trace(), "poll b@pg1 poll");
}

TEST_F(StepRunner, AFailedWaitEndsTheStepWithItsErrorMasked)
{
    first_.when = waitFor({WaitState::failed({ErrorKind::Blocked, "refused fake-secret", {}, {}})});
    const Error error = run({first_, second_}).errors.at(0);
    EXPECT_EQ(error.kind, ErrorKind::Blocked);
    EXPECT_EQ(error.what, "refused •••••");
    EXPECT_EQ(trace(), "poll");
}

TEST_F(StepRunner, AWaitTimesOutUnlessItProgresses)
{
    for (const Kind kind : {Kind::Pending, Kind::Repeat}) {
        trace_.clear();
        first_.until = waitFor({{Kind::Progressing}, {Kind::Progressing}, {kind}}, 0s);
        const Error error = run({first_}).errors.at(0);
        EXPECT_EQ(error.kind, ErrorKind::Timeout);
        EXPECT_THAT(error.what.toStdString(), HasSubstr("while waiting until it is so"));
        EXPECT_EQ(trace(), "a@pg1 poll poll poll");
    }
}

TEST_F(StepRunner, ATimeoutSaysWhatWasStillWrong)
{
    options_.problemsIn = [](const ClusterFacts &) { return QStringList{"pg2 is starting"}; };
    first_.until = waitFor({{Kind::Pending, "no leader"}}, 0s);
    EXPECT_EQ(run({first_}).errors.at(0).evidence, "no leader\npg2 is starting");
}

TEST_F(StepRunner, RepeatsTheCommandsAfterFivePollsInARowThatAskForIt)
{
    std::vector<WaitState> states(8, {Kind::Repeat});
    states[2] = {Kind::Pending};
    states.push_back({Kind::Met});
    first_.until = waitFor(states);
    EXPECT_EQ(run({first_}).outcome, RunOutcome::Succeeded);
    EXPECT_EQ(trace(), "a@pg1 poll poll poll poll poll poll poll poll a@pg1 poll");
}

TEST_F(StepRunner, AStopEndsAWait)
{
    first_.until = Wait{"never", 60s, [this](const WaitInput &) {
                            stop_.request_stop();
                            return WaitState();
                        }};
    EXPECT_EQ(run({first_, second_}).cancelled, 1);
    EXPECT_EQ(trace(), "a@pg1 poll");
}

TEST_F(StepRunner, AWaitMovesOnlyItsOwnChangeToAnotherHost)
{
    first_.when = waitFor({{Kind::Met, {}, "pg2"}});
    EXPECT_EQ(run({first_, second_}).outcome, RunOutcome::Succeeded);
    EXPECT_EQ(trace(), "poll a@pg2 b@pg1");
}

TEST_F(StepRunner, ARequestIsSentOnceAndItsWaitSeesTheLostConnection)
{
    answers_["a"] = prints("an earlier answer");
    answers_["b"] = [](const Command &, const OutputSink &) { return connectionLost(); };
    second_.commands = {named("b").request()};
    second_.until =
        Wait{"judged", 0s, [](const WaitInput &input) { return WaitState{input.output ? Kind::Pending : Kind::Met}; }};
    EXPECT_EQ(run({first_, second_}).outcome, RunOutcome::Succeeded);
    EXPECT_EQ(trace(), "a@pg1 b@pg1 poll");
}

TEST_F(StepRunner, TheStatusOfARequestIsNoFailureAndItsAnswerIsNotLogged)
{
    answers_["a"] = prints("the whole configuration\n", 7);
    const RunReport report = run({changeOf(named("a").request())});
    EXPECT_EQ(report.outcome, RunOutcome::Succeeded);
    EXPECT_EQ(report.outputs.value("pg1/step").value().status, 7);
    EXPECT_EQ(report.outputs.value("pg1/step").value().out, "the whole configuration\n");
    EXPECT_TRUE(log_.lines(LogLevel::Output).isEmpty());
}

TEST_F(StepRunner, PassesOnOnlyTheOutputOfTheAttemptThatCompleted)
{
    answers_["a"] = [attempts = 0](const Command &command, const OutputSink &sink) mutable -> Result<CommandOutput> {
        if (++attempts > 1)
            return prints("pg1,pg2\n")(command, sink);
        sink(Stream::Out, "pg1,");
        return connectionLost();
    };
    QByteArray input;
    answers_["b"] = [&](const Command &command, const OutputSink &) {
        input = command.input();
        return CommandOutput();
    };
    second_.readsOutput = true;
    EXPECT_EQ(run({first_, second_}).outcome, RunOutcome::Succeeded);
    EXPECT_EQ(input, "pg1,pg2\n");
}

TEST_F(StepRunner, AnOptionalStepThatFailsIsAWarning)
{
    Plan plan = chainOf({"pg1/a", "pg2/b"});
    plan.steps[0].optional = true;
    answers_["pg1/a"] = prints({}, 1);
    const RunReport report = run(plan);
    EXPECT_EQ(report.outcome, RunOutcome::Succeeded);
    EXPECT_EQ(report.warnings.size(), 1);
    EXPECT_EQ(report.finishedSteps, QStringList{"pg2/b"});
    EXPECT_EQ(trace(), "pg1/a pg2/b");
}

TEST_F(StepRunner, AStopWaitsForTheLastUninterruptibleStep)
{
    Plan plan = chainOf({"pg1/a", "pg2/b", "pg1/c", "pg2/d"});
    plan.steps[0].uninterruptible = plan.steps[2].uninterruptible = true;
    answers_["pg1/a"] = requestsStop();
    EXPECT_EQ(run(plan).outcome, RunOutcome::Cancelled);
    EXPECT_EQ(trace(), "pg1/a pg2/b pg1/c");
}

TEST_F(StepRunner, AStopBeforeTheUninterruptibleStepsIsImmediate)
{
    Plan plan = chainOf({"pg1/a", "pg2/b"});
    plan.steps[1].uninterruptible = true;
    answers_["pg1/a"] = requestsStop();
    EXPECT_EQ(run(plan).outcome, RunOutcome::Cancelled);
    EXPECT_EQ(trace(), "pg1/a");
}

TEST_F(StepRunner, TheReceiverOfAnEventMayRequestTheStop)
{
    Plan plan = chainOf({"pg1/a", "pg2/b"});
    plan.steps[0].uninterruptible = true;
    sink_ = [this](const RunEvent &event) {
        if (std::holds_alternative<HostNote>(event.what))
            stop_.request_stop();
    };
    EXPECT_EQ(run(plan).outcome, RunOutcome::Cancelled);
    EXPECT_EQ(trace(), "pg1/a");
}

TEST_F(StepRunner, UndoesTheStartedStepsInReverseOrderDespiteAStop)
{
    Plan plan = chainOf({"pg1/a", "pg2/b", "pg1/c"});
    for (Step &each : plan.steps)
        each.uninterruptible = true;
    answers_["pg2/b"] = requestsStop(1);
    const RunReport report = run(plan);
    EXPECT_EQ(report.outcome, RunOutcome::Failed);
    EXPECT_EQ(report.undo, RunReport::Undo::Done);
    EXPECT_EQ(trace(), "pg1/a pg2/b undo-pg2/b undo-pg1/a");
}

TEST_F(StepRunner, UndoContinuesAfterAnError)
{
    answers_["pg2/b"] = answers_["undo-pg2/b"] = prints({}, 1);
    EXPECT_EQ(run(chainOf({"pg1/a", "pg2/b"})).undo, RunReport::Undo::Failed);
    EXPECT_EQ(trace(), "pg1/a pg2/b undo-pg2/b undo-pg1/a");
}

TEST_F(StepRunner, NothingIsUndoneOnceThePointOfNoReturnHasFinished)
{
    Plan plan = chainOf({"pg1/a", "pg2/b"});
    plan.steps[0].endsUndo = true;
    answers_["pg2/b"] = prints({}, 1);
    EXPECT_EQ(run(plan).undo, RunReport::Undo::None);
    answers_["pg1/a"] = prints({}, 1);
    EXPECT_EQ(run(plan).undo, RunReport::Undo::Done);
    EXPECT_EQ(trace(), "pg1/a pg2/b pg1/a undo-pg1/a");
}

TEST_F(StepRunner, APointOfNoReturnWithoutUndoCountsOnceItHasStarted)
{
    Plan plan = chainOf({"pg1/a", "pg2/b"});
    plan.steps[1].endsUndo = true;
    plan.steps[1].undo.clear();
    answers_["pg2/b"] = prints({}, 1);
    EXPECT_EQ(run(plan).undo, RunReport::Undo::None);
    EXPECT_EQ(trace(), "pg1/a pg2/b");
}

} // namespace
} // namespace howdah::test::step_runner_test
