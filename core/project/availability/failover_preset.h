#pragma once

#include "core/project/project.h"

namespace howdah {

/// A set of values for ttl, loop_wait, retry_timeout, primary_start_timeout and failsafe_mode. A project stores only the values.
enum class FailoverPreset { None, Fast, Normal, Patient, Automatic };

/// As in the project file, in the order of the enum.
[[nodiscard]] QStringList failoverPresetNames();
/// Automatic for an unknown name.
[[nodiscard]] FailoverPreset failoverPresetNamed(const QString &name);

/// Automatic sets the defaults of a project: the values of Normal, which effectivePatroni() can shorten. None sets those of Patroni.
void applyPreset(FailoverPreset preset, PatroniSettings &patroni);

/// The preset that has exactly these values, or None.
[[nodiscard]] FailoverPreset presetOf(const PatroniSettings &patroni);

} // namespace howdah
