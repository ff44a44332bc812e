#include "core/adopt/adoption_parts.h"

#include "core/plan/recipes/os/locale.h"
#include "core/plan/tuning.h"
#include "core/platform/platform.h"
#include "core/project/found_databases.h"
#include "core/project/validation.h"

#include <algorithm>

namespace howdah {

namespace {

void takePrograms(const FoundHost &primary, Adoption &adoption)
{
    Project &project = adoption.project;
    const FoundServer &server = primary.server;
    project.postgres.version = server.settings.value(QStringLiteral("server_version_num")).toInt() / 10000;
    if (server.settings.value(QStringLiteral("server_version")).contains(QLatin1String("pgdg"))
        || !platformFor(project, primary.facts.os))
        project.packages.source = PackageSource::Pgdg;
    const Result<Platform> platform = platformFor(project, primary.facts.os);
    if (!platform)
        adoption.notes << describe(platform.error());
    else if (platform->binDir != server.programs)
        adoption.notes << AdoptText::tr("The server uses the binaries in %1, but the cluster’s packages install theirs "
                                        "in %2. If it is a vendor’s build, set packages.repository before you deploy. "
                                        "If it was built from source, first restart it with the packaged binaries.")
                              .arg(server.programs, platform->binDir);
    if (server.liesByHome)
        return;
    // A deployment gives this directory to postgres.
    const QString above = server.data.section(QLatin1Char('/'), 0, -2);
    project.postgres.dataParent =
        server.ownerAbove == QLatin1String("postgres") ? above : above + QStringLiteral("/howdah");
}

void takeContents(const FoundServer &server, Project &project)
{
    PostgresSettings &postgres = project.postgres;
    takeDatabases(server.databases, project);
    postgres.privateDatabases = false;    // applications may connect through PUBLIC
    postgres.statementStatistics = false; // the server keeps its own libraries and extensions
    postgres.logicalSlots = server.logicalSlots;
    postgres.dataChecksums = server.settings.value(QStringLiteral("data_checksums")) == QLatin1String("on");
    // The one that new members have to be given.
    const auto locale = std::find_if_not(server.locales.begin(), server.locales.end(), sortsEverywhereAlike);
    if (locale != server.locales.end())
        postgres.locale = *locale;
}

/// A project is UTF-8. Other values stay in the server's own configuration, byte for byte.
bool fitsProject(const FoundServer &server, const QString &value)
{
    if (server.settings.value(QStringLiteral("server_encoding"), QStringLiteral("UTF8")) == QLatin1String("UTF8"))
        return !value.contains(QChar::ReplacementCharacter);
    return std::all_of(value.begin(), value.end(), [](QChar letter) { return letter.unicode() < 0x80; });
}

/// What somebody has set, and what Howdah would: a take-over tunes nothing.
void takeParameters(const FoundHost &primary, Adoption &adoption)
{
    const FoundServer &server = primary.server;
    Project &project = adoption.project;
    QMap<QString, QString> &parameters = project.postgres.parameters;
    const ServerBuild build{project.postgres.version};
    for (const QString &name :
         server.ownSettings + tunedParameters({.cores = primary.facts.cores}, project.postgres, build).keys()) {
        if (server.settings.contains(name) && fitsProject(server, server.settings[name]))
            parameters.insert(name, server.settings[name]);
    }
    // Standbys lose their slots some seconds before they get new ones. These are the defaults of PostgreSQL and of Patroni.
    if (const QString kept = parameters.value(QStringLiteral("wal_keep_size")); kept == u"0" || kept == u"128MB")
        parameters.remove(QStringLiteral("wal_keep_size"));
    parameters.remove(QStringLiteral("password_encryption"));
    parameters.remove(QStringLiteral("stats_temp_directory")); // the old service made it
    for (const Finding &finding : validate(project)) {
        if (finding.rule == QLatin1String("parameter-owned"))
            parameters.remove(finding.field.section(QLatin1Char('.'), 2));
    }
    const QMap<QString, QString> afterwards = tunedParameters({}, project.postgres);
    QStringList changes;
    for (auto it = afterwards.begin(); it != afterwards.end(); ++it) {
        if (server.settings.value(it.key(), it.value()).remove(QLatin1Char(' '))
            != QString(it.value()).remove(QLatin1Char(' ')))
            changes << it.key();
    }
    if (!changes.isEmpty())
        adoption.notes << AdoptText::tr("Settings are preserved, except for paths, certificates and the following "
                                        "settings that the cluster requires: %1.")
                              .arg(changes.join(QStringLiteral(", ")));
}

} // namespace

void takeServer(const FoundHost &primary, Adoption &adoption)
{
    takeContents(primary.server, adoption.project);
    takePrograms(primary, adoption);
    takeParameters(primary, adoption);
}

} // namespace howdah
