// What somebody has set on a host or in the running cluster stays, has a key in the project, or is named before it goes.

#include "core/plan/recipes/patroni/access_rules.h"
#include "tests/unit/plan/plan_text.h"
#include "tests/unit/plan/scenarios.h"

#include <gmock/gmock.h>

namespace howdah::test::set_by_hand_test {
namespace {

using test::contentIn;
using test::converged;
using test::plainProject;
using test::planHost;
using test::Simulation;
using testing::HasSubstr;

constexpr auto config = "/etc/patroni_prod.yml";

void editOnHost(Simulation &simulation, const char *host, const char *before, const char *after)
{
    QByteArray text = contentIn(simulation.facts[host], config);
    ASSERT_TRUE(text.contains(before)) << text.toStdString();
    simulation.facts[host].files[config].content = Secret(text.replace(before, after));
}

void addRule(Simulation &simulation, const QString &rule)
{
    for (HostFacts &host : simulation.facts) {
        if (!host.patroniConfig)
            continue;
        QJsonObject server = host.patroniConfig->value("postgresql").toObject();
        QJsonArray rules = server["pg_hba"].toArray();
        rules.prepend(rule);
        server["pg_hba"] = rules;
        host.patroniConfig->insert("postgresql", server);
    }
}

TEST(SetByHand, ATagThatTheProjectLacksIsNamedBeforeItGoes)
{
    Simulation simulation = converged(plainProject());
    editOnHost(simulation, "pg3", "nofailover: false", "nofailover: true");
    const std::vector<Note> notes = simulation.plan().notes();
    ASSERT_EQ(notes.size(), 1U);
    EXPECT_EQ(notes.front().what, "removes the tag nofailover (true) from pg3");
    EXPECT_THAT(notes.front().hint.toStdString(), HasSubstr("tags: {nofailover: true}"));

    simulation.project.hosts[2].tags.noFailover = true;
    EXPECT_EQ(test::textOf(simulation.plan()).toStdString(), "nothing to do\n") << "the hint leads out";
}

TEST(SetByHand, TagsWithoutAKeyStay)
{
    Simulation simulation = converged(plainProject());
    editOnHost(simulation, "pg3", "  nosync: false\n",
               "  nosync: false\n  replicatefrom: pg2\n  rack: 7\n  lit: true\n");
    EXPECT_EQ(test::textOf(simulation.plan()).toStdString(), "nothing to do\n");
    simulation.project.hosts[2].tags.failoverPriority = 3;
    simulation.run();
    const QByteArray text = contentIn(simulation.facts["pg3"], config);
    EXPECT_THAT(text.toStdString(), HasSubstr("failover_priority: 3\n  replicatefrom: pg2\n  rack: 7\n  lit: true\n"));
}

TEST(SetByHand, TheNameOfAHostInARuleStandsForItsAddress)
{
    Simulation simulation = converged(plainProject());
    Host &balancer = simulation.project.hosts.back();
    simulation.facts[balancer.name].addresses = QStringList{balancer.address};
    const QString generated = "hostssl all all %1 scram-sha-256";
    const QString own = "hostssl app reports lb1.example.com cert";
    const QString address = balancer.address + "/32";
    balancer.address = "lb1.example.com";
    simulation.project.postgres.hba = {own};
    const PlanContext context{simulation.project, simulation.facts, simulation.inputs, {}, ClusterPaths("prod")};
    const QJsonObject present{
        {"postgresql", QJsonObject{{"pg_hba", QJsonArray{generated.arg(balancer.address), own}}}}};
    EXPECT_EQ(presentRules(context, present), (QStringList{generated.arg(address), own}));
}

TEST(SetByHand, ARuleThatTheProjectLacksIsNamedBeforeItGoes)
{
    Simulation simulation = converged(plainProject());
    const QString rule = "hostssl app reports 10.7.0.0/16 cert";
    addRule(simulation, rule);
    const std::vector<Note> notes = simulation.plan().notes();
    ASSERT_EQ(notes.size(), 1U);
    EXPECT_EQ(notes.front().what, "removes a rule from pg_hba.conf: " + rule);

    simulation.project.postgres.hba = {rule};
    EXPECT_TRUE(simulation.plan().notes().empty());
    simulation.run();
    EXPECT_EQ(test::textOf(simulation.plan()).toStdString(), "nothing to do\n");
}

TEST(SetByHand, OtherTlsForTheSameClientsIsNoLoss)
{
    Simulation simulation = converged(plainProject());
    simulation.project.security.plainClients = true;
    EXPECT_TRUE(simulation.plan().notes().empty()) << test::textOf(simulation.plan()).toStdString();
}

TEST(AccessRules, NoLineOfTheProjectLocksMembersOut)
{
    Project project = plainProject();
    project.postgres.hba = {"hostssl all all 10.1.0.0/16 reject", "local all all scram-sha-256"};
    const QStringList rules = hbaRules(project, {});
    const qsizetype own = rules.indexOf(project.postgres.hba[0]);
    EXPECT_GT(own, rules.indexOf("hostssl all all 10.1.0.13/32 scram-sha-256"));
    EXPECT_GT(own, rules.indexOf("host all replicator,rewinder all reject"));
    EXPECT_LT(own, rules.indexOf("hostssl all all 10.1.0.20/32 scram-sha-256")) << "before the load balancer's";
    EXPECT_EQ(rules.mid(0, 3), (QStringList{"local all postgres peer", project.postgres.hba[1], "local all all peer"}));
}

TEST(AccessRules, HostsAreLetInByAddress)
{
    Project project = plainProject();
    project.hosts.push_back(planHost("pg4", "pg4.example.net", {Role::Postgres}));
    ClusterFacts facts = test::bareFacts(project);
    facts["pg4"].addresses = {"10.1.0.14", "fe80::1", "fd00:1::14"};
    const QStringList rules = hbaRules(project, facts);
    EXPECT_TRUE(rules.filter("pg4").isEmpty()) << "DNS may not know whose address it is";
    EXPECT_TRUE(rules.contains("hostssl replication replicator 10.1.0.14/32 scram-sha-256"));
    EXPECT_TRUE(rules.contains("hostssl all all fd00:1::14/128 scram-sha-256"));
    EXPECT_TRUE(rules.filter("fe80").isEmpty());
}

TEST(Listen, AnotherAddressTakesARestartThatThePlanNames)
{
    Simulation simulation = converged(plainProject());
    simulation.project.postgres.listen = Listen::All;
    const Plan plan = simulation.plan();
    const std::vector<Note> notes = plan.notes();
    ASSERT_EQ(notes.size(), 3U) << test::textOf(plan).toStdString();
    EXPECT_EQ(notes.front().what, "makes PostgreSQL on pg1 listen on *:5432 after its next restart");
    EXPECT_THAT(notes.front().hint.toStdString(), HasSubstr("howdahctl restart --role any"));
    simulation.run();
    EXPECT_EQ(test::textOf(simulation.plan()).toStdString(), "nothing to do\n");
}

TEST(MemberTags, AnOldPatroniDoesNotKnowPriorities)
{
    Simulation simulation = converged(plainProject(), Release::Debian12);
    simulation.facts["pg2"].installed["patroni"] = "3.0.2-1";
    simulation.project.hosts[1].tags.failoverPriority = 2;
    const std::vector<Note> notes = simulation.plan().notes();
    ASSERT_EQ(notes.size(), 1U);
    EXPECT_EQ(notes.front().what, "sets failover_priority on pg2, which Patroni 3.0.2-1 does not support");
}

TEST(MemberTags, WhoNeverLeadsMakesNoCluster)
{
    Project project = plainProject();
    project.hosts[0].tags.noFailover = true;
    EXPECT_EQ(project.firstLeader()->name, "pg2");
    const Plan plan = Simulation(project).plan();
    EXPECT_NE(plan.find("pg2/dynamic-config"), nullptr);
    EXPECT_EQ(plan.find("pg1/dynamic-config"), nullptr);
}

} // namespace
} // namespace howdah::test::set_by_hand_test
