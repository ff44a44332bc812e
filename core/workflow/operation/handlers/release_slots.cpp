#include "core/workflow/operation/handlers/handlers.h"

#include "core/base/task_table.h"
#include "core/cluster/operation/logical_effects.h"
#include "core/facts/member/member_comparison.h"
#include "core/project/availability/withheld_slots.h"

namespace howdah {

namespace {

class ReleaseSlotsHandler final : public OrderHandler<ReleaseSlots> {
public:
    using OrderHandler::OrderHandler;

    [[nodiscard]] OperationTraits traits() const override
    {
        return {.command = QStringLiteral("release-slots"),
                .description = QStringLiteral("release of replication slots"),
                .isObservable = true,
                .returnsConfig = true};
    }

    [[nodiscard]] OperationForecast forecast(const Project & /*project*/, const ClusterStatus &status) const override
    {
        const QStringList names = slotNames(slotsToRelease(order_, status));
        OperationForecast f{
            Words::tr("Release the replication slots %1").arg(shortList(names)),
            {Words::tr("Patroni creates each slot at the current WAL position, unless it exists."),
             Words::tr("A consumer that resumes from its old position skips rows without an error. Reset "
                       "each consumer first: for a subscriber, drop the subscription and truncate its tables.")},
            2};
        f.warnings << f.effects.last();
        QStringList others = order_.names;
        others.removeIf([&](const QString &name) { return names.contains(name); });
        if (status.leader.isEmpty())
            f.refused = refusal("no-leader", Words::tr("the cluster has no leader"),
                                advise(Words::tr("run %1"), {taskCommand(TaskId::Recover)}));
        else if (!others.isEmpty())
            f.refused = refusal("nothing-to-do", Words::tr("replication slot %1 is not withheld").arg(others.first()),
                                advise(Words::tr("%1 lists the withheld slots"), {taskCommand(TaskId::Status)}));
        else if (names.isEmpty())
            f.refused = refusal("nothing-to-do", Words::tr("no replication slot is withheld"), {});
        return f;
    }

    [[nodiscard]] OperationCall call(const ClusterStatus &status) const override
    {
        return patchCall(status, releasingPatch(slotsToRelease(order_, status)));
    }

    [[nodiscard]] bool isSettled(const ClusterStatus &before, const ClusterStatus &now) const override
    {
        const QStringList present = slotNames(now.logical.present);
        return std::ranges::all_of(slotsToRelease(order_, before),
                                   [&](const LogicalSlot &slot) { return present.contains(slot.name); });
    }
};

} // namespace

std::shared_ptr<const OperationHandler> makeHandler(const ReleaseSlots &order)
{
    return std::make_shared<ReleaseSlotsHandler>(order);
}

} // namespace howdah
