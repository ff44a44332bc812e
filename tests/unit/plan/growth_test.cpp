// A running cluster that becomes another one: members, voters of etcd and backups that come and go. That each such plan ends well, and does so
// when it is cut anywhere, the scenarios of plan_golden_test.cpp show.

#include "tests/unit/plan/plan_text.h"
#include "tests/unit/plan/scenarios.h"

#include <gmock/gmock.h>

namespace howdah::test::growth_test {
namespace {

using test::bareHost;
using test::converged;
using test::externalEtcdProject;
using test::fullProject;
using test::plainProject;
using test::planHost;
using test::Simulation;

void expectConverges(Simulation &simulation)
{
    simulation.run();
    EXPECT_EQ(test::textOf(simulation.plan()).toStdString(), "nothing to do\n");
}

/// That the plan has both steps, the first one earlier.
void expectOrder(const Plan &plan, const QString &first, const QString &second)
{
    const Step *one = plan.find(first);
    const Step *other = plan.find(second);
    ASSERT_NE(one, nullptr) << first.toStdString();
    ASSERT_NE(other, nullptr) << second.toStdString();
    EXPECT_LT(one, other) << first.toStdString() << " comes behind " << second.toStdString();
}

void add(Simulation &simulation, const Host &host)
{
    simulation.project.hosts.push_back(host);
    simulation.facts.insert(host.name, bareHost(host));
    simulation.inputs = test::markedInputs(simulation.project);
}

void remove(Simulation &simulation, const QString &name)
{
    std::vector<Host> &hosts = simulation.project.hosts;
    hosts.erase(std::find_if(hosts.begin(), hosts.end(), [&](const Host &host) { return host.name == name; }));
    simulation.facts.remove(name);
}

void archiveWith(Simulation &simulation, const QString &command)
{
    for (HostFacts &host : simulation.facts) {
        if (!host.patroniConfig)
            continue;
        QJsonObject server = host.patroniConfig->value("postgresql").toObject();
        QJsonObject parameters = server["parameters"].toObject();
        parameters.insert("archive_command", command);
        server.insert("parameters", parameters);
        host.patroniConfig->insert("postgresql", server);
    }
}

TEST(Growth, a_member_is_let_in_before_it_comes)
{
    Simulation simulation = converged(plainProject());
    add(simulation, planHost("pg4", "10.1.0.14", {Role::Postgres}));
    const Plan plan = simulation.plan();
    expectOrder(plan, "pg1/settings", "pg4/patroni");
    EXPECT_TRUE(plan.find("pg4/patroni")->needs.contains("pg1/settings"));
    EXPECT_EQ(plan.find("pg1/dynamic-config"), nullptr) << "nothing is left for the end";
    expectConverges(simulation);
}

TEST(Growth, backups_are_archived_before_they_are_proven)
{
    Simulation simulation = converged(plainProject());
    simulation.project.backup = fullProject().backup;
    simulation.inputs = test::markedInputs(simulation.project);
    const Plan plan = simulation.plan();
    expectOrder(plan, "pg1/repository", "pg1/settings");
    expectOrder(plan, "pg1/settings", "pg1/stanza");
    EXPECT_TRUE(test::summariesOf(plan, "pg1/settings").contains("dynamic configuration"));
    for (const Step &step : plan.steps)
        EXPECT_TRUE(step.restarts().isEmpty()) << step.id.toStdString() << " restarts something";
    expectConverges(simulation);
}

TEST(Growth, backups_that_come_back_begin_anew)
{
    Simulation simulation = converged(fullProject());
    simulation.project.backup.type = RepositoryType::None;
    EXPECT_TRUE(
        test::summariesOf(simulation.plan(), "pg2/backup-schedule").contains("backups are disabled in the project"));
    expectConverges(simulation);
    simulation.project.backup.type = RepositoryType::S3;
    EXPECT_NE(simulation.plan().find("pg1/first-backup"), nullptr) << "what was written meanwhile is in no archive";
    expectConverges(simulation);
}

TEST(Growth, a_run_that_is_cut_owes_the_first_backup)
{
    Simulation simulation = converged(fullProject());
    simulation.project.backup.type = RepositoryType::None;
    simulation.run();
    simulation.project.backup.type = RepositoryType::S3;
    simulation.run([](const Step &step) { return step.id != "pg1/first-backup" && step.id != "pg1/dynamic-config"; });
    const Plan plan = simulation.plan();
    EXPECT_NE(plan.find("pg1/first-backup"), nullptr) << "the repository has a full backup, and a gap behind it";
    expectOrder(plan, "pg1/first-backup", "pg1/dynamic-config");
    expectConverges(simulation);
}

TEST(Growth, the_archive_of_an_earlier_release_goes_on)
{
    Simulation simulation = converged(fullProject());
    archiveWith(simulation, "pgbackrest --stanza=prod archive-push %p");
    const Plan plan = simulation.plan();
    EXPECT_NE(plan.find("pg1/settings"), nullptr);
    EXPECT_EQ(plan.find("pg1/first-backup"), nullptr) << "there is no gap";
    expectConverges(simulation);
}

TEST(Growth, without_backups_another_archive_is_left_alone)
{
    Simulation simulation = converged(plainProject());
    archiveWith(simulation, "wal-g wal-push %p");
    simulation.run();
    EXPECT_EQ(test::textOf(simulation.plan()).toStdString(), "nothing to do\n");
    EXPECT_EQ(simulation.facts["pg1"].patroniConfig->value("postgresql")["parameters"]["archive_command"].toString(),
              "wal-g wal-push %p");
}

TEST(Growth, while_all_are_down_their_archive_is_left_alone)
{
    Simulation simulation = converged(plainProject());
    for (HostFacts &host : simulation.facts) {
        host.patroni.reset();
        host.patroniConfig.reset();
        host.postgres = {};
    }
    const Plan plan = simulation.plan();
    const Step *last = plan.find("pg1/dynamic-config");
    ASSERT_NE(last, nullptr);
    const QByteArray sent = last->changes.front().commands.front().input();
    EXPECT_TRUE(sent.contains("max_connections"));
    EXPECT_FALSE(sent.contains("archive_")) << sent.toStdString();
    EXPECT_FALSE(sent.contains("restore_command"));
}

TEST(Growth, a_voter_that_founded_another_etcd_joins)
{
    Simulation simulation = converged(externalEtcdProject());
    for (HostFacts &host : simulation.facts) {
        if (!host.etcdMembers)
            continue;
        QJsonObject third = host.etcdMembers->last().toObject();
        third.remove("clientURLs");
        host.etcdMembers->replace(2, third);
    }
    HostFacts &third = simulation.facts["etcd3"];
    third.etcdHealth.reset();
    EXPECT_EQ(simulation.plan().find("etcd1/etcd-add-etcd3"), nullptr) << "it comes by itself";
    FileFact &settings = third.files["/etc/default/etcd"];
    settings.content = Secret(QByteArray(settings.content->reveal()).replace("10.1.0.32", "10.1.0.77"));
    EXPECT_NE(simulation.plan().find("etcd1/etcd-add-etcd3"), nullptr);
}

TEST(Growth, another_path_is_another_repository)
{
    Simulation simulation = converged(fullProject());
    simulation.project.backup.path = "/elsewhere";
    const Plan plan = simulation.plan();
    EXPECT_NE(plan.find("pg1/stanza"), nullptr);
    EXPECT_NE(plan.find("pg1/first-backup"), nullptr);
}

TEST(Growth, the_encryption_of_a_repository_stays)
{
    Simulation simulation = converged(fullProject());
    simulation.project.backup.encrypt = false;
    const Plan plan = simulation.plan();
    ASSERT_EQ(plan.blocked.size(), 1U);
    EXPECT_EQ(plan.blocked.front().code, "unsupported-change");
    simulation.project.backup.path = "/plain";
    EXPECT_TRUE(simulation.plan().blocked.empty());
}

TEST(Growth, a_voter_that_lost_its_data_is_taken_in_anew)
{
    Simulation simulation = converged(externalEtcdProject());
    simulation.facts["etcd3"] = bareHost(*simulation.project.findHost("etcd3"));
    const Plan plan = simulation.plan();
    expectOrder(plan, "etcd1/etcd-members", "etcd1/etcd-add-etcd3");
    expectOrder(plan, "etcd1/etcd-add-etcd3", "etcd3/etcd");
    expectOrder(plan, "etcd3/etcd", "etcd1/etcd-promote-etcd3");
    for (const Step &step : plan.steps)
        EXPECT_TRUE(step.restarts().isEmpty()) << step.id.toStdString() << " restarts something";
    expectConverges(simulation);
}

TEST(Growth, one_voter_takes_the_place_of_another)
{
    Simulation simulation = converged(externalEtcdProject());
    remove(simulation, "etcd2");
    add(simulation, planHost("etcd4", "10.1.0.34", {Role::Etcd}));
    EXPECT_TRUE(test::summariesOf(simulation.plan(), "etcd1/etcd-members").contains("https://10.1.0.32:2380"));
    expectConverges(simulation);
    EXPECT_EQ(simulation.facts["etcd1"].etcdMembers->size(), 3);
}

TEST(Growth, one_voter_becomes_three)
{
    Project project = externalEtcdProject();
    project.hosts.erase(project.hosts.end() - 2, project.hosts.end());
    Simulation simulation = converged(project);
    add(simulation, planHost("etcd2", "10.1.0.32", {Role::Etcd}));
    add(simulation, planHost("etcd3", "10.1.0.33", {Role::Etcd}));
    expectOrder(simulation.plan(), "etcd1/etcd-promote-etcd2", "etcd1/etcd-add-etcd3");
    expectConverges(simulation);
}

TEST(Growth, a_host_gives_up_its_vote_and_gets_it_back)
{
    Simulation simulation = converged(plainProject());
    Host &third = simulation.project.hosts[2];
    third.roles = {Role::Postgres};
    EXPECT_TRUE(test::summariesOf(simulation.plan(), "pg3/etcd-stop").contains("no etcd role in the project"));
    expectConverges(simulation);
    third.roles = {Role::Postgres, Role::Etcd};
    EXPECT_TRUE(test::textOf(simulation.plan()).contains("member.left-<time>")) << "etcd forgets nobody who left";
    expectConverges(simulation);
}

TEST(Growth, the_quorum_is_never_replaced_at_once)
{
    Simulation simulation = converged(externalEtcdProject());
    for (const char *name : {"etcd2", "etcd3"})
        simulation.facts[name] = bareHost(*simulation.project.findHost(name));
    const Plan plan = simulation.plan();
    ASSERT_EQ(plan.blocked.size(), 1U);
    EXPECT_EQ(plan.blocked.front().what.toStdString(),
              "2 of 3 etcd members would be replaced at once, but etcd can lose only 1 without losing quorum");
}

TEST(Growth, etcd_never_moves_to_other_hosts_at_once)
{
    Simulation simulation = converged(externalEtcdProject());
    for (const char *name : {"etcd1", "etcd2", "etcd3"})
        remove(simulation, name);
    add(simulation, planHost("etcd4", "10.1.0.34", {Role::Etcd}));
    const Plan plan = simulation.plan();
    ASSERT_EQ(plan.blocked.size(), 1U);
    EXPECT_TRUE(plan.blocked.front().what.contains("10.1.0.31:2379, 10.1.0.32:2379, 10.1.0.33:2379"));
}

TEST(Growth, a_voter_comes_back_under_another_address)
{
    Simulation simulation = converged(externalEtcdProject());
    Host &moved = simulation.project.hosts.back();
    moved.address = "10.1.0.99";
    simulation.facts["etcd3"] = bareHost(moved);
    EXPECT_TRUE(test::summariesOf(simulation.plan(), "etcd1/etcd-members").contains("https://10.1.0.33:2380"));
    expectConverges(simulation);
}

TEST(Growth, a_host_with_a_new_address_keeps_its_data_and_renews_its_vote)
{
    for (const size_t which : {0U, 1U}) { // the leader, through whom the list would be changed, and a replica
        Simulation simulation = converged(plainProject());
        Host &moved = simulation.project.hosts[which];
        const QString former = moved.address;
        moved.address = "10.1.0.99";
        HostFacts &facts = simulation.facts[moved.name];
        facts.addresses << moved.address;
        facts.settings.emplace().inForce["listen_addresses"].value = "127.0.0.1," + former;

        const Plan plan = simulation.plan();
        ASSERT_EQ(plan.blocked.size(), 0U) << test::textOf(plan).toStdString();
        const QString stays = which == 0 ? "pg2" : "pg1";
        EXPECT_TRUE(test::summariesOf(plan, stays + "/etcd-members").contains(former + ":2380"));
        expectOrder(plan, stays + "/etcd-add-" + moved.name, moved.name + "/etcd");
        expectOrder(plan, moved.name + "/patroni", moved.name + "/address");
        EXPECT_EQ(plan.find(moved.name + "/address")->restarts(), QStringList{"PostgreSQL"});
        EXPECT_FALSE(test::textOf(plan).contains("after its next restart"));

        facts.settings.reset(); // the simulation has no server that would tell its new ones
        expectConverges(simulation);
    }
}

TEST(Growth, a_host_at_a_secondary_address_is_let_in_from_its_primary_one_too)
{
    Simulation simulation = converged(plainProject());
    simulation.facts["pg2"].firstOfSubnet.insert("10.1.0.12", "10.1.0.2");
    const QString plan = test::textOf(simulation.plan());
    EXPECT_TRUE(plan.contains("replication replicator 10.1.0.2/32")) << plan.toStdString();
    EXPECT_FALSE(plan.contains("removes a rule from"));
    expectConverges(simulation);
}

TEST(Growth, a_server_that_listens_everywhere_or_at_a_name_is_not_restarted_for_an_address)
{
    for (const char *bound : {"*", "0.0.0.0", "localhost", "", "127.0.0.1, 10.1.0.12"}) {
        Simulation simulation = converged(plainProject());
        simulation.facts["pg2"].settings.emplace().inForce["listen_addresses"].value = bound;
        EXPECT_EQ(simulation.plan().find("pg2/address"), nullptr) << bound;
    }
}

TEST(Growth, a_majority_of_the_voters_keeps_its_addresses)
{
    Simulation simulation = converged(plainProject());
    simulation.project.hosts[1].address = "10.1.0.98";
    simulation.project.hosts[2].address = "10.1.0.99";
    EXPECT_EQ(simulation.plan().blocked.at(0).code, "invalid-setting") << "the hosts lack these addresses";
    simulation.facts["pg2"].addresses << "10.1.0.98";
    simulation.facts["pg3"].addresses << "10.1.0.99";
    const Plan plan = simulation.plan();
    ASSERT_EQ(plan.blocked.size(), 2U) << test::textOf(plan).toStdString();
    EXPECT_TRUE(plan.blocked.front().what.contains("reach pg2 at 10.1.0.12:2380"));
    EXPECT_TRUE(plan.blocked.front().hint.contains("change and deploy one host at a time"));
}

TEST(Growth, a_single_voter_gets_its_new_address_by_way_of_three)
{
    Project project = externalEtcdProject();
    project.hosts.erase(project.hosts.end() - 2, project.hosts.end());
    Simulation simulation = converged(project);
    const std::size_t voter = project.hosts.size() - 1;
    simulation.project.hosts[voter].address = "10.1.0.99";
    const Plan plan = simulation.plan();
    ASSERT_FALSE(plan.blocked.empty());
    EXPECT_TRUE(plan.blocked.back().hint.contains("assign the etcd role to three hosts"));

    simulation.project = project;
    add(simulation, planHost("etcd2", "10.1.0.32", {Role::Etcd}));
    add(simulation, planHost("etcd3", "10.1.0.33", {Role::Etcd}));
    expectConverges(simulation);
    simulation.project.hosts[voter].address = "10.1.0.99";
    simulation.facts["etcd1"].addresses << "10.1.0.99";
    expectConverges(simulation);
}

TEST(Growth, a_voter_whose_disk_is_not_mounted_has_not_lost_its_data)
{
    Simulation simulation = converged(externalEtcdProject());
    HostFacts &host = simulation.facts["etcd3"];
    host = bareHost(*simulation.project.findHost("etcd3"));
    host.files["/etc/fstab"].content =
        Secret(QByteArray("UUID=1 / ext4 defaults 0 1\nUUID=2 /var/lib/etcd xfs defaults 0 2\n"));
    const Plan plan = simulation.plan();
    ASSERT_EQ(plan.blocked.size(), 1U);
    EXPECT_TRUE(plan.blocked.front().what.contains("/var/lib/etcd, where its etcd data is stored, is not mounted"));
}

TEST(Growth, lost_data_come_back_before_patroni_starts)
{
    Project project = fullProject();
    EXPECT_TRUE(
        test::summariesOf(Simulation(project).plan(), "pg1/patroni").contains("no backups of an earlier cluster"));
    project.backup.startFromBackup = true;
    Simulation simulation(project);
    const Plan plan = simulation.plan();
    expectOrder(plan, "pg1/patroni-files", "pg1/restore");
    expectOrder(plan, "pg1/restore", "pg1/patroni");
    EXPECT_FALSE(test::summariesOf(plan, "pg1/patroni").contains("no backups of an earlier cluster"));
    expectConverges(simulation);
    simulation = Simulation(project);
    simulation.facts["pg2"].units["patroni_prod.service"].enabled = "enabled";
    ASSERT_EQ(simulation.plan().blocked.size(), 1U);
    EXPECT_TRUE(simulation.plan().blocked.front().what.contains("Patroni is running or enabled on pg2"));
}

TEST(Growth, an_incomplete_restore_is_a_loss_that_requires_consent)
{
    Project project = fullProject();
    project.backup.startFromBackup = true;
    Simulation simulation(project);
    EXPECT_TRUE(simulation.plan().losses().empty());
    FileFact &file = simulation.facts["pg1"].files["/run/postgresql/howdah-restore-prod.incomplete"];
    file.kind = FileKind::File;
    file.content = Secret(QByteArray("2026-12-20T14:03:09.330Z on timeline 1; WAL segment 07 is missing"));
    const std::vector<Loss> losses = simulation.plan().losses();
    ASSERT_EQ(losses.size(), 1U);
    EXPECT_TRUE(losses.front().what.contains("WAL segment 07 is missing"));
}

} // namespace
} // namespace howdah::test::growth_test
