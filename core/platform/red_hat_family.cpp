#include "core/platform/family.h"

#include "core/project/contrib_extensions.h"

#include <QMap>

namespace howdah {

namespace {

/// What breaks the rule, from the spec files of PGDG. %1 = the version.
const QMap<QString, QString> &rpmNames()
{
    // Each release of PostGIS has a name of its own, and all provide this one.
    const auto postgis = QStringLiteral("postgis3_%1");
    const auto perl = QStringLiteral("postgresql%1-plperl");
    const auto python = QStringLiteral("postgresql%1-plpython3");
    const auto tcl = QStringLiteral("postgresql%1-pltcl");
    static const QMap<QString, QString> names{
        {QStringLiteral("address_standardizer"), postgis},
        {QStringLiteral("address_standardizer_data_us"), postgis},
        {QStringLiteral("emaj"), QStringLiteral("e-maj_%1")},
        {QStringLiteral("hstore_plperl"), perl},
        {QStringLiteral("hstore_plperlu"), perl},
        {QStringLiteral("hstore_plpython3u"), python},
        {QStringLiteral("jsonb_plperl"), perl},
        {QStringLiteral("jsonb_plperlu"), perl},
        {QStringLiteral("jsonb_plpython3u"), python},
        {QStringLiteral("ltree_plpython3u"), python},
        {QStringLiteral("pldbgapi"), QStringLiteral("pldebugger_%1")},
        {QStringLiteral("plperl"), perl},
        {QStringLiteral("plperlu"), perl},
        {QStringLiteral("plpython3u"), python},
        {QStringLiteral("pltcl"), tcl},
        {QStringLiteral("pltclu"), tcl},
        {QStringLiteral("postgis"), postgis},
        {QStringLiteral("postgis_raster"), postgis},
        {QStringLiteral("postgis_sfcgal"), postgis},
        {QStringLiteral("postgis_tiger_geocoder"), postgis},
        {QStringLiteral("postgis_topology"), postgis},
        {QStringLiteral("unit"), QStringLiteral("postgresql-unit_%1")},
        {QStringLiteral("vector"), QStringLiteral("pgvector_%1")},
    };
    return names;
}

QString rpmOf(const QString &extension, int postgresVersion)
{
    if (isContribExtension(extension))
        return {};
    // Before 16 the extension's own version stands in the name, and that is newer by two.
    if (extension == QLatin1String("pgaudit") && postgresVersion < 16)
        return QStringLiteral("pgaudit%1_%2").arg(postgresVersion + 2).arg(postgresVersion);
    return rpmNames().value(extension, extension + QStringLiteral("_%1")).arg(postgresVersion);
}

Platform everyRelease()
{
    Platform common;
    common.binDir = QStringLiteral("/usr/pgsql-%1/bin");
    common.postgresHome = QStringLiteral("/var/lib/pgsql");
    common.etcdEnvironmentFile = QStringLiteral("/etc/etcd/etcd.conf");
    common.collectsLogs = true;
    common.journalDirectory = QStringLiteral("/var/log/journal");
    // SELinux lets logrotate rotate only files that are labeled as logs.
    common.backupLogDirectory = QStringLiteral("/var/log/pgbackrest_%1");
    // With PGDG's package, SELinux denies root a socket in /var/lib/haproxy, and the chroot has no /dev/log.
    common.haproxySocket = QStringLiteral("/run/haproxy.sock");
    common.haproxyLog = QStringLiteral("stdout format short local0");
    common.packagesRestartServices = true;
    // dnf needs more than 500 MB to read EPEL's metadata. A host with 2 GiB reports less, because of the crash kernel.
    common.memoryForPackages = 1536LL * 1024 * 1024;
    common.timeUnit = QStringLiteral("chronyd.service");
    common.localePackage = QStringLiteral("glibc-langpack-%1");
    common.repositoryFile = QStringLiteral("/etc/yum.repos.d/howdah.repo");
    common.repositoryKeyFile = QStringLiteral("/etc/pki/rpm-gpg/howdah.asc");
    common.additionalFile = QStringLiteral("/etc/yum.repos.d/howdah-additional.repo");
    common.additionalKeyFile = QStringLiteral("/etc/pki/rpm-gpg/howdah-%1.asc");
    common.pgdgFile = QStringLiteral("/etc/yum.repos.d/howdah-pgdg.repo");
    common.needDeveloperLibraries = QStringList{QStringLiteral("postgis")};
    common.packages = {
        {Component::Postgresql,
         {QStringLiteral("postgresql%1-server"), QStringLiteral("postgresql%1"),
          QStringLiteral("postgresql%1-contrib")}},
        {Component::Patroni, {QStringLiteral("patroni"), QStringLiteral("patroni-etcd")}},
        {Component::Etcd, {QStringLiteral("etcd")}},
        {Component::PgBackRest, {QStringLiteral("pgbackrest")}},
        {Component::Haproxy, {QStringLiteral("haproxy")}},
        {Component::TimeSync, {QStringLiteral("chrony")}},
        {Component::Xfs, {QStringLiteral("xfsprogs")}},
        {Component::Ext4, {QStringLiteral("e2fsprogs")}},
        // These three are EPEL's.
        {Component::NodeExporter, {QStringLiteral("node-exporter")}},
        {Component::Prometheus, {QStringLiteral("golang-github-prometheus")}},
        {Component::Alertmanager, {QStringLiteral("golang-github-prometheus-alertmanager")}},
        {Component::Nftables, {QStringLiteral("nftables")}},
        {Component::PgBouncer, {QStringLiteral("pgbouncer")}},
        {Component::PostgresClient, {QStringLiteral("postgresql%1")}},
        {Component::Keepalived, {QStringLiteral("keepalived")}},
    };
    common.pgbouncerProgram = QStringLiteral("/usr/bin/pgbouncer");
    common.monitoring = {.nodeExporter = QStringLiteral("/usr/bin/node_exporter"),
                         .prometheus = QStringLiteral("/usr/bin/prometheus"),
                         .promtool = QStringLiteral("/usr/bin/promtool"),
                         .alertmanager = QStringLiteral("/usr/bin/alertmanager"),
                         .amtool = QStringLiteral("/usr/bin/amtool"),
                         .user = QStringLiteral("prometheus"),
                         .home = QStringLiteral("/var/lib/prometheus")};
    common.anyExtensionPackage = QStringLiteral("*_%1");
    common.tiedToServer = QStringLiteral("postgresql%1-*");
    common.familyPackageOf = rpmOf;
    return common;
}

} // namespace

// VERSION_ID carries the minor release everywhere but on Stream. What is not listed and calls itself like RHEL has its packages, too.
const Family &redHat()
{
    static const QStringList ids{QStringLiteral("rhel"), QStringLiteral("rocky"), QStringLiteral("almalinux"),
                                 QStringLiteral("ol"), QStringLiteral("centos")};
    static const Family family{
        .name = QStringLiteral("Red Hat Enterprise Linux (Rocky Linux, AlmaLinux, Oracle Linux, CentOS Stream)"),
        .like = QStringLiteral("rhel"),
        .hasOwnStack = false,
        .platform = everyRelease(),
        .releases = {{.ids = ids,
                      .version = QStringLiteral("8"),
                      .postgresVersion = 17,
                      .modules = Modules::On,
                      .packages = {{Component::NodeExporter,
                                    {QStringLiteral("golang-github-prometheus-node-exporter")}}}},
                     {.ids = ids, .version = QStringLiteral("9"), .postgresVersion = 17, .modules = Modules::Off},
                     {.ids = ids,
                      .version = QStringLiteral("10"),
                      .postgresVersion = 17,
                      .packages = {{Component::Prometheus, {}}, {Component::Alertmanager, {}}}}},
    };
    return family;
}

} // namespace howdah
