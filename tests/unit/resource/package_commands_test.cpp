// The install and upgrade commands, run against stand-ins for the package managers and sshd.

#include "core/resource/package_commands.h"
#include "tests/support/local_script.h"

#include <gmock/gmock.h>

#include <QTemporaryDir>

namespace howdah::test::package_commands_test {
namespace {

using testing::HasSubstr;
using testing::Not;

// "needs-openssl": the installation replaces OpenSSL. "unresolved": a dry run fails. "no-openssh": no newer OpenSSH is offered.
constexpr auto dnf = R"sh(cd "${0%/*}"
case " $* " in
*' --assumeno '*)
    [ ! -e needs-openssl ] || [ -e unresolved ] || echo ' openssl-libs   x86_64   1:3.5.1-3.el9   baseos   2.3 M'
    exit 1 ;;
*' upgrade '*openssh-server*) touch new-openssl; [ -e no-openssh ] || touch new-openssh; echo upgrade >>log ;;
*' install '*) [ ! -e needs-openssl ] || touch new-openssl; echo install >>log ;;
esac
)sh";

constexpr auto sshd = R"sh(cd "${0%/*}"
[ -e new-openssl ] && [ ! -e new-openssh ] || exit 0
echo 'OpenSSL version mismatch. Built against 30000070, you have 30500010' >&2
exit 255
)sh";

class PackageCommands : public testing::Test {
protected:
    PackageCommands()
    {
        writeProgram(host_.path(), "dnf", dnf);
        writeProgram(host_.path(), "sshd", sshd);
        writeProgram(host_.path(), "dpkg", "");
        writeProgram(host_.path(), "apt-get", "echo apt-get >>\"${0%/*}/log\"\n");
        writeProgram(host_.path(), "sync", "[ \"$1\" != -f ] || echo sync >>\"${0%/*}/log\"\n");
    }
    void given(const char *mark) const { writeProgram(host_.path(), mark, ""); }
    [[nodiscard]] ScriptRun run(const Command &command) const
    {
        QStringList argv = command.argv();
        argv.replaceInStrings("/run/howdah-packages", host_.filePath("said"));
        argv.replaceInStrings("/usr/sbin/policy-rc.d", host_.filePath("policy-rc.d"));
        return runHere(Command::program(argv), {}, host_.path());
    }
    [[nodiscard]] int dnfInstall() const { return run(dnfManager().install({"postgresql17-contrib"}, {})).status; }
    [[nodiscard]] std::string log() const { return contentOf(host_.filePath("log")).toStdString(); }

    QTemporaryDir host_;
};

TEST_F(PackageCommands, end_with_a_sync)
{
    for (const PackageManager &manager : {aptManager(), dnfManager()}) {
        for (const Command &command : {manager.install({"haproxy"}, {}), manager.upgrade()}) {
            given("log");
            EXPECT_EQ(run(command).status, 0);
            EXPECT_THAT(log(), testing::EndsWith("sync\n")) << command.display().toStdString();
        }
    }
}

TEST_F(PackageCommands, dnf_leaves_openssh_alone_if_openssl_stays)
{
    EXPECT_EQ(dnfInstall(), 0);
    EXPECT_THAT(log(), Not(HasSubstr("upgrade")));
}

TEST_F(PackageCommands, dnf_upgrades_openssh_together_with_openssl)
{
    given("needs-openssl");
    EXPECT_EQ(dnfInstall(), 0);
    EXPECT_THAT(log(), testing::MatchesRegex("upgrade\ninstall\n(sync\n)+"));
}

TEST_F(PackageCommands, dnf_repairs_sshd_afterwards_if_the_dry_run_failed)
{
    given("needs-openssl");
    given("unresolved");
    EXPECT_EQ(dnfInstall(), 0);
    EXPECT_THAT(log(), testing::MatchesRegex("install\nupgrade\n(sync\n)+"));
}

TEST_F(PackageCommands, an_sshd_that_no_longer_starts_fails_the_step)
{
    given("needs-openssl");
    given("no-openssh");
    const ScriptRun result = run(dnfManager().install({"postgresql17-contrib"}, "/var/lib/howdah/packages"));
    EXPECT_EQ(result.status, 1);
    EXPECT_THAT(result.err.toStdString(), HasSubstr("howdah-error sshd-broken OpenSSL"));
}

TEST_F(PackageCommands, other_complaints_of_sshd_are_ignored)
{
    writeProgram(host_.path(), "sshd", "echo 'Missing privilege separation directory: /run/sshd' >&2; exit 255\n");
    EXPECT_EQ(run(aptManager().upgrade()).status, 0);
}

} // namespace
} // namespace howdah::test::package_commands_test
