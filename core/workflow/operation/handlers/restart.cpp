#include "core/workflow/operation/handlers/handlers.h"

#include "core/base/task_table.h"
#include "core/cluster/operation/downtime.h"
#include "core/plan/recipes/patroni/settings_program.h"
#include "core/record/cluster_record.h"
#include "core/workflow/workflow_text.h"

namespace howdah {

namespace {

// Some settings must not be lower on a replica than on the leader. These two add what that means for one restart.

void addOrderOfReplica(OperationForecast &f, const MemberStatus &member, bool onlyPending, const ClusterStatus &status)
{
    const MemberStatus *leader = memberOf(status, status.leader);
    if (leader == nullptr)
        return;
    const ReplicaRestart order = replicaRestart(member.pending, leader->pendingRestart);
    const QString why = Words::tr("these settings must not be lower on a replica than on the leader, %1: %2")
                            .arg(leader->name, settingsText(order.afterLeader));
    if (onlyPending && order.isInVain) {
        f.refused =
            refusal("restart-order", Words::tr("%1 would still have a pending restart: %2").arg(member.name, why),
                    Words::tr("restart %1 first, then %2").arg(leader->name, member.name));
        return;
    }
    if (!order.untilReplayed.empty() && member.replayBehind.value_or(1) > 0)
        f.warn(Words::tr("The replica will need another restart unless it has already replayed the WAL from the "
                         "restart of %1, which lowered %2.")
                   .arg(leader->name, settingsText(order.untilReplayed)));
    if (!order.afterLeader.empty())
        f.warn(
            Words::tr("The replica will need another restart, because %1. Restart %2 first.").arg(why, leader->name));
}

void addOrderOfLeader(OperationForecast &f, const MemberStatus &leader, const ClusterStatus &status)
{
    std::vector<PendingMember> replicas;
    for (const MemberStatus &member : status.members) {
        if (member.name != leader.name)
            replicas.push_back({member.name, member.pending});
    }
    const LeaderRestart order = leaderRestart(leader.pending, replicas);
    if (order.replicasFirst.isEmpty())
        return;
    f.danger = 2;
    f.stopsReplicas = true;
    f.effects.prepend(Words::tr("Warning: this stops replication to %1 until they are restarted too, because these "
                                "settings must not be lower than on the leader: %2. A rolling restart avoids that.")
                          .arg(order.replicasFirst.join(Words::tr(" and ")), settingsText(order.raised)));
    f.warnings.prepend(f.effects.first());
}

Change rollbackOfRestart(const MemberStatus &member, const Project &project, const ClusterFacts &facts)
{
    const std::optional<ClusterRecord> record = recordIn(facts, project.cluster).record;
    QStringList deployed = record ? record->managed.value_or(QStringList()) : QStringList();
    for (const auto &[name, value] : (record ? record->project : project).postgres.parameters.asKeyValueRange())
        deployed << name.toLower() + u'=' + value;
    QJsonObject before;
    for (const PendingSetting &setting : member.pending) {
        if (setting.from != setting.to)
            before.insert(setting.name.toLower(), setting.from);
    }
    return takeBackAfterRestart(project, member.name, deployed, before);
}

class RestartHandler final : public OrderHandler<Restart> {
public:
    using OrderHandler::OrderHandler;

    [[nodiscard]] OperationTraits traits() const override
    {
        return {.command = QStringLiteral("restart"),
                .description = QStringLiteral("restart of %1").arg(order_.member),
                .activity = QStringLiteral("restart ") + order_.member,
                .at = order_.at,
                .isObservable = !order_.at.isValid(),
                .canOutlastAnswer = true,
                .readsRecord = true};
    }

    [[nodiscard]] OperationForecast forecast(const Project &project, const ClusterStatus &status) const override
    {
        OperationForecast f;
        f.danger = 1;
        f.title = Words::tr("Restart PostgreSQL on %1").arg(order_.member);
        f.refused = refusalOfUnlisted(status, order_.member);
        if (f.refused)
            return f;
        const MemberStatus *member = memberOf(status, order_.member);
        if (order_.onlyPending && !member->pendingRestart) {
            f.refused = refusal("nothing-to-do", Words::tr("%1 has no pending restart").arg(order_.member), {});
            return f;
        }
        if (order_.member == status.leader) {
            f.effects << Words::tr(
                "This member is the leader, so writes stop until it has restarted. Switch over first to "
                "limit the downtime to a few seconds.");
            f.downtime = writesStopDuringRestart(status);
            addOrderOfLeader(f, *member, status);
        } else {
            f.effects << Words::tr("Only %1 restarts; there is no failover. Its clients are disconnected.")
                             .arg(order_.member);
            f.downtime = readersAreDisconnected({order_.member});
            addOrderOfReplica(f, *member, order_.onlyPending, status);
            if (f.refused)
                return f;
            addStrictStop(f, order_.member, status);
        }
        if (order_.at.isValid())
            f.effects << Words::tr("The restart runs at %1.").arg(iso(order_.at));
        addScheduleWarning(f, order_.at, project);
        if (order_.at.isValid() && !project.isForeign())
            f.effects << WorkflowText::tr("The member check cancels the restart if PostgreSQL is then not expected to "
                                          "start. No setting is taken back automatically.");
        return f;
    }

    [[nodiscard]] std::optional<PlannedSilence> silence(const QString &leader) const override
    {
        return order_.at.isValid() ? silenceOfScheduledRestart(order_.member, order_.at)
                                   : silenceOfMember(order_.member, leader);
    }

    [[nodiscard]] OperationCall call(const ClusterStatus & /*status*/) const override
    {
        QJsonObject body;
        if (order_.onlyPending)
            body.insert(QStringLiteral("restart_pending"), true);
        if (order_.at.isValid())
            body.insert(QStringLiteral("schedule"), iso(order_.at));
        return postCall(order_.member, QStringLiteral("/restart"), body);
    }

    [[nodiscard]] InterruptedClients clients(const ClusterStatus &status) const override
    {
        if (order_.member == status.leader)
            return {.leader = status.leader, .successors = {status.leader}};
        return {.replica = order_.member};
    }

    [[nodiscard]] QString stoppedMember(const QString & /*leader*/) const override { return order_.member; }

    void completeStep(Step &step, const OperationContext &context) const override
    {
        step.interrupts = {order_.member};
        const MemberStatus *member = memberOf(context.before, order_.member);
        if (member != nullptr && !order_.at.isValid() && !context.project.isForeign())
            step.wayBack = {rollbackOfRestart(*member, context.project, context.facts)};
    }

    /// Not whether a restart is still pending: a lowered setting reaches a replica only after its leader.
    [[nodiscard]] bool isSettled(const ClusterStatus &before, const ClusterStatus &now) const override
    {
        return order_.at.isValid()
               || (acceptsConnections(now, order_.member)
                   && hasStartedSince(before, now, order_.member)
                          .value_or(!memberOf(now, order_.member)->pendingRestart));
    }

    [[nodiscard]] bool canBeObserved(const ClusterStatus &before) const override
    {
        return !order_.at.isValid() && hasStartTime(before, order_.member);
    }

    [[nodiscard]] std::optional<WaitState> waitState(const OperationPoll &poll,
                                                     const OperationContext &context) const override
    {
        const HostFacts &facts = hostIn(poll.facts, order_.member);
        if (!order_.at.isValid()
            && (poll.answer.text.startsWith(u"restart failed") || reportedState(facts).hasFailed()))
            return WaitState::failed(
                {ErrorKind::RemoteExit,
                 WorkflowText::tr("PostgreSQL on %1 did not start after its restart").arg(order_.member),
                 advise(WorkflowText::tr("Restart no other member. Find the cause with %1."),
                        {taskCommand(TaskId::Status)}),
                 facts.lastWords.value(context.project.patroniUnit(), poll.answer.text),
                 QStringLiteral("start-failed")});
        // A restarted member can admit Patroni, and no client. A rolling restart must not continue then.
        const MemberStatus *was = memberOf(context.before, order_.member);
        const MemberStatus *is = memberOf(poll.now, order_.member);
        if (was != nullptr && is != nullptr && was->takesClients().value_or(false)
            && !is->takesClients().value_or(true))
            return WaitState();
        return {};
    }

    [[nodiscard]] QString leftOpen(const ClusterStatus &now) const override
    {
        const MemberStatus *member = memberOf(now, order_.member);
        if (member == nullptr || order_.at.isValid() || !member->pendingRestart)
            return {};
        const QString what = settingsText(member->pending);
        return what.isEmpty() ? Words::tr("%1 still has a pending restart").arg(member->name)
                              : Words::tr("%1 still has a pending restart: %2").arg(member->name, what);
    }
};

} // namespace

std::shared_ptr<const OperationHandler> makeHandler(const Restart &order)
{
    return std::make_shared<RestartHandler>(order);
}

} // namespace howdah
