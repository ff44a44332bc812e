#pragma once

#include "core/facts/facts.h"

namespace howdah {

/// The text for `sh -s`: a head that holds the request, then the script. Everything in the request is data to it, whatever
/// characters it holds. Paths that are not absolute and words with a NUL are left out.
[[nodiscard]] QByteArray factScript(const FactRequest &request);

/// The part that tells whether a host has to boot for what is installed, as a function of the shell: reboot_required.
[[nodiscard]] QByteArray rebootTest();

/// The parts that set the shell variables base_settings_sql and check_requirements.
[[nodiscard]] QByteArray baseSettingsQuery();
[[nodiscard]] QByteArray requirementsCheck();

} // namespace howdah
