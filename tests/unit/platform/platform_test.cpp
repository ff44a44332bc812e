#include "core/platform/platform.h"

#include <gmock/gmock.h>

namespace howdah::test::platform_test {
namespace {

using testing::HasSubstr;

OsFacts osOf(const char *id, const char *idLike, const char *version)
{
    return {id, idLike, version, {}, QStringLiteral("%1 %2").arg(id, version), {}};
}

/// One case a row of the families' tables, as os-release has it on that system.
struct Known {
    const char *id;
    const char *idLike;
    const char *version;
    int postgres;
    const char *binDir;
    const char *server;
    const char *postgis;
    const char *etcdFile;
    const char *timeUnit;
};

constexpr auto debianEtcd = "/etc/default/etcd", redHatEtcd = "/etc/etcd/etcd.conf";
constexpr auto timesyncd = "systemd-timesyncd.service", chronyd = "chronyd.service";

constexpr Known known[] = {
    {"debian", "", "12", 15, "/usr/lib/postgresql/15/bin", "postgresql-15", "postgresql-15-postgis-3", debianEtcd,
     timesyncd},
    {"debian", "", "13", 17, "/usr/lib/postgresql/17/bin", "postgresql-17", "postgresql-17-postgis-3", debianEtcd,
     timesyncd},
    {"ubuntu", "debian", "22.04", 14, "/usr/lib/postgresql/14/bin", "postgresql-14", "postgresql-14-postgis-3",
     debianEtcd, timesyncd},
    {"ubuntu", "debian", "24.04", 16, "/usr/lib/postgresql/16/bin", "postgresql-16", "postgresql-16-postgis-3",
     debianEtcd, timesyncd},
    {"ubuntu", "debian", "26.04", 18, "/usr/lib/postgresql/18/bin", "postgresql-18", "postgresql-18-postgis-3",
     debianEtcd, "chrony.service"},
    {"rhel", "fedora", "8.10", 17, "/usr/pgsql-17/bin", "postgresql17-server", "postgis3_17", redHatEtcd, chronyd},
    {"rhel", "centos fedora", "10.0", 17, "/usr/pgsql-17/bin", "postgresql17-server", "postgis3_17", redHatEtcd,
     chronyd},
    {"rocky", "rhel centos fedora", "9.6", 17, "/usr/pgsql-17/bin", "postgresql17-server", "postgis3_17", redHatEtcd,
     chronyd},
    {"almalinux", "rhel centos fedora", "9.8", 17, "/usr/pgsql-17/bin", "postgresql17-server", "postgis3_17",
     redHatEtcd, chronyd},
    {"ol", "fedora", "9.6", 17, "/usr/pgsql-17/bin", "postgresql17-server", "postgis3_17", redHatEtcd, chronyd},
    {"centos", "rhel fedora", "9", 17, "/usr/pgsql-17/bin", "postgresql17-server", "postgis3_17", redHatEtcd, chronyd},
    {"eurolinux", "rhel fedora centos", "9.5", 17, "/usr/pgsql-17/bin", "postgresql17-server", "postgis3_17",
     redHatEtcd, chronyd},
};

TEST(Platform, each_system_that_is_known)
{
    Project project;
    project.postgres.pgdgVersion = 0; // the version of the table
    for (const Known &one : known) {
        SCOPED_TRACE(std::string(one.id) + ' ' + one.version);
        const Result<Platform> platform = platformFor(project, osOf(one.id, one.idLike, one.version));
        ASSERT_TRUE(platform) << describe(platform.error()).toStdString();
        EXPECT_EQ(platform->postgresVersion, one.postgres);
        EXPECT_EQ(platform->binDir.toStdString(), one.binDir);
        EXPECT_EQ(platform->packagesOf(Component::Postgresql).first().toStdString(), one.server);
        EXPECT_EQ(platform->packageOfExtension("postgis").toStdString(), one.postgis);
        EXPECT_EQ(platform->etcdEnvironmentFile.toStdString(), one.etcdFile);
        EXPECT_EQ(platform->timeUnit.toStdString(), one.timeUnit);
        EXPECT_EQ(platform->packageOfExtension("hstore"), QString()) << "contrib comes with the server";
    }
}

TEST(Platform, others_are_refused_and_told_what_is_known)
{
    for (const auto &[id, idLike, version] :
         {std::tuple{"debian", "", "11"}, std::tuple{"ubuntu", "debian", "25.10"}, std::tuple{"fedora", "", "42"},
          std::tuple{"amzn", "fedora", "2023"}, std::tuple{"centos", "rhel fedora", "7"}, std::tuple{"", "", ""},
          std::tuple{"rocky", "rhel centos fedora", "90"}}) {
        const Result<Platform> platform = platformFor(Project(), osOf(id, idLike, version));
        ASSERT_FALSE(platform) << id << version;
        EXPECT_THAT(platform.error().hint.toStdString(), HasSubstr("Debian 12, 13; Ubuntu 24.04, 26.04; Red Hat"));
    }
}

TEST(Platform, a_system_without_a_stack_of_its_own_takes_that_of_pgdg)
{
    EXPECT_EQ(platformFor(Project(), osOf("rocky", "", "9.6"))->source, PackageSource::Pgdg);
    EXPECT_EQ(platformFor(Project(), osOf("debian", "", "13"))->source, PackageSource::Distribution);
    Project project;
    project.postgres.version = 16;
    EXPECT_EQ(platformFor(project, osOf("rocky", "", "9.6"))->binDir, QStringLiteral("/usr/pgsql-16/bin"));
    project.packages.source = PackageSource::Custom;
    EXPECT_EQ(platformFor(project, osOf("rocky", "", "9.6"))->source, PackageSource::Custom);
}

TEST(Platform, packages_of_extensions)
{
    const auto packageOn = [](const char *id, const char *version, const char *extension, int postgres = 0) {
        Project project;
        project.postgres.version = postgres;
        project.postgres.pgdgVersion = 17;
        return platformFor(project, osOf(id, "", version))->packageOfExtension(extension).toStdString();
    };
    EXPECT_EQ(packageOn("debian", "13", "pg_partman"), "postgresql-17-partman");
    EXPECT_EQ(packageOn("debian", "13", "vector"), "postgresql-17-pgvector");
    EXPECT_EQ(packageOn("debian", "13", "plpython3u"), "postgresql-plpython3-17");
    EXPECT_EQ(packageOn("debian", "13", "pg_stat_kcache"), "postgresql-17-pg-stat-kcache");
    EXPECT_EQ(packageOn("rocky", "9.6", "pg_partman"), "pg_partman_17");
    EXPECT_EQ(packageOn("rocky", "9.6", "vector"), "pgvector_17");
    EXPECT_EQ(packageOn("rocky", "9.6", "plpython3u"), "postgresql17-plpython3");
    EXPECT_EQ(packageOn("rocky", "9.6", "timescaledb"), "timescaledb_17");
    EXPECT_EQ(packageOn("rocky", "9.6", "pgaudit"), "pgaudit_17");
    EXPECT_EQ(packageOn("rocky", "9.6", "pgaudit", 15), "pgaudit17_15");
}

TEST(Platform, packages_of_locales)
{
    EXPECT_EQ(platformFor(Project(), osOf("debian", "", "13"))->packageOfLocale("de_DE.UTF-8"),
              QStringLiteral("locales"));
    EXPECT_EQ(platformFor(Project(), osOf("rocky", "", "9"))->packageOfLocale("de_DE.UTF-8"),
              QStringLiteral("glibc-langpack-de"));
}

TEST(Platform, the_version_of_the_project_or_of_the_distribution)
{
    Project project;
    const OsFacts bookworm{"debian", {}, "12", "bookworm", "Debian 12", "amd64"};
    EXPECT_EQ(platformFor(project, bookworm)->postgresVersion, 15);
    EXPECT_EQ(platformFor(project, bookworm)->binDir, QStringLiteral("/usr/lib/postgresql/15/bin"));
    project.postgres.version = 15;
    EXPECT_TRUE(platformFor(project, bookworm));
    project.postgres.version = 17;
    EXPECT_FALSE(platformFor(project, bookworm));
    project.packages.source = PackageSource::Pgdg;
    EXPECT_EQ(platformFor(project, bookworm)->packagesOf(Component::Postgresql),
              (QStringList{"postgresql-17", "postgresql-client-17"}));
}

TEST(Platform, the_union_holds_every_row)
{
    Project project;
    project.postgres.extensions = QStringList{"postgis", "hstore"};
    const PlatformUnion all = allPlatforms(project);
    for (const char *package : {"postgresql-15", "postgresql-17", "postgresql-15-postgis-3", "postgresql-17-postgis-3",
                                "etcd-server", "haproxy", "pgbackrest", "xfsprogs", "e2fsprogs"})
        EXPECT_TRUE(all.packages.contains(package)) << package;
    EXPECT_FALSE(all.packages.contains(QString()));
    EXPECT_EQ(all.units.count("etcd.service"), 1);
}

} // namespace
} // namespace howdah::test::platform_test
