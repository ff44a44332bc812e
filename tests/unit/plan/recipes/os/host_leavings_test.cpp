// What hosts have from earlier lives, and a deployment has to live with: package sources, locales.

#include "core/plan/recipes/os/locale.h"
#include "core/plan/recipes/packages/package_sources.h"
#include "tests/unit/plan/plan_fixture.h"

#include <gmock/gmock.h>

#include <QRegularExpression>

namespace howdah::test::host_leavings_test {
namespace {

constexpr auto own = "/etc/apt/sources.list.d/pgdg.sources";

FileFact textFile(const QByteArray &text)
{
    FileFact file;
    file.kind = FileKind::File;
    file.content = Secret(text);
    return file;
}

Project pgdgProject()
{
    Project project = plainProject();
    project.packages.source = PackageSource::Pgdg;
    return project;
}

/// What is written where the host has this file.
QByteArray sourceBeside(const QString &path, const QByteArray &text, bool hasOwn = false)
{
    HostFacts facts = bareHost(plainProject().hosts.front());
    facts.files.insert(path, textFile(text));
    if (hasOwn)
        facts.files.insert(own, textFile("of an earlier release"));
    const std::vector<ManagedFile> files = aptSource(*platformFor(pgdgProject(), facts.os), facts);
    return files.empty() ? QByteArray("nothing") : files.front().content.reveal();
}

// Two entries with different keys, and apt reads no source at all.
TEST(HostLeavings, AnEntryForThePgdgSourceIsUsed)
{
    const QString list = "/etc/apt/sources.list.d/pgdg.list";
    const QByteArray guide =
        "deb [signed-by=/etc/apt/keyrings/pgdg.asc] https://apt.postgresql.org/pub/repos/apt trixie-pgdg main\n";
    EXPECT_EQ(sourceBeside(list, guide), "nothing");
    EXPECT_EQ(
        sourceBeside("/etc/apt/sources.list", "deb http://apt.postgresql.org/pub/repos/apt/ trixie-pgdg main 17\n"),
        "nothing");
    EXPECT_TRUE(sourceBeside(list, guide, true).endsWith("\nEnabled: no\n"))
        << "what an earlier release broke is mended";
    const QByteArray stanzas =
        "Types: deb\nURIs: http://mirror.example/debian\nSuites: trixie\nComponents: main\n\n"
        "Types: deb\nURIs: https://apt.postgresql.org/pub/repos/apt\nSuites:\n trixie-pgdg\nComponents: main\n";
    EXPECT_EQ(sourceBeside("/etc/apt/sources.list.d/postgres.sources", stanzas), "nothing");
    for (const QByteArray &other :
         {"# " + guide, QByteArray(guide).replace("trixie", "bookworm"), QByteArray(guide).replace("deb ", "deb-src "),
          QByteArray(guide).replace(" main", " 18")})
        EXPECT_TRUE(sourceBeside(list, other).contains("Suites: trixie-pgdg\n")) << other.toStdString();
    EXPECT_FALSE(
        sourceBeside("/etc/apt/sources.list.d/postgres.sources", stanzas + "Enabled: no\n").contains("Enabled"));
}

/// The repositories that are added on Rocky Linux 9 where it has this file.
QString addedBeside(const QByteArray &text, const QString &path = "/etc/yum.repos.d/pgdg-redhat-all.repo")
{
    HostFacts facts = bareHost(plainProject().hosts.front(), Release::Rocky9);
    facts.files.insert(path, textFile(text));
    Project project = plainProject();
    project.postgres.version = 17;
    const std::vector<ManagedFile> files = yumSource(project, *platformFor(project, facts.os), facts);
    if (files.empty())
        return "none";
    static const QRegularExpression id("\\n\\[howdah-([^]]+)\\]");
    QStringList ids;
    for (auto each = id.globalMatch(QString::fromUtf8(files.front().content.reveal())); each.hasNext();)
        ids << each.next().captured(1);
    return ids.join(' ');
}

TEST(HostLeavings, ALoadBalancerGetsOnlyTheRepositoriesThatItNeeds)
{
    Project project = plainProject();
    HostFacts facts = bareHost(project.hosts.back(), Release::Rocky9);
    const auto source = [&] {
        const std::vector<ManagedFile> files = yumSource(project, *platformFor(project, facts.os), facts);
        return files.empty() ? QByteArray() : files.front().content.reveal();
    };
    EXPECT_EQ(source(), "");
    project.pooler.enabled = true;
    const QByteArray pooled = source();
    EXPECT_TRUE(pooled.contains("[howdah-pgdg-common]") && !pooled.contains("extras"));
    project.pooler.enabled = false;
    facts.files.insert("/etc/yum.repos.d/howdah-pgdg.repo", textFile(pooled));
    EXPECT_EQ(source(), pooled) << "the installed packages still need their updates";
}

TEST(HostLeavings, RepositoriesThatAHostHasAreNotAddedOnceMore)
{
    EXPECT_EQ(addedBeside("[baseos]\nbaseurl=http://mirror.example/9/BaseOS\n"), "pgdg17 pgdg-common pgdg-extras epel");
    // As PGDG's own package has it: the extras are off.
    const QByteArray all =
        "[pgdg-common]\nname=common\nbaseurl=https://download.postgresql.org/pub/repos/yum/common/redhat/"
        "rhel-$releasever-$basearch\nenabled=1\n\n[pgdg-rhel9-extras]\nbaseurl=https://download.postgresql"
        ".org/pub/repos/yum/extras/redhat/rhel-$releasever-$basearch\nenabled = 0\n\n"
        "[pgdg17]\nbaseurl=https://download.postgresql.org/pub/repos/yum/17/redhat/rhel-9-x86_64\n";
    EXPECT_EQ(addedBeside(all), "pgdg-extras epel");
    EXPECT_EQ(addedBeside(all + "[epel]\nmetalink=https://mirrors.example/metalink?repo=epel-9\n"), "pgdg-extras");
    // A company's mirror, by the names that Satellite gives.
    EXPECT_EQ(addedBeside("[Org_PGDG_pgdg17]\nbaseurl=https://satellite.example/pulp/pgdg17\n"
                          "[Org_PGDG_pgdg-common]\nbaseurl=https://satellite.example/pulp/c\n"
                          "[Org_PGDG_pgdg-rhel9-extras]\nbaseurl=https://satellite.example/pulp/e\n"
                          "[Org_EPEL_epel]\nbaseurl=https://satellite.example/pulp/epel9\n"),
              "none");
    EXPECT_EQ(addedBeside("[pgdg16]\nbaseurl=https://mirror.example/16/redhat/rhel-9-x86_64\n"),
              "pgdg17 pgdg-common pgdg-extras epel")
        << "another version";
    EXPECT_EQ(addedBeside("[howdah-pgdg17]\nbaseurl=https://download.postgresql.org/17/redhat/\n",
                          "/etc/yum.repos.d/howdah-pgdg.repo"),
              "pgdg17 pgdg-common pgdg-extras epel")
        << "its own file is no reason to leave it out";
}

TEST(HostLeavings, AModuleThatHidesThePackagesIsSwitchedOffOnce)
{
    const auto switches = [](Release release, const QByteArray &state) {
        const Project project = plainProject();
        ClusterFacts facts = bareFacts(project, release);
        if (!state.isEmpty())
            facts["pg1"].files.insert("/etc/dnf/modules.d/postgresql.module", textFile(state));
        for (const Step &step : plan(project, facts, markedInputs(project)).steps) {
            for (const Change &change : step.changes) {
                if (step.host == "pg1" && change.summary.contains("module postgresql"))
                    return true;
            }
        }
        return false;
    };
    EXPECT_TRUE(switches(Release::Rocky8, "")) << "on by default";
    EXPECT_FALSE(switches(Release::Rocky8, "[postgresql]\nname=postgresql\nstate=disabled\n"));
    EXPECT_FALSE(switches(Release::Rocky9, ""));
    EXPECT_TRUE(switches(Release::Rocky9, "[postgresql]\nname=postgresql\nstream=16\nstate=enabled\n"));
}

// A member that joins brings no other order of texts; those that sort by number are alike everywhere.
TEST(HostLeavings, AMemberThatSortsOtherwiseIsRefused)
{
    Project project = plainProject();
    ClusterFacts facts = bareFacts(project);
    for (HostFacts &host : facts)
        host.libc = "glibc 2.41";
    facts["pg3"].libc = "glibc 2.36";
    const auto refusals = [&] {
        QStringList all;
        for (const Error &error : plan(project, facts, markedInputs(project)).blocked)
            all << error.what;
        return all.join('\n').toStdString();
    };
    project.postgres.locale = "de_DE.UTF-8";
    EXPECT_THAT(refusals(), testing::HasSubstr("pg1 has glibc 2.41 and pg3 has glibc 2.36"));
    project.postgres.locale = "C.UTF-8";
    EXPECT_EQ(refusals(), "");
    project.postgres.locale = "de_DE.UTF-8";
    facts["pg3"].libc.clear();
    EXPECT_EQ(refusals(), "") << "nobody knows";
}

TEST(HostLeavings, ALocaleIsGeneratedWhereItIsMissing)
{
    Project project = plainProject();
    project.postgres.locale = "de_DE.UTF-8";
    ClusterFacts facts = bareFacts(project);
    facts["pg1"].locales = QStringList{"C", "C.utf8", "de_DE.utf8", "POSIX"};
    facts["pg2"].locales = QStringList{"C", "C.utf8", "POSIX"};
    const Plan wanted = plan(project, facts, markedInputs(project));
    QStringList hosts;
    for (const Step &step : wanted.steps) {
        for (const Change &change : step.changes) {
            if (change.summary == "Generate the locale de_DE.UTF-8")
                hosts << step.host;
        }
    }
    EXPECT_EQ(hosts, QStringList{"pg2"});
    EXPECT_TRUE(wantedPackages(project, project.hosts[1], facts["pg2"])->contains("locales"));
    EXPECT_FALSE(wantedPackages(project, project.hosts[0], facts["pg1"])->contains("locales"));
    for (const char *everywhere : {"C", "C.UTF-8", "POSIX"})
        EXPECT_TRUE(hasLocale(facts["pg2"], everywhere)) << everywhere;
}

} // namespace
} // namespace howdah::test::host_leavings_test
