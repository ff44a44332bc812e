#include "core/record/project_settings.h"

#include "core/project/file/project_file.h"
#include "core/project/file/project_writer.h"
#include "core/project/file/yaml_writer.h"
#include "core/record/record_text.h"
#include "core/record/shared_project.h"

#include <QCryptographicHash>

#include <algorithm>

namespace howdah {

namespace {

struct PlacedSetting {
    QStringList path;
    std::optional<QString> item; ///< of the list at `path`
    YamlValue value;
};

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

QMap<QString, PlacedSetting> placedSettings(const Project &project)
{
    QMap<QString, PlacedSetting> settings;
    collectSettings(projectDocument(project), {}, settings);
    return settings;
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
void putSetting(YamlValue &map, const PlacedSetting &setting, qsizetype depth, bool remove)
{
    const QString &key = setting.path.at(depth);
    auto entry = std::ranges::find(map.entries, key, &YamlEntry::key);
    if (entry == map.entries.end())
        entry = map.entries.insert(entry, YamlEntry{key, {}, YamlValue::ofMap({})});
    YamlValue &value = entry->value;
    if (depth + 1 < setting.path.size())
        putSetting(value, setting, depth + 1, remove);
    else if (setting.item)
        putItem(value, setting, remove);
    else
        value = remove ? YamlValue() : setting.value;
    if (value.kind != YamlValue::Kind::Text && value.items.empty() && value.entries.empty())
        map.entries.erase(entry);
}

void keepOwnAccess(const Project &ours, Project &merged)
{
    for (Host &host : merged.hosts) {
        const Host *own = ours.findHost(host.name);
        if (own == nullptr)
            continue;
        host.ssh = own->ssh;
        if (own->memberAddress() == host.memberAddress()) {
            host.address = own->address;
            host.clusterAddress = own->clusterAddress;
        }
    }
    const auto isForRemovedHost = [&](const auto &permission) { return merged.findHost(permission.host) == nullptr; };
    std::erase_if(merged.disks.allowWipe, isForRemovedHost);
    std::erase_if(merged.postgres.stopOtherServers, isForRemovedHost);
}

} // namespace

ProjectSettings settingsOf(Project shared)
{
    shared.id.clear();
    shared.acceptedWarnings.clear();
    for (Host &host : shared.hosts) {
        host.address = QString(host.memberAddress());
        host.clusterAddress.clear();
    }
    const QMap<QString, PlacedSetting> placed = placedSettings(shared);
    ProjectSettings settings;
    for (auto it = placed.cbegin(); it != placed.cend(); ++it)
        settings.insert(it.key(), it->item == it->value.text ? QStringLiteral("listed") : flowText(it->value));
    return settings;
}

QString digestOf(ProjectSettings settings)
{
    Project any;
    for (const LocalFile &file : localFilesOf(any))
        settings.remove(file.key);
    QCryptographicHash hash(QCryptographicHash::Sha256);
    for (auto it = settings.cbegin(); it != settings.cend(); ++it)
        hash.addData(it.key().toUtf8() + '\0' + it->toUtf8() + '\0');
    return QString::fromLatin1(hash.result().toHex());
}

Result<Project> takeSettings(const Project &ours, const Project &theirs, const QStringList &keys)
{
    const QMap<QString, PlacedSetting> own = placedSettings(ours);
    const QMap<QString, PlacedSetting> other = placedSettings(theirs);
    YamlValue document = projectDocument(ours);
    // In their order, so that added hosts are listed in the same order for everybody.
    QStringList ordered;
    for (const Host &host : theirs.hosts)
        ordered << QStringLiteral("hosts[%1]").arg(host.name);
    ordered.removeIf([&](const QString &key) { return !keys.contains(key); });
    ordered += keys;
    for (const QString &key : std::as_const(ordered)) {
        if (other.contains(key))
            putSetting(document, other.value(key), 0, false);
        else if (own.contains(key))
            putSetting(document, own.value(key), 0, true);
    }
    Result<Project> merged = parseProject(writeYaml(document), RecordText::tr("merged project"));
    if (merged && !keys.isEmpty()) {
        keepOwnAccess(ours, *merged);
        merged->acceptedWarnings += theirs.acceptedWarnings;
        merged->acceptedWarnings.removeDuplicates();
    }
    return merged;
}

} // namespace howdah
