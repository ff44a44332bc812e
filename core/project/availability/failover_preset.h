#pragma once

#include "core/project/project.h"

namespace howdah {

/// A set of values for ttl, loop_wait, retry_timeout, primary_start_timeout and failsafe_mode. A project stores only the values.
enum class FailoverPreset { None, Fast, Normal, Patient };

/// What the wizard and `howdahctl new` propose. newProject() has no preset, because it is also the basis of imported projects.
inline constexpr FailoverPreset presetOfNewProjects = FailoverPreset::Normal;

/// As in the project file, in the order of the enum.
[[nodiscard]] QStringList failoverPresetNames();
/// presetOfNewProjects for an unknown name.
[[nodiscard]] FailoverPreset failoverPresetNamed(const QString &name);

/// None sets the defaults of the project file.
void applyPreset(FailoverPreset preset, PatroniSettings &patroni);

/// The preset that has exactly these values, or None.
[[nodiscard]] FailoverPreset presetOf(const PatroniSettings &patroni);

} // namespace howdah
