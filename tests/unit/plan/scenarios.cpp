#include "tests/unit/plan/scenarios.h"
#include "tests/unit/plan/simulated_metrics.h"

#include <gtest/gtest.h>

#include <map>

namespace howdah::test {

namespace {

bool is(const Step &step, const char *what)
{
    return step.id.section('/', 1) == QLatin1String(what);
}

Project ownershipProject()
{
    Project project = fullProject();
    project.disks.mode = DiskMode::OwnershipOnly;
    for (Host &host : project.hosts)
        host.devices.clear();
    return project;
}

/// /data1 is there already, made by somebody else, and belongs to root.
Simulation ownershipOnly()
{
    Simulation simulation(ownershipProject());
    for (const Host *member : simulation.project.withRole(Role::Postgres)) {
        HostFacts &host = simulation.facts[member->name];
        host.mounts.push_back({"/dev/mapper/vg0-data", "/data1", "ext4", "rw", 1, 1});
        FileFact root;
        root.kind = FileKind::Directory;
        root.owner = root.group = "root";
        root.mode = 0755;
        root.empty = false; // lost+found
        host.files.insert("/data1", root);
    }
    return simulation;
}

Simulation interrupted(const std::vector<const char *> &reached)
{
    Simulation simulation(fullProject());
    simulation.run([&](const Step &step) {
        return std::any_of(reached.begin(), reached.end(), [&](const char *what) { return is(step, what); });
    });
    return simulation;
}

/// The leader made its cluster, and the run ended before the first replica began.
Simulation leaderAlone()
{
    Simulation simulation = interrupted({"packages", "disks", "time", "etcd", "etcd-health"});
    simulation.run([](const Step &step) { return step.id.startsWith(QLatin1String("pg1/patroni")); });
    return simulation;
}

Simulation anotherLeads()
{
    Simulation simulation = converged(fullProject());
    simulation.switchover("pg2");
    simulation.project.postgres.parameters.insert("work_mem", "64MB");
    simulation.project.postgres.databases.push_back({"late", "", {"hstore"}});
    return simulation;
}

Simulation changedSetting()
{
    Simulation simulation = converged(fullProject());
    simulation.project.postgres.parameters.insert("work_mem", "64MB");
    return simulation;
}

Simulation changedPorts()
{
    Simulation simulation = converged(fullProject());
    simulation.project.etcd.clientPort = 12379;
    return simulation;
}

Simulation newBalancerSetting()
{
    Simulation simulation = converged(fullProject());
    simulation.project.haproxy.primaryPort = 5432;
    return simulation;
}

Simulation upgraded(Simulation simulation)
{
    simulation.project.os.upgrade = true;
    simulation.project.os.allowReboot = true;
    for (HostFacts &host : simulation.facts)
        host.upgradable = 12;
    return simulation;
}

Project pgdgProject()
{
    Project project = plainProject();
    project.packages.source = PackageSource::Pgdg;
    project.postgres.version = 18;
    return project;
}

Simulation customRepository()
{
    Project project = plainProject();
    project.packages.source = PackageSource::Custom;
    project.packages.repository.definition = "Types: deb\nURIs: https://packages.example/pg\nSuites: stable\n"
                                             "Components: main\nSigned-By: /etc/apt/keyrings/howdah.asc\n";
    project.packages.repository.packageNames = {{"postgresql", "vendor-pg16-server vendor-pg16-client"},
                                                {"patroni", "vendor-patroni"},
                                                {"timescaledb", "vendor-timescale-16"}};
    project.packages.repository.binDir = "/opt/vendor/pg/16/bin";
    project.packages.extra = QStringList{"htop"};
    project.postgres.version = 16;
    project.postgres.extensions = QStringList{"timescaledb", "pg_stat_statements", "pg_partman"};
    Simulation simulation(project);
    simulation.inputs.repositoryKey = "-----BEGIN PGP PUBLIC KEY BLOCK-----\n…\n-----END PGP PUBLIC KEY BLOCK-----\n";
    return simulation;
}

/// As they come from an image: SELinux and chronyd are on, and the load balancer's package was installed by hand.
Simulation bareRocky9()
{
    Simulation simulation(fullProject(), Release::Rocky9);
    for (HostFacts &host : simulation.facts) {
        host.timeService = "chronyd.service";
        host.selinux = host.haproxyIsConfined = true;
    }
    HostFacts &balancer = simulation.facts["lb1"];
    FileFact packaged;
    packaged.kind = FileKind::File;
    packaged.owner = packaged.group = "root";
    packaged.mode = 0644;
    packaged.empty = false;
    packaged.content = Secret(QByteArray("defaults\n    mode http\nfrontend main\n    bind *:5000\n"));
    balancer.files.insert("/etc/haproxy/haproxy.cfg", packaged);
    balancer.installed.insert("haproxy", "2.8.14-1.el9");
    balancer.untouched = QStringList{"/etc/haproxy/haproxy.cfg"};
    return simulation;
}

Simulation wiped()
{
    Simulation simulation(fullProject());
    simulation.project.disks.allowWipe = {{"pg2", "virtio-pg2-data"}};
    simulation.facts["pg2"].devices[1].signature = "ext4";
    simulation.facts["pg2"].devices[1].label = "old";
    return simulation;
}

Simulation ownCa()
{
    Project project = fullProject();
    project.backup.s3.port = 9000;
    project.backup.s3.uriStyle = S3UriStyle::Path;
    project.backup.differentialSchedule.clear();
    project.patroni.synchronousMode = SynchronousMode::Strict;
    Simulation simulation(project);
    simulation.project.backup.s3.caFile = "ca.pem";
    simulation.inputs.backupCa = "-----BEGIN CERTIFICATE-----\n…\n-----END CERTIFICATE-----\n";
    return simulation;
}

/// One firewall of each kind, as somebody set them up for SSH alone; nothing filters on the load balancer.
ClusterFacts firewalledFacts(const Project &project)
{
    ClusterFacts facts = bareFacts(project);
    FirewallFact firewalld;
    firewalld.kind = FirewallKind::Firewalld;
    FirewallFact chain;
    chain.kind = FirewallKind::Nftables;
    chain.table = "inet filter";
    chain.chain = "input";
    chain.leads = false;
    FirewallFact open = chain; // of fail2ban, which refuses single addresses
    open.table = "inet f2b-table";
    open.closed = false;
    facts["pg1"].firewalls = {FirewallFact{}};
    facts["pg2"].firewalls = {open, chain};
    facts["pg2"].units["nftables.service"].active = "active";
    facts["pg3"].firewalls = {firewalld};
    return facts;
}

/// The second load balancer has left, and another network has come.
Simulation firewallsOfBefore()
{
    Project project = plainProject();
    project.hosts.push_back(planHost("lb2", "10.1.0.21", {Role::Haproxy}));
    Simulation simulation(project, firewalledFacts(project));
    simulation.run();
    simulation.project.hosts.pop_back();
    simulation.project.postgres.clientNetworks << "10.3.7.9/32";
    return simulation;
}

/// A member whose power went away while its data directory was filled.
void fillInPart(HostFacts &host, const ControlData &control)
{
    const QString data = "/data1/data_prod";
    FileFact directory;
    directory.kind = FileKind::Directory;
    directory.owner = directory.group = "postgres";
    directory.mode = 0700;
    directory.empty = false;
    host.files.insert(data, directory);
    host.control.insert(data, control);
    host.units["patroni_prod.service"].active = "active";
    host.units["patroni_prod.service"].enabled = "enabled";
}

/// initdb was at work on the first member.
Simulation initdbCut()
{
    Simulation simulation(fullProject());
    simulation.run([](const Step &step) { return !step.id.endsWith("/patroni") && !step.id.endsWith("/haproxy"); });
    for (HostFacts &host : simulation.facts) {
        host.backupInfo.reset();
        host.patroniKeys = PatroniKeys{"7711140114283767723", {}, false}; // Patroni took it for a cluster
    }
    ControlData control;
    control.systemIdentifier = "7711140114283767723";
    control.majorVersion = 17;
    control.timeline = "1";
    control.checkpointLocation = "0/1000028";
    fillInPart(simulation.facts["pg1"], control);
    return simulation;
}

/// The leader's data were being copied to the third member; its control data come last.
Simulation copyCut()
{
    Simulation simulation = converged(fullProject());
    HostFacts &replica = simulation.facts["pg3"];
    replica.patroni = QJsonObject{{"state", "stopped"}, {"role", "uninitialized"}};
    replica.postgres = {};
    replica.backupInfo.reset();
    ControlData control;
    control.majorVersion = 17;
    fillInPart(replica, control);
    return simulation;
}

void setUpAnew(Simulation &simulation, const char *name)
{
    simulation.facts[name] = bareHost(*simulation.project.findHost(name));
}

Simulation aMemberMore()
{
    Simulation simulation = converged(plainProject());
    simulation.project.hosts.push_back(planHost("pg4", "10.1.0.14", {Role::Postgres}));
    simulation.facts.insert("pg4", bareHost(simulation.project.hosts.back()));
    simulation.inputs = markedInputs(simulation.project);
    return simulation;
}

/// The third host came back from the provider with empty disks.
Simulation aHostSetUpAnew()
{
    Simulation simulation = converged(fullProject());
    setUpAnew(simulation, "pg3");
    return simulation;
}

Simulation threeVotersOfOne()
{
    Project project = externalEtcdProject();
    const std::vector<Host> others(project.hosts.end() - 2, project.hosts.end());
    project.hosts.erase(project.hosts.end() - 2, project.hosts.end());
    Simulation simulation = converged(project);
    for (const Host &host : others) {
        simulation.project.hosts.push_back(host);
        simulation.facts.insert(host.name, bareHost(host));
    }
    simulation.inputs = markedInputs(simulation.project);
    return simulation;
}

Simulation aVoteGivenBack()
{
    Simulation simulation = converged(plainProject());
    const std::set<Role> both = simulation.project.hosts[2].roles;
    simulation.project.hosts[2].roles = {Role::Postgres};
    simulation.run();
    simulation.project.hosts[2].roles = both;
    return simulation;
}

Simulation backupsAdded()
{
    Simulation simulation = converged(plainProject());
    simulation.project.backup = fullProject().backup;
    simulation.inputs = markedInputs(simulation.project);
    return simulation;
}

Simulation allDataLost()
{
    Project project = fullProject();
    project.backup.startFromBackup = true;
    return Simulation(project);
}

} // namespace

Project externalEtcdProject()
{
    Project project = plainProject();
    for (Host &host : project.hosts)
        host.roles.erase(Role::Etcd);
    for (int i = 1; i <= 3; ++i)
        project.hosts.push_back(
            planHost(QStringLiteral("etcd%1").arg(i), QStringLiteral("10.1.0.%1").arg(30 + i), {Role::Etcd}));
    return project;
}

Project ipv6Project()
{
    Project project = fullProject();
    int i = 0;
    for (Host &host : project.hosts)
        host.address = QStringLiteral("2001:db8::%1").arg(++i);
    project.postgres.clientNetworks = QStringList{"2001:db8:1::/64"};
    project.haproxy.statsBind = "::1";
    return project;
}

Project posixProject()
{
    Project project = plainProject();
    project.backup.type = RepositoryType::Posix;
    project.backup.path = "/mnt/backup";
    project.backup.encrypt = true;
    project.backup.replicasFromBackup = false;
    return project;
}

Simulation Scenario::make() const
{
    static std::map<std::string, Simulation> made;
    auto found = made.find(name);
    if (found == made.end())
        found = made.emplace(name, makeAnew()).first;
    return found->second;
}

Simulation converged(const Project &project, Release release)
{
    struct Known {
        Project project;
        Release release;
        Simulation simulation;
    };
    static std::vector<Known> known;
    const auto found = std::find_if(known.begin(), known.end(),
                                    [&](const Known &one) { return one.project == project && one.release == release; });
    if (found != known.end())
        return found->simulation;
    Simulation simulation(project, release);
    simulation.run();
    known.push_back({project, release, simulation});
    return simulation;
}

void installDebiansOwn(Simulation &simulation, bool runs)
{
    HostFacts &host = simulation.facts["pg1"];
    host.packagedClusters = {{"17/main", 5432, "/var/lib/postgresql/17/main", "auto", runs, false, {}}};
    if (runs)
        host.listeners = {
            {"127.0.0.1", 5432, "postgres", 812, "/var/lib/postgresql/17/main", "postgresql@17-main.service"}};
    FileFact &start = host.files["/etc/postgresql/17/main/start.conf"];
    start.kind = FileKind::File;
    start.owner = start.group = "postgres";
    start.mode = 0644;
    start.content =
        Secret(QByteArray("# Automatic startup configuration\n#   auto: automatically start the cluster\n\nauto\n"));
}

const std::vector<Scenario> &scenarios()
{
    static const std::vector<Scenario> all = {
        {"bare_debian13", [] { return Simulation(fullProject()); }},
        {"converged", [] { return converged(fullProject()); }},
        {"bare_debian12", [] { return Simulation(plainProject(), Release::Debian12); }},
        {"bare_ubuntu2404", [] { return Simulation(plainProject(), Release::Ubuntu2404); }},
        {"bare_rocky9", bareRocky9},
        {"bare_rocky8", [] { return Simulation(plainProject(), Release::Rocky8); }},
        {"external_etcd", [] { return Simulation(externalEtcdProject()); }},
        {"etcd_on_the_balancer",
         [] {
             Project project = plainProject();
             project.hosts[2].roles = {Role::Etcd, Role::Haproxy};
             project.hosts.pop_back();
             return Simulation(project);
         }},
        {"posix_repository_encrypted", [] { return Simulation(posixProject()); }},
        {"no_backups", [] { return Simulation(plainProject()); }},
        {"ownership_only", ownershipOnly},
        {"a_permitted_wipe", wiped},
        {"own_ca_one_schedule_strict", ownCa},
        {"one_changed_setting", changedSetting},
        {"changed_etcd_port", changedPorts},
        {"changed_balancer_port", newBalancerSetting},
        {"debians_own_server",
         [] {
             Simulation simulation(plainProject());
             installDebiansOwn(simulation, true);
             return simulation;
         }},
        {"debians_own_server_beside_a_cluster",
         [] {
             Simulation simulation = converged(plainProject());
             installDebiansOwn(simulation, false);
             return simulation;
         }},
        {"interrupted_after_packages", [] { return interrupted({"packages"}); }},
        {"interrupted_after_etcd",
         [] {
             return interrupted({"packages", "disks", "time", "etcd", "etcd-health"});
         }},
        {"interrupted_leader_alone", leaderAlone},
        {"interrupted_initdb", initdbCut},
        {"interrupted_copy", copyCut},
        {"another_leader", anotherLeads},
        {"ipv6", [] { return Simulation(ipv6Project()); }},
        {"upgrade_and_reboot", [] { return upgraded(Simulation(plainProject())); }},
        {"upgrade_of_a_running_cluster", [] { return upgraded(converged(plainProject())); }},
        {"pgdg", [] { return Simulation(pgdgProject()); }},
        {"custom_repository", customRepository},
        {"a_member_more", aMemberMore},
        {"a_host_set_up_anew", aHostSetUpAnew},
        {"three_voters_of_one", threeVotersOfOne},
        {"a_vote_given_back", aVoteGivenBack},
        {"backups_added", backupsAdded},
        {"from_the_newest_backup", allDataLost},
        {"firewalls", [] { return Simulation(plainProject(), firewalledFacts(plainProject())); }},
        {"firewalls_after_a_host_left", firewallsOfBefore},
        {"single_host",
         [] {
             Project project = plainProject();
             project.hosts = {planHost("solo", "10.1.0.9", {Role::Postgres, Role::Etcd, Role::Haproxy})};
             return Simulation(project);
         }},
        {"metrics_added",
         [] {
             Simulation simulation = converged(plainProject());
             simulation.project = scrapedProject();
             return simulation;
         }},
    };
    return all;
}

} // namespace howdah::test
