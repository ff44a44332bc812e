#pragma once

#include "core/base/result.h"
#include "core/project/project.h"

namespace howdah {

/// Key → value; an absent key has its default. Each host, database, slot and tablespace is one setting ("hosts[pg4]"), and so is each entry
/// of a list whose order does not matter ("postgres.client_networks[10.1.0.0/16]").
using ProjectSettings = QMap<QString, QString>;

/// The settings of a sharedProject() that users must agree on. The address for SSH and the accepted warnings are not among them.
[[nodiscard]] ProjectSettings settingsOf(Project shared);

/// Identifies the settings, whatever their local files contain.
[[nodiscard]] QString digestOf(ProjectSettings settings);

/// `ours` with these settings as the shared project `theirs` has them. A local file that is taken has a placeholder for its path.
/// Error: Usage, if the result is not a readable project.
[[nodiscard]] Result<Project> takeSettings(const Project &ours, const Project &theirs, const QStringList &keys);

} // namespace howdah
