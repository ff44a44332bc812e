// etcd 3.7 ignores the old names of some options, and 3.6 does not start if an option has both its old and its new name.

#include "core/workflow/update/update.h"
#include "tests/support/local_script.h"
#include "tests/unit/plan/plan_text.h"
#include "tests/unit/plan/scenarios.h"

#include <gmock/gmock.h>

#include <QRegularExpression>
#include <QTemporaryDir>

namespace howdah::test::etcd_names_test {
namespace {

using testing::HasSubstr;
using testing::Not;

constexpr auto dropIn = "/etc/systemd/system/etcd.service.d/howdah.conf";

/// The environment with which its unit starts an etcd of that version.
std::string environmentOf(const HostFacts &voter, const char *settings, const QByteArray &version)
{
    const QTemporaryDir folder;
    writeProgram(folder.path(), "etcd", "echo 'etcd Version: " + version + "'; echo 'Git SHA: 4e814e2'\n");
    const QString unit = QString::fromUtf8(contentIn(voter, dropIn))
                             .replace("\\\n", " ")
                             .replace("/usr/bin", folder.path())
                             .replace("/run/etcd_prod", folder.path());
    const QString before = QRegularExpression("\nExecStartPre=(.*)").match(unit).captured(1);
    const QString file = QRegularExpression("\nEnvironmentFile=-(.*)").match(unit).captured(1);
    const ScriptRun run =
        runHere(Command::script(before + "\n[ ! -e \"$1\" ] || cat \"$1\"\n", {file}), {}, folder.path());
    EXPECT_EQ(run.status, 0) << run.err.toStdString();
    return (contentIn(voter, settings) + run.out).toStdString();
}

void expectNamesOfEachVersion(Release release, const char *settings)
{
    Simulation simulation(plainProject(), release);
    simulation.run();
    const HostFacts voter = simulation.facts["pg1"];
    for (const char *version : {"3.4.23", "3.5.16", "3.6.6", "3.6.14"}) {
        const std::string environment = environmentOf(voter, settings, version);
        EXPECT_THAT(environment, HasSubstr("\nETCD_EXPERIMENTAL_PEER_SKIP_CLIENT_SAN_VERIFICATION=true\n")) << version;
        EXPECT_THAT(environment, Not(HasSubstr("ETCD_PEER_SKIP_CLIENT_SAN_VERIFICATION"))) << version;
        EXPECT_THAT(environment, Not(HasSubstr("ETCD_FEATURE_GATES"))) << version;
    }
    for (const char *version : {"3.7.1", "3.10.0", "4.0.0"}) {
        const std::string environment = environmentOf(voter, settings, version);
        EXPECT_THAT(environment, HasSubstr("\nETCD_PEER_SKIP_CLIENT_SAN_VERIFICATION=true\n")) << version;
        EXPECT_THAT(environment, HasSubstr("\nETCD_FEATURE_GATES=InitialCorruptCheck=true,CompactHashCheck=true\n"))
            << version;
    }
}

/// A cluster whose drop-in, as written by an earlier release, does not select option names.
Simulation deployedEarlier(const char *version)
{
    Simulation simulation = converged(plainProject());
    for (const char *name : {"pg1", "pg2", "pg3"}) {
        simulation.facts[name].files[dropIn].content = Secret(QByteArray("# Written by Howdah.\n[Service]\n"));
        simulation.facts[name].installed["etcd-server"] = version;
    }
    return simulation;
}

TEST(EtcdNames, EachVersionGetsThoseThatItTakes)
{
    expectNamesOfEachVersion(Release::Rocky9, "/etc/etcd/etcd.conf");
    expectNamesOfEachVersion(Release::Debian13, "/etc/default/etcd");
    expectNamesOfEachVersion(Release::Ubuntu2404, "/etc/default/etcd");
}

TEST(EtcdNames, ADeploymentRestartsOnlyAnEtcdThatIgnoresItsOptions)
{
    EXPECT_TRUE(deployedEarlier("3.6.6-1").plan().find("pg1/etcd")->restarts().isEmpty());
    EXPECT_EQ(deployedEarlier("3.7.1-1").plan().find("pg1/etcd")->restarts(), QStringList{"etcd.service"});
}

TEST(EtcdNames, AnUpdateWritesTheDropInBeforeItInstallsEtcd)
{
    Simulation simulation = deployedEarlier("3.6.6-1");
    simulation.facts["pg2"].candidates["etcd-server"] = "3.7.1-1";
    const QString text = textOf(planUpdate(simulation.project, simulation.facts, simulation.inputs, false));
    EXPECT_THAT(text.section("apt-get install", 0, 0).toStdString(),
                testing::AllOf(HasSubstr(dropIn), HasSubstr("systemctl daemon-reload")));
}

} // namespace
} // namespace howdah::test::etcd_names_test
