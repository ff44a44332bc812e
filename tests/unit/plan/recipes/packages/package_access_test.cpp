// How hosts get at packages that are not just there: a repository with a login, a proxy, a folder of the DBA's computer.

#include "core/plan/package_folder.h"
#include "core/plan/recipes/packages/package_sources.h"
#include "core/project/required_secrets.h"
#include "tests/unit/plan/plan_fixture.h"

#include <gmock/gmock.h>

#include <QFile>
#include <QTemporaryDir>

namespace howdah::test::package_access_test {
namespace {

using testing::HasSubstr;

/// path, mode and text of each file, a blank line between them
std::string filesFor(const Project &project, Release release)
{
    const HostFacts facts = bareHost(project.hosts.front(), release);
    PlanInputs inputs;
    inputs.secrets.insert(QLatin1String(secret_name::packages), Secret(QByteArray("s3cret")));
    std::string text;
    for (const ManagedFile &file : packageSources(project, inputs, *platformFor(project, facts.os), facts))
        text += file.path.toStdString() + ' ' + QString::number(file.mode, 8).toStdString() + '\n'
                + file.content.reveal().toStdString() + '\n';
    return text;
}

Project withRepository(const char *definition)
{
    Project project = plainProject();
    project.packages.source = PackageSource::Custom;
    project.packages.repository.definition = definition;
    project.packages.repository.user = "dba";
    project.packages.proxy = "http://proxy.example.net:3128";
    return project;
}

} // namespace

TEST(PackageAccess, AptHasFilesOfItsOwnForTheServersOfTheSource)
{
    const std::string files = filesFor(
        withRepository("Types: deb\nURIs: https://packages.example.com/pg\nSuites: trixie\nComponents: main\n"),
        Release::Debian13);
    EXPECT_THAT(files, HasSubstr("/etc/apt/apt.conf.d/95howdah 644\n"
                                 "Acquire::http::Proxy::packages.example.com \"http://proxy.example.net:3128\";\n"
                                 "Acquire::https::Proxy::packages.example.com \"http://proxy.example.net:3128\";\n"));
    EXPECT_THAT(
        files,
        HasSubstr("/etc/apt/auth.conf.d/howdah.conf 600\nmachine packages.example.com login dba password s3cret\n"));
    EXPECT_THAT(files, HasSubstr("/etc/apt/sources.list.d/howdah.sources 644\nTypes: deb\n"));
}

TEST(PackageAccess, AnAdditionalRepositoryHasItsOwnKeyAndNamesItsPackages)
{
    Project project = plainProject();
    project.packages.source = PackageSource::Pgdg;
    project.packages.additional = {{"vendor",
                                    "Types: deb\nURIs: https://packages.example.com/ts\nSuites: trixie\n",
                                    "-----BEGIN PGP PUBLIC KEY BLOCK-----",
                                    {{"timescaledb", "timescaledb-2-postgresql-$version"}}}};
    const HostFacts facts = bareHost(project.hosts.front(), Release::Debian13);
    const Platform platform = platformFor(project, facts.os).value();
    const std::string key = platform.additionalKeyFile.arg("vendor").toStdString();
    const std::string files = filesFor(project, Release::Debian13);
    EXPECT_THAT(files, HasSubstr("Signed-By: " + key + "\nURIs: https://packages.example.com/ts\n"));
    EXPECT_THAT(files, HasSubstr(key + " 644\n-----BEGIN PGP"));
    EXPECT_THAT(files, HasSubstr("-pgdg\n"));
    EXPECT_EQ(platform.packageOfExtension("timescaledb"), "timescaledb-2-postgresql-18");

    project.packages.additional.front().definition = "[ts]\nbaseurl=https://packages.example.com/ts\n";
    EXPECT_THAT(filesFor(project, Release::Rocky9), HasSubstr("[ts]\ngpgkey=file:///"));
}

TEST(PackageAccess, DnfReadsItInEachSection)
{
    EXPECT_EQ(
        filesFor(
            withRepository(
                "[one]\nbaseurl=https://packages.example.com/1\n\n[two]\nbaseurl=https://packages.example.com/2\n"),
            Release::Rocky9),
        "/etc/yum.repos.d/howdah.repo 600\n"
        "[one]\nproxy=http://proxy.example.net:3128\nusername=dba\npassword=s3cret\nbaseurl=https://"
        "packages.example.com/1\n\n"
        "[two]\nproxy=http://proxy.example.net:3128\nusername=dba\npassword=s3cret\nbaseurl=https://"
        "packages.example.com/2\n\n");
}

TEST(PackageAccess, WithoutAnyOfItTheDefinitionIsLaidDownAsItStands)
{
    Project project = withRepository("[one]\nbaseurl=https://packages.example.com/1\n");
    project.packages.proxy.clear();
    project.packages.repository.user.clear();
    EXPECT_EQ(filesFor(project, Release::Rocky9),
              "/etc/yum.repos.d/howdah.repo 644\n[one]\nbaseurl=https://packages.example.com/1\n\n");
}

class PackageFolder : public testing::Test {
protected:
    void has(const char *name, const QByteArray &content = "x")
    {
        const QString path = folder_.filePath(name);
        ASSERT_TRUE(QDir().mkpath(path.section('/', 0, -2)));
        QFile file(path);
        ASSERT_TRUE(file.open(QIODevice::WriteOnly));
        file.write(content);
    }
    QTemporaryDir folder_;
};

TEST_F(PackageFolder, SaysWhatItLacks)
{
    EXPECT_THAT(readPackageFolder(folder_.path() + "/absent").error().what.toStdString(),
                HasSubstr("contains no packages"));
    has("readme.txt");
    EXPECT_THAT(readPackageFolder(folder_.path()).error().what.toStdString(), HasSubstr("contains no packages"));
    has("patroni-4.0.6-1.noarch.rpm");
    EXPECT_THAT(readPackageFolder(folder_.path()).error().hint.toStdString(), HasSubstr("createrepo_c"));
    has("repodata/repomd.xml");
    EXPECT_EQ(readPackageFolder(folder_.path())->size(), 2U);
}

TEST_F(PackageFolder, IsBroughtToAHostThatLacksPackagesAndToNoOther)
{
    has("patroni_4.0.6-1_all.deb", "the package");
    has("etcd-3.5.rpm");
    has("repodata/repomd.xml");
    Project project = plainProject();
    project.packages.folder = folder_.path();
    PlanInputs inputs = markedInputs(project);
    inputs.packages = *readPackageFolder(folder_.path());
    EXPECT_TRUE(hasPackage(inputs.packages, "patroni"));
    EXPECT_FALSE(hasPackage(inputs.packages, "patro"));

    ClusterFacts facts = bareFacts(project);
    facts["pg2"].carried.insert("patroni_4.0.6-1_all.deb", 11);
    const QStringList wanted = *wantedPackages(project, project.hosts[2], facts["pg3"]);
    for (const QString &package : wanted)
        facts["pg3"].installed.insert(package, "1");
    const auto commandsOf = [&](const char *host) {
        std::string shown;
        for (const Step &step : plan(project, facts, inputs).steps) {
            for (const Change &change : step.changes) {
                for (const Command &command : change.commands) {
                    if (step.id == QLatin1String(host) + "/packages")
                        shown += command.display().toStdString() + '\n';
                }
            }
        }
        return shown;
    };
    EXPECT_THAT(commandsOf("pg1"),
                HasSubstr("write /var/lib/howdah/packages/patroni_4.0.6-1_all.deb (11 bytes)\napt-get install"));
    EXPECT_THAT(commandsOf("pg1"), Not(HasSubstr(".rpm")));
    EXPECT_THAT(commandsOf("pg1"), HasSubstr("only from /var/lib/howdah/packages"));
    EXPECT_THAT(commandsOf("pg2"), Not(HasSubstr("write /var/lib/howdah/packages"))) << "it lies there";
    EXPECT_EQ(commandsOf("pg3"), "");
}

} // namespace howdah::test::package_access_test
