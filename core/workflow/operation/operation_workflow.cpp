#include "core/workflow/operation/operation_workflow.h"

#include "core/base/task_table.h"
#include "core/cluster/operation/leader_stop.h"
#include "core/project/required_secrets.h"
#include "core/record/cluster_record.h"
#include "core/run/survey/watch.h"
#include "core/workflow/operation/client_effects.h"
#include "core/workflow/operation/operation_change.h"
#include "core/workflow/workflow_text.h"

namespace howdah {

namespace {

/// The steps that send the requests. The others prepare for them, or protect clients.
QStringList requestSteps(QStringList steps, const std::vector<Operation> &turns)
{
    steps.removeIf([&](const QString &id) {
        return std::ranges::none_of(turns, [&](const Operation &turn) {
            return id.section(u'/', 1).startsWith(handlerOf(turn)->traits().command);
        });
    });
    return steps;
}

std::optional<Error> operationFailure(const OperationTraits &traits, const std::vector<Operation> &turns,
                                      const RunReport &report)
{
    std::optional<Error> error = failureOf(report);
    if (!error)
        return error;
    if (error->code == u"candidate-behind")
        error->kind = ErrorKind::Blocked;
    else if (error->code == u"request-rejected" && error->hint.isEmpty()
             && requestSteps(report.finishedSteps, turns).isEmpty())
        error->hint = WorkflowText::tr("Nothing was changed.");
    else if (error->code == u"change-taken-back" && traits.returnsConfig)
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
    const OperationTraits traits = handlerOf(operation_)->traits();
    return {.name = traits.command,
            .task = QStringLiteral("changes cluster %1 (%2)").arg(project.cluster, traits.description),
            .activity = traits.activity.isEmpty() ? traits.command : traits.activity,
            .isUrgent = traits.isUrgent,
            .stop = traits.stop};
}

Result<Survey> OperationWorkflow::survey(ClusterSession &session, const std::stop_token &stop) const
{
    const OperationTraits traits = handlerOf(operation_)->traits();
    const auto request = [&](const Project &, const Host &host) {
        FactRequest all = watchRequest(session.project(), host, Look::Repository);
        if (!traits.readsBackups) // the repository can be slow
            all.stanza.clear();
        if (host.has(Role::Postgres) && traits.readsRecord)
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
                                   abandon_.get_token(), snapshot.facts};
    const OperationForecast seen = forecastForClients(operation_, snapshot.project, context.before, snapshot.facts);
    if (seen.refused)
        return {{}, {*seen.refused}};
    for (const Operation &turn : handlerOf(operation_)->turns(context.before)) {
        if (const QString member = handlerOf(turn)->call(context.before).member; !snapshot.facts.contains(member))
            return {{}, {unreachableMember(snapshot, member)}};
    }
    Plan plan;
    appendOperation(plan, operation_, context);
    plan.ownLosses = seen.peril.losses;
    return plan;
}

std::optional<PlannedSilence> OperationWorkflow::silence(const Snapshot &snapshot, const Plan &) const
{
    return handlerOf(operation_)->silence(clusterStatus(snapshot.project, snapshot.facts).leader);
}

/// The request may go to another member by now. It must not interrupt a leader that was elected during the review.
Result<> OperationWorkflow::confirm(const Prepared &reviewed, const Prepared &current) const
{
    const QString then = clusterStatus(reviewed.project, reviewed.facts).leader;
    const ClusterStatus now = clusterStatus(current.project, current.facts);
    for (const Operation &turn : handlerOf(operation_)->turns(now)) {
        if (const std::optional<Error> refused = interruptsNewLeader(turn, then, now.leader))
            return fail(*refused);
    }
    return {};
}

Outcome OperationWorkflow::verify(const Prepared &prepared, const RunReport &report, ClusterSession &session,
                                  const std::stop_token &stop)
{
    result_.reset();
    const OperationContext context{
        prepared.project, clusterStatus(prepared.project, prepared.facts), {}, {}, prepared.facts};
    const std::vector<Operation> turns = handlerOf(operation_)->turns(context.before);
    Outcome outcome{operationFailure(handlerOf(operation_)->traits(), turns, report), WorkflowText::tr("done")};
    const QStringList started = requestSteps(report.startedSteps, turns);
    if (started.isEmpty())
        return outcome;
    const Operation &last = turns[std::min(turns.size(), static_cast<std::size_t>(started.size())) - 1];
    const OperationAnswer answer = handlerOf(last)->answerIn(report.outputs.value(started.last()));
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
    for (const Operation &turn : outcome.error ? std::vector<Operation>() : turns)
        open << handlerOf(turn)->leftOpen(after) << handlerOf(turn)->doubt(context, facts);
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
