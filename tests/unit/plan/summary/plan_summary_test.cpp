#include "core/plan/summary/plan_summary.h"

#include "tests/unit/plan/recorded_cluster.h"
#include "tests/unit/plan/scenarios.h"

#include <QJsonDocument>

#include <gmock/gmock.h>

#include <algorithm>

namespace howdah::test::plan_summary_test {
namespace {

using testing::HasSubstr;
using testing::Not;

PlanSummary summaryOf(const Simulation &simulation)
{
    return summarizePlan(simulation.project, simulation.facts, simulation.plan());
}

std::string joined(const QStringList &lines)
{
    return lines.join('\n').toStdString();
}

Simulation scenarioNamed(const std::string &name)
{
    return std::ranges::find(scenarios(), name, &Scenario::name)->make();
}

void addHost(Simulation &simulation, Host host)
{
    if (!simulation.project.disks.mountPoints.isEmpty())
        host.devices.insert("/data1", "/dev/vdb");
    simulation.project.hosts.push_back(host);
    simulation.facts.insert(host.name, bareHost(host));
    simulation.inputs = markedInputs(simulation.project);
}

TEST(PlanSummary, DescribesANewCluster)
{
    EXPECT_THAT(summaryText(summaryOf(Simulation(fullProject()))).toStdString(),
                testing::StartsWith(R"(Create cluster prod
  PostgreSQL       Version 17
                   Databases: app (postgis, timescaledb), plain
  Hosts            PostgreSQL, etcd: pg1 (10.1.0.11), pg2 (10.1.0.12), pg3 (10.1.0.13)
                   HAProxy: lb1 (10.1.0.20)
  Disks to format  pg1, pg2, pg3: /dev/vdb (100 GiB, blank) as xfs, mounted at /data1
  Endpoints        Read/write: 10.1.0.20:5000
                   Read-only: 10.1.0.20:5001
                   Client networks: 10.2.0.0/16; TLS is required
  Failover         Timing: Automatic; replication: quorum commit
                   If the leader’s host fails, writes stop for about 15 to 30 s.
                   If PostgreSQL crashes, a replica is promoted within about 10 s.
                   No data is lost while a synchronous standby is available. Without one, commits exist only on the leader.
  Backups          S3 bucket prod-backups at s3.eu-central-1.amazonaws.com, encrypted
                   Full: Sun 01:00:00; differential: Mon..Sat 01:00:00; retention in days: 7
                   Restore test: Sun 05:00:00
  Restarts         None
  Downtime         None: the cluster is new
  Warnings         The deployment lets clients log in as postgres, with superuser or replication privileges
)"));
}

TEST(PlanSummary, ReportsThatNothingChanges)
{
    const PlanSummary summary = summaryOf(converged(fullProject()));
    EXPECT_EQ(summary.headline, "No changes: cluster prod matches the project");
    EXPECT_EQ(joined(summary.changes + summary.restarts), "");
    EXPECT_TRUE(summary.disks.empty());
}

TEST(PlanSummary, CreatesOnlyWhatDoesNotExist)
{
    Project project = plainProject();
    project.postgres.databases = {Database{.name = "shop", .owner = "shop", .extensions = {"citext"}}};
    Simulation simulation = converged(project);
    simulation.project.postgres.databases[0].extensions << "pg_trgm";
    EXPECT_EQ(joined(summaryOf(simulation).changes), "Create pg_trgm in database shop (pg1)");
}

TEST(PlanSummary, NamesANewReplicaAndOnlyItsDisk)
{
    Simulation simulation = converged(fullProject());
    addHost(simulation, planHost("pg4", "10.1.0.14", {Role::Postgres}));
    const PlanSummary summary = summaryOf(simulation);
    EXPECT_EQ(joined(summary.changes), "Add replica pg4\n"
                                       "Update the access rules in pg_hba.conf\n"
                                       "Set up the member check (pg1, pg2, pg3)\n"
                                       "Update patroni_prod.yml, hba_proto.txt (pg1, pg2, pg3)\n"
                                       "Update haproxy.cfg (lb1)\n"
                                       "Schedule restore tests (pg1, pg2, pg3)");
    ASSERT_EQ(summary.disks.size(), 1U);
    EXPECT_EQ(summary.disks.front().host, "pg4");
    EXPECT_EQ(joined(summary.downtime), "None expected");
}

TEST(PlanSummary, NamesBothHostsOfAReplacement)
{
    Simulation simulation = converged(plainProject());
    std::erase_if(simulation.project.hosts, [](const Host &host) { return host.name == "pg2"; });
    simulation.facts.remove("pg2");
    for (HostFacts &facts : simulation.facts)
        facts.patroniCluster.reset(); // pg2 has stopped
    addHost(simulation, planHost("pg4", "10.1.0.14", {Role::Postgres, Role::Etcd}));
    EXPECT_EQ(joined(summaryOf(simulation).changes.mid(0, 4)),
              "Remove member pg2\nAdd replica pg4\nRemove etcd member pg2\nAdd etcd member pg4");
}

TEST(PlanSummary, ShowsOldAndNewValues)
{
    Project project = plainProject();
    project.postgres.parameters["work_mem"] = "4MB";
    Simulation simulation = converged(project);
    simulation.project.postgres.parameters["work_mem"] = "8MB";
    simulation.project.patroni.ttl = 40;
    const std::string changes = joined(summaryOf(simulation).changes);
    EXPECT_THAT(changes, HasSubstr("Change work_mem from 4MB to 8MB"));
    EXPECT_THAT(changes, HasSubstr("Change ttl from 20 to 40"));
}

TEST(PlanSummary, ShowsTheUnitOfABareNumber)
{
    Simulation simulation = converged(plainProject());
    simulation.project.postgres.parameters.insert({{"statement_timeout", "5"}, {"shared_buffers", "128"}});
    const std::string changes = joined(summaryOf(simulation).changes);
    EXPECT_THAT(changes, HasSubstr("5 ms"));
    EXPECT_THAT(changes, HasSubstr("128 × 8 kB = 1 MB"));
}

TEST(PlanSummary, ARestartOfThePrimaryIsDowntime)
{
    Simulation simulation = converged(plainProject());
    simulation.project.postgres.extensions << "timescaledb";
    for (const char *member : {"pg1", "pg2", "pg3"})
        simulation.facts[member].settings.emplace().inForce["shared_preload_libraries"] = {};
    const PlanSummary summary = summaryOf(simulation);
    EXPECT_EQ(joined(summary.restarts), "pg2, pg3, pg1: PostgreSQL");
    EXPECT_EQ(joined(summary.downtime), "Writes are interrupted while PostgreSQL restarts on the primary, pg1\n"
                                        "Sessions on pg2, pg3 are disconnected when PostgreSQL restarts there");
}

TEST(PlanSummary, NamesAnAdoption)
{
    Simulation simulation(plainProject());
    simulation.project.hosts[0].adopt = "/var/lib/postgresql/17/main";
    Plan plan;
    plan.steps.emplace_back();
    plan.steps[0].id = "pg1/take-over";
    plan.steps[0].host = "pg1";
    plan.steps[0].changes = {Change{"Adopt", {}, {}, {"PostgreSQL"}, {}}};
    const PlanSummary summary = summarizePlan(simulation.project, simulation.facts, plan);
    EXPECT_EQ(summary.headline, "Adopt the existing servers as cluster prod");
    EXPECT_EQ(joined(summary.changes), "Adopt the server in /var/lib/postgresql/17/main on pg1");
    EXPECT_THAT(joined(summary.downtime), HasSubstr("Writes are interrupted"));
}

TEST(PlanSummary, MarksADiskThatContainsData)
{
    EXPECT_THAT(summaryText(summaryOf(scenarioNamed("a_permitted_wipe"))).toStdString(),
                testing::ContainsRegex("pg2: /dev/vdb [^\n]*contains data that will be erased"));
}

TEST(PlanSummary, ABlockedPlanPromisesNothing)
{
    Simulation simulation(fullProject());
    simulation.facts.remove("pg2");
    const std::string text = summaryText(summaryOf(simulation)).toStdString();
    EXPECT_THAT(text, HasSubstr("cannot be deployed"));
    EXPECT_THAT(text, Not(HasSubstr("None")));
}

TEST(PlanSummary, ListsTheDisksThatThePlanFormatsAndNoSecret)
{
    for (const Scenario &scenario : scenarios()) {
        const Simulation simulation = scenario.make();
        const Plan plan = simulation.plan();
        const PlanSummary summary = summarizePlan(simulation.project, simulation.facts, plan);
        std::size_t formats = 0;
        for (const Step &step : plan.steps) {
            for (const Change &change : step.changes)
                formats += static_cast<std::size_t>(std::ranges::count_if(
                    change.commands, [](const Command &command) { return command.display().contains("mkfs."); }));
        }
        EXPECT_EQ(summary.disks.size(), formats) << scenario.name;
        EXPECT_FALSE(summaryText(summary).contains(secretMarker)) << scenario.name;
    }
}

void removeHost(Simulation &simulation, const QString &name)
{
    std::erase_if(simulation.project.hosts, [&](const Host &host) { return host.name == name; });
    simulation.facts.remove(name);
    for (HostFacts &facts : simulation.facts)
        facts.patroniCluster.reset();
}

TEST(PlanSummary, AReplacedLoadBalancerIsDowntime)
{
    Simulation simulation = converged(plainProject());
    removeHost(simulation, "lb1");
    addHost(simulation, planHost("lb2", "10.1.0.21", {Role::Haproxy}));
    const PlanSummary summary = summaryOf(simulation);
    EXPECT_EQ(joined(summary.changes.mid(0, 2)),
              "Remove the load balancer or client at 10.1.0.20\nAdd load balancer lb2");
    EXPECT_EQ(joined(summary.downtime), "Clients can no longer connect through or from 10.1.0.20");
}

TEST(PlanSummary, NamesAMemberThatLosesTheLoadBalancerRole)
{
    Project project = plainProject();
    project.hosts[2].roles.insert(Role::Haproxy);
    Simulation simulation = converged(project);
    simulation.project.hosts[2].roles.erase(Role::Haproxy);
    const PlanSummary summary = summaryOf(simulation);
    EXPECT_EQ(summary.changes.value(0), "Remove load balancer pg3");
    EXPECT_EQ(joined(summary.downtime), "Clients can no longer connect through pg3");
}

TEST(PlanSummary, ANewLoadBalancerPortIsDowntime)
{
    Simulation simulation = converged(plainProject());
    simulation.project.haproxy.statsPort = 7001;
    EXPECT_EQ(joined(summaryOf(simulation).downtime), "None expected");
    simulation.project.haproxy.primaryPort = 6000;
    simulation.project.haproxy.replicaPort = 6001;
    EXPECT_EQ(joined(summaryOf(simulation).downtime), "Clients of port 5000 must change to port 6000 (lb1)\n"
                                                      "Clients of port 5001 must change to port 6001 (lb1)");
}

TEST(PlanSummary, FindsARemovedMemberWithoutALoadBalancer)
{
    Project project = plainProject();
    project.hosts.back() = planHost("pg4", "10.1.0.14", {Role::Postgres});
    Simulation simulation = converged(project);
    removeHost(simulation, "pg4");
    EXPECT_EQ(summaryOf(simulation).changes.value(0), "Remove member 10.1.0.14");
    removeHost(simulation, "pg2");
    addHost(simulation, planHost("pg5", "10.1.0.15", {Role::Postgres, Role::Etcd}));
    EXPECT_EQ(summaryOf(simulation).changes.value(0), "Remove member pg2");
}

TEST(RemovedParameter, is_removed_from_the_cluster_unless_it_was_changed_by_hand)
{
    Project project = plainProject();
    project.postgres.parameters.insert("max_files_per_process", "2000");
    Simulation cluster = converged(project);
    recordAs(cluster, "alice");
    cluster.project.postgres.parameters.remove("max_files_per_process");
    const auto removals = [&] {
        const Plan made = plan(cluster.project, cluster.facts, cluster.inputs);
        EXPECT_TRUE(made.blocked.empty());
        return summarizePlan(cluster.project, cluster.facts, made).awaitRestart;
    };
    cluster.inputs.origin.overwriteUpTo = 9;
    EXPECT_EQ(removals(), QStringList{"max_files_per_process"});
    recordAs(cluster, "alice", false);
    EXPECT_EQ(removals(), QStringList{"max_files_per_process"}) << "after an interrupted deployment";
    for (HostFacts &host : cluster.facts) {
        if (host.patroniConfig)
            host.patroniConfig =
                QJsonDocument::fromJson(QJsonDocument(*host.patroniConfig).toJson().replace("2000", "3000")).object();
    }
    EXPECT_EQ(removals(), QStringList());
}

} // namespace
} // namespace howdah::test::plan_summary_test
