// What stops a plan: nothing of it may run, and the DBA reads what is in the way and what to do.

#include "core/platform/platform.h"
#include "tests/unit/plan/plan_text.h"
#include "tests/unit/plan/scenarios.h"

#include <gmock/gmock.h>

namespace howdah::test::plan_blocked_test {
namespace {

using test::converged;
using test::fullProject;
using test::plainProject;
using test::Simulation;

constexpr auto dataDirectory = "/var/lib/postgresql/data_prod";

/// The one refusal of the plan; it must not be empty-handed.
Error onlyRefusal(const Simulation &simulation)
{
    const Plan plan = simulation.plan();
    EXPECT_FALSE(plan.isEmpty());
    EXPECT_EQ(plan.blocked.size(), 1U);
    for (const Error &error : plan.blocked) {
        EXPECT_EQ(error.kind, ErrorKind::Blocked);
        EXPECT_FALSE(error.hint.isEmpty()) << error.what.toStdString();
        if (plan.blocked.size() > 1)
            ADD_FAILURE() << describe(error).toStdString();
    }
    return plan.blocked.empty() ? Error() : plan.blocked.front();
}

void expectRefusal(const Simulation &simulation, const char *what, const char *hint)
{
    const Error error = onlyRefusal(simulation);
    EXPECT_EQ(error.what.toStdString(), what);
    EXPECT_EQ(error.hint.toStdString(), hint);
}

ControlData controlOf(const QString &identifier, int version = 17)
{
    ControlData control;
    control.systemIdentifier = identifier;
    control.majorVersion = version;
    control.state = "shut down";
    control.timeline = "1";
    control.checkpointLocation = "0/3000060";
    control.checkpointTime = "Sun Nov 22 23:18:46 2026";
    return control;
}

FileFact filledDirectory()
{
    FileFact fact;
    fact.kind = FileKind::Directory;
    fact.owner = fact.group = "postgres";
    fact.mode = 0700;
    fact.empty = false;
    return fact;
}

TEST(Blocked, a_host_of_which_nothing_is_known)
{
    Simulation simulation(plainProject());
    simulation.facts.remove("pg2");
    expectRefusal(simulation, "cannot create a plan: no information could be collected from pg2",
                  "make the host reachable, or remove it from the project");
    EXPECT_TRUE(simulation.plan().steps.empty()) << "the others are not planned without it";
}

TEST(Blocked, hosts_without_facts_are_all_named)
{
    Simulation simulation(plainProject());
    simulation.facts.clear();
    EXPECT_EQ(simulation.plan().blocked.size(), 4U);
}

TEST(Blocked, facts_of_other_hosts_do_no_harm)
{
    Simulation simulation = converged(plainProject());
    simulation.facts.insert("stranger", HostFacts());
    EXPECT_TRUE(simulation.plan().isEmpty());
}

TEST(Blocked, an_unsupported_system)
{
    const std::string hint = "supported systems: " + supportedSystems().toStdString();
    Simulation simulation(plainProject());
    for (const auto &[os, name] :
         {std::pair{OsFacts{"fedora", {}, "42", {}, "Fedora Linux 42 (Server Edition)", "x86_64"},
                    "Fedora Linux 42 (Server Edition)"},
          std::pair{OsFacts{}, "this operating system"},
          std::pair{OsFacts{"debian", {}, "11", "bullseye", "Debian GNU/Linux 11 (bullseye)", "amd64"},
                    "Debian GNU/Linux 11 (bullseye)"},
          std::pair{OsFacts{"debian", {}, {}, "forky", "Debian GNU/Linux forky/sid", "amd64"},
                    "Debian GNU/Linux forky/sid"}}) {
        simulation.facts["lb1"].os = os;
        expectRefusal(simulation, (std::string("lb1: ") + name + " is not supported").c_str(), hint.c_str());
    }
}

TEST(Blocked, a_version_that_the_distribution_lacks)
{
    Simulation simulation(plainProject());
    simulation.project.postgres.version = 16;
    const Plan plan = simulation.plan();
    ASSERT_EQ(plan.blocked.size(), 4U);
    EXPECT_EQ(plan.blocked[0].what.toStdString(),
              "pg1: Debian GNU/Linux 13 (trixie) ships PostgreSQL 17, not PostgreSQL 16");
}

TEST(Blocked, timescaledb_on_debian_12)
{
    Simulation simulation(plainProject(), test::Release::Debian12);
    simulation.project.postgres.extensions = QStringList{"timescaledb"};
    EXPECT_EQ(simulation.plan().blocked.front().what.toStdString(),
              "pg1: Debian GNU/Linux 12 (bookworm) does not ship TimescaleDB");
}

TEST(Blocked, a_foreign_data_directory)
{
    Simulation simulation(plainProject());
    simulation.facts["pg2"].control.insert(dataDirectory, controlOf("42"));
    simulation.facts["pg2"].files.insert(dataDirectory, filledDirectory());
    expectRefusal(simulation,
                  "/var/lib/postgresql/data_prod on pg2 already contains a PostgreSQL 17 cluster (system identifier "
                  "42, last checkpoint Sun Nov 22 23:18:46 2026) that Howdah did not create",
                  "move the directory aside (mv /var/lib/postgresql/data_prod /var/lib/postgresql/data_prod.old), or "
                  "choose a different postgres.data_parent or cluster name");
}

TEST(Blocked, a_data_directory_that_holds_something_else)
{
    Simulation simulation(plainProject());
    simulation.facts["pg2"].files.insert(dataDirectory, filledDirectory());
    expectRefusal(simulation,
                  "/var/lib/postgresql/data_prod on pg2 is not empty, but is not a complete PostgreSQL data directory",
                  "inspect the directory, then move it aside: mv /var/lib/postgresql/data_prod "
                  "/var/lib/postgresql/data_prod.old");
}

TEST(Blocked, not_by_a_replica_that_is_being_made)
{
    Simulation simulation = converged(plainProject());
    HostFacts &replica = simulation.facts["pg3"];
    replica.control.clear();
    replica.patroni = QJsonObject{{"state", "creating replica"}, {"role", "replica"}};
    EXPECT_EQ(simulation.plan().blocked.size(), 0U);
    EXPECT_EQ(simulation.plan().steps.size(), 1U) << test::textOf(simulation.plan()).toStdString();

    // PG_VERSION is copied long before pg_control.
    replica.control.insert(dataDirectory, ControlData());
    replica.control[dataDirectory].majorVersion = 17;
    EXPECT_EQ(simulation.plan().blocked.size(), 0U);

    replica.control.clear();
    replica.units["patroni_prod.service"].active = "failed";
    EXPECT_EQ(onlyRefusal(simulation).what.toStdString(),
              "/var/lib/postgresql/data_prod on pg3 is not empty, but is not a complete PostgreSQL data directory");
}

TEST(Blocked, something_listens_on_the_port)
{
    Simulation simulation(plainProject());
    simulation.facts["pg1"].listeners.push_back({"127.0.0.1", 5432, "postgres"});
    expectRefusal(simulation, "another process is already listening on port 5432 of pg1",
                  "stop and disable that server (systemctl disable --now, if it is a service), or set postgres.port to "
                  "a different port");
    simulation.project.postgres.port = 5433;
    EXPECT_TRUE(simulation.plan().blocked.empty());
}

// Whoever has installed PostgreSQL before has one, and it may be in use.
TEST(Blocked, a_server_of_debians_with_data)
{
    Simulation simulation(plainProject());
    test::installDebiansOwn(simulation, true);
    EXPECT_TRUE(simulation.plan().blocked.empty()) << "an empty one serves nobody";
    PackagedCluster &main = simulation.facts["pg1"].packagedClusters.front();
    main.hasData = true;
    main.databases = "crm, shop";
    expectRefusal(
        simulation,
        "PostgreSQL 17/main (databases crm, shop in /var/lib/postgresql/17/main) is running on port 5432 of pg1 "
        "and starts at boot",
        "if that server is no longer needed, allow the deployment to stop and disable it (its data is kept): postgres: "
        "{stop_other_servers: [{host: pg1, cluster: 17/main}]}; or set postgres.port to a different port");
    simulation.project.postgres.stopOtherServers = {{"pg2", "17/main"}, {"pg1", "16/main"}};
    EXPECT_EQ(simulation.plan().blocked.size(), 1U);
    simulation.project.postgres.stopOtherServers.push_back({"pg1", "17/main"});
    EXPECT_TRUE(simulation.plan().blocked.empty());

    simulation.project.postgres.stopOtherServers.clear();
    main.runs = false;
    simulation.facts["pg1"].listeners.clear();
    EXPECT_TRUE(simulation.plan().blocked.empty()) << "stopped, it serves nobody either";
    main.runs = true;
    main.port = 5433;
    EXPECT_TRUE(simulation.plan().blocked.empty()) << "it is in nobody's way";
}

// A container, say: nobody but who set it up can keep it away.
TEST(Blocked, a_stranger_on_the_port_of_a_member_that_is_down)
{
    Simulation simulation = converged(plainProject());
    HostFacts &host = simulation.facts["pg2"];
    host.listeners = {{"0.0.0.0", 5432, "docker-proxy", 99, "/", "docker.service"}};
    EXPECT_TRUE(simulation.plan().blocked.empty()) << "it runs all the same";
    host.patroni = QJsonObject{{"state", "starting"}, {"role", "replica"}};
    expectRefusal(simulation, "docker-proxy (docker.service) is already listening on port 5432 of pg2",
                  "stop and disable that server (systemctl disable --now, if it is a service)");
    host.listeners = {{"0.0.0.0", 5432, "postgres", 99, dataDirectory, "patroni_prod.service"}};
    EXPECT_TRUE(simulation.plan().blocked.empty()) << "its own";
}

TEST(Blocked, different_clusters_under_one_name)
{
    Simulation simulation = converged(plainProject());
    simulation.facts["pg3"].control[dataDirectory].systemIdentifier = "42";
    const Plan plan = simulation.plan();
    ASSERT_EQ(plan.blocked.size(), 2U);
    EXPECT_EQ(plan.blocked[0].what.toStdString(),
              "pg1 and pg3 contain different clusters: system identifiers 7711140114283767723 and 42");
    EXPECT_EQ(plan.blocked[1].what.toStdString(),
              "pg2 and pg3 contain different clusters: system identifiers 7711140114283767723 and 42");
}

TEST(Blocked, a_cluster_without_a_leader_is_not_started_while_a_data_disk_is_unmounted)
{
    Simulation simulation = converged(fullProject());
    HostFacts &member = simulation.facts["pg3"];
    member.mounts.pop_back();
    member.devices.back().mountPoints.clear();
    member.files.remove(member.control.firstKey());
    member.files["/data1"].empty = true;
    member.control.clear();
    member.patroni.reset();
    member.postgres = {};
    EXPECT_TRUE(simulation.plan().blocked.empty()) << "beside a leader it is mounted, and follows";
    for (HostFacts &host : simulation.facts)
        host.patroni.reset();
    EXPECT_THAT(onlyRefusal(simulation).hint.toStdString(), testing::HasSubstr("sudo mount /data1"));

    member.devices.back().signature.clear();
    member.devices.back().uuid.clear();
    EXPECT_TRUE(simulation.plan().blocked.empty()) << "the disk was replaced by a blank one";
}

TEST(Blocked, etcd_remembers_a_cluster_that_no_member_has)
{
    Simulation simulation = converged(plainProject());
    const QString identifier = simulation.facts["pg1"].control[dataDirectory].systemIdentifier;
    for (const char *member : {"pg1", "pg2", "pg3"}) {
        simulation.facts[member].patroniKeys = PatroniKeys{identifier, {}, false};
        EXPECT_TRUE(simulation.plan().blocked.empty()); // while anybody has the data, they are copied from there
        simulation.facts[member].control.clear();
        simulation.facts[member].files[dataDirectory] = FileFact();
    }
    EXPECT_EQ(onlyRefusal(simulation).what,
              QStringLiteral("cluster prod is running on pg1, but its data directory is not ") + dataDirectory);
    for (const char *member : {"pg1", "pg2", "pg3"})
        simulation.facts[member].patroni.reset();
    const Error error = onlyRefusal(simulation);
    EXPECT_EQ(error.what.toStdString(), "no member has a data directory for cluster prod, but the cluster is still "
                                        "registered in etcd (system identifier 7711140114283767723, reported by pg1)");
    EXPECT_THAT(error.hint.toStdString(), testing::HasSubstr("put it back in /var/lib/postgresql/data_prod"));
    EXPECT_THAT(error.hint.toStdString(), testing::HasSubstr("pc remove prod on pg1"));

    // While the first bootstrap runs, the key is there and empty.
    for (const char *member : {"pg1", "pg2", "pg3"})
        simulation.facts[member].patroniKeys = PatroniKeys{};
    EXPECT_TRUE(simulation.plan().blocked.empty());
}

TEST(Blocked, not_by_an_identifier_that_could_not_be_read)
{
    Simulation simulation = converged(plainProject());
    simulation.facts["pg3"].control[dataDirectory].systemIdentifier.clear(); // pg_controldata is not installed
    EXPECT_TRUE(simulation.plan().blocked.empty());
}

TEST(Blocked, another_major_version)
{
    Simulation simulation = converged(plainProject());
    simulation.project.packages.source = PackageSource::Pgdg;
    simulation.project.postgres.version = 18;
    const Plan plan = simulation.plan();
    ASSERT_EQ(plan.blocked.size(), 3U);
    EXPECT_EQ(
        plan.blocked[0].what.toStdString(),
        "/var/lib/postgresql/data_prod on pg1 is a PostgreSQL 17 data directory, but the project specifies version 18");
    EXPECT_EQ(plan.blocked[0].hint.toStdString(),
              "set postgres.version to 17, or upgrade the cluster with howdahctl upgrade PROJECT --to 18");
}

TEST(Blocked, a_foreign_etcd)
{
    Simulation simulation(plainProject());
    simulation.facts["pg1"].units["etcd.service"] = {"loaded", "active", "running", "enabled", {}, false, 0};
    const char *what = "etcd is already running on pg1 with a configuration that does not belong to cluster prod";
    EXPECT_EQ(onlyRefusal(simulation).what.toStdString(), what);

    FileFact settings;
    settings.kind = FileKind::File;
    settings.content = Secret(QByteArray("# etcd of cluster production. Written by Howdah; …\nETCD_NAME=x\n"));
    simulation.facts["pg1"].files.insert("/etc/default/etcd", settings);
    EXPECT_EQ(onlyRefusal(simulation).what.toStdString(), what) << "the other cluster's name begins like ours";

    simulation.facts["pg1"].units["etcd.service"].active = "inactive";
    EXPECT_TRUE(simulation.plan().blocked.empty()) << "settings without a server are in nobody's way";
}

TEST(Blocked, what_an_earlier_etcd_left)
{
    Simulation simulation(plainProject());
    simulation.facts["pg2"].files["/var/lib/etcd/prod.etcd"] = filledDirectory();
    expectRefusal(
        simulation, "/var/lib/etcd/prod.etcd on pg2 contains etcd data that Howdah did not create",
        "if no cluster needs the data, move it aside: mv /var/lib/etcd/prod.etcd /var/lib/etcd/prod.etcd.old");
}

TEST(Blocked, not_by_the_data_of_our_own_etcd_that_stands_still)
{
    Simulation simulation = converged(plainProject());
    simulation.facts["pg2"].files["/var/lib/etcd/prod.etcd"] = filledDirectory();
    simulation.facts["pg2"].units["etcd.service"].active = "inactive";
    EXPECT_TRUE(simulation.plan().blocked.empty());
}

// Its members have their data, and would come back to an etcd that knows nothing of them.
TEST(Blocked, an_etcd_that_lost_its_majority_for_good)
{
    Simulation simulation = converged(plainProject());
    const auto lose = [&](const char *voter) {
        HostFacts &facts = simulation.facts[voter];
        facts.units["etcd.service"].active = "inactive";
        facts.files["/var/lib/etcd/prod.etcd"] = {};
    };
    for (HostFacts &host : simulation.facts) {
        host.etcdHealth.reset();
        if (host.host != "lb1")
            host.files["/var/lib/etcd/prod.etcd"] = filledDirectory();
    }
    lose("pg1");
    EXPECT_TRUE(simulation.plan().blocked.empty()) << "two are enough, and take it back";
    lose("pg2");
    const Error refusal = onlyRefusal(simulation);
    EXPECT_EQ(
        refusal.what.toStdString(),
        "2 of 3 etcd members have lost their data, but the members of cluster prod still have their PostgreSQL data");
    EXPECT_TRUE(refusal.hint.contains("howdahctl recover"));
}

// It is another etcd than the one that the cluster uses, however it came there.
TEST(Blocked, a_voter_more_that_serves_by_itself)
{
    Simulation simulation = converged(test::externalEtcdProject());
    simulation.project.hosts.push_back(test::planHost("etcd4", "10.1.0.34", {Role::Etcd}));
    HostFacts other = simulation.facts["etcd3"];
    other.host = "etcd4";
    other.addresses = QStringList{"10.1.0.34"};
    simulation.facts.insert("etcd4", other);
    EXPECT_EQ(onlyRefusal(simulation).what.toStdString(),
              "etcd on etcd4 is running, but is not a member of the etcd cluster on etcd1");
}

TEST(Blocked, etcd_on_a_name)
{
    Simulation simulation(plainProject());
    simulation.project.hosts[1].address = "pg2.example.com";
    expectRefusal(simulation,
                  "etcd on pg2 cannot listen on pg2.example.com: etcd requires an IP address, not a host name",
                  "set cluster_address of pg2 to one of the host's IP addresses (10.1.0.12)");
    simulation.project.hosts[1].clusterAddress = "10.1.0.12";
    EXPECT_TRUE(simulation.plan().blocked.empty());
}

TEST(Blocked, a_device_with_data)
{
    Simulation simulation(fullProject());
    simulation.facts["pg2"].devices[1].signature = "ext4";
    EXPECT_EQ(onlyRefusal(simulation).hint.toStdString(),
              "choose another device, or, if its data can be destroyed, allow wiping it in the project: disks: "
              "{allow_wipe: [{host: pg2, device: virtio-pg2-data}]}");
    // Permission for another host, or by a name that another disk may have tomorrow.
    simulation.project.disks.allowWipe = {{"pg1", "virtio-pg2-data"}, {"pg2", "/dev/vdb"}};
    EXPECT_EQ(simulation.plan().blocked.size(), 1U);
    simulation.project.disks.allowWipe.push_back({"pg2", "virtio-pg2-data"});
    EXPECT_TRUE(simulation.plan().blocked.empty());
}

TEST(Blocked, two_names_of_one_device)
{
    Simulation simulation(fullProject());
    simulation.project.disks.mountPoints << "/data2";
    for (Host &host : simulation.project.hosts)
        host.devices.insert("/data2", "/dev/vdb");
    const Plan plan = simulation.plan();
    ASSERT_EQ(plan.blocked.size(), 3U);
    EXPECT_EQ(plan.blocked[0].what.toStdString(), "/data1 and /data2 on pg1 are both assigned to device /dev/vdb");
}

TEST(Blocked, nothing_is_mounted_where_the_disk_should_be)
{
    Simulation simulation(fullProject());
    simulation.project.disks.mode = DiskMode::OwnershipOnly;
    const Plan plan = simulation.plan();
    ASSERT_EQ(plan.blocked.size(), 3U);
    EXPECT_EQ(plan.blocked[0].what.toStdString(), "nothing is mounted at /data1 on pg1");
}

TEST(Blocked, members_of_two_releases)
{
    Simulation simulation(plainProject());
    simulation.facts["pg2"].os = test::bareHost(simulation.project.hosts[1], test::Release::Debian12).os;
    EXPECT_EQ(onlyRefusal(simulation).what.toStdString(),
              "pg1 would run PostgreSQL 17, but pg2 would run PostgreSQL 15; all members must run the same version");
    simulation.project.packages.source = PackageSource::Pgdg;
    simulation.project.postgres.version = 17;
    EXPECT_TRUE(simulation.plan().blocked.empty());
}

/// How much is refused with this file on the host.
std::size_t refusalsWith(Simulation &simulation, const QString &host, const QString &path, const QByteArray &content)
{
    FileFact file;
    file.kind = FileKind::File;
    file.owner = file.group = "root";
    file.mode = 0644;
    file.content = Secret(content);
    simulation.facts[host].files.insert(path, file);
    return simulation.plan().blocked.size();
}

TEST(Blocked, a_port_of_somebody_else_s_haproxy)
{
    Simulation simulation(plainProject());
    const auto judged = [&](const QByteArray &content) {
        return refusalsWith(simulation, "lb1", "/etc/haproxy/haproxy.cfg", content);
    };
    EXPECT_EQ(judged("global\nfrontend web\n    bind *:80\n"), 0U);
    EXPECT_EQ(judged("global\nfrontend web\n    bind *:5001\n"), 1U);
}

TEST(Blocked, the_backups_of_another_server)
{
    Simulation simulation(fullProject());
    const auto judged = [&](const QByteArray &content) {
        return refusalsWith(simulation, "pg1", "/etc/pgbackrest.conf", content);
    };
    EXPECT_EQ(judged("[global]\nrepo1-path=/var/lib/pgbackrest\n\n#[main]\n#pg1-path=/x\n"), 0U) << "the package's own";
    EXPECT_EQ(judged("[global:archive-push]\n[prod]\n[prod:backup]\n"), 0U);
    EXPECT_EQ(judged("[global]\nrepo1-cipher-pass=the-only-copy\n[main]\npg1-path=/x\n"), 1U);
    EXPECT_EQ(judged("[prod2]\n"), 1U) << "another cluster of Howdah's is somebody else, too";
}

// The directory that all members share is not mounted where the leader looks for it.
TEST(Blocked, a_leader_without_the_shared_repository)
{
    Simulation simulation = converged(posixProject());
    simulation.facts["pg1"].backupInfo.reset();
    EXPECT_TRUE(simulation.plan().blocked.empty()) << "it is not responding";
    simulation.facts["pg1"].backupInfo = QJsonArray();
    EXPECT_EQ(onlyRefusal(simulation).what.toStdString(),
              "the leader pg1 cannot see the backups that other members have in /mnt/backup");
}

TEST(Blocked, not_by_a_leader_that_gives_no_answer_of_its_bucket)
{
    Simulation simulation = converged(fullProject());
    simulation.facts["pg1"].backupInfo.reset();
    const Plan plan = simulation.plan();
    EXPECT_TRUE(plan.blocked.empty());
    ASSERT_EQ(plan.steps.size(), 1U) << test::textOf(plan).toStdString();
    EXPECT_EQ(plan.steps[0].id, "pg1/repository-access") << "neither a new stanza nor a first backup";
}

TEST(Blocked, a_masked_unit)
{
    Simulation simulation = converged(plainProject());
    simulation.facts["lb1"].units["haproxy.service"] = {"masked", "inactive", "dead", "masked", {}, false, 0};
    expectRefusal(simulation, "haproxy.service on lb1 is masked and cannot be started",
                  "find out why the unit was masked; if it may run again, run: systemctl unmask haproxy.service");
}

} // namespace
} // namespace howdah::test::plan_blocked_test
