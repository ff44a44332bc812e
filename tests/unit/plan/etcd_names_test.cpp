// PGDG's etcd may be of any version, and 3.6 does not start where a setting has both its old and its new name.

#include "tests/support/local_script.h"
#include "tests/unit/plan/scenarios.h"

#include <gmock/gmock.h>

#include <QRegularExpression>
#include <QTemporaryDir>

namespace howdah::test::etcd_names_test {
namespace {

using testing::HasSubstr;
using testing::Not;

/// The environment with which its unit starts an etcd of that version.
std::string environmentOf(const HostFacts &voter, const QByteArray &version)
{
    const QTemporaryDir folder;
    writeProgram(folder.path(), "etcd", "echo 'etcd Version: " + version + "'; echo 'Git SHA: 4e814e2'\n");
    const QString unit = QString::fromUtf8(contentIn(voter, "/etc/systemd/system/etcd.service.d/howdah.conf"))
                             .replace("\\\n", " ")
                             .replace("/run/etcd_prod", folder.path());
    const QString before = QRegularExpression("\nExecStartPre=(.*)").match(unit).captured(1);
    const QString file = QRegularExpression("\nEnvironmentFile=-(.*)").match(unit).captured(1);
    const ScriptRun run =
        runHere(Command::script(before + "\n[ ! -e \"$1\" ] || cat \"$1\"\n", {file}), {}, folder.path());
    EXPECT_EQ(run.status, 0) << run.err.toStdString();
    return (contentIn(voter, "/etc/etcd/etcd.conf") + run.out).toStdString();
}

TEST(EtcdNames, EachVersionGetsThoseThatItTakes)
{
    Simulation simulation(plainProject(), Release::Rocky9);
    simulation.run();
    const HostFacts voter = simulation.facts["pg1"];
    for (const char *version : {"3.4.23", "3.5.16", "3.6.6", "3.6.14"}) {
        const std::string environment = environmentOf(voter, version);
        EXPECT_THAT(environment, HasSubstr("\nETCD_EXPERIMENTAL_PEER_SKIP_CLIENT_SAN_VERIFICATION=true\n")) << version;
        EXPECT_THAT(environment, Not(HasSubstr("ETCD_PEER_SKIP_CLIENT_SAN_VERIFICATION"))) << version;
        EXPECT_THAT(environment, Not(HasSubstr("ETCD_FEATURE_GATES"))) << version;
    }
    for (const char *version : {"3.7.1", "3.10.0", "4.0.0"}) {
        const std::string environment = environmentOf(voter, version);
        EXPECT_THAT(environment, HasSubstr("\nETCD_PEER_SKIP_CLIENT_SAN_VERIFICATION=true\n")) << version;
        EXPECT_THAT(environment, HasSubstr("\nETCD_FEATURE_GATES=InitialCorruptCheck=true,CompactHashCheck=true\n"))
            << version;
    }
}

} // namespace
} // namespace howdah::test::etcd_names_test
