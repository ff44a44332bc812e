#include "core/workflow/operation/handlers/handlers.h"

#include "core/cluster/operation/downtime.h"
#include "core/cluster/operation/switchover_candidates.h"

namespace howdah {

namespace {

/// A replica keeps the leader's value of such a setting, so a promoted one would still have it pending.
bool lowersLimit(const MemberStatus &leader)
{
    return !replicaRestart(leader.pending, true).afterLeader.empty();
}

class RollingRestartHandler final : public OrderHandler<RollingRestart> {
public:
    using OrderHandler::OrderHandler;

    [[nodiscard]] OperationTraits traits() const override
    {
        return {.command = QStringLiteral("restart"),
                .description = order_.of == RollingRestart::Of::All ? QStringLiteral("rolling restart of all members")
                                                                    : QStringLiteral("rolling restart of the replicas"),
                .activity = QStringLiteral("rolling-restart"),
                .isObservable = true,
                .readsRecord = true};
    }

    [[nodiscard]] OperationForecast forecast(const Project &project, const ClusterStatus &status) const override
    {
        OperationForecast f;
        const bool all = order_.of == RollingRestart::Of::All;
        f.danger = 1;
        f.title = all ? Words::tr("Rolling restart of PostgreSQL on all members")
                      : Words::tr("Rolling restart of PostgreSQL on all replicas");
        const std::vector<Operation> restarts = turns(status);
        if (restarts.empty()) {
            f.refused = refusal("nothing-to-do",
                                order_.onlyPending ? Words::tr("no member has a pending restart")
                                                   : Words::tr("there is no member to restart"),
                                {});
            return f;
        }
        QStringList members;
        for (const Operation &turn : restarts)
            members << handlerOf(turn)->stoppedMember(status.leader);
        f.effects << Words::tr("Restart order: %1.").arg(members.join(QStringLiteral(", ")))
                  << Words::tr("Each member is restarted after the previous one accepts connections again. The rolling "
                               "restart stops at the first failure.");
        for (const MemberStatus &member : status.members) {
            if (!member.inProject)
                f.warn(Words::tr("%1 is not in the project and is not restarted.").arg(member.name));
        }
        if (const QStringList successors = handlerOf(restarts.back())->clients(status).successors;
            !successors.isEmpty() && !successors.contains(status.leader)) {
            f.effects << Words::tr("The leader, %1, restarts in a switchover to %2. Writes stop for a few seconds.")
                             .arg(status.leader, successors.first());
            f.downtime = howdah::forecast(restarts.back(), project, status).downtime;
            return f;
        }
        f.downtime =
            members.contains(status.leader) ? writesStopDuringRestart(status) : readersAreDisconnected(members);
        if (members.contains(status.leader))
            f.effects << Words::tr("%1 is the leader, so writes stop until it has restarted. There is no failover.")
                             .arg(status.leader);
        else if (const OperationForecast first = howdah::forecast(restarts.front(), project, status); first.refused)
            f.refused = first.refused;
        return f;
    }

    [[nodiscard]] std::vector<Operation> turns(const ClusterStatus &status) const override
    {
        const MemberStatus *leader = memberOf(status, status.leader);
        std::vector<Operation> restarts;
        bool leaderFirst = false;
        for (const MemberStatus &member : status.members) {
            if (&member == leader || !member.isListed() || !member.inProject || status.isOutOfService(member.name)
                || (order_.onlyPending && !member.pendingRestart))
                continue;
            restarts.emplace_back(Restart{member.name, order_.onlyPending, {}});
            // A lowered setting reaches a replica only after its leader.
            leaderFirst =
                leaderFirst || (leader != nullptr && replicaRestart(member.pending, leader->pendingRestart).isInVain);
        }
        if (order_.of != RollingRestart::Of::All || leader == nullptr || !leader->inProject
            || (order_.onlyPending && !leader->pendingRestart))
            return restarts;
        // The former leader starts as a replica, with the new settings.
        const bool maySwitch = leader->pendingRestart && !order_.inPlace && !leaderFirst && !lowersLimit(*leader);
        if (const QString successor = maySwitch ? successorForRestart(status) : QString(); !successor.isEmpty())
            restarts.emplace_back(Switchover{successor, {}, true});
        else
            restarts.insert(leaderFirst ? restarts.begin() : restarts.end(),
                            Restart{leader->name, order_.onlyPending, {}});
        return restarts;
    }

    [[nodiscard]] std::optional<PlannedSilence> silence(const QString & /*leader*/) const override
    {
        return PlannedSilence();
    }

    [[nodiscard]] OperationCall call(const ClusterStatus &status) const override
    {
        const std::vector<Operation> restarts = turns(status);
        return restarts.empty() ? OperationCall{} : handlerOf(restarts.front())->call(status);
    }

    [[nodiscard]] bool isSettled(const ClusterStatus &before, const ClusterStatus &now) const override
    {
        return std::ranges::all_of(turns(before),
                                   [&](const Operation &turn) { return handlerOf(turn)->isSettled(before, now); });
    }
};

} // namespace

std::shared_ptr<const OperationHandler> makeHandler(const RollingRestart &order)
{
    return std::make_shared<RollingRestartHandler>(order);
}

} // namespace howdah
