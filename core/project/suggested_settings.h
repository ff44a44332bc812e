#pragma once

#include "core/project/availability/failover_preset.h"

namespace howdah {

inline constexpr int suggestedTestMinutes = 24 * 60;

/// What the wizard and `howdahctl new` propose. It is written into the new project, because the defaults of the file format never change.
[[nodiscard]] Project projectWithSuggestedSettings(FailoverPreset preset = presetOfNewProjects);
/// Its PostgreSQL parameters, which record slow statements.
[[nodiscard]] QMap<QString, QString> suggestedParameters();
/// Adds pg_stat_statements and those of the suggested parameters that the project does not set.
void recordStatements(PostgresSettings &postgres);

} // namespace howdah
