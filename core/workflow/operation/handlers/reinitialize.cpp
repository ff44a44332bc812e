#include "core/workflow/operation/handlers/handlers.h"

#include "core/base/amount.h"
#include "core/cluster/ask_server.h"
#include "core/cluster/operation/copy_beside.h"
#include "core/cluster/operation/copy_estimate.h"
#include "core/cluster/operation/downtime.h"
#include "core/facts/postgres/lost_slot.h"
#include "core/project/member_slot.h"
#include "core/workflow/workflow.h"
#include "core/workflow/workflow_text.h"

#include <QVersionNumber>

namespace howdah {

namespace {

bool choosesSource(const MemberStatus &member)
{
    return QVersionNumber::fromString(member.patroni) >= QVersionNumber(4, 1);
}

Loss lossOfDataDirectory(const MemberStatus &member, const ClusterStatus &status)
{
    Loss loss{Words::tr("the data directory of %1").arg(member.name), {}};
    if (!member.systemIdentifier.isEmpty())
        loss.facts << Words::tr("system identifier %1").arg(member.systemIdentifier);
    if (member.timeline > 0)
        loss.facts << Words::tr("timeline %1, %2").arg(member.timeline).arg(member.state);
    const MemberStatus *leader = memberOf(status, status.leader);
    if (leader != nullptr && member.timeline > 0 && member.timeline < leader->timeline)
        loss.facts << Words::tr("still on timeline %1; the last commits on that timeline may not exist anywhere else")
                          .arg(member.timeline);
    if (const std::optional<qint64> behind = member.behind())
        loss.facts << Words::tr("%1 behind the leader").arg(bytesText(*behind));
    if (member.diskUsed)
        loss.facts << Words::tr("%1 used on its disks").arg(bytesText(*member.diskUsed));
    return loss;
}

/// Why the copy cannot be made in this way, though there is a leader to copy from.
std::optional<Error> refusedCopy(const Reinitialize &operation, const MemberStatus &member, const ClusterStatus &status)
{
    if (operation.fromLeader && !choosesSource(member))
        return refusal("version-too-old",
                       Words::tr("Patroni %1 on %2 does not support reinitializing from the leader; it always uses "
                                 "create_replica_methods")
                           .arg(member.patroni, member.name),
                       Words::tr("reinitializing from the leader requires Patroni 4.1 or later"));
    if (operation.overwrite)
        return std::nullopt;
    if (operation.fromLeader)
        return refusal("unsupported-request",
                       Words::tr("forcing a reinitialization from the leader requires overwriting the old data"),
                       Words::tr("choose to overwrite the old data, or use the configured source"));
    if (member.dataDirectory.isEmpty())
        return refusal(
            "data-missing",
            Words::tr("cannot keep the old data of %1: no readable data directory was found").arg(member.name),
            Words::tr("reinitialize with the option to overwrite the old data"));
    // A program that copies goes on without its Patroni, and would write into the next copy.
    if (member.state.isBeingCreated())
        return refusal(
            "operation-pending", Words::tr("%1 is already being initialized").arg(member.name),
            Words::tr(
                "wait for the initialization to finish, or reinitialize with the option to overwrite the old data"));
    const qint64 needed = lastBackupSize(status);
    if (member.freeBesideData && *member.freeBesideData <= needed)
        return refusal(
            "disk-space",
            Words::tr("not enough disk space on %1 to keep the old data: the new copy needs %2, and %3 is free")
                .arg(member.name, bytesText(needed), bytesText(*member.freeBesideData)),
            Words::tr("free disk space, or choose to overwrite the old data"));
    if (status.paused)
        return refusal(
            "cluster-paused",
            Words::tr("the cluster is paused, and Patroni does not initialize an empty data directory while paused"),
            Words::tr("resume automatic failover first, or choose to overwrite the old data"));
    return std::nullopt;
}

class ReinitializeHandler final : public OrderHandler<Reinitialize> {
public:
    using OrderHandler::OrderHandler;

    [[nodiscard]] OperationTraits traits() const override
    {
        return {.command = QStringLiteral("reinit"),
                .description = QStringLiteral("reinitialization of %1").arg(order_.member),
                .activity = QStringLiteral("reinit ") + order_.member,
                .isObservable = true,
                .runsOnHost = !order_.overwrite,
                .readsBackups = true};
    }

    [[nodiscard]] OperationForecast forecast(const Project &project, const ClusterStatus &status) const override
    {
        OperationForecast f;
        f.danger = 2;
        f.title = Words::tr("Reinitialize %1").arg(order_.member);
        if (order_.member == status.leader) {
            f.refused = refusal("member-is-leader",
                                Words::tr("%1 is the leader and cannot be reinitialized").arg(order_.member),
                                Words::tr("switch over first"));
            return f;
        }
        const MemberStatus *member = memberOf(status, order_.member);
        // Where Patroni keeps ending, its host can still be asked.
        const bool needsPatroni = order_.overwrite || member == nullptr || member->dataDirectory.isEmpty();
        f.refused = needsPatroni ? refusalOfUnlisted(status, order_.member) : std::nullopt;
        if (f.refused)
            return f;
        if (status.leader.isEmpty()) {
            f.refused = refusal("no-leader", Words::tr("the cluster has no leader to reinitialize from"), {});
            return f;
        }
        f.refused = refusedCopy(order_, *member, status);
        if (f.refused)
            return f;
        const bool fromBackup =
            !order_.fromLeader && project.backup.type != RepositoryType::None && project.backup.replicasFromBackup;
        const QString source =
            fromBackup ? Words::tr("the backup repository (or from %1 if the restore fails)").arg(status.leader)
                       : status.leader;
        if (order_.overwrite) {
            f.effects << Words::tr("Patroni deletes the data directory of %1 and reinitializes it from %2.")
                             .arg(order_.member, source);
            f.peril = {order_.member, {lossOfDataDirectory(*member, status)}};
        } else {
            f.effects << Words::tr(
                             "%1 is reinitialized from %2. The old data directory is kept as %3.before-copy-<time> "
                             "until you remove it.")
                             .arg(order_.member, source, member->dataDirectory);
        }
        f.effects << copyEstimate(status).text
                  << Words::tr("Until this completes, %1 cannot serve read queries or be promoted.").arg(order_.member);
        f.downtime = readersAreDisconnected({order_.member});
        addStrictStop(f, order_.member, status);
        return f;
    }

    [[nodiscard]] std::optional<PlannedSilence> silence(const QString &leader) const override
    {
        return silenceOfMember(order_.member, leader);
    }

    [[nodiscard]] OperationCall call(const ClusterStatus &status) const override
    {
        if (!order_.overwrite)
            return {order_.member,
                    {},
                    copyBesideOldData(memberOf(status, order_.member)->dataDirectory, status.patroniUnit,
                                      lastBackupSize(status))};
        QJsonObject body{{QStringLiteral("force"), true}};
        if (order_.fromLeader)
            body.insert(QStringLiteral("from_leader"), true);
        return postCall(order_.member, QStringLiteral("/reinitialize"), body);
    }

    /// The member would otherwise find the same invalidated slot. If this fails, the alert for the slot remains.
    void addStepsBefore(Plan &plan, const OperationContext &context) const override
    {
        const MemberStatus *member = memberOf(context.before, order_.member);
        if (member == nullptr || !member->slotLost || !context.facts.contains(context.before.leader))
            return;
        const QString title = WorkflowText::tr("Recreate the invalidated replication slot of %1").arg(member->name);
        const Command recreate = serverQuery(context.project, recreateLostSlotSql(memberSlotName(member->name)));
        Step &step = appendStep(plan, context.before.leader, QStringLiteral("slot"), title);
        step.changes.push_back({title, {}, {recreate.shownAs(title)}, {}, {}});
        step.optional = true;
    }

    /// The program that waits on the host cannot call a foreign HTTPS API, so the cluster's status is awaited then.
    void addStepsAfter(Plan &plan, const OperationContext &context) const override
    {
        if (!context.before.hasForeignHttps)
            addReplicaWait(plan, order_.member, context);
    }

    /// Until the base backup begins.
    [[nodiscard]] std::chrono::seconds waitLimit(const Project & /*project*/) const override
    {
        return std::chrono::minutes(10);
    }

    [[nodiscard]] bool isSettled(const ClusterStatus &before, const ClusterStatus &now) const override
    {
        return acceptsConnections(now, order_.member) && hasStartedSince(before, now, order_.member).value_or(true);
    }

    [[nodiscard]] bool canBeObserved(const ClusterStatus &before) const override
    {
        return hasStartTime(before, order_.member);
    }

    /// The next step follows the base backup.
    [[nodiscard]] std::optional<WaitState> waitState(const OperationPoll &poll,
                                                     const OperationContext &context) const override
    {
        const HostFacts &facts = hostIn(poll.facts, order_.member);
        if (!context.before.hasForeignHttps && facts.patroni && reportedState(facts).isBeingCreated())
            return withLeaderNews(WaitState::Kind::Met, context.before, poll.now);
        return {};
    }
};

} // namespace

std::shared_ptr<const OperationHandler> makeHandler(const Reinitialize &order)
{
    return std::make_shared<ReinitializeHandler>(order);
}

} // namespace howdah
