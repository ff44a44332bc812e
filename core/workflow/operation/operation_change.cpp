#include "core/workflow/operation/operation_change.h"

#include "core/base/task_table.h"
#include "core/cluster/ask_server.h"
#include "core/cluster/operation/operation_parts.h"
#include "core/cluster/status/promotion_rule.h"
#include "core/plan/context.h"
#include "core/workflow/operation/switchover_proof.h"
#include "core/workflow/workflow_text.h"

#include <climits>

namespace howdah {

namespace {

using namespace std::chrono_literals;

constexpr auto backupRunsMarker = "howdah-backup-runs";

QString switchoverProgress(const QString &line)
{
    return line == QLatin1String(backupRunsMarker) ? WorkflowText::tr("waiting for a running backup to finish")
                                                   : QString();
}

/// Will the cluster's state show whether it happened? A restart shows only in the start time that the member itself reports.
bool isObservable(const Operation &operation, const ClusterStatus &before)
{
    const auto *restart = std::get_if<Restart>(&operation);
    const auto *copy = std::get_if<Reinitialize>(&operation);
    const QString name = restart != nullptr ? restart->member : copy != nullptr ? copy->member : QString();
    const MemberStatus *member = memberOf(before, name);
    return leavesTrace(operation) && (name.isEmpty() || (member != nullptr && member->started.isValid()));
}

QString leaderNews(const ClusterStatus &before, const ClusterStatus &now)
{
    if (now.leader == before.leader)
        return {};
    return now.leader.isEmpty() ? WorkflowText::tr("no leader") : WorkflowText::tr("%1 is the leader").arg(now.leader);
}

/// A restarted member can let Patroni in, and no client. A rolling restart must not go on then.
bool locksOutClients(const Operation &operation, const ClusterStatus &before, const ClusterStatus &now)
{
    const auto *restart = std::get_if<Restart>(&operation);
    const MemberStatus *was = restart == nullptr ? nullptr : memberOf(before, restart->member);
    const MemberStatus *is = restart == nullptr ? nullptr : memberOf(now, restart->member);
    return was != nullptr && is != nullptr && was->takesClients().value_or(false) && !is->takesClients().value_or(true);
}

bool isUndisturbedLeader(const ClusterStatus &before, const ClusterStatus &now)
{
    const MemberStatus *was = memberOf(before, before.leader);
    const MemberStatus *is = memberOf(now, before.leader);
    return now.leader == before.leader && is != nullptr && is->state.isHealthy()
           && (was == nullptr || was->started == is->started);
}

/// Patroni accepts the request, and its HA loop then drops it. Only its log has the reason.
Error rejectedSwitchover(const Switchover &switchover, const ClusterStatus &now)
{
    std::vector<CandidateVerdict> verdicts = candidateVerdicts(now, now.leader);
    std::erase_if(verdicts, [&](const CandidateVerdict &one) {
        return one.can() || (!switchover.candidate.isEmpty() && one.member != switchover.candidate);
    });
    return refusal("request-rejected",
                   WorkflowText::tr("Patroni found no healthy candidate, and %1 is still the leader (%2)")
                       .arg(now.leader, verdicts.empty() ? WorkflowText::tr("see the Patroni log on %1").arg(now.leader)
                                                         : reasonsOf(verdicts)));
}

/// A member that keeps the leader lock while its server crashes again and again drops a failover to a replica that lags.
Error rejectedFailover(const QString &leader)
{
    return refusal(
        "request-rejected",
        WorkflowText::tr("Patroni on %1 still holds the leader lock, and has rejected the failover").arg(leader),
        advise(
            WorkflowText::tr("Release the lock with %1. If no other member becomes the leader, repeat the failover."),
            {taskCommand(TaskId::Stop, "PROJECT %1 patroni", leader)}));
}

WaitState checkResult(const Operation &operation, const OperationContext &context, const QString &title,
                      const WaitInput &input)
{
    const OperationAnswer answer = answerOf(operation, input.output);
    if (answer.answered == Answered::Refused)
        return WaitState::failed(
            refusal("request-rejected", isForHost(operation)
                                            ? WorkflowText::tr("The command failed on the host: %1").arg(answer.text)
                                            : WorkflowText::tr("Patroni rejected the request: %1").arg(answer.text)));
    if (const auto *restart = std::get_if<Restart>(&operation);
        restart != nullptr && !restart->at.isValid()
        && (answer.text.startsWith(u"restart failed")
            || reportedState(hostIn(input.facts, restart->member)).hasFailed()))
        return WaitState::failed(
            {ErrorKind::RemoteExit,
             WorkflowText::tr("PostgreSQL on %1 did not start after its restart").arg(restart->member),
             advise(WorkflowText::tr("Restart no other member. Find the cause with %1."),
                    {taskCommand(TaskId::Status)}),
             hostIn(input.facts, restart->member).lastWords.value(context.project.patroniUnit(), answer.text),
             QStringLiteral("start-failed")});
    const ClusterStatus now = clusterStatus(context.project, input.facts);
    if (const auto *switchover = std::get_if<Switchover>(&operation);
        switchover != nullptr && answer.text == u"Switchover failed" && isUndisturbedLeader(context.before, now))
        return WaitState::failed(rejectedSwitchover(*switchover, now));
    // A leader that has recovered meanwhile must not be stopped.
    if (const MemberStatus *leader = memberOf(now, now.leader);
        answer.text == u"Failover failed" && leader != nullptr && now.leader == context.before.leader
        && leader->patroniAnswers && !leader->state.acceptsConnections())
        return WaitState::failed(rejectedFailover(now.leader));
    const bool isUnknowable = answer.answered == Answered::Unsure && !isObservable(operation, context.before);
    // The next step follows the copy of a new replica, and the start of a member.
    const HostFacts &awaited = hostIn(input.facts, awaitedMember(operation, context.before));
    const bool isUnderway =
        awaited.patroni && (std::holds_alternative<ServiceOrder>(operation) || reportedState(awaited).isBeingCreated());
    if (isUnderway
        || (!isUnknowable && isSettled(operation, context.before, now)
            && !locksOutClients(operation, context.before, now)))
        return {WaitState::Kind::Met, leaderNews(context.before, now)};
    if (!isUnknowable && !input.expired && !context.abandon.stop_requested())
        return {WaitState::Kind::Pending, leaderNews(context.before, now)};
    return WaitState::failed(
        {ErrorKind::NotConverged,
         WorkflowText::tr("%1: not confirmed after %2 s").arg(title).arg(input.elapsed.count()),
         advise(WorkflowText::tr("The operation may still complete. Check with %1."), {taskCommand(TaskId::Status)}),
         answer.text});
}

Change requestAndWait(const Operation &operation, const OperationContext &context, const QString &title)
{
    const OperationCall call = callFor(operation, context.before);
    const Command request =
        call.command ? *call.command
                     : restCommand(restAddressOf(context.project, call.member, context.restPassword), call.request);
    Change change{title, {}, {request.request()}, {}, {}};
    change.until =
        Wait{WorkflowText::tr("the cluster status confirms the change"), settleLimit(operation, context.project),
             [=](const WaitInput &input) { return checkResult(operation, context, title, input); }};
    return change;
}

Change switchoverChange(const Switchover &switchover, const OperationContext &context, const QString &title,
                        const Command &prepare, std::chrono::seconds patience)
{
    QStringList candidates;
    for (const MemberStatus &member : context.before.members) {
        if (switchover.candidate.isEmpty() && member.name != context.before.leader
            && !isBarred(member, context.before, Promotion::Switchover))
            candidates << member.name;
    }
    if (!switchover.candidate.isEmpty())
        candidates << switchover.candidate;
    Change change = requestAndWait(switchover, context, title);
    change.commands.insert(change.commands.begin(), {prepare, confirmCandidate(context.project, candidates, patience)});
    change.progress = switchoverProgress;
    return change;
}

} // namespace

QString awaitedMember(const Operation &operation, const ClusterStatus &before)
{
    if (before.hasForeignHttps)
        return {}; // the program that waits on the host cannot call that API, so the cluster's status is awaited
    if (const auto *copy = std::get_if<Reinitialize>(&operation))
        return copy->member;
    const auto *order = std::get_if<ServiceOrder>(&operation);
    const bool rejoins = order != nullptr && order->start && order->service == ServiceId::Patroni && !before.paused
                         && !before.leader.isEmpty() && before.leader != order->host;
    return rejoins ? order->host : QString();
}

Command prepareSwitchover(const Project &project, bool mayCancelBackup)
{
    // A leader that is too sick for a checkpoint is a reason for the switchover that a person has asked for.
    const int stallSeconds = std::min(project.thresholds.stallSeconds, mayCancelBackup ? 60 : INT_MAX);
    const qint64 backupSeconds = mayCancelBackup ? switchoverBackupWait.count() : 300;
    const QString whenBusy = mayCancelBackup ? QStringLiteral("continue") : QStringLiteral("fail");
    return serverScript(project, "prepare_switchover.sh",
                        QStringLiteral("%1 %2 %3\n").arg(backupSeconds).arg(whenBusy).arg(stallSeconds))
        .within(noTimeLimit)
        .shownAs(WorkflowText::tr("wait up to %1 s for a running backup, then CHECKPOINT").arg(backupSeconds));
}

Change awaitBackup(const Project &project)
{
    const QString input = QStringLiteral("-1 fail %1\n").arg(project.thresholds.stallSeconds);
    Change change{WorkflowText::tr("Wait for a running backup"), {}, {}, {}, {}};
    change.commands.push_back(serverScript(project, "prepare_switchover.sh", input)
                                  .within(noTimeLimit)
                                  .shownAs(WorkflowText::tr("wait until no backup is running")));
    change.progress = switchoverProgress;
    return change;
}

OperationAnswer answerOf(const Operation &operation, const Result<CommandOutput> &output)
{
    if (!output)
        return {Answered::Unsure, output.error().what};
    if (isForHost(operation))
        return {output->status == 0 ? Answered::Done : Answered::Refused,
                QString::fromUtf8(output->status == 0 ? output->out : output->err).trimmed()};
    if (output->status != 0 || output->out.isEmpty())
        return {Answered::Unsure, WorkflowText::tr("Patroni did not respond")};
    const Result<RestAnswer> answer = parseRestAnswer(output->out);
    return answer ? judge(operation, *answer) : OperationAnswer{Answered::Unsure, answer.error().what};
}

Change operationChange(const Operation &operation, const OperationContext &context)
{
    const QString title = forecast(operation, context.project, context.before).title;
    const auto *switchover = std::get_if<Switchover>(&operation);
    if (switchover == nullptr || switchover->at.isValid())
        return requestAndWait(operation, context, title);
    return switchoverChange(*switchover, context, title, prepareSwitchover(context.project, true).request(), 2s);
}

std::vector<Change> takePreparation(Change &change)
{
    Change preparation;
    preparation.commands.assign(change.commands.begin(), change.commands.end() - 1);
    // The candidate confirms a second time, because the pause can wait for seconds.
    change.commands.erase(change.commands.begin(),
                          change.commands.end() - std::min<qsizetype>(2, std::ssize(change.commands)));
    preparation.when = std::exchange(change.when, std::nullopt);
    preparation.progress = change.progress;
    preparation.summary = preparation.commands.empty() ? WorkflowText::tr("Check the leader")
                                                       : WorkflowText::tr("Wait for a running backup");
    if (preparation.commands.empty() && !preparation.when)
        return {};
    return {preparation};
}

Change awaitSwitchoverCandidate(const Project &project)
{
    Change change;
    change.summary = WorkflowText::tr("Check that a replica can be promoted");
    change.until =
        Wait{WorkflowText::tr("a replica can be promoted"), 60s, [project](const WaitInput &input) {
                 const ClusterStatus status = clusterStatus(project, input.facts);
                 const bool isReady =
                     std::ranges::any_of(candidateVerdicts(status, status.leader), &CandidateVerdict::can);
                 return WaitState{isReady || input.expired ? WaitState::Kind::Met : WaitState::Kind::Pending};
             }};
    return change;
}

Change switchoverIfLeader(const Project &project, const QString &member, const Secret &restPassword)
{
    using Kind = WaitState::Kind;
    OperationContext context{project, clusterStatus(project, {}), restPassword};
    context.before.leader = member;
    const QString title = WorkflowText::tr("Switch over from %1").arg(member);
    Change change = switchoverChange({}, context, title, prepareSwitchover(project, false), 60s);
    change.when =
        Wait{WorkflowText::tr("the leader is known; skip the switchover unless the leader is %1").arg(member), 120s,
             [=](const WaitInput &input) {
                 const QString leader = clusterStatus(project, input.facts).leader;
                 return WaitState{leader.isEmpty() ? Kind::Pending : leader == member ? Kind::Met : Kind::SkipChange};
             }};
    change.until = Wait{WorkflowText::tr("another member is the leader"), 120s, [=](const WaitInput &input) {
                            const ClusterStatus now = clusterStatus(project, input.facts);
                            const OperationAnswer answer = answerOf(Switchover{}, input.output);
                            // The member may need longer to rejoin, so the caller waits for that.
                            if (!now.leader.isEmpty() && now.leader != member)
                                return WaitState{Kind::Met, leaderNews(context.before, now)};
                            if (input.expired)
                                return WaitState::failed(
                                    {ErrorKind::NotConverged,
                                     WorkflowText::tr("The switchover from %1 did not complete").arg(member),
                                     advise(WorkflowText::tr("Check the replicas' lag and nofailover tags with %1."),
                                            {taskCommand(TaskId::Status)}),
                                     answer.text});
                            // While it shuts down it still holds the leader lock, and Patroni may answer that the result is unknown.
                            const bool isRefused = now.leader == member && saysRunning(input.facts.value(member))
                                                   && answer.answered != Answered::Done;
                            return isRefused ? WaitState{Kind::Repeat, answer.text}
                                             : WaitState{Kind::Pending, leaderNews(context.before, now)};
                        }};
    return change;
}

} // namespace howdah
