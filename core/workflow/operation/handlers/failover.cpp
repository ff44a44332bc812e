#include "core/workflow/operation/handlers/handlers.h"

#include "core/base/task_table.h"
#include "core/cluster/operation/leader_lock.h"
#include "core/cluster/operation/logical_effects.h"
#include "core/cluster/operation/promotion_preview.h"
#include "core/project/availability/member_check_names.h"
#include "core/workflow/workflow.h"
#include "core/workflow/workflow_text.h"

namespace howdah {

namespace {

/// Whoever is off or does not answer may have what the candidate lacks.
void addAbsent(OperationForecast &f, const QString &candidate, const ClusterStatus &status)
{
    QStringList absent;
    for (const MemberStatus &member : status.members) {
        if (member.name != candidate && (!member.isListed() || !member.state.acceptsConnections()))
            absent << member.name;
    }
    if (!absent.isEmpty())
        f.warn(Words::tr("These members are unavailable and may have newer commits: %1. If one can be brought "
                         "back soon, wait for it.")
                   .arg(absent.join(QStringLiteral(", "))));
}

void addOldLeader(OperationForecast &f, const ClusterStatus &status)
{
    for (const MemberStatus &member : status.members) {
        if (member.isWritable && (status.paused || !member.patroniAnswers))
            f.warn(Words::tr("%1 still accepts writes, and Patroni will not demote it. Stop PostgreSQL there first.")
                       .arg(member.name));
    }
    if (status.paused)
        f.warn(Words::tr("The cluster is paused, so the old leader does not demote itself. If it is still running, it "
                         "accepts writes until you stop it, and they are discarded when you resume."));
    else
        f.effects << Words::tr("If the old leader is still running, shut it down first to prevent split-brain.")
                  << Words::tr("The old leader is rewound or reinitialized when it rejoins.");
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

class FailoverHandler final : public OrderHandler<Failover> {
public:
    using OrderHandler::OrderHandler;

    [[nodiscard]] OperationTraits traits() const override
    {
        return {.command = QStringLiteral("failover"),
                .description = QStringLiteral("failover to %1").arg(order_.candidate),
                .isUrgent = true,
                .isObservable = true,
                .canOutlastAnswer = true};
    }

    [[nodiscard]] OperationForecast forecast(const Project &project, const ClusterStatus &status) const override
    {
        OperationForecast f;
        f.danger = 3;
        f.title = Words::tr("Fail over to %1").arg(order_.candidate);
        f.peril = {
            project.cluster,
            {{Words::tr("transactions committed on the failed leader that %1 has not received").arg(order_.candidate),
              {}}}};
        const MemberStatus *leader = memberOf(status, status.leader);
        if (leader != nullptr && leader->state.acceptsConnections()) {
            f.refused = uncheckedLeader(status).value_or(
                refusal("leader-healthy", Words::tr("%1 is the leader and is healthy").arg(status.leader),
                        Words::tr("use a switchover to change the leader without data loss")));
            return f;
        }
        const MemberStatus *candidate = memberOf(status, order_.candidate);
        if (candidate == nullptr || !candidate->state.acceptsConnections()) {
            f.refused = refusal("no-candidate",
                                Words::tr("%1 cannot be promoted: %2")
                                    .arg(order_.candidate,
                                         candidate == nullptr ? Words::tr("it is not a member of the cluster")
                                                              : Words::tr("its state is \"%1\"").arg(candidate->state)),
                                Words::tr("specify a running member"));
            return f;
        }
        f.effects << Words::tr(
                         "%1 is promoted even if it is behind (%2). Commits that it has not received from the old "
                         "leader are lost.")
                         .arg(candidate->name, lagText(*candidate));
        addOldLeader(f, status);
        f.downtime = Words::tr("Writes resume a few seconds after you confirm");
        if (candidate->awaitsArchive)
            f.warn(
                Words::tr("%1 is waiting for WAL from the backup repository, which it cannot read. The failover ends "
                          "that wait, and the commits in that WAL are lost. If the repository can be brought back "
                          "soon, wait for it.")
                    .arg(candidate->name));
        addAbsent(f, candidate->name, status);
        f.warn(logicalEffectsOfFailover(status, candidate->name));
        addUnloggedTables(f, status);
        return f;
    }

    /// To the candidate itself, if possible. Any Patroni can request the failover in etcd.
    [[nodiscard]] OperationCall call(const ClusterStatus &status) const override
    {
        const MemberStatus *member = memberOf(status, order_.candidate);
        return postCall(member == nullptr || member->patroniAnswers ? order_.candidate : anyMember(status),
                        QStringLiteral("/failover"), {{QStringLiteral("candidate"), order_.candidate}});
    }

    /// The promotion would otherwise wait for pgBackRest's timeouts. See howdah/member/lost_leader.py.
    void addStepsBefore(Plan &plan, const OperationContext &context) const override
    {
        const MemberStatus *candidate = memberOf(context.before, order_.candidate);
        if (candidate == nullptr || !candidate->awaitsArchive)
            return;
        const QString title = WorkflowText::tr("Stop waiting for the backup repository on %1").arg(candidate->name);
        const QString directory = MemberCheckNames{context.before.cluster}.stateDirectory();
        const Command copy = Command::program({QStringLiteral("cp"), directory + QStringLiteral("/lost-leader"),
                                               directory + QStringLiteral("/given-up")})
                                 .as(QStringLiteral("postgres"));
        Step &step = appendStep(plan, candidate->name, QStringLiteral("archive"), title);
        step.changes.push_back({title, {}, {copy}, {}, {}});
        step.optional = true;
    }

    [[nodiscard]] bool isSettled(const ClusterStatus & /*before*/, const ClusterStatus &now) const override
    {
        return now.leader == order_.candidate;
    }

    [[nodiscard]] std::optional<WaitState> waitState(const OperationPoll &poll,
                                                     const OperationContext &context) const override
    {
        // A leader that has recovered meanwhile must not be stopped.
        const MemberStatus *leader = memberOf(poll.now, poll.now.leader);
        if (poll.answer.text == u"Failover failed" && leader != nullptr && poll.now.leader == context.before.leader
            && leader->patroniAnswers && !leader->state.acceptsConnections())
            return WaitState::failed(rejectedFailover(poll.now.leader));
        return {};
    }
};

} // namespace

std::shared_ptr<const OperationHandler> makeHandler(const Failover &order)
{
    return std::make_shared<FailoverHandler>(order);
}

} // namespace howdah
