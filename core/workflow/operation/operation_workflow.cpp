#include "core/workflow/operation/operation_workflow.h"

#include "core/base/task_table.h"
#include "core/cluster/ask_server.h"
#include "core/cluster/operation/leader_stop.h"
#include "core/cluster/operation/operation_parts.h"
#include "core/cluster/rest_request.h"
#include "core/facts/postgres/lost_slot.h"
#include "core/plan/client_guard/client_guard.h"
#include "core/plan/recipes/patroni/await_member.h"
#include "core/platform/platform.h"
#include "core/project/availability/member_check_names.h"
#include "core/project/member_slot.h"
#include "core/project/required_secrets.h"
#include "core/record/cluster_record.h"
#include "core/run/survey/watch.h"
#include "core/workflow/operation/client_effects.h"
#include "core/workflow/operation/config_guard.h"
#include "core/workflow/operation/operation_change.h"
#include "core/workflow/operation/restart_way_back.h"
#include "core/workflow/operation/switchover_proof.h"
#include "core/workflow/operation/synchronous_candidate.h"
#include "core/workflow/workflow_text.h"

namespace howdah {

namespace {

/// "restart" of "restart of pg1".
QString verbOf(const Operation &operation)
{
    return std::visit(Overloaded{
                          [](const Switchover &) { return QStringLiteral("switchover"); },
                          [](const Failover &) { return QStringLiteral("failover"); },
                          [](const Restart &) { return QStringLiteral("restart"); },
                          [](const RollingRestart &) { return QStringLiteral("restart"); },
                          [](const Reload &) { return QStringLiteral("reload"); },
                          [](const Reinitialize &) { return QStringLiteral("reinit"); },
                          [](const Pause &) { return QStringLiteral("pause"); },
                          [](const Resume &) { return QStringLiteral("resume"); },
                          [](const PatchConfig &) { return QStringLiteral("config"); },
                          [](const ReleaseSlots &) { return QStringLiteral("release-slots"); },
                          [](const CancelSwitchover &) { return QStringLiteral("cancel-switchover"); },
                          [](const CancelRestart &) { return QStringLiteral("cancel-restart"); },
                          [](const ServiceOrder &order) { return QString::fromLatin1(order.start ? "start" : "stop"); },
                      },
                      operation);
}

QString activityOf(const Operation &operation)
{
    if (const auto *restart = std::get_if<Restart>(&operation))
        return QStringLiteral("restart ") + restart->member;
    if (const auto *reinitialize = std::get_if<Reinitialize>(&operation))
        return QStringLiteral("reinit ") + reinitialize->member;
    return std::holds_alternative<RollingRestart>(operation) ? QStringLiteral("rolling-restart") : verbOf(operation);
}

/// The member that clients lose, at least for a moment; "" = none.
QString interruptedMember(const Operation &operation, const QString &leader)
{
    if (std::holds_alternative<Switchover>(operation))
        return leader;
    if (const auto *restart = std::get_if<Restart>(&operation))
        return restart->member;
    const auto *order = std::get_if<ServiceOrder>(&operation);
    return order != nullptr && !order->start && order->service == ServiceId::Patroni ? order->host : QString();
}

std::optional<Error> interruptsNewLeader(const Operation &operation, const QString &reviewed, const QString &leader)
{
    if (leader.isEmpty() || leader == reviewed || interruptedMember(operation, leader) != leader)
        return std::nullopt;
    return refusal(
        "member-is-leader",
        WorkflowText::tr("%1 has become the leader, and this operation would interrupt its service").arg(leader),
        WorkflowText::tr("Check the cluster, then try again."));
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

/// A reinitialized member would otherwise find the same invalidated slot. If this fails, the alert for the slot remains.
void addLostSlot(Plan &plan, const Operation &operation, const Snapshot &snapshot, const ClusterStatus &status)
{
    const auto *reinitialize = std::get_if<Reinitialize>(&operation);
    const MemberStatus *member = reinitialize != nullptr ? memberOf(status, reinitialize->member) : nullptr;
    if (member == nullptr || !member->slotLost || !snapshot.facts.contains(status.leader))
        return;
    const QString title = WorkflowText::tr("Recreate the invalidated replication slot of %1").arg(member->name);
    const Command recreate = serverQuery(snapshot.project, recreateLostSlotSql(memberSlotName(member->name)));
    Step &step = appendStep(plan, status.leader, QStringLiteral("slot"), title);
    step.changes.push_back({title, {}, {recreate.shownAs(title)}, {}, {}});
    step.optional = true;
}

/// The promotion would otherwise wait for pgBackRest's timeouts. See howdah/member/lost_leader.py.
void giveUpArchive(Plan &plan, const Operation &operation, const ClusterStatus &status)
{
    const auto *failover = std::get_if<Failover>(&operation);
    const MemberStatus *candidate = failover != nullptr ? memberOf(status, failover->candidate) : nullptr;
    if (candidate == nullptr || !candidate->awaitsArchive)
        return;
    const QString title = WorkflowText::tr("Stop waiting for the backup repository on %1").arg(candidate->name);
    const QString directory = MemberCheckNames{status.cluster}.stateDirectory();
    const Command copy = Command::program({QStringLiteral("cp"), directory + QStringLiteral("/lost-leader"),
                                           directory + QStringLiteral("/given-up")})
                             .as(QStringLiteral("postgres"));
    Step &step = appendStep(plan, candidate->name, QStringLiteral("archive"), title);
    step.changes.push_back({title, {}, {copy}, {}, {}});
    step.optional = true;
}

void addMemberWait(Plan &plan, const Operation &operation, const Snapshot &snapshot, const ClusterStatus &status)
{
    const Project &project = snapshot.project;
    const MemberStatus *member = memberOf(status, awaitedMember(operation, status));
    if (member == nullptr)
        return;
    const QString title = WorkflowText::tr("Wait until %1 is running as a replica").arg(member->name);
    const QString data = member->dataDirectory.isEmpty()
                             ? dataDirectoryFor(project, hostIn(snapshot.facts, member->name).os)
                             : member->dataDirectory;
    const Command wait = awaitReplica(project, member->name, restAddressOf(project, member->name, {}).host, data);
    appendStep(plan, member->name, QStringLiteral("copy"), title).changes.push_back({title, {}, {wait}, {}, {}});
}

QStringList leadersAfter(const Operation &turn, const ClusterStatus &status)
{
    const auto *switchover = std::get_if<Switchover>(&turn);
    if (switchover == nullptr)
        return {status.leader};
    if (!switchover->candidate.isEmpty())
        return {switchover->candidate};
    QStringList replicas;
    for (const MemberStatus &member : status.members)
        replicas << member.name;
    replicas.removeAll(status.leader);
    return replicas;
}

/// The steps that send the requests. The others prepare for them, or protect clients.
QStringList requestSteps(QStringList steps, const Operation &operation)
{
    steps.removeIf([&](const QString &id) { return !id.section(QLatin1Char('/'), 1).startsWith(verbOf(operation)); });
    return steps;
}

std::optional<Error> operationFailure(const Operation &operation, const RunReport &report)
{
    std::optional<Error> error = failureOf(report);
    if (!error)
        return error;
    if (error->code == u"candidate-behind")
        error->kind = ErrorKind::Blocked;
    else if (error->code == u"request-rejected" && error->hint.isEmpty()
             && requestSteps(report.finishedSteps, operation).isEmpty())
        error->hint = WorkflowText::tr("Nothing was changed.");
    else if (error->code == u"change-taken-back" && std::holds_alternative<PatchConfig>(operation))
        error->hint = WorkflowText::tr("Correct the value, and try again.");
    return error;
}

QStringList disconnectedConsumers(const Snapshot &before, const ClusterFacts &after)
{
    QStringList sentences;
    for (const HostFacts &host : before.facts) {
        const MemberReport report = memberReport(before.project.cluster, after.value(host.host));
        if (!report.disconnected.isEmpty() && report.disconnectedAt.toMSecsSinceEpoch() > host.clock)
            sentences << disconnectedConsumersText(host.host, report);
    }
    return sentences;
}

Error unreachableMember(const Snapshot &snapshot, const QString &member)
{
    Error error = snapshot.failures.value(
        member, {{},
                 WorkflowText::tr("no member of %1 is responding").arg(snapshot.project.cluster),
                 advise(WorkflowText::tr("Run %1 to see which hosts are reachable."), {taskCommand(TaskId::Status)}),
                 {}});
    error.kind = ErrorKind::Connect;
    return error;
}

} // namespace

WorkflowInfo OperationWorkflow::info(const Project &project) const
{
    return {.name = verbOf(operation_),
            .task = QStringLiteral("changes cluster %1 (%2)").arg(project.cluster, operationName(operation_)),
            .activity = activityOf(operation_),
            .isUrgent = std::holds_alternative<Failover>(operation_)};
}

Result<Survey> OperationWorkflow::survey(ClusterSession &session, const std::stop_token &stop) const
{
    const auto request = [&](const Project &, const Host &host) {
        FactRequest all = watchRequest(session.project(), host, Look::Repository);
        // Only a reinitialization needs the size of the last backup, and the repository can be slow.
        if (!std::holds_alternative<Reinitialize>(operation_))
            all.stanza.clear();
        if (host.has(Role::Postgres) && verbOf(operation_) == u"restart")
            all.files << recordFile(session.project().cluster);
        return all;
    };
    return requireAnyHost(session.project(), session.survey({.request = request}, stop));
}

Result<> OperationWorkflow::decide(Snapshot &snapshot, ClusterSession &, const std::stop_token &)
{
    operation_ = decided(operation_, clusterStatus(snapshot.project, snapshot.facts));
    return {};
}

OperationForecast OperationWorkflow::forecast(const Snapshot &snapshot, const Plan &) const
{
    return forecastForClients(operation_, snapshot.project, clusterStatus(snapshot.project, snapshot.facts),
                              snapshot.facts);
}

Plan OperationWorkflow::plan(const Snapshot &snapshot) const
{
    const OperationContext context{snapshot.project, clusterStatus(snapshot.project, snapshot.facts),
                                   snapshot.inputs.secrets.value(QLatin1String(secret_name::restApi)),
                                   abandon_.get_token()};
    const OperationForecast seen = forecastForClients(operation_, snapshot.project, context.before, snapshot.facts);
    if (seen.refused)
        return {{}, {*seen.refused}};
    Plan plan;
    addLostSlot(plan, operation_, snapshot, context.before);
    giveUpArchive(plan, operation_, context.before);
    prepareSynchronousCandidate(plan, operation_, snapshot.project, context.before);
    struct Request {
        QString step;
        QString replica;
        PoolerPause pause;
    };
    std::vector<Request> requests;
    for (const Operation &turn : turnsOf(operation_, context.before)) {
        const QString member = callFor(turn, context.before).member;
        if (!snapshot.facts.contains(member))
            return {{}, {unreachableMember(snapshot, member)}};
        Change change = operationChange(turn, context);
        if (requests.empty())
            change.losses = seen.peril.losses;
        else
            change.when = leaderGuard(turn, context);
        PoolerPause pause{interruptedLeader(turn, context.before), leadersAfter(turn, context.before)};
        if (!pause.leader.isEmpty() && pausesPooler(snapshot.project, snapshot.facts))
            pause.preparation = takePreparation(change);
        Step &step = appendStep(plan, member, verbOf(turn), change.summary);
        step.changes.push_back(change);
        if (const auto *switchover = std::get_if<Switchover>(&turn)) {
            step.interrupts = {context.before.leader, switchover->candidate};
            if (!switchover->at.isValid())
                step.changes.push_back(compareWithFork(snapshot.project, context.before.leader, snapshot.facts));
        } else if (const auto *restart = std::get_if<Restart>(&turn)) {
            step.interrupts = {restart->member};
        }
        step.wayBack = restartWayBack(turn, snapshot.project, context.before, snapshot.facts);
        requests.push_back({step.id, interruptedReplica(turn, context.before), pause});
    }
    restoreSynchronousCount(plan, operation_, snapshot.project, context.before);
    addMemberWait(plan, operation_, snapshot, context.before);
    if (const auto *patch = std::get_if<PatchConfig>(&operation_))
        guardConfigChange(plan, *patch, snapshot.project, context.before, snapshot.facts);
    for (const Request &request : requests) {
        if (!request.replica.isEmpty())
            drainReplica(plan, {request.step, request.step}, request.replica, snapshot.project, snapshot.facts);
        if (request.pause.leader.isEmpty())
            continue;
        pausePooler(plan, {request.step, request.step}, request.pause, snapshot.project, snapshot.facts);
        routeToNewLeader(plan, {request.step, request.step}, request.pause, snapshot.project, snapshot.facts);
    }
    return plan;
}

std::optional<PlannedSilence> OperationWorkflow::silence(const Snapshot &snapshot, const Plan &) const
{
    return silenceOf(operation_, snapshot.project, clusterStatus(snapshot.project, snapshot.facts).leader);
}

/// The request may go to another member by now. It must not interrupt a leader that was elected during the review.
Result<> OperationWorkflow::confirm(const Prepared &reviewed, const Prepared &current) const
{
    const QString then = clusterStatus(reviewed.project, reviewed.facts).leader;
    const ClusterStatus now = clusterStatus(current.project, current.facts);
    for (const Operation &turn : turnsOf(operation_, now)) {
        if (const std::optional<Error> refused = interruptsNewLeader(turn, then, now.leader))
            return fail(*refused);
    }
    return {};
}

Outcome OperationWorkflow::verify(const Prepared &prepared, const RunReport &report, ClusterSession &session,
                                  const std::stop_token &stop)
{
    result_.reset();
    Outcome outcome{operationFailure(operation_, report), WorkflowText::tr("done")};
    const ClusterStatus before = clusterStatus(prepared.project, prepared.facts);
    const std::vector<Operation> turns = turnsOf(operation_, before);
    const QStringList started = requestSteps(report.startedSteps, operation_);
    if (started.isEmpty() || turns.empty())
        return outcome;
    const OperationAnswer answer = answerOf(turns.front(), report.outputs.value(started.last()));
    if (outcome.error && report.outcome == RunOutcome::Cancelled) {
        // A reinitialization goes on, and its answer names the directory with the old data.
        if (answer.answered == Answered::Done && started.size() == std::ssize(turns))
            outcome.error->evidence = answer.text;
        if (abandon_.stop_requested())
            outcome.error->kind = ErrorKind::NotConverged;
        return outcome;
    }
    // A check has refused the step before its request.
    if (outcome.error && outcome.error->kind == ErrorKind::Blocked && outcome.error->code != u"request-rejected")
        return outcome;
    const ClusterFacts facts = session.poll(stop);
    const ClusterStatus after = clusterStatus(prepared.project, facts);
    QStringList open = disconnectedConsumers(prepared, facts);
    for (const Operation &turn : turns)
        open << (outcome.error ? QString() : leftOpen(turn, after));
    if (!outcome.error && std::holds_alternative<Switchover>(operation_) && leavesTrace(operation_))
        open << doubtAboutSwitchover(prepared.project, before.leader, prepared.facts, facts);
    for (const Error &warning : report.warnings)
        open << warning.what;
    open.removeAll(QString());

    OperationResult &result = result_.emplace();
    result.answer = {answer.answered, Redactor(prepared.inputs.secrets).redact(answer.text)};
    result.settled = !outcome.error;
    result.open = open.join(QStringLiteral("; "));
    result.leader = after.leader;
    if (result.answer.answered == Answered::Scheduled)
        outcome.summary = WorkflowText::tr("scheduled");
    if (outcome.error && outcome.error->code == u"request-rejected")
        result.answer.answered = Answered::Refused;
    if (!outcome.error && !result.answer.text.isEmpty())
        outcome.details << (result.answer.answered == Answered::Unsure
                                ? WorkflowText::tr("Patroni gave no definite answer, but the cluster shows the result.")
                                : result.answer.text);
    outcome.details << open;
    return outcome;
}

} // namespace howdah
