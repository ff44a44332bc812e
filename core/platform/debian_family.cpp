#include "core/platform/family.h"

#include "core/project/contrib_extensions.h"

namespace howdah {

namespace {

/// What breaks the rule, from the package lists of Debian and apt.postgresql.org. %1 = the version.
const QMap<QString, QString> &debNames()
{
    const auto postgis = QStringLiteral("postgresql-%1-postgis-3");
    const auto perl = QStringLiteral("postgresql-plperl-%1");
    const auto python = QStringLiteral("postgresql-plpython3-%1");
    const auto tcl = QStringLiteral("postgresql-pltcl-%1");
    static const QMap<QString, QString> names{
        {QStringLiteral("address_standardizer"), postgis},
        {QStringLiteral("address_standardizer_data_us"), postgis},
        {QStringLiteral("hstore_plperl"), perl},
        {QStringLiteral("hstore_plperlu"), perl},
        {QStringLiteral("hstore_plpython3u"), python},
        {QStringLiteral("jsonb_plperl"), perl},
        {QStringLiteral("jsonb_plperlu"), perl},
        {QStringLiteral("jsonb_plpython3u"), python},
        {QStringLiteral("ltree_plpython3u"), python},
        {QStringLiteral("pg_cron"), QStringLiteral("postgresql-%1-cron")},
        {QStringLiteral("pg_dirtyread"), QStringLiteral("postgresql-%1-dirtyread")},
        {QStringLiteral("pg_partman"), QStringLiteral("postgresql-%1-partman")},
        {QStringLiteral("pg_rational"), QStringLiteral("postgresql-%1-rational")},
        {QStringLiteral("pg_repack"), QStringLiteral("postgresql-%1-repack")},
        {QStringLiteral("pg_similarity"), QStringLiteral("postgresql-%1-similarity")},
        {QStringLiteral("pg_sphere"), QStringLiteral("postgresql-%1-pgsphere")},
        {QStringLiteral("pg_squeeze"), QStringLiteral("postgresql-%1-squeeze")},
        {QStringLiteral("pgq"), QStringLiteral("postgresql-%1-pgq3")},
        {QStringLiteral("pldbgapi"), QStringLiteral("postgresql-%1-pldebugger")},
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
        {QStringLiteral("vector"), QStringLiteral("postgresql-%1-pgvector")},
    };
    return names;
}

QString debOf(const QString &extension, int postgresVersion)
{
    if (isContribExtension(extension))
        return {};
    if (const QString name = debNames().value(extension); !name.isEmpty())
        return name.arg(postgresVersion);
    return QStringLiteral("postgresql-%1-%2")
        .arg(postgresVersion)
        .arg(QString(extension).replace(QLatin1Char('_'), QLatin1Char('-')));
}

/// Both have the same tools, paths and names of packages.
Platform debianAndUbuntu()
{
    Platform common;
    common.binDir = QStringLiteral("/usr/lib/postgresql/%1/bin");
    common.postgresHome = QStringLiteral("/var/lib/postgresql");
    common.etcdEnvironmentFile = QStringLiteral("/etc/default/etcd");
    common.haproxySocket = QStringLiteral("/run/haproxy/admin.sock");
    common.haproxyLog = QStringLiteral("/dev/log local0");
    common.timeUnit = QStringLiteral("systemd-timesyncd.service");
    common.createClusterConfig = QStringLiteral("/etc/postgresql-common/createcluster.conf");
    common.localePackage = QStringLiteral("locales");
    common.generatesLocales = true;
    common.repositoryFile = QStringLiteral("/etc/apt/sources.list.d/howdah.sources");
    common.accessFiles =
        QStringList{QStringLiteral("/etc/apt/apt.conf.d/95howdah"), QStringLiteral("/etc/apt/auth.conf.d/howdah.conf")};
    common.repositoryKeyFile = QStringLiteral("/etc/apt/keyrings/howdah.asc");
    common.additionalFile = QStringLiteral("/etc/apt/sources.list.d/howdah-additional.sources");
    common.additionalKeyFile = QStringLiteral("/etc/apt/keyrings/howdah-%1.asc");
    common.pgdgFile = QStringLiteral("/etc/apt/sources.list.d/pgdg.sources");
    common.beforePgdg = QStringList{QStringLiteral("postgresql-common"), QStringLiteral("ca-certificates")};
    common.packages = {
        {Component::Postgresql, {QStringLiteral("postgresql-%1"), QStringLiteral("postgresql-client-%1")}},
        // Patroni's package is content with the module of any other store.
        {Component::Patroni, {QStringLiteral("patroni"), QStringLiteral("python3-etcd")}},
        {Component::Etcd, {QStringLiteral("etcd-server"), QStringLiteral("etcd-client")}},
        {Component::PgBackRest, {QStringLiteral("pgbackrest")}},
        {Component::Haproxy, {QStringLiteral("haproxy")}},
        {Component::TimeSync, {QStringLiteral("systemd-timesyncd")}},
        {Component::Xfs, {QStringLiteral("xfsprogs")}},
        {Component::Ext4, {QStringLiteral("e2fsprogs")}},
        {Component::NodeExporter, {QStringLiteral("prometheus-node-exporter")}},
        {Component::Prometheus, {QStringLiteral("prometheus")}},
        {Component::Alertmanager, {QStringLiteral("prometheus-alertmanager")}},
        {Component::Nftables, {QStringLiteral("nftables")}},
        {Component::PgBouncer, {QStringLiteral("pgbouncer")}},
        {Component::PostgresClient, {QStringLiteral("postgresql-client-%1")}},
        {Component::Keepalived, {QStringLiteral("keepalived")}},
    };
    common.pgbouncerProgram = QStringLiteral("/usr/sbin/pgbouncer");
    common.monitoring = {.nodeExporter = QStringLiteral("/usr/bin/prometheus-node-exporter"),
                         .prometheus = QStringLiteral("/usr/bin/prometheus"),
                         .promtool = QStringLiteral("/usr/bin/promtool"),
                         .alertmanager = QStringLiteral("/usr/bin/prometheus-alertmanager"),
                         .amtool = QStringLiteral("/usr/bin/amtool"),
                         .user = QStringLiteral("prometheus"),
                         .home = QStringLiteral("/var/lib/prometheus"),
                         .requiresSystemAccount = true,
                         .honorsOwnerOverride = true};
    common.listsAllCandidates = true;
    common.anyExtensionPackage = QStringLiteral("postgresql-%1-*");
    common.tiedToServer = QStringLiteral("postgresql-pl*-%1");
    common.familyPackageOf = debOf;
    return common;
}

QMap<Component, QVersionNumber> releaseVersions(const QVersionNumber &patroni, const QVersionNumber &pgbackrest,
                                                const QVersionNumber &pgbouncer)
{
    return {{Component::Patroni, patroni}, {Component::PgBackRest, pgbackrest}, {Component::PgBouncer, pgbouncer}};
}

} // namespace

// Measured on the distribution's own package lists.
const Family &debian()
{
    static const QStringList ids{QStringLiteral("debian")};
    static const Family family{
        .name = QStringLiteral("Debian"),
        .like = {},
        .hasOwnStack = true,
        .platform = debianAndUbuntu(),
        .releases = {{.ids = ids,
                      .version = QStringLiteral("12"),
                      .postgresVersion = 15,
                      .hasTimescale = false,
                      .ownVersions = releaseVersions({3, 0, 2}, {2, 45}, {1, 18})},
                     {.ids = ids,
                      .version = QStringLiteral("13"),
                      .postgresVersion = 17,
                      .ownVersions = releaseVersions({4, 0, 7}, {2, 55, 1}, {1, 24, 1})}},
    };
    return family;
}

// From packages.ubuntu.com. Its etcd 3.3 serves what Patroni asks for under another path only.
const Family &ubuntu()
{
    static const QStringList ids{QStringLiteral("ubuntu")};
    static const Family family{
        .name = QStringLiteral("Ubuntu"),
        .like = {},
        .hasOwnStack = true,
        .platform = debianAndUbuntu(),
        .releases = {{.ids = ids,
                      .version = QStringLiteral("22.04"),
                      .postgresVersion = 14,
                      .hasTimescale = false,
                      .oldEtcd = QStringLiteral("3.3"),
                      .ownVersions = releaseVersions({2, 1, 3}, {2, 37}, {1, 16})},
                     {.ids = ids,
                      .version = QStringLiteral("24.04"),
                      .postgresVersion = 16,
                      .hasTimescale = false,
                      .ownVersions = releaseVersions({3, 2, 2}, {2, 50}, {1, 22})},
                     {.ids = ids,
                      .version = QStringLiteral("26.04"),
                      .postgresVersion = 18,
                      .timeService = QStringLiteral("chrony")}},
    };
    return family;
}

} // namespace howdah
