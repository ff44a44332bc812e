#include "core/plan/backup_space.h"
#include "core/project/backup_host.h"
#include "core/project/validation.h"
#include "core/tls/cluster_certificates.h"
#include "core/workflow/update/update.h"
#include "tests/unit/plan/scenarios.h"

#include <gtest/gtest.h>

#include <algorithm>

namespace howdah::test::backup_host_test {
namespace {

Project withBackupHost()
{
    Project project = fullProject();
    project.security.tls = true;
    project.backup.path = RepositorySettings().path;
    useBackupHost(project, 1, "lb1", bareFacts(project));
    return project;
}

void issue(Simulation &simulation, const QStringList &anew = {})
{
    const QDateTime now(QDate(2030, 1, 1), QTime(0, 0), Qt::UTC);
    ASSERT_TRUE(completeCertificates(simulation.project, simulation.inputs.secrets, now, anew));
}

Simulation newCluster()
{
    Simulation simulation(withBackupHost());
    simulation.inputs.secrets.removeIf([](const auto &secret) { return secret.key().startsWith("tls/"); });
    issue(simulation);
    return simulation;
}

QStringList refusals(const Simulation &simulation)
{
    QStringList codes;
    for (const Error &error : simulation.plan().blocked)
        codes << error.code;
    return codes;
}

QStringList problemFields(const Project &project)
{
    QStringList fields;
    for (const Finding &finding : validate(project)) {
        if (finding.severity == Severity::Problem)
            fields << finding.field;
    }
    return fields;
}

QByteArrayList admitted(const Simulation &simulation)
{
    QByteArrayList lines =
        contentIn(simulation.facts["lb1"], backupServerConfigFile(simulation.project.cluster)).split('\n');
    lines.removeIf([](const QByteArray &line) { return !line.startsWith("tls-server-auth=pg"); });
    return lines;
}

TEST(BackupHost, IsReadyBeforeTheFirstMemberAndStoresNoSecret)
{
    Simulation simulation = newCluster();
    ASSERT_EQ(refusals(simulation), QStringList());
    EXPECT_TRUE(waitsFor(simulation.plan(), "pg1/patroni", "lb1/backup-host"));
    simulation.run();
    EXPECT_TRUE(simulation.plan().steps.empty());

    const HostFacts &host = simulation.facts["lb1"];
    EXPECT_NE(host.mountAt("/backup"), nullptr);
    EXPECT_EQ(host.file(simulation.project.backup.path).owner, backupAccount(simulation.project));
    EXPECT_EQ(host.file(simulation.project.backup.path).mode, 0700);
    for (const QString &path : host.files.keys())
        EXPECT_FALSE(contentIn(host, path).contains("MARKER-backup")) << path.toStdString();
}

TEST(BackupHost, AdmitsOldAndNewCertificatesOnlyDuringARenewal)
{
    Simulation simulation = newCluster();
    simulation.run();
    const QByteArrayList before = admitted(simulation);
    ASSERT_EQ(before.size(), 3);
    issue(simulation, {"pg1", "pg2", "pg3"});
    EXPECT_TRUE(waitsFor(simulation.plan(), "lb1/backup-clients", "pg3/patroni"));
    simulation.run([](const Step &step) { return step.id == "lb1/backup-host"; });
    EXPECT_EQ(admitted(simulation).size(), 6);
    simulation.run();
    const QByteArrayList after = admitted(simulation);
    EXPECT_EQ(after.size(), 3);
    EXPECT_TRUE(std::ranges::none_of(before, [&](const QByteArray &line) { return after.contains(line); }));
}

TEST(BackupHost, RefusesThePortAndTheDirectoryOfAnotherCluster)
{
    Simulation port = newCluster();
    Listener other{"*", port.project.backup.serverPort, "pgbackrest"};
    other.unit = "pgbackrest_server_other.service";
    port.facts["lb1"].listeners.push_back(other);
    EXPECT_TRUE(refusals(port).contains("port-in-use"));

    for (const bool isEmpty : {false, true}) {
        Simulation directory = newCluster();
        directory.facts["lb1"].files[directory.project.backup.path] =
            directoryOf("backup-other", "backup-other", 0700, isEmpty);
        EXPECT_TRUE(refusals(directory).contains("path-conflict")) << isEmpty;
    }
}

TEST(BackupHost, RefusesAnotherVersionUnlessItServesAlready)
{
    Simulation fresh = newCluster();
    fresh.facts["lb1"].installed["pgbackrest"] = "2.57.0-1";
    fresh.facts["pg1"].installed["pgbackrest"] = "2.55.1-1";
    EXPECT_TRUE(refusals(fresh).contains("version-mismatch"));

    Simulation running = newCluster();
    running.run();
    running.facts["lb1"].installed["pgbackrest"] = "2.57.0-1";
    EXPECT_EQ(refusals(running), QStringList());
}

TEST(BackupHost, LosesItsKeyWithItsRepositoryButKeepsTheBackups)
{
    Simulation simulation = newCluster();
    simulation.run();
    const QString directory = simulation.project.backup.path;
    simulation.project.backup = fullProject().backup;
    simulation.inputs.secrets.insert("backup/s3-key", Secret(QByteArray("key")));
    simulation.inputs.secrets.insert("backup/s3-key-secret", Secret(QByteArray("secret")));
    EXPECT_TRUE(waitsFor(simulation.plan(), "lb1/backup-server", "pg3/patroni"));
    simulation.run([](const Step &step) { return step.host == "lb1"; });
    for (const QString &path : backupTlsFiles(simulation.project.cluster))
        EXPECT_EQ(simulation.facts["lb1"].file(path).kind, FileKind::Absent);
    EXPECT_EQ(simulation.facts["lb1"].file(directory).kind, FileKind::Directory);
}

TEST(BackupHost, GetsANewPgbackrestTogetherWithTheMembers)
{
    Simulation simulation = newCluster();
    simulation.run();
    for (HostFacts &host : simulation.facts) {
        host.candidates = host.installed;
        host.candidates["pgbackrest"] = "2.57.0-1";
    }
    const Plan plan = planUpdate(simulation.project, simulation.facts, simulation.inputs, false);
    QStringList together;
    for (const Step &step : plan.steps) {
        if (step.uninterruptible)
            together << step.host;
    }
    together.sort();
    EXPECT_EQ(together, QStringList({"lb1", "pg1", "pg2", "pg3"}));

    simulation.facts["lb1"].candidates["pgbackrest"] = "2.56.0-1";
    const Plan refused = planUpdate(simulation.project, simulation.facts, simulation.inputs, false);
    EXPECT_EQ(std::ranges::count(refused.blocked, "version-mismatch", &Error::code), 1);
}

TEST(BackupHost, MustBeAHostOfItsOwnWithTls)
{
    EXPECT_EQ(problemFields(withBackupHost()), QStringList());
    Project member = withBackupHost();
    member.hosts.front().roles.insert(Role::Backup);
    EXPECT_EQ(problemFields(member), QStringList{"hosts[0].roles"});
    Project unknown = withBackupHost();
    unknown.backup.host.name = "gone";
    EXPECT_EQ(problemFields(unknown), QStringList{"backup.host"});
    Project plain = withBackupHost();
    plain.security.tls = false;
    EXPECT_TRUE(problemFields(plain).contains("backup.type"));
}

TEST(BackupHost, CannotServeAStandbySite)
{
    Project project = withBackupHost();
    project.peerSite.cluster = "west";
    EXPECT_TRUE(std::ranges::any_of(validate(project), [](const Finding &finding) {
        return finding.rule == "peer-repository" && finding.field == "backup.type";
    }));
}

TEST(BackupHost, ALoadBalancerIsProposedOnlyIfItHasTheSpace)
{
    const Project project = fullProject();
    ClusterFacts facts = bareFacts(project);
    EXPECT_EQ(proposedBackupHost(project, facts), "lb1");
    facts["lb1"].devices.clear();
    for (Mount &mount : facts["lb1"].mounts)
        mount.available = advisedBackupSpace(project, facts) - 1;
    EXPECT_EQ(proposedBackupHost(project, facts), "");
}

} // namespace
} // namespace howdah::test::backup_host_test
