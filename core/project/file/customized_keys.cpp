#include "core/project/file/customized_keys.h"

#include "core/project/file/project_writer.h"

namespace howdah {

namespace {

void collectCustomized(const YamlValue &map, const YamlValue *defaults, const QString &prefix, QStringList &keys)
{
    for (const YamlEntry &entry : map.entries) {
        const YamlValue *standard = defaults == nullptr ? nullptr : defaults->find(entry.key);
        if (entry.value.kind == YamlValue::Kind::Map)
            collectCustomized(entry.value, standard, prefix + entry.key + QLatin1Char('.'), keys);
        else if (standard == nullptr || standard->text != entry.value.text
                 || standard->items.size() != entry.value.items.size()) // every default list is empty
            keys << prefix + entry.key;
    }
}

} // namespace

QStringList customizedKeys(const Project &project)
{
    Project standard;
    standard.hosts = project.hosts;
    standard.backup.type = project.backup.type;
    standard.backup.isDeclined = project.backup.isDeclined;
    standard.monitoring.isDeclined = project.monitoring.isDeclined;
    const YamlValue defaults = projectDocument(standard);
    QStringList keys;
    collectCustomized(projectDocument(project), &defaults, {}, keys);
    return keys;
}

} // namespace howdah
