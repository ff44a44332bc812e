// What is planned where an earlier run, or its host, went down while the cluster was made.

#include "tests/unit/plan/plan_text.h"
#include "tests/unit/plan/scenarios.h"

#include <gtest/gtest.h>

namespace howdah::test::interrupted_bootstrap_test {
namespace {

using test::converged;
using test::fullProject;
using test::Simulation;
using test::summariesOf;

QString waitOf(const Plan &plan, const char *id)
{
    const Step *step = plan.find(id);
    return step == nullptr ? QString() : step->changes.back().commands.back().display();
}

/// Whatever its wait finds? Else at most what Patroni wrote to since.
bool mayBeMovedAside(const Plan &plan, const char *id)
{
    const QString wait = waitOf(plan, id);
    return wait.contains(" /data1/data_prod.interrupted-<time>") && !wait.contains("and Patroni ran crash recovery");
}

HostFacts &withoutServer(Simulation &simulation, const char *host, const char *checkpoint)
{
    HostFacts &facts = simulation.facts[host];
    facts.patroni = QJsonObject{{"state", "starting"}, {"role", "replica"}};
    facts.postgres = {};
    facts.control["/data1/data_prod"].checkpointLocation = checkpoint;
    return facts;
}

TEST(InterruptedBootstrap, a_replica_waits_for_the_stanza_of_a_leader_that_was_left_alone)
{
    Simulation simulation(fullProject());
    simulation.run(
        [](const Step &step) { return step.host == QLatin1String("pg1") && !step.id.endsWith("/repository"); });
    simulation.facts["pg1"].backupInfo.reset();
    const Plan plan = simulation.plan();
    EXPECT_TRUE(plan.find("pg2/patroni")->needs.contains("pg1/repository")) << test::textOf(plan).toStdString();
}

TEST(InterruptedBootstrap, a_bootstrap_that_lost_its_power_is_finished)
{
    Simulation simulation = converged(fullProject());
    simulation.facts["pg1"].postgres.found()->roles.removeAll("replicator");
    simulation.facts["pg1"].postgres.found()->roles.removeAll("rewinder");
    const Plan plan = simulation.plan();
    ASSERT_NE(plan.find("pg1/roles"), nullptr) << test::textOf(plan).toStdString();
    EXPECT_EQ(plan.steps.size(), 1U) << "it needs nobody, and replicas that are being copied wait for it";
    EXPECT_EQ(summariesOf(plan, "pg1/roles").count("Create role replicator, which Patroni failed to create"), 1);
    simulation.run();
    EXPECT_TRUE(simulation.plan().isEmpty());
}

TEST(InterruptedBootstrap, what_initdb_left_is_begun_anew_where_no_member_has_more)
{
    Simulation simulation(fullProject());
    simulation.run([](const Step &step) { return step.host == QLatin1String("pg1"); });
    withoutServer(simulation, "pg1", "0/14E5B08");
    Plan plan = simulation.plan();
    EXPECT_TRUE(waitOf(plan, "pg1/patroni").contains("mv /data1/data_prod /data1/data_prod.interrupted-<time>"))
        << test::textOf(plan).toStdString();
    EXPECT_TRUE(plan.find("pg2/patroni")->needs.contains("pg1/roles")) << "a copy needs the role replicator";
    EXPECT_TRUE(plan.find("pg1/roles")->needs.contains("pg1/patroni"));
    EXPECT_TRUE(plan.losses().empty());

    withoutServer(simulation, "pg1", "0/2000028");
    plan = simulation.plan();
    EXPECT_FALSE(mayBeMovedAside(plan, "pg1/patroni")) << "it was written to since";

    for (HostFacts &host : simulation.facts)
        host.patroniKeys = PatroniKeys{"7711140114283767723", {}, false, false};
    plan = simulation.plan();
    EXPECT_TRUE(mayBeMovedAside(plan, "pg1/patroni")) << "only Patroni wrote there, after a power cut";
    EXPECT_TRUE(plan.find("pg2/patroni")->needs.contains("pg1/patroni")) << "there is no other to wait for";

    for (HostFacts &host : simulation.facts)
        host.patroniKeys->configured = true;
    EXPECT_FALSE(mayBeMovedAside(simulation.plan(), "pg1/patroni")) << "somebody led";
}

TEST(InterruptedBootstrap, a_server_that_was_cut_off_from_etcd_is_waited_for_until_it_leads)
{
    Simulation simulation(fullProject());
    simulation.run([](const Step &step) { return step.host == QLatin1String("pg1"); });
    HostFacts &leader = simulation.facts["pg1"];
    leader.patroni = QJsonObject{{"state", "running"}, {"role", "replica"}};
    leader.postgres.found()->inRecovery = true;
    leader.postgres.found()->roles = {"postgres"};
    EXPECT_FALSE(waitOf(simulation.plan(), "pg1/patroni").contains("this member is the leader"))
        << "etcd was not asked";
    for (HostFacts &host : simulation.facts)
        host.patroniKeys = PatroniKeys{};
    const Plan plan = simulation.plan();
    EXPECT_TRUE(waitOf(plan, "pg1/patroni").contains("this member is the leader")) << test::textOf(plan).toStdString();
    EXPECT_NE(plan.find("pg1/roles"), nullptr);
    leader.patroniKeys->configured = true;
    EXPECT_FALSE(waitOf(simulation.plan(), "pg1/patroni").contains("this member is the leader")) << "somebody led";
}

TEST(InterruptedBootstrap, a_bootstrap_that_left_nothing_is_begun_anew_too)
{
    Simulation simulation(fullProject());
    simulation.run([](const Step &step) { return !step.id.endsWith("/patroni"); });
    EXPECT_FALSE(mayBeMovedAside(simulation.plan(), "pg1/patroni")) << "nobody was at it before";
    simulation.facts["pg1"].units["patroni_prod.service"].enabled = "enabled";
    EXPECT_TRUE(waitOf(simulation.plan(), "pg1/patroni").contains("patronictl remove"));
}

TEST(InterruptedBootstrap, data_of_a_cluster_with_replicas_is_never_begun_anew)
{
    Simulation simulation = converged(fullProject());
    for (const char *host : {"pg1", "pg2", "pg3"})
        withoutServer(simulation, host, "0/3000060");
    withoutServer(simulation, "pg1", "0/14E5B08");
    const Plan plan = simulation.plan();
    for (const char *id : {"pg1/patroni", "pg2/patroni", "pg3/patroni"})
        EXPECT_FALSE(mayBeMovedAside(plan, id)) << id << ": " << waitOf(plan, id).toStdString();
    EXPECT_EQ(plan.find("pg1/roles"), nullptr);
}

TEST(InterruptedBootstrap, a_broken_copy_is_made_anew_and_a_whole_one_kept)
{
    Simulation simulation = converged(fullProject());
    withoutServer(simulation, "pg3", "");
    simulation.facts["pg3"].control["/data1/data_prod"].systemIdentifier.clear();
    EXPECT_TRUE(waitOf(simulation.plan(), "pg3/patroni")
                    .contains("if /data1/data_prod is left over from an interrupted base backup"));

    withoutServer(simulation, "pg3", "0/3000060");
    EXPECT_FALSE(mayBeMovedAside(simulation.plan(), "pg3/patroni"));
}

TEST(InterruptedBootstrap, a_leader_in_recovery_is_given_no_roles)
{
    Simulation simulation = converged(fullProject());
    simulation.facts["pg1"].postgres.found()->roles.clear();
    simulation.facts["pg1"].postgres.found()->inRecovery = true;
    EXPECT_EQ(simulation.plan().find("pg1/roles"), nullptr);
}

} // namespace
} // namespace howdah::test::interrupted_bootstrap_test
