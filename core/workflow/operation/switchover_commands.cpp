#include "core/workflow/operation/switchover_commands.h"

#include "core/base/task_table.h"
#include "core/cluster/ask_server.h"
#include "core/cluster/operation/switchover_candidates.h"
#include "core/cluster/status/promotion_rule.h"
#include "core/plan/context.h"
#include "core/workflow/operation/handlers/handlers.h"
#include "core/workflow/operation/operation_change.h"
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

} // namespace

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

void addSwitchoverChecks(OperationRequest &request, const QString &candidate, const OperationContext &context,
                         SwitchoverPace pace)
{
    QStringList candidates;
    for (const MemberStatus &member : context.before.members) {
        if (candidate.isEmpty() && member.name != context.before.leader
            && !isBarred(member, context.before, Promotion::Switchover))
            candidates << member.name;
    }
    if (!candidate.isEmpty())
        candidates << candidate;
    const bool isPrompt = pace == SwitchoverPace::Prompt;
    request.preparation = {isPrompt ? prepareSwitchover(context.project, true).request()
                                    : prepareSwitchover(context.project, false)};
    request.checks = {confirmCandidate(context.project, candidates, isPrompt ? 2s : 60s)};
    request.change.progress = switchoverProgress;
}

Change awaitSwitchoverCandidate(const Project &project, const QString &candidate)
{
    Change change;
    change.summary = WorkflowText::tr("Check that a replica can be promoted");
    change.until =
        Wait{WorkflowText::tr("a replica can be promoted"), 60s, [project, candidate](const WaitInput &input) {
                 const ClusterStatus status = clusterStatus(project, input.facts);
                 QStringList others;
                 for (const MemberStatus &member : status.members)
                     others << member.name;
                 others.removeAll(candidate);
                 const bool isReady =
                     candidate.isEmpty()
                         ? std::ranges::any_of(candidateVerdicts(status, status.leader), &CandidateVerdict::can)
                         : !flawlessCandidate(status, others).isEmpty();
                 return WaitState{isReady || input.expired ? WaitState::Kind::Met : WaitState::Kind::Pending};
             }};
    return change;
}

OperationRequest switchoverIfLeader(const Project &project, const QString &member, const Secret &restPassword)
{
    using Kind = WaitState::Kind;
    OperationContext context{project, clusterStatus(project, {}), restPassword};
    context.before.leader = member;
    OperationRequest request = operationRequest(Switchover{}, context);
    addSwitchoverChecks(request, {}, context, SwitchoverPace::Patient);
    Change &change = request.change;
    change.summary = WorkflowText::tr("Switch over from %1").arg(member);
    change.when =
        Wait{WorkflowText::tr("the leader is known; skip the switchover unless the leader is %1").arg(member), 120s,
             [=](const WaitInput &input) {
                 const QString leader = clusterStatus(project, input.facts).leader;
                 return WaitState{leader.isEmpty() ? Kind::Pending : leader == member ? Kind::Met : Kind::SkipChange};
             }};
    change.until = Wait{WorkflowText::tr("another member is the leader"), 120s, [=](const WaitInput &input) {
                            const ClusterStatus now = clusterStatus(project, input.facts);
                            const OperationAnswer answer = handlerOf(Switchover{})->answerIn(input.output);
                            // The member may need longer to rejoin, so the caller waits for that.
                            if (!now.leader.isEmpty() && now.leader != member)
                                return withLeaderNews(Kind::Met, context.before, now);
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
                                             : withLeaderNews(Kind::Pending, context.before, now);
                        }};
    return request;
}

} // namespace howdah
