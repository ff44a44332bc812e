#pragma once

#include "core/facts/postgres/unmet_settings.h"

namespace howdah {

/// "work_mem is 1GB instead of 64MB"
[[nodiscard]] QString settingText(const UnmetSetting &setting);
/// Why it is so.
[[nodiscard]] QString causeOf(const UnmetSetting &setting);

} // namespace howdah
