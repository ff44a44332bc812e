#pragma once

#include "core/facts/facts.h"

namespace howdah {

/// Since the minor releases of August 2026, logical decoding loads only the plugins that this parameter lists. Earlier ones do not know it
/// and load any, and Patroni leaves it out of their configuration.
inline constexpr QLatin1String outputPluginsParameter("output_plugin_libraries");

/// The names in a value of that parameter.
[[nodiscard]] QStringList outputPluginsIn(const QString &value);

/// The logical slots of the member, one for each plugin. Requirement::name is the plugin.
[[nodiscard]] std::vector<Requirement> slotPluginsOn(const HostFacts &member);

} // namespace howdah
