#include "core/plan/recipes/patroni/slot_removal.h"

#include "core/facts/postgres/unmet_settings.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/etcd/etcd_order.h"
#include "core/plan/recipes/patroni/managed_settings.h"
#include "core/plan/recipes/patroni/settings_program.h"
#include "core/plan/recipes/recipes.h"
#include "core/project/availability/withheld_slots.h"

#include <QJsonArray>

#include <algorithm>

namespace howdah {

namespace {

std::vector<LogicalSlot> logicalSlotsOn(const HostFacts &facts)
{
    std::vector<LogicalSlot> found;
    if (const PostgresFacts *server = facts.postgres.found()) {
        for (const LogicalSlotFact &slot : server->logicalSlots)
            found.push_back({slot.name, slot.database, slot.plugin});
    }
    return found;
}

/// The members that have data, and so can have a slot.
std::vector<const Host *> slotHolders(const PlanContext &context)
{
    std::vector<const Host *> members = context.project.withRole(Role::Postgres);
    std::erase_if(members, [&](const Host *member) {
        const HostFacts &facts = context.factsOf(*member);
        return !context.initialized || !facts.control.contains(context.dataDirectory(*member))
               || facts.file(context.paths.patroniConfig()).kind != FileKind::File;
    });
    return members;
}

void refuseLowerWalLevel(const PlanContext &context, const QStringList &dropped, PlanBuilder &plan)
{
    const QString walLevel = QStringLiteral("wal_level");
    const QString wanted = wantedParameters(context).value(walLevel).toLower();
    const QString present = parametersIn(presentConfig(context).value_or(QJsonObject())).value(walLevel).toLower();
    for (const Host *member : slotHolders(context)) {
        QStringList remaining = slotNames(logicalSlotsOn(context.factsOf(*member)));
        remaining.removeIf([&](const QString &name) { return dropped.contains(name); });
        // From version 19 on, the server raises the level for its slots.
        if (wanted == u"logical" || present != u"logical" || remaining.isEmpty()
            || context.platformOf(*member).postgresVersion >= 19)
            continue;
        plan.refuse(
            refusal("setting-rejected",
                    PlanText::tr("PostgreSQL on %1 would not start with wal_level = '%2', because it has logical "
                                 "replication slots: %3")
                        .arg(member->name, wanted, remaining.join(QStringLiteral(", "))),
                    PlanText::tr("Set wal_level to logical in postgres.parameters. Or drop each slot on %1 first: "
                                 "SELECT pg_drop_replication_slot('%2').")
                        .arg(member->name, remaining.first())));
    }
}

} // namespace

QStringList slotsToDrop(const PlanContext &context)
{
    const std::optional<QJsonObject> present = presentConfig(context);
    const std::vector<LogicalSlot> declared = declaredSlotsIn(present.value_or(QJsonObject()));
    const QStringList withheld = slotNames(withheldSlotsIn(present.value_or(QJsonObject())));
    std::vector<LogicalSlot> existing = declared;
    bool isAllKnown = present.has_value();
    for (const Host *member : slotHolders(context)) {
        isAllKnown = isAllKnown && context.factsOf(*member).postgres.found() != nullptr;
        for (const LogicalSlot &slot : logicalSlotsOn(context.factsOf(*member))) {
            if (!slotNames(declared).contains(slot.name)) // Patroni itself makes a declared slot match
                existing.push_back(slot);
        }
    }
    const std::vector<LogicalSlot> &wanted = context.project.postgres.logicalSlots;
    QStringList names;
    for (const QString &entry : context.initialized ? managedEntries(context) : QStringList()) {
        const QString name = entry.section(u' ', 1);
        if (entry.startsWith(u"slot ") && !slotNames(wanted).contains(name)
            && (!isAllKnown || withheld.contains(name) || slotNames(existing).contains(name)))
            names << name;
    }
    for (const LogicalSlot &slot : existing) {
        const auto other = std::ranges::find(wanted, slot.name, &LogicalSlot::name);
        if (other != wanted.end() && !withheld.contains(slot.name)
            && (other->database != slot.database || other->plugin != slot.plugin))
            names << slot.name;
    }
    names.removeDuplicates();
    return names;
}

void planSlotRemoval(const PlanContext &context, PlanBuilder &plan)
{
    const QStringList names = slotsToDrop(context);
    refuseLowerWalLevel(context, names, plan);
    if (names.isEmpty())
        return;
    const QString list = names.join(QStringLiteral(", "));
    const QJsonObject request{{"slots", QJsonArray::fromStringList(names)},
                              {"wait", context.project.patroni.loopWait + context.project.patroni.ttl}};
    Change change{PlanText::tr("Remove the replication slot %1 from the DCS, and drop it").arg(list),
                  {},
                  {settingsProgram(context.project, QStringLiteral("drop_slots"))
                       .withInput(settingsRequest(request))
                       .shownAs(PlanText::tr("disconnect the consumer, then pg_drop_replication_slot: %1").arg(list))},
                  {},
                  {}};
    for (const QString &name : names)
        change.losses.push_back(
            {PlanText::tr("the logical replication slot %1, with the changes that its consumer has not received")
                 .arg(name),
             {PlanText::tr("To keep the slot, list it unchanged in postgres.slots.")}});
    const std::vector<const Host *> members = slotHolders(context);
    for (const Host *member : members) {
        StepBuilder step(stepId(*member, "drop-slots"), context.factsOf(*member),
                         PlanText::tr("Drop replication slot %1").arg(list));
        step.needs(etcdIsSettled(context));
        for (const Host *other : members)
            step.needs(stepId(*other, "trial"));
        step.addChange(change);
        plan.add(std::move(step));
    }
}

} // namespace howdah
