// Versions of the programs, and hosts with another operating system release.

#include "core/facts/member/requirements.h"
#include "core/platform/platform.h"
#include "core/project/cluster_paths.h"
#include "tests/support/local_script.h"
#include "tests/unit/plan/plan_text.h"
#include "tests/unit/plan/scenarios.h"

#include <gmock/gmock.h>

#include <QTemporaryDir>

namespace howdah::test::required_versions_test {
namespace {

using testing::HasSubstr;

std::string codesOf(const Simulation &hosts)
{
    QStringList codes;
    for (const Error &error : hosts.plan().blocked)
        codes << error.code;
    return codes.join(' ').toStdString();
}

/// A running cluster on Debian 12, and a new host with Debian 13.
Simulation joinedByNewRelease()
{
    Project project = plainProject();
    project.postgres.version = 15;
    project.packages.source = PackageSource::Pgdg;
    Simulation hosts = converged(project, Release::Debian12);
    for (HostFacts &facts : hosts.facts)
        facts.libc = "glibc 2.36";
    hosts.project.hosts.push_back(planHost("pg4", "10.0.0.44", {Role::Postgres}));
    hosts.facts["pg4"] = bareHost(hosts.project.hosts.back());
    hosts.facts["pg4"].libc = "glibc 2.41";
    return hosts;
}

TEST(RequiredVersions, AreKnownOnABareHostWithoutPackageLists)
{
    Simulation hosts(fullProject(), Release::Ubuntu2404);
    hosts.project.postgres.extensions.clear();
    hosts.project.postgres.databases.clear();
    EXPECT_EQ(codesOf(hosts), "");
    hosts.project.patroni.quorumCommit = QuorumCommit::On;
    hosts.project.backup.s3.bucket = "backups.example";
    EXPECT_EQ(codesOf(hosts), "version-too-old version-too-old");
    for (HostFacts &facts : hosts.facts)
        facts.candidates = {{"patroni", "4.1.5-1.pgdg24.04+1"}, {"pgbackrest", "2.60.0-1.pgdg24.04+1"}};
    EXPECT_EQ(codesOf(hosts), "") << "the hosts have a source of their own";
}

TEST(RequiredVersions, AreCheckedOnEveryHostBeforeAnythingIsFormattedOrInitialized)
{
    Simulation hosts(fullProject(), Release::Rocky9);
    hosts.project.patroni.quorumCommit = QuorumCommit::On;
    const Plan plan = hosts.plan();
    for (const char *step : {"pg1/disks", "pg1/etcd", "pg1/patroni"})
        EXPECT_TRUE(waitsFor(plan, step, "pg3/versions")) << step;
    const QTemporaryDir programs;
    const auto statusWith = [&](const QByteArray &version) {
        writeProgram(programs.path(), "patroni", "echo patroni " + version + '\n');
        return runHere(plan.find("pg3/versions")->changes.front().commands.front(), {}, programs.path()).status;
    };
    EXPECT_EQ(statusWith("3.2.2"), 1);
    EXPECT_EQ(statusWith("4.0.6"), 0);
    EXPECT_EQ(statusWith("10.1"), 0);
}

TEST(RequiredVersions, PostgreSQL19NeedsNewPrograms)
{
    Simulation hosts(fullProject(), Release::Rocky9);
    hosts.project.postgres.version = 19;
    hosts.facts["pg2"].installed = {{"patroni", "4.1.4-1PGDG"}, {"pgbackrest", "2.59.1-1PGDG"}};
    EXPECT_EQ(codesOf(hosts), "version-too-old version-too-old");
    hosts.facts["pg2"].installed = {{"patroni", "4.1.5-1PGDG"}, {"pgbackrest", "2.60.0-1PGDG"}};
    EXPECT_EQ(codesOf(hosts), "");
}

TEST(RequiredVersions, TheDefaultIsTheNewestPostgreSQLOfPgdg)
{
    const auto versionOn = [](const Project &project, Release release) {
        return platformFor(project, bareHost({}, release).os).value_or(Platform()).postgresVersion;
    };
    Project project = newProject();
    EXPECT_EQ(versionOn(project, Release::Rocky9), 18);
    EXPECT_EQ(versionOn(project, Release::Ubuntu2404), 16);
    project.packages.source = PackageSource::Pgdg;
    EXPECT_EQ(versionOn(project, Release::Ubuntu2404), 18);
    project.postgres.pgdgVersion = 0;
    EXPECT_EQ(versionOn(project, Release::Rocky9), 17);
    project.postgres.version = 15;
    EXPECT_EQ(versionOn(project, Release::Ubuntu2404), 15);
}

TEST(RequiredVersions, ChecksumsCanBeTurnedOffInPostgreSQL18)
{
    Project project = plainProject();
    project.postgres.dataChecksums = false;
    for (const int version : {17, 18}) {
        project.postgres.version = version;
        const HostFacts member = converged(project, Release::Rocky9).facts["pg1"];
        EXPECT_EQ(contentIn(member, ClusterPaths("prod").patroniConfig()).contains("no-data-checksums"), version == 18);
    }
}

TEST(NewRelease, IsRefusedIfAnyDatabaseSortsWithTheCLibrary)
{
    Simulation hosts = joinedByNewRelease();
    hosts.facts["pg1"].member = MemberFacts{{{"collation", "C.UTF-8", {}, "database shop", "yes"}}, true};
    EXPECT_EQ(codesOf(hosts), "");
    EXPECT_THAT(hosts.plan().notes(),
                testing::Contains(testing::Field(
                    &Note::hint, testing::Truly([](const QString &hint) { return hint.contains("pg_amcheck"); }))));
    hosts.facts["pg1"].member = MemberFacts{{{"collation", "sv_SE.utf8", {}, "database shop", "glibc 2.36"}}, true};
    ASSERT_EQ(codesOf(hosts), "version-mismatch");
    EXPECT_THAT(hosts.plan().blocked.front().hint.toStdString(), HasSubstr("howdahctl migrate"));
}

TEST(NewRelease, IsRefusedIfOneSideHasTheEarlierCUtf8)
{
    Simulation hosts = joinedByNewRelease();
    hosts.facts["pg1"].libc = "glibc 2.28";
    EXPECT_EQ(codesOf(hosts), "version-mismatch");
}

TEST(NewRelease, IsRefusedIfPatroniOrEtcdIsTooFarAhead)
{
    Simulation hosts = joinedByNewRelease();
    hosts.facts["pg4"].installed = {{"patroni", "4.0.7-3"}, {"etcd-server", "3.6.4-1"}};
    hosts.facts["pg2"].patroni->insert("patroni", QJsonObject{{"version", "3.1.0"}});
    EXPECT_EQ(codesOf(hosts), "");
    hosts.facts["pg2"].patroni->insert("patroni", QJsonObject{{"version", "3.0.2"}});
    EXPECT_EQ(codesOf(hosts), "version-mismatch");
    hosts.facts["pg2"].installed["etcd-server"] = "3.4.23-4";
    hosts.project.hosts.back().roles.insert(Role::Etcd);
    EXPECT_EQ(codesOf(hosts), "version-mismatch version-mismatch");
}

TEST(NewRelease, GetsNoDataIfItsIcuDiffers)
{
    const QTemporaryDir bin;
    writeProgram(bin.path(), "id", "exit 1\n");
    writeProgram(bin.path(), "ldd", "echo ' libicui18n.so.76 => /lib/libicui18n.so.76'\n");
    const auto verify = [&](const char *leaders) {
        const Command command = verifyRequirements({{"icu", "ICU", {}, "database shop", leaders}}, bin.path());
        return runHere(command, command.input(), bin.path());
    };
    EXPECT_EQ(verify("ICU 76").status, 0);
    EXPECT_EQ(verify("ICU 72").status, 1);
    EXPECT_EQ(verify("ICU 72").err, "howdah-error collation-differs ICU 76 => ICU 72 (database shop)\n");
}

} // namespace
} // namespace howdah::test::required_versions_test
