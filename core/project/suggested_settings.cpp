#include "core/project/suggested_settings.h"

namespace howdah {

Project projectWithSuggestedSettings(FailoverPreset preset)
{
    Project project = newProject();
    applyPreset(preset, project.patroni);
    project.patroni.selfFencing = true;
    project.postgres.extensions << QStringLiteral("pg_stat_statements");
    project.postgres.parameters = suggestedParameters();
    return project;
}

QMap<QString, QString> suggestedParameters()
{
    // DDL can contain passwords, and bind parameters personal data, so neither is recorded for its own sake.
    return {{QStringLiteral("log_min_duration_statement"), QStringLiteral("1s")},
            {QStringLiteral("log_parameter_max_length"), QStringLiteral("0")},
            {QStringLiteral("pg_stat_statements.track_utility"), QStringLiteral("off")}};
}

} // namespace howdah
