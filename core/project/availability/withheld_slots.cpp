#include "core/project/availability/withheld_slots.h"

namespace howdah {

namespace {

std::vector<LogicalSlot> logicalSlotsBelow(const QJsonObject &config, QLatin1String key)
{
    std::vector<LogicalSlot> found;
    const QJsonObject entries = config[key].toObject();
    for (auto entry = entries.begin(); entry != entries.end(); ++entry) {
        const QJsonValue slot = entry.value();
        if (slot[u"plugin"].isString() && slot[u"database"].isString() && slot[u"type"] != QLatin1String("physical"))
            found.push_back({entry.key(), slot[u"database"].toString(), slot[u"plugin"].toString()});
    }
    return found;
}

} // namespace

std::vector<LogicalSlot> declaredSlotsIn(const QJsonObject &config)
{
    return logicalSlotsBelow(config, declaredSlotsKey);
}

std::vector<LogicalSlot> withheldSlotsIn(const QJsonObject &config)
{
    std::vector<LogicalSlot> found = logicalSlotsBelow(config, withheldSlotsKey);
    std::erase_if(found, [&](const LogicalSlot &slot) { return config[declaredSlotsKey][slot.name].isObject(); });
    return found;
}

QJsonObject releasingPatch(const std::vector<LogicalSlot> &logicalSlots)
{
    QJsonObject removed;
    QJsonObject added;
    for (const LogicalSlot &slot : logicalSlots) {
        removed.insert(slot.name, QJsonValue::Null);
        added.insert(slot.name, QJsonObject{{QStringLiteral("type"), QStringLiteral("logical")},
                                            {QStringLiteral("database"), slot.database},
                                            {QStringLiteral("plugin"), slot.plugin}});
    }
    return {{withheldSlotsKey, removed}, {declaredSlotsKey, added}};
}

QStringList slotNames(const std::vector<LogicalSlot> &logicalSlots)
{
    QStringList names;
    for (const LogicalSlot &slot : logicalSlots)
        names << slot.name;
    return names;
}

} // namespace howdah
