#include "core/platform/platform.h"

#include "core/facts/host/haproxy_instance.h"
#include "core/platform/family.h"
#include "core/platform/platform_text.h"
#include "core/project/cluster_paths.h"

#include <algorithm>
#include <array>

namespace howdah {

namespace {

std::array<const Family *, 3> families()
{
    return {&debian(), &ubuntu(), &redHat()};
}

bool isIt(const Family &family, const Release &release, const OsFacts &os)
{
    const bool isKin =
        !family.like.isEmpty() && os.idLike.split(QLatin1Char(' '), Qt::SkipEmptyParts).contains(family.like);
    return (release.ids.contains(os.id) || isKin)
           && (os.versionId == release.version || os.versionId.startsWith(release.version + QLatin1Char('.')));
}

/// A repository of the project's has names of its own.
void takeVendorNames(const Project &project, Platform &platform)
{
    const QMap<QString, QString> &names = project.packages.repository.packageNames;
    static const std::array<std::pair<const char *, Component>, 10> components{
        {{"postgresql", Component::Postgresql},
         {"patroni", Component::Patroni},
         {"etcd", Component::Etcd},
         {"pgbackrest", Component::PgBackRest},
         {"haproxy", Component::Haproxy},
         {"pgbouncer", Component::PgBouncer},
         {"postgresql_client", Component::PostgresClient},
         {"node_exporter", Component::NodeExporter},
         {"prometheus", Component::Prometheus},
         {"alertmanager", Component::Alertmanager}}};
    for (const auto &[name, component] : components) {
        if (const QString own = names.value(QLatin1String(name)); !own.isEmpty())
            platform.packages[component] = own.split(QLatin1Char(' '), Qt::SkipEmptyParts);
    }
    for (const QString &extension : project.postgres.extensions) {
        if (const QString own = names.value(extension); !own.isEmpty())
            platform.extensionPackages[extension] = own;
    }
}

Platform filled(const Project &project, const Family &family, const Release &release)
{
    Platform platform = family.platform;
    platform.release = release.version;
    platform.oldEtcd = release.oldEtcd;
    platform.ownVersions = release.ownVersions;
    platform.modules = release.modules;
    platform.packages.insert(release.packages);
    if (project.etcd.ownService)
        platform.etcdEnvironmentFile = QStringLiteral("/etc/%1.conf").arg(project.etcdService());
    platform.etcdUnit = project.etcdUnit();
    if (!release.timeService.isEmpty()) {
        platform.packages[Component::TimeSync] = QStringList{release.timeService};
        platform.timeUnit = release.timeService + QStringLiteral(".service");
    }
    platform.source = project.packages.source == PackageSource::Distribution && !family.hasOwnStack
                          ? PackageSource::Pgdg
                          : project.packages.source;
    platform.postgresVersion = project.postgres.version;
    if (platform.postgresVersion == 0 && platform.source == PackageSource::Pgdg)
        platform.postgresVersion = project.postgres.pgdgVersion;
    if (platform.postgresVersion == 0)
        platform.postgresVersion = release.postgresVersion;
    const QVersionNumber stableBlocks(2, 52, 1);
    platform.offersBlockIncremental =
        project.packages.folder.isEmpty()
        && (platform.source == PackageSource::Pgdg
            || (platform.source == PackageSource::Distribution
                && release.ownVersions.value(Component::PgBackRest, stableBlocks) >= stableBlocks));
    const QString version = QString::number(platform.postgresVersion);
    platform.binDir = project.packages.repository.binDir.isEmpty()
                          ? platform.binDir.replace(QLatin1String("%1"), version)
                          : project.packages.repository.binDir;
    platform.anyExtensionPackage.replace(QLatin1String("%1"), version);
    platform.tiedToServer.replace(QLatin1String("%1"), version);
    for (QStringList &names : platform.packages)
        names.replaceInStrings(QStringLiteral("%1"), version);
    if (project.packages.source == PackageSource::Custom)
        takeVendorNames(project, platform);
    for (const AdditionalRepository &repository : project.packages.additional) {
        for (const auto &[extension, package] : repository.extensions.asKeyValueRange())
            platform.extensionPackages[extension] = QString(package).replace(QLatin1String("$version"), version);
    }
    return platform;
}

} // namespace

QString Platform::packageOfExtension(const QString &extension) const
{
    const QString own = extensionPackages.value(extension);
    return own.isEmpty() ? familyPackageOf(extension, postgresVersion) : own;
}

QString Platform::packageOfLocale(const QString &locale) const
{
    return QString(localePackage)
        .replace(QLatin1String("%1"), locale.section(QLatin1Char('_'), 0, 0).section(QLatin1Char('.'), 0, 0));
}

Result<Platform> platformFor(const Project &project, const OsFacts &os)
{
    for (const Family *family : families()) {
        const auto release = std::find_if(family->releases.begin(), family->releases.end(),
                                          [&](const Release &row) { return isIt(*family, row, os); });
        if (release == family->releases.end())
            continue;
        Platform platform = filled(project, *family, *release);
        if (!platform.oldEtcd.isEmpty() && platform.source == PackageSource::Pgdg)
            return fail(
                refusal("package-signature",
                        PlatformText::tr("%1 does not ship the signing key of the PGDG repository").arg(os.prettyName),
                        PlatformText::tr("set packages.source to custom and configure that repository and its key, or "
                                         "use a newer operating system release")));
        if (platform.source != PackageSource::Distribution || !project.packages.folder.isEmpty())
            return platform;
        if (platform.postgresVersion != release->postgresVersion)
            return fail(refusal(
                "package-missing",
                PlatformText::tr("%1 ships PostgreSQL %3, not PostgreSQL %2")
                    .arg(os.prettyName)
                    .arg(platform.postgresVersion)
                    .arg(release->postgresVersion),
                PlatformText::tr(
                    "set packages.source to pgdg; for a new cluster, you can remove postgres.version instead")));
        const QString timescale = QStringLiteral("timescaledb");
        if (!release->hasTimescale && project.postgres.extensions.contains(timescale)
            && !platform.extensionPackages.contains(timescale))
            return fail(
                refusal("package-missing", PlatformText::tr("%1 does not ship TimescaleDB").arg(os.prettyName),
                        PlatformText::tr(
                            "use Debian 13 or Ubuntu 26.04, set packages.source to pgdg (or to custom, with a "
                            "repository that provides TimescaleDB), or remove timescaledb from postgres.extensions")));
        return platform;
    }
    return fail(refusal("unsupported-system",
                        os.prettyName.isEmpty() ? PlatformText::tr("this operating system is not supported")
                                                : PlatformText::tr("%1 is not supported").arg(os.prettyName),
                        PlatformText::tr("supported systems: %1").arg(supportedSystems())));
}

QString dataDirectoryFor(const Project &project, const OsFacts &os)
{
    if (project.isForeign())
        return project.patroni.foreign.dataDirectory;
    const ClusterPaths paths(project.cluster);
    if (!project.postgres.dataParent.isEmpty())
        return paths.dataDirectory(project.postgres.dataParent);
    Project anyVersion = project;
    anyVersion.packages.source = PackageSource::Custom;
    const Result<Platform> platform = platformFor(anyVersion, os);
    return platform ? paths.dataDirectory(platform->postgresHome) : QString();
}

QString supportedSystems()
{
    QStringList systems;
    for (const Family *family : families()) {
        QStringList versions;
        for (const Release &release : family->releases) {
            if (release.oldEtcd.isEmpty())
                versions << release.version;
        }
        systems << family->name + QLatin1Char(' ') + versions.join(QStringLiteral(", "));
    }
    return systems.join(QStringLiteral("; "));
}

std::vector<Platform> everyPlatform(const Project &project)
{
    std::vector<Platform> platforms;
    for (const Family *family : families()) {
        for (const Release &release : family->releases)
            platforms.push_back(filled(project, *family, release));
    }
    return platforms;
}

PlatformUnion allPlatforms(const Project &project)
{
    PlatformUnion all;
    for (Platform &platform : everyPlatform(project)) {
        // Requested only for the hosts that need them.
        for (const Component component :
             {Component::NodeExporter, Component::Prometheus, Component::Alertmanager, Component::Nftables,
              Component::PgBouncer, Component::PostgresClient, Component::Keepalived})
            platform.packages.remove(component);
        all.files << platform.etcdEnvironmentFile << packagedHaproxy().config << platform.createClusterConfig
                  << platform.pgdgFile << platform.repositoryFile << platform.repositoryKeyFile << platform.accessFiles;
        all.files << platform.additionalFile;
        for (const AdditionalRepository &repository : project.packages.additional) {
            all.files << platform.additionalKeyFile.arg(repository.name);
            for (const QString &extension : repository.extensions.keys())
                all.packages << platform.familyPackageOf(extension, platform.postgresVersion);
        }
        all.directories << platform.journalDirectory;
        if (!platform.backupLogDirectory.isEmpty())
            all.directories << platform.backupLogDirectory.arg(project.cluster);
        all.units << platform.etcdUnit << packagedHaproxy().unit << platform.timeUnit;
        all.postgresHomes << platform.postgresHome;
        all.etcdEnvironmentFiles << platform.etcdEnvironmentFile;
        for (const QStringList &packages : platform.packages)
            all.packages += packages;
        all.packages << platform.beforePgdg << platform.packageOfLocale(project.postgres.locale);
        for (const QString &extension : project.postgres.extensions)
            all.packages += platform.packageOfExtension(extension);
    }
    for (QStringList *list :
         {&all.files, &all.directories, &all.units, &all.packages, &all.postgresHomes, &all.etcdEnvironmentFiles}) {
        list->removeDuplicates();
        list->removeAll(QString());
    }
    return all;
}

} // namespace howdah
