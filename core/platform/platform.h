#pragma once

#include "core/base/result.h"
#include "core/facts/facts.h"
#include "core/project/services.h"

#include <QVersionNumber>

#include <vector>

namespace howdah {

/// The programs of the monitoring packages, as absolute paths.
struct MonitoringPrograms {
    QString nodeExporter;
    QString prometheus;
    QString promtool;
    QString alertmanager;
    QString amtool;
    QString user;                       ///< the packages create it, with a group of the same name
    QString home;                       ///< the packages give this directory to the user
    bool requiresSystemAccount = false; ///< the packages cannot be configured if the user exists as a regular account
    bool honorsOwnerOverride = false;   ///< the package manager can be told to keep the owner of a directory
};

/// Does the system offer PostgreSQL as a module? One that is on hides the packages of every other source.
enum class Modules { None, Off, On };

/// What the recipes must know of a host's operating system. No recipe asks which system it is: it reads a field, and an empty one means that
/// there is no such thing here. A family fills it (family.h), one file each.
struct Platform {
    QString release;         ///< as the addresses of repositories have it: "13", "24.04", "9"
    int postgresVersion = 0; ///< major version that will run
    /// Where the packages come from. Not always what the project says: some systems have none of their own that make a cluster.
    PackageSource source = PackageSource::Distribution;
    QString binDir;              ///< of PostgreSQL
    QString postgresHome;        ///< home of the OS user postgres
    QString etcdEnvironmentFile; ///< read by etcd's own unit
    QString oldEtcd;             ///< version of the etcd that the system offers, where Patroni cannot use it
    bool collectsLogs = false;   ///< its initdb has PostgreSQL log to files, and not to the journal
    QString journalDirectory;    ///< makes the systemd journal persistent; "" = it is persistent by default
    QString backupLogDirectory;  ///< of pgBackRest, %1 = the cluster; "" = on the data disk
    QString etcdUnit;
    QString haproxySocket; ///< for the statistics of the package's instance; its directory exists
    QString haproxyLog;    ///< arguments of that instance's log directive
    /// An upgraded package restarts its service, and Howdah cannot prevent it.
    bool packagesRestartServices = false;
    QString timeUnit;
    QString
        createClusterConfig; ///< file that keeps the packages from making a cluster of their own; "" = they make none
    QString localePackage;   ///< %1 = the language of a locale
    bool generatesLocales = false;
    QString repositoryFile;    ///< where a repository of the project's is described
    QString repositoryKeyFile; ///< and its key
    QStringList accessFiles; ///< and how its servers are reached, where that stands elsewhere: by which proxy, as whom
    QString additionalFile;  ///< describes all additional repositories
    QString additionalKeyFile; ///< %1 = the name of one
    QString pgdgFile;          ///< where PostgreSQL's own source is
    QStringList beforePgdg;    ///< packages without which PostgreSQL's own source cannot be read
    Modules modules = Modules::None;
    /// Extensions whose packages need libraries of a repository that is there and off.
    QStringList needDeveloperLibraries;

    QMap<Component, QStringList> packages;
    QString anyExtensionPackage;              ///< what the packages of this server's extensions are called, with one *
    QString tiedToServer;                     ///< likewise those that only go with the very version of the server
    QMap<QString, QString> extensionPackages; ///< extension → package, where the vendor has names of its own
    QString (*familyPackageOf)(const QString &extension, int postgresVersion) = nullptr;
    /// The package source is known to offer pgBackRest 2.52.1 or later, whose block incremental backups are stable.
    bool offersBlockIncremental = false;
    MonitoringPrograms monitoring;
    /// HostFacts::candidates has every offered package that was asked for, not only upgrades, and package files have their names.
    bool listsAllCandidates = false;
    QString pgbouncerProgram;                    ///< absolute path
    QMap<Component, QVersionNumber> ownVersions; ///< of the release's own packages, as far as they are known
    qint64 memoryForPackages = 0; ///< bytes; with less, the package manager may be killed. 0 = no special need

    [[nodiscard]] QStringList packagesOf(Component component) const { return packages.value(component); }
    [[nodiscard]] QStringList packagesOf(const ClusterService &service) const
    {
        return service.package ? packagesOf(*service.package) : QStringList();
    }
    [[nodiscard]] QString packageOfExtension(const QString &extension) const; ///< "" = part of the server or of contrib
    [[nodiscard]] QString packageOfLocale(const QString &locale) const;
};

/// Blocked when the OS is not supported, naming what is.
[[nodiscard]] Result<Platform> platformFor(const Project &project, const OsFacts &os);

/// Where a member has or will have its data, even if that is not mounted; "" = the OS is not supported.
[[nodiscard]] QString dataDirectoryFor(const Project &project, const OsFacts &os);

/// "Debian 12, 13; Ubuntu 24.04, …": without releases that need a custom package source.
[[nodiscard]] QString supportedSystems();

/// One for each supported release.
[[nodiscard]] std::vector<Platform> everyPlatform(const Project &project);

/// Paths, units and packages of every family, for the fact request: what a host is, is known only afterwards.
struct PlatformUnion {
    QStringList files;
    QStringList directories;
    QStringList units;
    QStringList packages;
    QStringList postgresHomes;
    QStringList etcdEnvironmentFiles;
};
[[nodiscard]] PlatformUnion allPlatforms(const Project &project);

} // namespace howdah
