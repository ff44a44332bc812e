#include "core/cluster/operation/logical_effects.h"

#include "core/base/task_table.h"
#include "core/cluster/operation/operation_parts.h"
#include "core/cluster/status/promotion_rule.h"
#include "core/facts/member/member_comparison.h"
#include "core/project/availability/withheld_slots.h"

namespace howdah {

namespace {

/// Nothing without names.
QStringList naming(const QStringList &names, const QString &sentence)
{
    return names.isEmpty() ? QStringList() : QStringList{sentence.arg(names.join(QStringLiteral(", ")))};
}

QStringList undeclaredSlots(const LogicalReplication &logical)
{
    QStringList names = slotNames(logical.present);
    names.removeIf([declared = slotNames(logical.declared)](const QString &name) { return declared.contains(name); });
    return names;
}

QStringList subscriptionNames(const LogicalReplication &logical)
{
    QStringList names;
    for (const SubscriptionFact &one : logical.subscriptions)
        names << one.database + QLatin1Char('.') + one.name;
    return names;
}

QStringList publicationEffect(const LogicalReplication &logical)
{
    return naming(logical.publications, Words::tr("This affects the subscribers of these publications: %1."));
}

QStringList withholdingEffect(const LogicalReplication &logical)
{
    return naming(slotNames(logical.declared),
                  Words::tr("These logical replication slots are withheld until you release them, so that their "
                            "consumers stop instead of skipping rows: %1."));
}

bool mayBePromoted(const QString &replica, const QString &candidate, const ClusterStatus &status)
{
    const MemberStatus *member = memberOf(status, replica);
    return candidate.isEmpty() ? member != nullptr && !isBarred(*member, status, Promotion::Election)
                               : replica == candidate;
}

QStringList unusableCopyEffects(const ClusterStatus &status, const QString &candidate)
{
    QStringList effects;
    for (const auto &[replica, names] : status.logical.unusableCopies.asKeyValueRange()) {
        if (!mayBePromoted(replica, candidate, status))
            continue;
        effects << Words::tr(
                       "%1 is not known to have a usable copy of these slots: %2. If it is promoted, their consumers "
                       "must be resynchronized. To avoid that, let them catch up first.")
                       .arg(replica, names.join(QStringLiteral(", ")));
    }
    return effects;
}

} // namespace

QStringList logicalEffectsOfSwitchover(const ClusterStatus &status, const QString &candidate)
{
    const LogicalReplication &logical = status.logical;
    return naming(memberOf(status, status.leader)->ownSlots,
                  Words::tr("These logical replication slots do not move to the new leader: %1. Their consumers must "
                            "be set up again. Only slots listed in postgres.slots are moved."))
           + naming(slotNames(logical.declared),
                    Words::tr("These logical replication slots move to the new leader: %1. Their consumers must "
                              "reconnect, and may be sent recent changes again."))
           + unusableCopyEffects(status, candidate) + publicationEffect(logical)
           + naming(subscriptionNames(logical),
                    Words::tr("These subscriptions continue on the new leader: %1. Their publishers must accept "
                              "connections from it."));
}

std::vector<Loss> slotsLostByPromotion(const QString &candidate, const ClusterStatus &status)
{
    std::vector<Loss> losses;
    for (const auto &[replica, names] : status.logical.unusableCopies.asKeyValueRange()) {
        if (mayBePromoted(replica, candidate, status))
            losses.push_back({Words::tr("the position of replication slot %1, if %2 is promoted")
                                  .arg(names.join(QStringLiteral(", ")), replica),
                              {Words::tr("its consumer must then be resynchronized")}});
    }
    return losses;
}

std::optional<Error> refusalOfAnyPromotion(const ClusterStatus &status)
{
    const std::vector<Loss> losses = slotsLostByPromotion({}, status);
    if (losses.empty())
        return std::nullopt;
    return refusal("slot-not-ready", Words::tr("a change of leader would lose %1").arg(losses.front().what),
                   Words::tr("Let the slot’s consumer catch up. Patroni then copies the slot to the replica again."));
}

QStringList logicalEffectsOfFailover(const ClusterStatus &status, const QString &candidate)
{
    const LogicalReplication &logical = status.logical;
    return naming(undeclaredSlots(logical), Words::tr("These logical replication slots are lost: %1. Resynchronize "
                                                      "their consumers."))
           + naming(slotNames(logical.declared),
                    Words::tr("The consumers of these logical replication slots may have received commits that are "
                              "lost, and can then skip new rows: %1. Compare their data, or resynchronize them."))
           + unusableCopyEffects(status, candidate) + publicationEffect(logical)
           + naming(subscriptionNames(logical),
                    Words::tr("These subscriptions can lose rows, because their publishers do not send confirmed "
                              "changes again: %1. Compare their tables with the publishers, or resynchronize them."));
}

QStringList logicalEffectsOfRestore(const LogicalReplication &logical)
{
    const QStringList consumers = slotNames(logical.declared) + undeclaredSlots(logical);
    return naming(consumers, Words::tr("These logical replication slots are dropped: %1. Their consumers have changes "
                                       "that the cluster loses, and must be resynchronized."))
           + withholdingEffect(logical) + publicationEffect(logical)
           + naming(
               subscriptionNames(logical),
               Words::tr("These subscriptions will lack rows, because their publishers do not send confirmed "
                         "changes again: %1. Afterwards, drop each one, truncate its tables, and create it again."));
}

QStringList logicalEffectsOfUpgrade(const LogicalReplication &logical, bool keepsSlots)
{
    // The findings of the check name the other slots and the subscriptions.
    return keepsSlots ? naming(slotNames(logical.declared),
                               Words::tr("These logical replication slots keep their position: %1."))
                      : withholdingEffect(logical) + publicationEffect(logical);
}

QStringList logicalEffectsOfRecoveryFrom(const QString &database, bool isTable, const LogicalReplication &logical)
{
    const auto ofDatabase = [&](QStringList names) {
        names.removeIf([&](const QString &name) { return !name.startsWith(database + QLatin1Char('.')); });
        return names;
    };
    const QStringList publications = ofDatabase(logical.publications);
    const QStringList subscriptions = ofDatabase(subscriptionNames(logical));
    if (!isTable)
        return naming(publications,
                      Words::tr("The subscribers of these publications stay with the original database: %1."))
               + naming(subscriptions, Words::tr("These subscriptions are not recovered: %1."));
    return naming(publications, Words::tr("The recovered table is not added to these publications: %1. If one of them "
                                          "would include it anyway, the load is refused."))
           + naming(subscriptions,
                    Words::tr("These subscriptions do not write to the recovered table: %1. If one "
                              "should, truncate the table and run ALTER SUBSCRIPTION … REFRESH PUBLICATION."));
}

QStringList logicalEffectsOfClone(const LogicalReplication &source)
{
    return naming(slotNames(source.declared) + undeclaredSlots(source),
                  Words::tr(
                      "These logical replication slots are not copied, so their consumers stay with the source: %1."))
           + naming(source.publications, Words::tr("These publications are copied without their subscribers: %1."))
           + naming(subscriptionNames(source),
                    Words::tr("These subscriptions are disabled in the clone: %1. To use one there, drop it, truncate "
                              "its tables, and create it with another slot name."));
}

Advice withheldSlotsText(const std::vector<LogicalSlot> &withheld)
{
    if (withheld.empty())
        return {};
    return advise(Words::tr("These logical replication slots are withheld: %1. Reset their consumers, and then release "
                            "the slots with %2."),
                  {slotNames(withheld).join(QStringLiteral(", ")), taskCommand(TaskId::ReleaseSlots)});
}

std::vector<LogicalSlot> slotsToRelease(const ReleaseSlots &operation, const ClusterStatus &status)
{
    std::vector<LogicalSlot> named = status.logical.withheld;
    std::erase_if(named, [&](const LogicalSlot &slot) {
        return !operation.names.isEmpty() && !operation.names.contains(slot.name);
    });
    return named;
}

} // namespace howdah
