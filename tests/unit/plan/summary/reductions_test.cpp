#include "core/plan/recipes/stale_files.h"
#include "core/plan/summary/plan_summary.h"
#include "core/project/required_secrets.h"
#include "tests/unit/plan/scenarios.h"

#include <gmock/gmock.h>

namespace howdah::test::reductions_test {
namespace {

using testing::HasSubstr;
using Edit = std::function<void(Project &)>;

std::string reductionsIn(const Simulation &simulation)
{
    const PlanSummary summary = summarizePlan(simulation.project, simulation.facts, simulation.plan());
    QStringList lines;
    for (const Reduction &reduction : summary.reductions)
        lines << name(reduction.kind) + ": " + reduction.text;
    return lines.join('\n').toStdString();
}

Project carefulProject()
{
    Project project = fullProject();
    project.patroni.synchronousMode = SynchronousMode::Strict;
    project.patroni.watchdog = WatchdogMode::Softdog;
    project.backup.retainDays = 35;
    project.backup.second.type = RepositoryType::Posix;
    project.backup.second.path = "/srv/second";
    project.backup.test.schedule = "Sun *-*-* 05:00:00";
    project.security.plainClients = true;
    project.postgres.hba = {"hostssl app reports,audit 10.5.0.0/16 ldap ldapbindpasswd=hunter2"};
    return project;
}

Simulation carefulCluster()
{
    static const Simulation cluster = converged(carefulProject());
    return cluster;
}

std::string after(const Edit &edit)
{
    Simulation simulation = carefulCluster();
    edit(simulation.project);
    return reductionsIn(simulation);
}

TEST(Reductions, ANewClusterAndAnImprovementHaveNone)
{
    EXPECT_EQ(reductionsIn(Simulation(carefulProject())), "");
    Simulation simulation = converged(fullProject());
    simulation.project = carefulProject();
    simulation.project.patroni.maximumLagOnFailover = 0;
    simulation.project.postgres.parameters["synchronous_commit"] = "remote_apply";
    simulation.project.postgres.clientNetworks = {"10.0.0.0/8"};
    simulation.inputs = markedInputs(simulation.project);
    EXPECT_EQ(reductionsIn(simulation), "");
    EXPECT_EQ(after([](Project &p) { p.patroni.ttl = 40; }), "");
}

TEST(Reductions, AResumedFirstDeploymentHasNone)
{
    Project project = fullProject();
    project.postgres.privateDatabases = true;
    const auto reductionsAfter = [&](qsizetype steps, bool isFinished) {
        Simulation simulation(project);
        simulation.run([&](const Step &) { return --steps >= 0; });
        const ClusterRecord record =
            withState({}, deployedState(project, simulation.inputs),
                      {0, "id", "ada@laptop", "ada", QDateTime::currentDateTimeUtc(), isFinished});
        FileFact &file = simulation.facts["pg1"].files[recordFile(project.cluster)];
        file.kind = FileKind::File;
        file.content = Secret(formatRecord(record));
        return reductionsIn(simulation);
    };
    const std::vector<Step> steps = Simulation(project).plan().steps;
    const qsizetype databases = std::ranges::find(steps, "pg1/databases", &Step::id) - steps.begin();
    for (qsizetype done = databases - 3; done < std::ssize(steps); ++done)
        EXPECT_EQ(reductionsAfter(done, false), "") << done;
    EXPECT_THAT(reductionsAfter(databases + 1, true), HasSubstr("access: ")) << "the databases may be in use";
}

TEST(Reductions, OfTheStartTimeoutAndTheNumberOfStandbys)
{
    Project project = fullProject();
    project.patroni.synchronousMode = SynchronousMode::Off;
    Simulation simulation = converged(project);
    simulation.project.patroni.primaryStartTimeout = 15;
    simulation.project.patroni.maximumLagOnFailover *= 16;
    EXPECT_THAT(reductionsIn(simulation), HasSubstr("maximum_lag_on_failover is raised from 1 MiB to 16 MiB"));
    EXPECT_THAT(reductionsIn(simulation), HasSubstr("primary_start_timeout is lowered from 25 to 15 s"));
    EXPECT_EQ(after([](Project &p) { p.patroni.primaryStartTimeout = 25; }), "") << "synchronous mode loses nothing";

    simulation = carefulCluster();
    simulation.project.patroni.synchronousNodeCount = 2;
    simulation.run();
    simulation.project.patroni.synchronousNodeCount = 1;
    EXPECT_THAT(reductionsIn(simulation), HasSubstr("synchronous_node_count is lowered from 2 to 1"));
}

TEST(Reductions, OfFailoverSafety)
{
    EXPECT_EQ(after([](Project &p) { p.patroni.synchronousMode = SynchronousMode::Off; }),
              "durability: Synchronous replication is turned off; a failover can lose committed transactions.");
    EXPECT_THAT(after([](Project &p) { p.patroni.synchronousMode = SynchronousMode::On; }),
                HasSubstr("no longer strict"));
    EXPECT_THAT(after([](Project &p) { p.patroni.watchdog = WatchdogMode::Off; }), HasSubstr("watchdog is turned off"));
    EXPECT_THAT(after([](Project &p) { p.patroni.watchdog = WatchdogMode::Automatic; }), HasSubstr("softdog"));
}

TEST(Reductions, AreKnownWhilePatroniDoesNotAnswer)
{
    Simulation simulation = carefulCluster();
    for (HostFacts &facts : simulation.facts)
        facts.patroniConfig.reset();
    simulation.project.patroni.synchronousMode = SynchronousMode::Off;
    simulation.project.postgres.clientNetworks.clear();
    EXPECT_THAT(reductionsIn(simulation), testing::AllOf(HasSubstr("Synchronous replication is turned off"),
                                                         HasSubstr("removed for clients from 10.2.0.0/16")));
}

TEST(Reductions, OfParametersAreMeasuredAgainstTheValueInEffect)
{
    EXPECT_EQ(
        after([](Project &p) {
            p.postgres.parameters = {{"fsync", "false"}, {"full_page_writes", "0"}, {"synchronous_commit", "off"}};
        }),
        "durability: fsync is lowered from on to false; a power failure can corrupt the database.\n"
        "durability: full_page_writes is lowered from on to 0; a power failure can corrupt the database.\n"
        "durability: synchronous_commit is lowered from on to off; a crash can lose committed transactions.");
    Simulation simulation = carefulCluster();
    simulation.project.postgres.parameters["synchronous_commit"] = "local";
    simulation.facts["pg1"].settings.emplace().inForce["synchronous_commit"].value = "remote_apply";
    EXPECT_THAT(reductionsIn(simulation), HasSubstr("from remote_apply to local"));
    simulation.facts["pg1"].settings->inForce["synchronous_commit"].value = "off";
    EXPECT_EQ(reductionsIn(simulation), "");
}

TEST(Reductions, OfMembersButNotForAReplacement)
{
    Simulation simulation = converged(plainProject());
    std::erase_if(simulation.project.hosts, [](const Host &host) { return host.name == "pg3"; });
    simulation.facts.remove("pg3");
    for (HostFacts &facts : simulation.facts)
        facts.patroniCluster.reset();
    EXPECT_EQ(reductionsIn(simulation),
              "durability: The number of replicas is reduced from 2 to 1.\n"
              "durability: The number of etcd members is reduced from 3 to 2; failures that etcd tolerates: 0.");
    const Host host = planHost("pg4", "10.1.0.14", {Role::Postgres, Role::Etcd});
    simulation.project.hosts.push_back(host);
    simulation.facts.insert(host.name, bareHost(host));
    simulation.inputs = markedInputs(simulation.project);
    EXPECT_EQ(reductionsIn(simulation), "");
}

TEST(Reductions, OfRetentionInEitherRepository)
{
    EXPECT_EQ(after([](Project &p) { p.backup.retainDays = 7; }),
              "retention: Backup retention is reduced from 35 to 7 days; older backups expire after the next backup.");
    EXPECT_THAT(after([](Project &p) { p.backup.second.retainDays = 2; }),
                HasSubstr("second repository is reduced from 7 to 2 days"));
    EXPECT_THAT(after([](Project &p) { p.backup.retainDifferential = 3; }), HasSubstr("kept is reduced from 14 to 3"));
    EXPECT_THAT(after([](Project &p) { p.backup.second.retainDifferential = 3; }),
                HasSubstr("second repository is reduced from 14 to 3"));
}

TEST(Reductions, OfRepositoriesSchedulesAndRestoreTests)
{
    EXPECT_EQ(after([](Project &p) { p.backup = {}; }),
              "retention: Backups and WAL archiving are turned off; later changes cannot be restored.");
    EXPECT_EQ(after([](Project &p) { p.backup.second = {}; }),
              "retention: The second repository (/srv/second) is removed; it receives no more backups or WAL.");
    EXPECT_THAT(after([](Project &p) { p.backup.second.path = "/srv/other"; }), HasSubstr("/srv/second is replaced"));
    EXPECT_EQ(after([](Project &p) { p.backup.fullSchedule.clear(); }),
              "retention: Full backups are no longer scheduled.");
    EXPECT_EQ(after([](Project &p) { p.backup.second.differentialSchedule.clear(); }),
              "retention: Differential backups to the second repository are no longer scheduled.");
    EXPECT_THAT(after([](Project &p) { p.backup.test.schedule.clear(); }), HasSubstr("Restore tests are no longer"));
    EXPECT_EQ(after([](Project &p) { p.backup.test.host = "pg2"; }), "");
}

TEST(Reductions, OfClientNetworks)
{
    EXPECT_EQ(after([](Project &p) { p.postgres.clientNetworks.clear(); }),
              "access: Access is removed for clients from 10.2.0.0/16.");
    EXPECT_EQ(after([](Project &p) { p.postgres.clientNetworks = {"10.2.3.0/24"}; }),
              "access: Access for clients from 10.2.0.0/16 is narrowed; the rules still allow clients from "
              "10.2.3.0/24.");
    EXPECT_EQ(after([](Project &p) { p.security.plainClients = false; }),
              "access: Clients without TLS can no longer connect from 10.1.0.20/32, 10.2.0.0/16.");
}

TEST(Reductions, OfAccessRulesWithoutTheirOptions)
{
    const auto with = [](const QStringList &rules) { return after([&](Project &p) { p.postgres.hba = rules; }); };
    const QString present = carefulProject().postgres.hba.first();
    EXPECT_EQ(with({}), "access: Access is removed for user reports,audit to database app from 10.5.0.0/16.");
    EXPECT_THAT(with({"hostssl app reports 10.5.0.0/16 ldap"}), HasSubstr("still allow user reports to database app"));
    EXPECT_THAT(with({"hostssl app all 10.5.0.0/16 cert"}), HasSubstr("changes from ldap to cert."));
    EXPECT_EQ(with({"host all all 10.4.0.0 255.254.0.0 ldap"}), "");
    EXPECT_EQ(with({present, "host all intern all reject"}),
              "access: pg_hba.conf now rejects user intern from any address.");
    EXPECT_EQ(with({present, "host all all 10.9.0.0/16 reject"}), "") << "they had no access";
}

TEST(Reductions, OfLoadBalancers)
{
    EXPECT_EQ(after([](Project &p) { p.haproxy.primaryPort = 6000; }),
              "access: Clients of port 5000 must change to port 6000 (lb1).");
    EXPECT_EQ(after([](Project &p) { p.hosts.pop_back(); }),
              "access: Clients can no longer connect through or from 10.1.0.20.");
}

TEST(Reductions, OfAChangedPassword)
{
    Simulation simulation = carefulCluster();
    simulation.inputs.secrets.insert(secret_name::databaseOwner("app_owner"), Secret(QString("another")));
    EXPECT_EQ(reductionsIn(simulation),
              "access: The password of role app_owner changes; applications must use the new one.");
}

TEST(Reductions, ComeFirstInTheSummary)
{
    Simulation simulation = carefulCluster();
    simulation.project.backup.retainDays = 7;
    EXPECT_THAT(summaryText(summarizePlan(simulation.project, simulation.facts, simulation.plan())).toStdString(),
                testing::StartsWith("Change cluster prod\n  Reduced retention  Backup retention is reduced"));
}

} // namespace
} // namespace howdah::test::reductions_test
