#include "core/project/suggested_settings.h"

namespace howdah {

Project projectWithSuggestedSettings(FailoverPreset preset)
{
    Project project = newProject();
    applyPreset(preset, project.patroni);
    project.patroni.selfFencing = true;
    project.postgres.pgdgVersion = 18; // the newest release that the support matrix lists as run
    project.postgres.privateDatabases = true;
    project.postgres.tuning = Tuning::Scaled;
    project.backup.test.timeLimitMinutes = suggestedTestMinutes;
    recordStatements(project.postgres);
    return project;
}

QMap<QString, QString> suggestedParameters()
{
    // DDL can contain passwords, and bind parameters personal data, so neither is recorded for its own sake.
    return {{QStringLiteral("log_min_duration_statement"), QStringLiteral("1s")},
            {QStringLiteral("log_parameter_max_length"), QStringLiteral("0")},
            {QStringLiteral("pg_stat_statements.track_utility"), QStringLiteral("off")}};
}

void recordStatements(PostgresSettings &postgres)
{
    if (!postgres.extensions.contains(u"pg_stat_statements"))
        postgres.extensions << QStringLiteral("pg_stat_statements");
    QMap<QString, QString> parameters = suggestedParameters();
    parameters.insert(postgres.parameters);
    postgres.parameters = parameters;
}

} // namespace howdah
