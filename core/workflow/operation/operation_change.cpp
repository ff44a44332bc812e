#include "core/workflow/operation/operation_change.h"

#include "core/base/task_table.h"
#include "core/plan/client_guard/client_guard.h"
#include "core/workflow/operation/handlers/handlers.h"
#include "core/workflow/workflow.h"
#include "core/workflow/workflow_text.h"

namespace howdah {

namespace {

WaitState checkResult(const OperationHandler &handler, const OperationContext &context, const QString &title,
                      const WaitInput &input)
{
    const OperationAnswer answer = handler.answerIn(input.output);
    if (answer.answered == Answered::Refused)
        return WaitState::failed(
            refusal("request-rejected", handler.traits().runsOnHost
                                            ? WorkflowText::tr("The command failed on the host: %1").arg(answer.text)
                                            : WorkflowText::tr("Patroni rejected the request: %1").arg(answer.text)));
    const ClusterStatus now = clusterStatus(context.project, input.facts);
    const std::optional<WaitState> own = handler.waitState({answer, input.facts, now}, context);
    if (own && own->kind != WaitState::Kind::Pending)
        return *own;
    const bool isUnknowable = answer.answered == Answered::Unsure && !handler.canBeObserved(context.before);
    if (!own && !isUnknowable && handler.isSettled(context.before, now))
        return withLeaderNews(WaitState::Kind::Met, context.before, now);
    if (!isUnknowable && !input.expired && !context.abandon.stop_requested())
        return withLeaderNews(WaitState::Kind::Pending, context.before, now);
    return WaitState::failed(
        {ErrorKind::NotConverged,
         WorkflowText::tr("%1: not confirmed after %2 s").arg(title).arg(input.elapsed.count()),
         advise(WorkflowText::tr("The operation may still complete. Check with %1."), {taskCommand(TaskId::Status)}),
         answer.text});
}

/// Between the restarts of a rolling restart.
Wait leaderGuard(const Operation &next, const OperationContext &context)
{
    return {WorkflowText::tr("the cluster has a leader, and the next member to restart has not been promoted"),
            std::chrono::seconds(0),
            [next, project = context.project, reviewed = context.before.leader](const WaitInput &input) {
                const QString leader = clusterStatus(project, input.facts).leader;
                if (leader.isEmpty())
                    return WaitState::failed(
                        refusal("no-leader",
                                WorkflowText::tr("the cluster has no leader; the remaining members were not restarted"),
                                WorkflowText::tr("Wait until the failover completes, then try again.")));
                const std::optional<Error> refused = interruptsNewLeader(next, reviewed, leader);
                return refused ? WaitState::failed(*refused) : WaitState{WaitState::Kind::Met};
            }};
}

} // namespace

std::optional<Error> interruptsNewLeader(const Operation &operation, const QString &reviewed, const QString &leader)
{
    if (leader.isEmpty() || leader == reviewed || handlerOf(operation)->stoppedMember(leader) != leader)
        return std::nullopt;
    return refusal(
        "member-is-leader",
        WorkflowText::tr("%1 has become the leader, and this operation would interrupt its service").arg(leader),
        WorkflowText::tr("Check the cluster, then try again."));
}

OperationRequest operationRequest(const Operation &operation, const OperationContext &context)
{
    const std::shared_ptr<const OperationHandler> handler = handlerOf(operation);
    const QString title = handler->forecast(context.project, context.before).title;
    const OperationCall call = handler->call(context.before);
    const Command command =
        call.command ? *call.command
                     : restCommand(restAddressOf(context.project, call.member, context.restPassword), call.request);
    OperationRequest request{{title, {}, {command.request()}, {}, {}}};
    request.change.until =
        Wait{WorkflowText::tr("the cluster status confirms the change"), handler->waitLimit(context.project),
             [=](const WaitInput &input) { return checkResult(*handler, context, title, input); }};
    handler->prepareRequest(request, context);
    return request;
}

void appendOperation(Plan &plan, const Operation &operation, const OperationContext &context)
{
    struct Guarded {
        StepRange steps;
        QString replica;
        PoolerPause pause;
    };
    std::vector<Guarded> guarded;
    for (const Operation &turn : handlerOf(operation)->turns(context.before)) {
        const std::shared_ptr<const OperationHandler> handler = handlerOf(turn);
        OperationRequest request = operationRequest(turn, context);
        if (!plan.steps.empty())
            request.change.when = leaderGuard(turn, context);
        const InterruptedClients clients =
            handler->traits().at.isValid() ? InterruptedClients() : handler->clients(context.before);
        PoolerPause pause{clients.leader, clients.successors};
        const bool pauses = !pause.leader.isEmpty() && pausesPooler(context.project, context.facts);
        if (pauses)
            pause.preparation = request.beforePause();
        handler->addStepsBefore(plan, context);
        Step &step =
            appendStep(plan, handler->call(context.before).member, handler->traits().command, request.change.summary);
        step.changes.push_back(pauses ? request.duringPause() : request.withoutPause());
        handler->completeStep(step, context);
        guarded.push_back({{step.id, step.id}, clients.replica, pause});
        handler->addStepsAfter(plan, context);
    }
    for (const auto &[steps, replica, pause] : guarded) {
        if (!replica.isEmpty())
            drainReplica(plan, steps, replica, context.project, context.facts);
        if (pause.leader.isEmpty())
            continue;
        pausePooler(plan, steps, pause, context.project, context.facts);
        routeToNewLeader(plan, steps, pause, context.project, context.facts);
    }
}

void insertOperationBefore(Plan &plan, const QString &step, const Operation &operation, const OperationContext &context)
{
    const auto present = std::ssize(plan.steps);
    const QString last = plan.steps.back().id;
    appendOperation(plan, operation, context);
    const auto added = plan.steps.begin() + present;
    const auto target = std::ranges::find(plan.steps, step, &Step::id);
    const QStringList needs = std::exchange(target->needs, {});
    for (auto one = added; one != plan.steps.end(); ++one) {
        if (one->needs.removeAll(last) > 0)
            one->needs += needs;
        target->needs << one->id;
    }
    std::rotate(target, added, plan.steps.end());
}

} // namespace howdah
