// Requirements of vendor builds, SELinux and particular package versions, which lab hosts do not have.

#include "tests/support/local_script.h"
#include "tests/unit/plan/plan_text.h"
#include "tests/unit/plan/scenarios.h"

#include <gmock/gmock.h>

#include <QRegularExpression>
#include <QTemporaryDir>

namespace howdah::test::host_compatibility_test {
namespace {

using testing::HasSubstr;

/// The status of the backup unit's ExecCondition, with PostgreSQL's programs in `bin` and none in PATH.
int backupCondition(const QTemporaryDir &bin)
{
    const HostFacts member = converged(fullProject()).facts["pg1"];
    const QString unit = QString::fromUtf8(contentIn(member, "/etc/systemd/system/pgbackrest_prod@.service"))
                             .replace("/usr/lib/postgresql/17/bin", bin.path());
    QStringList argv = QRegularExpression("\nExecCondition=(.*)").match(unit).captured(1).split(' ');
    const QTemporaryDir path;
    // The script waits for a leader only during the first ten minutes after a boot.
    const QString script =
        QString::fromUtf8(contentIn(member, argv.takeFirst())).replace("read -r up _ </proc/uptime", "up=600");
    return runHere(Command::program(QStringList{"sh", "-c", script, "leads-here"} + argv), {}, path.path(), true)
        .status;
}

TEST(HostCompatibility, scheduled_backups_need_no_postgresql_program_in_path)
{
    const QTemporaryDir bin;
    EXPECT_EQ(backupCondition(bin), 255) << "a missing program fails the unit";
    writeProgram(bin.path(), "pg_isready", "exit 0\n");
    writeProgram(bin.path(), "psql", "echo t\n");
    EXPECT_EQ(backupCondition(bin), 0) << "the leader";
    writeProgram(bin.path(), "psql", "echo f\n");
    EXPECT_EQ(backupCondition(bin), 1) << "a replica";
    writeProgram(bin.path(), "psql", "exit 2\n");
    EXPECT_EQ(backupCondition(bin), 255) << "a server that rejects the login";
    writeProgram(bin.path(), "pg_isready", "exit 2\n");
    EXPECT_EQ(backupCondition(bin), 1) << "a stopped server";
}

TEST(HostCompatibility, a_bucket_name_with_a_dot_requires_pgbackrest_2_58)
{
    Project project = fullProject();
    project.backup.s3.bucket = "backups.example";
    Simulation simulation(project);
    simulation.facts["pg2"].candidates["pgbackrest"] = "2.55.1-1";
    const Plan plan = simulation.plan();
    ASSERT_EQ(plan.blocked.size(), 1U);
    EXPECT_THAT(plan.blocked.front().what.toStdString(), HasSubstr("2.55.1"));
    simulation.project.packages.source = PackageSource::Pgdg;
    EXPECT_TRUE(simulation.plan().blocked.empty()) << "the candidate is from another source";
    simulation.facts["pg2"].installed["pgbackrest"] = "2.57.0-1";
    EXPECT_EQ(simulation.plan().blocked.size(), 1U);
    simulation.facts["pg2"].installed["pgbackrest"] = "2.58.0-1";
    EXPECT_TRUE(simulation.plan().blocked.empty());
}

TEST(HostCompatibility, haproxy_on_red_hat_uses_neither_its_chroot_nor_dev_log)
{
    const std::string config =
        contentIn(converged(plainProject(), Release::Rocky9).facts["lb1"], "/etc/haproxy/haproxy.cfg").toStdString();
    EXPECT_THAT(config, HasSubstr("stats socket /run/haproxy.sock "));
    EXPECT_THAT(config, HasSubstr("log stdout "));
}

TEST(HostCompatibility, logs_on_red_hat_are_persistent_and_can_be_rotated)
{
    const Simulation simulation = converged(fullProject(), Release::Rocky9);
    const HostFacts member = simulation.facts["pg1"];
    EXPECT_EQ(member.file("/var/log/journal").kind, FileKind::Directory);
    EXPECT_EQ(member.file("/var/log/pgbackrest_prod").owner, "postgres");
    const std::string config = contentIn(member, "/etc/pgbackrest.conf").toStdString();
    EXPECT_THAT(config, HasSubstr("\nlog-path=/var/log/pgbackrest_prod\n"));
    EXPECT_THAT(config, HasSubstr("\nlock-path=/data1/backups_prod\n"));
    EXPECT_TRUE(contentIn(member, "/etc/logrotate.d/pgbackrest_prod").contains("\n/var/log/pgbackrest_prod/*.log"));
    const FactRequest request = factRequest(simulation.project, simulation.project.hosts.front());
    EXPECT_TRUE(request.directories.contains("/var/log/journal"));
    EXPECT_TRUE(request.directories.contains("/var/log/pgbackrest_prod"));
    EXPECT_TRUE(simulation.plan().isEmpty());
}

} // namespace
} // namespace howdah::test::host_compatibility_test
