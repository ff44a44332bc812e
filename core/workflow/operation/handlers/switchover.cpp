#include "core/workflow/operation/handlers/handlers.h"

#include "core/cluster/operation/conditions.h"
#include "core/cluster/operation/leader_lock.h"
#include "core/cluster/operation/logical_effects.h"
#include "core/cluster/operation/promotion_preview.h"
#include "core/cluster/operation/switchover_candidates.h"
#include "core/cluster/status/promotion_rule.h"
#include "core/project/availability/pooler.h"
#include "core/workflow/operation/switchover_commands.h"
#include "core/workflow/operation/switchover_proof.h"
#include "core/workflow/operation/synchronous_candidate.h"
#include "core/workflow/workflow.h"
#include "core/workflow/workflow_text.h"

namespace howdah {

namespace {

/// A switchover loses nothing only if the leader is there to shut down cleanly.
std::optional<Error> refusedSwitchover(const ClusterStatus &status, const QString &to)
{
    if (status.leader.isEmpty())
        return refusal("no-leader", Words::tr("cluster %1 has no leader to switch over from").arg(status.cluster),
                       Words::tr("use a failover when the cluster has no leader"));
    if (const MemberStatus *candidate = memberOf(status, to); candidate != nullptr && !candidate->inProject)
        return notInProject(to);
    return uncheckedLeader(status);
}

Error unfitCandidate(const ClusterStatus &status, const QString &to)
{
    const MemberStatus *candidate = memberOf(status, to);
    return refusal("no-candidate",
                   Words::tr("%1 cannot be promoted: %2")
                       .arg(to, candidate == nullptr  ? Words::tr("it is not a member")
                                : to == status.leader ? Words::tr("it is already the leader")
                                                      : Words::tr("its state is \"%1\"").arg(candidate->state)),
                   Words::tr("specify a running replica"));
}

/// Patroni rejects these candidates, but only after Howdah has waited for a backup and paused the pooler.
std::optional<Error> rejectedByPatroni(const MemberStatus &candidate, const Project &project,
                                       const ClusterStatus &status)
{
    // Howdah does not change the number of synchronous standbys of a cluster that another tool manages.
    const CandidateVerdict verdict = promotionVerdict(
        candidate, status, status.leader, project.isForeign() ? Promotion::Election : Promotion::Switchover);
    if (!isBarred(candidate, status, Promotion::Switchover) && verdict.obstacle != PromotionObstacle::NotSynchronous)
        return std::nullopt;
    return refusal("no-candidate", Words::tr("%1 cannot be promoted: %2").arg(candidate.name, verdict.reason),
                   Words::tr("choose another replica"));
}

/// `to` is the named candidate or the best one, and is empty if there is none.
std::optional<Error> refusedCandidate(const Switchover &operation, const QString &to, const Project &project,
                                      const ClusterStatus &status)
{
    if (to.isEmpty()) {
        const std::vector<CandidateVerdict> verdicts = switchoverVerdicts(status);
        return refusal("no-candidate",
                       verdicts.empty()
                           ? Words::tr("%1 has no replica to promote").arg(status.cluster)
                           : Words::tr("no replica of %1 can be promoted: %2").arg(status.cluster, reasonsOf(verdicts)),
                       Words::tr("bring a replica back online first"));
    }
    const MemberStatus *candidate = memberOf(status, to);
    if (candidate == nullptr || to == status.leader || !candidate->state.acceptsConnections())
        return unfitCandidate(status, to);
    if (status.paused && operation.candidate.isEmpty())
        return refusal(
            "cluster-paused",
            Words::tr("cluster %1 is paused, so Patroni does not choose a candidate automatically").arg(status.cluster),
            Words::tr("specify a candidate, or resume automatic failover first"));
    return rejectedByPatroni(*candidate, project, status);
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

OperationForecast switchoverForecast(const Switchover &operation, const Project &project, const ClusterStatus &status)
{
    OperationForecast f;
    f.danger = 1;
    const std::vector<CandidateVerdict> verdicts = switchoverVerdicts(status);
    const bool anyCan = !verdicts.empty() && verdicts.front().can();
    const bool isOpen =
        operation.candidate.isEmpty() && operation.at.isValid(); // Patroni chooses when the time has come
    const QString to = !operation.candidate.isEmpty() ? operation.candidate
                       : anyCan                       ? verdicts.front().member
                                                      : QString();
    const QString named = isOpen ? Words::tr("the best replica at that time") : to;
    f.title = to.isEmpty() ? Words::tr("Switch over from %1").arg(status.leader)
                           : Words::tr("Switch over from %1 to %2")
                                 .arg(status.leader.isEmpty() ? Words::tr("(no leader)") : status.leader, named);
    f.refused = refusedSwitchover(status, to);
    if (!f.refused)
        f.refused = refusedCandidate(operation, to, project, status);
    if (f.refused)
        return f;
    f.effects
        << (operation.at.isValid()
                ? Words::tr("%1 is shut down cleanly.").arg(status.leader)
                : Words::tr("%1 is shut down cleanly, but only if %2 confirms that it has all committed transactions "
                            "(%3).")
                      .arg(status.leader, to, lagText(*memberOf(status, to))))
        << (hasPooler(project)
                ? Words::tr("Writes stop for a few seconds, until %1 is promoted.")
                : Words::tr("Writes fail for a few seconds, until %1 is promoted and HAProxy detects the change."))
               .arg(named)
        << Words::tr("%1 rejoins as a replica automatically.").arg(status.leader)
        << (hasPooler(project) ? Words::tr("Connections to the leader that bypass the pooler are closed.")
                               : Words::tr("Open connections to the leader are closed."));
    const QString chosen = isOpen ? QString() : to;
    f.warn(logicalEffectsOfSwitchover(status, chosen));
    if (!operation.at.isValid() && project.backup.type != RepositoryType::None)
        f.effects << Words::tr("A running backup gets %1 s to finish; after that, the switchover cancels it.")
                         .arg(switchoverBackupWait.count());
    f.downtime = Words::tr("Writes stop for a few seconds, or longer under heavy load");
    if (waitsForAllReplicas(operation, project, status))
        f.effects
            << Words::tr("Around the switchover, commits wait for every replica, so that %1 has all of them.").arg(to);
    addPromotionEffects(f, chosen, status);
    if (std::vector<Loss> losses = slotsLostByPromotion(chosen, status); !losses.empty()) {
        f.peril = {project.cluster, std::move(losses)};
        f.danger = 3;
    }
    if (operation.at.isValid() && (synchronousModeInEffect(status) == SynchronousMode::Off || project.isForeign()))
        f.warn(Words::tr("Patroni runs the switchover at %1, and Howdah checks nothing at that time. A candidate that "
                         "has stopped streaming by then loses the latest commits.")
                   .arg(iso(operation.at)));
    addScheduleWarning(f, operation.at, project);
    return f;
}

class SwitchoverHandler final : public OrderHandler<Switchover> {
public:
    using OrderHandler::OrderHandler;

    [[nodiscard]] OperationTraits traits() const override
    {
        return {.command = QStringLiteral("switchover"),
                .description = QStringLiteral("switchover"),
                .at = order_.at,
                .isObservable = !order_.at.isValid(),
                .canOutlastAnswer = true};
    }

    [[nodiscard]] OperationForecast forecast(const Project &project, const ClusterStatus &status) const override
    {
        return switchoverForecast(order_, project, status);
    }

    [[nodiscard]] Operation decided(const ClusterStatus &status) const override
    {
        if (!order_.candidate.isEmpty() || order_.at.isValid() || status.paused)
            return order_;
        const std::vector<CandidateVerdict> verdicts = switchoverVerdicts(status);
        return verdicts.empty() || !verdicts.front().can() ? order_ : Switchover{verdicts.front().member};
    }

    [[nodiscard]] std::optional<PlannedSilence> silence(const QString & /*leader*/) const override
    {
        return order_.at.isValid() ? silenceOfScheduledSwitchover(order_.at) : PlannedSilence();
    }

    [[nodiscard]] OperationCall call(const ClusterStatus &status) const override
    {
        QJsonObject body{{QStringLiteral("leader"), status.leader}};
        if (!order_.candidate.isEmpty())
            body.insert(QStringLiteral("candidate"), order_.candidate);
        if (order_.at.isValid())
            body.insert(QStringLiteral("scheduled_at"), iso(order_.at));
        return postCall(status.leader, QStringLiteral("/switchover"), body);
    }

    [[nodiscard]] InterruptedClients clients(const ClusterStatus &status) const override
    {
        QStringList successors;
        for (const MemberStatus &member : status.members) {
            if (order_.candidate.isEmpty() ? member.name != status.leader : member.name == order_.candidate)
                successors << member.name;
        }
        return {status.leader, order_.candidate, successors};
    }

    [[nodiscard]] QString stoppedMember(const QString &leader) const override { return leader; }

    void addStepsBefore(Plan &plan, const OperationContext &context) const override
    {
        if (order_.followsRestarts) {
            const Change wait = awaitSwitchoverCandidate(context.project, order_.candidate);
            appendStep(plan, context.before.leader, QStringLiteral("candidate"), wait.summary).changes.push_back(wait);
        }
        prepareSynchronousCandidate(plan, order_, context.project, context.before);
    }

    void prepareRequest(OperationRequest &request, const OperationContext &context) const override
    {
        if (!order_.at.isValid())
            addSwitchoverChecks(request, order_.candidate, context,
                                order_.followsRestarts ? SwitchoverPace::Patient : SwitchoverPace::Prompt);
    }

    void completeStep(Step &step, const OperationContext &context) const override
    {
        step.interrupts = {context.before.leader, order_.candidate};
        if (!order_.at.isValid())
            step.changes.push_back(compareWithFork(context.project, context.before.leader, context.facts));
    }

    void addStepsAfter(Plan &plan, const OperationContext &context) const override
    {
        if (!order_.at.isValid())
            restoreSynchronousCount(plan, order_, context.project, context.before);
    }

    [[nodiscard]] bool isSettled(const ClusterStatus &before, const ClusterStatus &now) const override
    {
        return order_.at.isValid()
               || (!now.leader.isEmpty() && now.leader != before.leader
                   && (order_.candidate.isEmpty() || now.leader == order_.candidate)
                   && acceptsConnections(now, before.leader));
    }

    [[nodiscard]] std::optional<WaitState> waitState(const OperationPoll &poll,
                                                     const OperationContext &context) const override
    {
        if (poll.answer.text == u"Switchover failed" && isUndisturbedLeader(context.before, poll.now))
            return WaitState::failed(rejectedSwitchover(order_, poll.now));
        return {};
    }

    [[nodiscard]] QString doubt(const OperationContext &context, const ClusterFacts &after) const override
    {
        return order_.at.isValid() ? QString()
                                   : doubtAboutSwitchover(context.project, context.before.leader, context.facts, after);
    }
};

} // namespace

std::shared_ptr<const OperationHandler> makeHandler(const Switchover &order)
{
    return std::make_shared<SwitchoverHandler>(order);
}

} // namespace howdah
