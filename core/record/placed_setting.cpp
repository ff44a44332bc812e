#include "core/record/placed_setting.h"

#include "core/project/file/project_writer.h"

#include <algorithm>

namespace howdah {

namespace {

QString itemName(const YamlValue &item)
{
    const YamlValue *name = item.find(QStringLiteral("name"));
    return name == nullptr ? item.text : name->text;
}

void collectSettings(const YamlValue &map, const QStringList &parents, QMap<QString, PlacedSetting> &settings)
{
    for (const YamlEntry &entry : map.entries) {
        const QStringList path = parents + QStringList{entry.key};
        const QString key = path.join(QLatin1Char('.'));
        if (entry.value.kind == YamlValue::Kind::Map) {
            collectSettings(entry.value, path, settings);
        } else if (entry.value.kind == YamlValue::Kind::List && key != QLatin1String("postgres.hba")) {
            for (const YamlValue &item : entry.value.items)
                settings.insert(QStringLiteral("%1[%2]").arg(key, itemName(item)), {path, itemName(item), item});
        } else {
            settings.insert(key, {path, std::nullopt, entry.value});
        }
    }
}

void putItem(YamlValue &list, const PlacedSetting &setting, bool remove)
{
    list.kind = YamlValue::Kind::List;
    const auto item =
        std::ranges::find_if(list.items, [&](const YamlValue &each) { return itemName(each) == setting.item; });
    if (item == list.items.end() && !remove)
        list.items.push_back(setting.value);
    else if (item != list.items.end() && remove)
        list.items.erase(item);
    else if (item != list.items.end())
        *item = setting.value;
}

/// Creates the maps on the way, and removes those that become empty.
void putAtDepth(YamlValue &map, const PlacedSetting &setting, qsizetype depth, bool remove)
{
    const QString &key = setting.path.at(depth);
    auto entry = std::ranges::find(map.entries, key, &YamlEntry::key);
    if (entry == map.entries.end())
        entry = map.entries.insert(entry, YamlEntry{key, {}, YamlValue::ofMap({})});
    YamlValue &value = entry->value;
    if (depth + 1 < setting.path.size())
        putAtDepth(value, setting, depth + 1, remove);
    else if (setting.item)
        putItem(value, setting, remove);
    else
        value = remove ? YamlValue() : setting.value;
    if (value.kind != YamlValue::Kind::Text && value.items.empty() && value.entries.empty())
        map.entries.erase(entry);
}

} // namespace

QMap<QString, PlacedSetting> placedSettings(const Project &project)
{
    return placedSettings(projectDocument(project));
}

QMap<QString, PlacedSetting> placedSettings(const YamlValue &document)
{
    QMap<QString, PlacedSetting> settings;
    collectSettings(document, {}, settings);
    return settings;
}

QMap<QString, QString> settingTexts(const QMap<QString, PlacedSetting> &placed)
{
    QMap<QString, QString> texts;
    for (auto it = placed.cbegin(); it != placed.cend(); ++it)
        texts.insert(it.key(), it->item == it->value.text ? QStringLiteral("listed") : flowText(it->value));
    return texts;
}

QMap<QString, PlacedSetting> sharedSettings(Project shared)
{
    shared.id.clear();
    shared.acceptedWarnings.clear();
    for (Host &host : shared.hosts) {
        host.address = QString(host.memberAddress());
        host.clusterAddress.clear();
    }
    return placedSettings(shared);
}

void putSetting(YamlValue &document, const PlacedSetting &setting)
{
    putAtDepth(document, setting, 0, false);
}

void removeSetting(YamlValue &document, const PlacedSetting &setting)
{
    putAtDepth(document, setting, 0, true);
}

QStringList flowParts(const QString &text)
{
    QStringList parts;
    qsizetype depth = 0;
    for (const QString &piece : text.mid(1).chopped(1).split(QStringLiteral(", "))) {
        if (depth == 0)
            parts << piece;
        else
            parts.last() += QStringLiteral(", ") + piece;
        depth += piece.count(u'[') + piece.count(u'{') - piece.count(u']') - piece.count(u'}');
    }
    return text.size() > 2 ? parts : QStringList();
}

QString flowText(const YamlValue &value)
{
    QStringList parts;
    for (const YamlValue &item : value.items)
        parts << flowText(item);
    for (const YamlEntry &entry : value.entries)
        parts << QStringLiteral("%1: %2").arg(entry.key, flowText(entry.value));
    const QString inner = parts.join(QStringLiteral(", "));
    if (value.kind == YamlValue::Kind::List)
        return QStringLiteral("[%1]").arg(inner);
    if (value.kind == YamlValue::Kind::Map)
        return QStringLiteral("{%1}").arg(inner);
    return value.text.isEmpty() ? QStringLiteral("\"\"") : value.text;
}

} // namespace howdah
