#include "core/preflight/package_probe.h"
#include "tests/support/fake_transport.h"
#include "tests/support/local_script.h"
#include "tests/unit/preflight/preflight_fixture.h"

#include <gmock/gmock.h>

#include <QTemporaryDir>

namespace howdah::test::package_probe_test {

namespace {

using testing::HasSubstr;

/// One host of the Red Hat family that lacks its packages.
struct RockyHost : World {
    RockyHost()
    {
        project.hosts.resize(1);
        HostFacts &found = facts[project.hosts.front().name];
        found.os = {"rocky", "rhel centos fedora", "9.6", {}, "Rocky Linux 9.6", "x86_64"};
        found.packageManager = "dnf";
        found.installed.clear();
    }
    PreflightItem probe(const QByteArray &said)
    {
        host->expect({.contains = QStringLiteral("dnf --assumeno install postgresql18-server"), .out = said});
        const std::vector<PreflightItem> items = probePackages(
            project, facts, {}, {{project.hosts.front().name, std::make_shared<FakeTransport>(host)}}, {});
        EXPECT_EQ(items.size(), 1U);
        return items.empty() ? PreflightItem() : items.front();
    }
    std::shared_ptr<FakeHost> host = std::make_shared<FakeHost>();
};

} // namespace

TEST(PackageProbe, what_could_be_installed_is_fine)
{
    const PreflightItem item =
        RockyHost().probe("Install  34 Packages\nTotal download size: 61 M\nOperation aborted.\n");
    EXPECT_EQ(item.verdict, Verdict::Ok);
}

TEST(PackageProbe, what_dnf_says_against_it_is_told_in_its_words)
{
    const PreflightItem item =
        RockyHost().probe("Last metadata expiration check: 0:00:01 ago\nError: \n Problem: conflicting requests\n"
                          "  - nothing provides libssh2 needed by pgbackrest-2.55.1 from pgdg-common\n"
                          "(try to add '--skip-broken' to skip uninstallable packages)\n");
    EXPECT_EQ(item.verdict, Verdict::Problem);
    EXPECT_THAT(item.text.toStdString(),
                HasSubstr("Problem: conflicting requests; nothing provides libssh2 needed by"));
    EXPECT_THAT(item.text.toStdString(), Not(HasSubstr("skip-broken")));
}

// The EUS repository answers 404 unless the host is pinned to a minor release.
TEST(PackageProbe, enables_only_the_codeready_repository_that_a_deployment_enables)
{
    RockyHost world;
    world.project.postgres.extensions = QStringList{"postgis"};
    world.probe("Operation aborted.\n");
    const QTemporaryDir folder;
    writeProgram(folder.path(), "dnf", R"sh(case $* in
*repolist*) printf 'codeready-builder-for-rhel-9-x86_64-%s disabled\n' debug-rpms eus-rpms rpms ;;
*) printf '%s\n' "$@" | grep enabled= ;;
esac
)sh");
    QStringList argv = world.host->ran().front().argv();
    argv.replaceInStrings("-p /run", "-p " + folder.path());
    EXPECT_EQ(runHere(Command::program(argv), {}, folder.path()).out.toStdString(),
              "--setopt=codeready-builder-for-rhel-9-x86_64-rpms.enabled=1\n");
}

TEST(PackageProbe, a_missing_dependency_names_the_tree_of_the_minor_release)
{
    EXPECT_THAT(RockyHost().probe("Error:\n - nothing provides libllvm needed by postgresql17\n").hint.toStdString(),
                HasSubstr("rhel-9.6"));
}

TEST(PackageProbe, a_killed_dnf_is_a_lack_of_memory)
{
    RockyHost world;
    world.probe("Operation aborted.\n");
    const QTemporaryDir folder;
    writeProgram(folder.path(), "dnf", "kill -KILL $$\n");
    QStringList argv = world.host->ran().front().argv();
    argv.replaceInStrings("-p /run", "-p " + folder.path());
    const PreflightItem item = RockyHost().probe(runHere(Command::program(argv), {}, folder.path()).out);
    EXPECT_EQ(item.verdict, Verdict::Problem);
    EXPECT_THAT(item.hint.toStdString(), HasSubstr("2 GiB"));
}

TEST(PackageProbe, other_hosts_are_not_asked)
{
    RockyHost world;
    world.facts[world.project.hosts.front().name].packageManager = "apt";
    EXPECT_TRUE(probePackages(world.project, world.facts, {},
                              {{world.project.hosts.front().name, std::make_shared<FakeTransport>(world.host)}}, {})
                    .empty());
}

} // namespace howdah::test::package_probe_test
