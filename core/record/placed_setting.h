#pragma once

#include "core/project/file/yaml_value.h"
#include "core/project/project.h"

namespace howdah {

/// A setting with its place in the project's YAML document.
struct PlacedSetting {
    QStringList path;
    std::optional<QString> item; ///< of the list at `path`
    YamlValue value;
};

/// By the keys of ProjectSettings.
[[nodiscard]] QMap<QString, PlacedSetting> placedSettings(const Project &project);
[[nodiscard]] QMap<QString, PlacedSetting> placedSettings(const YamlValue &document);
/// Only those that settingsOf() has.
[[nodiscard]] QMap<QString, PlacedSetting> sharedSettings(Project shared);

/// As ProjectSettings has them.
[[nodiscard]] QMap<QString, QString> settingTexts(const QMap<QString, PlacedSetting> &placed);

void putSetting(YamlValue &document, const PlacedSetting &setting);
void removeSetting(YamlValue &document, const PlacedSetting &setting);

/// The value on one line, as the record stores it. Nothing is quoted, so different values can have the same text.
[[nodiscard]] QString flowText(const YamlValue &value);
/// Splits the flowText() of a list or map at the commas that are in no further brackets.
[[nodiscard]] QStringList flowParts(const QString &text);

} // namespace howdah
