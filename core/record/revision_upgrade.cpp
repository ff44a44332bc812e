#include "core/record/revision_upgrade.h"

#include "core/project/file/format_upgrade.h"
#include "core/project/file/project_reader.h"
#include "core/project/file/yaml_parser.h"
#include "core/record/placed_setting.h"

#include <algorithm>

namespace howdah {

namespace {

/// Single values, and the two lists that the upgrade reads. The other settings mean the same in both formats.
bool dependsOnFormat(const QString &key)
{
    if (key.contains(u'['))
        return key.startsWith(u"postgres.extensions[") || key.startsWith(u"monitoring.scrapers[");
    return key != u"postgres.hba" && !key.startsWith(u"postgres.parameters.");
}

ProjectSettings upgradedSettings(const ProjectSettings &former)
{
    YamlValue document = YamlValue::ofMap({});
    for (const auto &[key, text] : former.asKeyValueRange()) {
        const QStringList path = key.section(u'[', 0, 0).split(u'.');
        const QString item = key.section(u'[', 1).section(u']', 0, -2);
        if (!dependsOnFormat(key) || text.isEmpty()
            || path.size() > 4) // no key is deeper, and the record is not trusted
            continue;
        putSetting(document, item.isEmpty()
                                 ? PlacedSetting{path, {}, YamlValue::ofText(text == u"\"\"" ? QString() : text)}
                                 : PlacedSetting{path, item, YamlValue::ofText(item)});
    }
    return settingsOf(readProjectDocument(upgradeFormat1(document, OmittedKeys::FormerDefaults), {}).project);
}

} // namespace

void upgradeRevisions(const QByteArray &formerProject, std::vector<Revision> &revisions)
{
    const auto isAffected = [](const RecordedChange &change) { return dependsOnFormat(change.key); };
    ProjectSettings former = settingTexts(placedSettings(parseYaml(formerProject, {}).value_or(YamlValue())));
    std::optional<ProjectSettings> after;
    for (auto revision = revisions.rbegin(); revision != revisions.rend(); ++revision) {
        std::vector<RecordedChange> &changes = revision->settings;
        if (std::ranges::none_of(changes, isAffected))
            continue;
        if (!after)
            after = upgradedSettings(former);
        for (const RecordedChange &change : changes)
            former.insert(change.key, change.before);
        const ProjectSettings before = upgradedSettings(former);
        std::erase_if(changes, isAffected);
        std::ranges::copy(changesBetween(before, *after), std::back_inserter(changes));
        std::ranges::sort(changes, {}, &RecordedChange::key);
        after = before;
    }
}

} // namespace howdah
