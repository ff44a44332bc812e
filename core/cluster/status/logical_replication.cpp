#include "core/cluster/status/logical_replication.h"

#include "core/project/availability/withheld_slots.h"

#include <QJsonArray>

namespace howdah {

LogicalReplication logicalReplication(const Project &project, const QString &leader, const ClusterFacts &facts)
{
    LogicalReplication found{.declared = project.postgres.logicalSlots};
    const auto take = [&](const HostFacts &host) {
        if (host.patroniConfig) {
            found.declared = declaredSlotsIn(*host.patroniConfig);
            found.withheld = withheldSlotsIn(*host.patroniConfig);
        }
        if (host.member && !host.member->publications.isEmpty())
            found.publications = host.member->publications;
        if (!host.live)
            return;
        found.subscriptions = host.live->risks.subscriptions;
        found.present.clear();
        for (const SlotFact &slot : host.live->risks.replicationSlots) {
            if (!slot.physical)
                found.present.push_back({slot.name, slot.database, {}});
        }
    };
    for (const HostFacts &host : facts)
        take(host);
    if (const auto own = facts.constFind(leader); own != facts.constEnd())
        take(*own);
    const bool isLeaderRead = hostIn(facts, leader).live.has_value();
    QStringList used = slotNames(found.declared);
    used.removeIf([&](const QString &name) { return isLeaderRead && !slotNames(found.present).contains(name); });
    for (const Host *member : project.withRole(Role::Postgres)) {
        const auto host = facts.constFind(member->name);
        const QStringList copies = member->name == leader ? QStringList() : used;
        for (const QString &name : copies) {
            const auto isUsable = [&](const SlotFact &slot) { return slot.name == name && !slot.lost; };
            if (host == facts.constEnd() || !host->live
                || std::ranges::none_of(host->live->risks.replicationSlots, isUsable))
                found.unusableCopies[member->name] << name;
        }
    }
    return found;
}

QJsonObject toJson(const LogicalReplication &replication)
{
    QJsonArray subscriptions;
    for (const SubscriptionFact &one : replication.subscriptions)
        subscriptions.append(QJsonObject{{QStringLiteral("name"), one.name},
                                         {QStringLiteral("database"), one.database},
                                         {QStringLiteral("enabled"), one.enabled},
                                         {QStringLiteral("failing"), one.failing}});
    return {{QStringLiteral("slots"), QJsonArray::fromStringList(slotNames(replication.present))},
            {QStringLiteral("withheld_slots"), QJsonArray::fromStringList(slotNames(replication.withheld))},
            {QStringLiteral("publications"), QJsonArray::fromStringList(replication.publications)},
            {QStringLiteral("subscriptions"), subscriptions}};
}

} // namespace howdah
