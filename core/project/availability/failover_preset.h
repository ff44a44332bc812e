#pragma once

#include "core/project/project.h"

namespace howdah {

/// A set of values for ttl, loop_wait, retry_timeout, primary_start_timeout and failsafe_mode. A project stores only the values.
enum class FailoverPreset { None, Fast, Normal, Patient };

/// As in the project file, in the order of the enum.
[[nodiscard]] QStringList failoverPresetNames();
/// Normal for an unknown name.
[[nodiscard]] FailoverPreset failoverPresetNamed(const QString &name);

/// Normal sets the defaults of a project, and None those of Patroni.
void applyPreset(FailoverPreset preset, PatroniSettings &patroni);

/// The preset that has exactly these values, or None.
[[nodiscard]] FailoverPreset presetOf(const PatroniSettings &patroni);

} // namespace howdah
