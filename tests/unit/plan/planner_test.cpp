// Decisions of the planner that a whole plan would hide among its lines.

#include "tests/unit/plan/plan_text.h"
#include "tests/unit/plan/scenarios.h"

#include <gtest/gtest.h>

namespace howdah::test::planner_test {
namespace {

using test::converged;
using test::fullProject;
using test::plainProject;
using test::Simulation;
using test::summariesOf;

QStringList idsOf(const Plan &plan)
{
    QStringList ids;
    for (const Step &step : plan.steps)
        ids << step.id;
    return ids;
}

TEST(Planner, one_changed_setting_touches_what_it_must)
{
    Simulation simulation = converged(fullProject());
    simulation.project.postgres.parameters.insert("work_mem", "64MB");
    const Plan plan = simulation.plan();
    EXPECT_EQ(idsOf(plan), (QStringList{"pg1/patroni", "pg2/patroni", "pg3/patroni", "pg1/settings"}));
    for (const Step &step : plan.steps) {
        EXPECT_TRUE(step.restarts().isEmpty()) << step.id.toStdString();
        EXPECT_TRUE(step.losses().empty());
    }
    EXPECT_EQ(summariesOf(plan, "pg1/patroni"),
              "Mark the configuration of patroni_prod.service as not yet loaded; Change /etc/patroni_prod.yml; "
              "patroni_prod.service: reload; Wait until Patroni has read its configuration; Mark the configuration of "
              "patroni_prod.service as loaded");
}

TEST(Planner, each_of_several_disks_has_its_line_in_fstab)
{
    Simulation simulation(fullProject());
    simulation.project.disks.mountPoints << "/wal1";
    for (Host &host : simulation.project.hosts) {
        host.devices.insert("/wal1", "/dev/vdc");
        BlockDevice second = simulation.facts[host.name].devices.back();
        second.path = "/dev/vdc";
        second.stableId = "virtio-" + host.name + "-wal";
        second.links.clear();
        simulation.facts[host.name].devices.push_back(second);
    }
    simulation.run();
    EXPECT_TRUE(simulation.plan().isEmpty()) << test::textOf(simulation.plan()).toStdString();
    const QByteArray fstab = simulation.facts["pg1"].file("/etc/fstab").content->reveal();
    EXPECT_TRUE(fstab.contains(" /data1 xfs ") && fstab.contains(" /wal1 xfs ")) << fstab.toStdString();
}

TEST(Planner, a_fact_that_means_nothing_changes_nothing)
{
    Simulation simulation = converged(fullProject());
    for (HostFacts &host : simulation.facts) {
        host.clock = 1;
        host.clockSkew = 500;
        host.bootId = "another";
        host.packageManagerBusy = true;
        host.upgradable = 30;
        host.listeners.push_back({"0.0.0.0", 22, "sshd"});
        if (PostgresFacts *server = host.postgres.found())
            server->archivedWal = "000000010000000000000009";
    }
    EXPECT_TRUE(simulation.plan().isEmpty()) << test::textOf(simulation.plan()).toStdString();
}

TEST(Planner, patroni_3_speaks_of_a_master)
{
    for (const char *role : {"master", "primary"}) {
        Simulation simulation = converged(fullProject());
        simulation.switchover("pg3");
        simulation.facts["pg3"].patroni->insert("role", role);
        simulation.project.postgres.databases.push_back({"late", {}, {}});
        EXPECT_EQ(idsOf(simulation.plan()).filter("/databases"), QStringList{"pg3/databases"}) << role;
    }
}

TEST(Planner, patroni_keeps_numbers_as_numbers)
{
    Simulation simulation = converged(fullProject());
    for (HostFacts &host : simulation.facts) {
        if (!host.patroniConfig)
            continue;
        QJsonObject postgresql = host.patroniConfig->value("postgresql").toObject();
        QJsonObject parameters = postgresql["parameters"].toObject();
        EXPECT_TRUE(parameters["max_connections"].isDouble()) << "what the simulation stores";
        parameters.insert("max_connections", "200");
        parameters.insert("random_page_cost", 1.1);
        parameters.insert("a_parameter_of_the_dba", "on");
        postgresql.insert("parameters", parameters);
        host.patroniConfig->insert("postgresql", postgresql);
        host.patroniConfig->insert("failsafe_mode", true);
    }
    EXPECT_TRUE(simulation.plan().isEmpty()) << test::textOf(simulation.plan()).toStdString();
}

TEST(Planner, drift_in_the_dcs_is_shown_and_set_back)
{
    Simulation simulation = converged(fullProject());
    for (HostFacts &host : simulation.facts) {
        if (host.patroniConfig)
            host.patroniConfig->insert("loop_wait", 10);
    }
    const Plan plan = simulation.plan();
    EXPECT_EQ(idsOf(plan), QStringList{"pg1/dynamic-config"});
    EXPECT_TRUE(plan.steps[0].changes[0].diffs[0].unified.contains("-loop_wait: 10\n+loop_wait: 5\n"));
    simulation.run();
    EXPECT_TRUE(simulation.plan().isEmpty());
}

TEST(Planner, what_alter_system_has_set_is_shown_and_taken_back)
{
    Simulation simulation = converged(fullProject());
    simulation.project.postgres.parameters.insert("work_mem", "64MB");
    simulation.run();
    ServerSettings own;
    const ParameterForm size{"integer", "kB"};
    own.inForce.insert("work_mem", {"1048576", size, "configuration file", "/data/postgresql.auto.conf"});
    own.inForce.insert("temp_buffers", {"1", size, "configuration file", "/data/postgresql.auto.conf"});
    own.inForce.insert("jit", {"off", {"bool"}, "configuration file", "/data/postgresql.conf"});
    simulation.facts["pg2"].settings = own;
    const Plan plan = simulation.plan();
    EXPECT_EQ(idsOf(plan), QStringList{"pg2/own-settings"});
    EXPECT_EQ(summariesOf(plan, "pg2/own-settings"),
              "Reset work_mem, which is overridden to 1GB on pg2 (cluster value: 64MB)");
    EXPECT_TRUE(plan.steps[0].changes[0].commands[0].input().contains("ALTER SYSTEM RESET work_mem;"));
}

TEST(Planner, a_new_library_restarts_the_members_before_its_extension_is_made)
{
    Simulation simulation = converged(fullProject());
    ServerSettings present;
    for (const char *host : {"pg1", "pg2", "pg3"}) {
        present.inForce["shared_preload_libraries"] = {
            simulation.facts[host]
                .patroniConfig->value("postgresql")["parameters"]["shared_preload_libraries"]
                .toString(),
            {"string"},
            "configuration file",
            "/data/postgresql.conf"};
        simulation.facts[host].settings = present;
    }
    EXPECT_TRUE(simulation.plan().isEmpty());
    simulation.project.postgres.databases[0].extensions << "pg_stat_kcache";
    const Plan plan = simulation.plan();
    const QStringList ids = idsOf(plan);
    for (const char *id : {"pg1/settings", "pg2/libraries", "pg3/libraries", "pg1/libraries", "pg1/databases"})
        EXPECT_TRUE(ids.contains(id)) << id << " of " << ids.join(' ').toStdString();
    EXPECT_EQ(summariesOf(plan, "pg1/libraries"), "Load pg_stat_kcache");
    EXPECT_EQ(plan.find("pg1/libraries")->restarts(), QStringList{"PostgreSQL"});
    EXPECT_TRUE(plan.find("pg1/libraries")->needs.contains("pg3/libraries")) << "the leader comes last";
    EXPECT_TRUE(plan.find("lb1/drain-pg2")->needs.contains("pg1/settings"));
    EXPECT_EQ(plan.find("pg2/libraries")->needs, QStringList{"pg2/readers"});
    EXPECT_TRUE(plan.find("pg1/databases")->needs.contains("pg1/libraries"));
}

TEST(Planner, an_override_of_a_backup_parameter_stands_once)
{
    Project project = fullProject();
    project.postgres.parameters.insert("archive_timeout", "5min");
    const Simulation simulation = converged(project);
    EXPECT_TRUE(simulation.plan().isEmpty());
    const QByteArray config = test::contentIn(simulation.facts["pg1"], "/etc/patroni_prod.yml");
    EXPECT_EQ(config.count("archive_timeout"), 1);
    EXPECT_TRUE(config.contains("archive_timeout: 5min\n"));
}

TEST(Planner, no_secret_of_the_host_is_shown_either)
{
    Simulation simulation = converged(fullProject());
    FileFact &config = simulation.facts["pg1"].files["/etc/patroni_prod.yml"];
    QByteArray before = config.content->reveal();
    config.content = Secret(before.replace("MARKER-postgres/superuser", "of-yesterday"));
    FileFact &backup = simulation.facts["pg1"].files["/etc/pgbackrest.conf"];
    backup.content =
        Secret(QByteArray("[global]\nrepo1-s3-key-secret=of-yesterday\nrepo1-cipher-pass = of-yesterday\n"));
    const QString text = test::textOf(simulation.plan(), test::NewFiles::Whole);
    EXPECT_TRUE(text.contains("/etc/patroni_prod.yml") && text.contains("/etc/pgbackrest.conf"));
    EXPECT_FALSE(text.contains("of-yesterday")) << text.toStdString();
}

TEST(Planner, awkward_passwords_are_masked_too)
{
    for (const char *password : {"p\"w'd\\x: #{y}", "über-geheim", "  blanks  ", "12345678", "on-and-on"}) {
        Simulation simulation(fullProject());
        for (auto it = simulation.inputs.secrets.begin(); it != simulation.inputs.secrets.end(); ++it) {
            if (test::canBe(it.key(), password) && it.key() != "backup/cipher-pass") // that one is generated
                *it = Secret(QByteArray(password) + "-secret");
        }
        const QString text = test::textOf(simulation.plan(), test::NewFiles::Whole);
        EXPECT_FALSE(text.contains(QString::fromUtf8(password) + "-secret")) << password;
        EXPECT_FALSE(text.contains("-secret\"")) << password << " is shown in its quoted form";
        simulation.run();
        EXPECT_TRUE(simulation.plan().isEmpty()) << password << test::textOf(simulation.plan()).toStdString();
    }
}

TEST(Planner, the_leader_of_a_stopped_cluster_is_whose_data_got_farthest)
{
    Simulation simulation = converged(fullProject());
    for (HostFacts &host : simulation.facts) {
        host.patroni.reset();
        host.patroniConfig.reset();
        host.postgres = {};
        if (host.units.contains("patroni_prod.service"))
            host.units["patroni_prod.service"].active = "inactive";
    }
    const auto control = [&](const char *host) -> ControlData & {
        return simulation.facts[host].control["/data1/data_prod"];
    };
    control("pg1").state = control("pg2").state = control("pg3").state = "shut down in recovery";
    control("pg3").state = "shut down";
    EXPECT_NE(simulation.plan().find("pg3/dynamic-config"), nullptr) << "at the same place: who led";
    control("pg2").checkpointLocation = "1/00000028";
    EXPECT_NE(simulation.plan().find("pg2/dynamic-config"), nullptr) << "1/28 is behind 0/3000060";
    control("pg1").timeline = "12";
    EXPECT_NE(simulation.plan().find("pg1/dynamic-config"), nullptr) << "12 is a later timeline than 2";
    const Plan plan = simulation.plan();
    EXPECT_EQ(plan.find("pg1/patroni")->title, QStringLiteral("Start Patroni"));
    EXPECT_TRUE(
        summariesOf(plan, "pg1/patroni").endsWith("Wait until PostgreSQL is running and the cluster has a leader"));
    EXPECT_TRUE(
        summariesOf(plan, "pg2/patroni").endsWith("Wait until PostgreSQL is running and the cluster has a leader"));
    for (const char *id : {"pg1/databases", "pg2/databases", "pg3/databases"}) {
        const Step *step = plan.find(id);
        ASSERT_NE(step, nullptr) << id << ": whoever leads by then has to make them";
        for (const Change &change : step->changes)
            for (const Command &command : change.commands)
                EXPECT_TRUE(
                    command.input().startsWith("SET search_path = pg_catalog;\nSELECT pg_is_in_recovery() AS follows"))
                    << id;
    }
}

TEST(Planner, a_lost_first_host_is_no_leader)
{
    Simulation simulation = converged(fullProject());
    simulation.switchover("pg2");
    simulation.facts["pg1"] = test::bareHost(simulation.project.hosts[0]);
    const Plan plan = simulation.plan();
    EXPECT_TRUE(plan.blocked.empty());
    for (const Step &step : plan.steps)
        EXPECT_TRUE(step.host == "pg1" || step.id.startsWith("pg2/etcd-")) << step.id.toStdString();
    EXPECT_EQ(summariesOf(plan, "pg1/patroni").count("Wait until PostgreSQL is running"), 1);
    EXPECT_EQ(plan.find("pg1/stanza"), nullptr);
}

TEST(Planner, the_first_leader_is_the_one_the_project_names)
{
    Project project = fullProject();
    project.postgres.firstLeader = "pg2";
    const Plan plan = Simulation(project).plan();
    EXPECT_EQ(plan.find("pg2/patroni")->title, QStringLiteral("Start Patroni as leader"));
    EXPECT_TRUE(plan.find("pg1/patroni")->needs.contains("pg2/patroni"));
    EXPECT_NE(plan.find("pg2/first-backup"), nullptr);
}

TEST(Planner, a_new_cluster_waits_for_every_voter_and_a_running_one_for_the_quorum)
{
    Simulation simulation(fullProject());
    const auto waitsFor = [&](const char *voter) {
        const Plan plan = simulation.plan();
        const Step *step = plan.find("pg1/patroni");
        return step != nullptr && step->needs.contains(QLatin1String(voter));
    };
    EXPECT_TRUE(waitsFor("pg1/etcd") && waitsFor("pg2/etcd") && waitsFor("pg3/etcd"));

    simulation = converged(fullProject());
    simulation.facts["pg3"] = test::bareHost(simulation.project.hosts[2]);
    simulation.facts["pg3"].etcdMembers = simulation.facts["pg2"].etcdMembers;
    simulation.facts["pg1"].units["patroni_prod.service"].active = "inactive";
    EXPECT_TRUE(simulation.plan().find("pg3/etcd") != nullptr);
    EXPECT_FALSE(waitsFor("pg3/etcd"));
}

// A run was cut between writing a file and telling the service of it.
TEST(Planner, what_a_service_has_yet_to_read_it_is_told_by_the_next_run)
{
    Simulation simulation = converged(fullProject());
    ASSERT_TRUE(simulation.plan().isEmpty());
    FileFact mark;
    mark.kind = FileKind::File;
    simulation.facts["lb1"].files["/run/howdah/unread/haproxy.service"] = mark;
    simulation.facts["pg2"].files["/run/howdah/unread/patroni_prod.service"] = mark;
    simulation.facts["pg3"].files["/run/howdah/unread/etcd.service"] = mark;
    const Plan plan = simulation.plan();
    const auto commandsOf = [&](const char *id) {
        QStringList commands;
        const Step *step = plan.find(id);
        for (const Change &change : step == nullptr ? std::vector<Change>() : step->changes) {
            for (const Command &command : change.commands)
                commands << command.display();
        }
        return commands.join('\n').toStdString();
    };
    EXPECT_EQ(commandsOf("lb1/haproxy"), "systemctl reload haproxy.service\nrm -f /run/howdah/unread/haproxy.service");
    EXPECT_EQ(commandsOf("pg2/patroni"),
              "systemctl reload patroni_prod.service\n"
              "journalctl -f -u patroni_prod.service | grep -m 1 Reloading\n"
              "systemctl reload patroni_prod.service, until the REST API presents the installed certificate\n"
              "rm -f /run/howdah/unread/patroni_prod.service");
    EXPECT_EQ(commandsOf("pg3/etcd"), "systemctl restart etcd.service\nrm -f /run/howdah/unread/etcd.service");
    simulation.run();
    EXPECT_TRUE(simulation.plan().isEmpty());
}

TEST(Planner, an_upgrade_leaves_etcd_its_quorum)
{
    Simulation simulation = converged(plainProject());
    simulation.project.os.upgrade = true;
    for (HostFacts &host : simulation.facts)
        host.upgradable = 3;
    EXPECT_TRUE(simulation.plan().blocked.empty());
    simulation.facts["pg3"].units["etcd.service"].active = "failed";
    simulation.facts["pg3"].etcdHealth.reset();
    const Plan plan = simulation.plan();
    ASSERT_EQ(plan.blocked.size(), 1U);
    EXPECT_TRUE(plan.blocked.front().what.startsWith("etcd is down on pg3"));
}

TEST(Planner, voters_that_run_are_restarted_one_after_the_other)
{
    Simulation simulation = converged(plainProject());
    simulation.project.etcd.clientPort = 12379;
    const Plan plan = simulation.plan();
    EXPECT_EQ(plan.find("pg2/etcd")->needs, QStringList{"pg1/etcd-health"});
    EXPECT_EQ(plan.find("pg3/etcd")->needs, QStringList{"pg2/etcd-health"});
    for (const char *id : {"pg1/etcd-health", "pg2/etcd-health", "pg3/etcd-health"})
        EXPECT_TRUE(plan.find(id)->quorums.empty()) << id << " would wait for those that wait for it";
}

TEST(Planner, two_of_three_voters_are_a_quorum_already)
{
    Simulation simulation = converged(plainProject());
    simulation.facts["pg3"].units["etcd.service"].active = "failed";
    simulation.facts["pg3"].etcdHealth.reset();
    const Plan plan = simulation.plan();
    EXPECT_EQ(idsOf(plan), (QStringList{"pg3/etcd", "pg3/etcd-health"}));
    EXPECT_TRUE(plan.find("pg3/etcd-health")->quorums.empty());

    simulation.facts["pg2"].units["etcd.service"].active = "inactive";
    for (HostFacts &host : simulation.facts)
        host.etcdHealth.reset();
    const Plan worse = simulation.plan();
    ASSERT_EQ(worse.find("pg3/etcd-health")->quorums.size(), 1U);
    EXPECT_EQ(worse.find("pg3/etcd-health")->quorums[0].atLeast, 1);
    EXPECT_EQ(worse.find("pg3/etcd-health")->quorums[0].of, (QStringList{"pg2/etcd", "pg3/etcd"}));
}

TEST(Planner, a_running_cluster_is_upgraded_host_by_host)
{
    Simulation simulation = converged(plainProject());
    simulation.project.os.upgrade = true;
    simulation.project.os.allowReboot = true;
    for (HostFacts &host : simulation.facts)
        host.upgradable = 3;
    const Plan plan = simulation.plan();
    EXPECT_TRUE(plan.find("pg3/os")->needs.contains("pg2/os")) << "its packages restart etcd and Patroni";
    EXPECT_TRUE(plan.find("pg3/os")->needs.contains("pg2/reboot"));
    EXPECT_TRUE(plan.find("lb1/os")->needs.contains("pg3/reboot"));
    EXPECT_FALSE(plan.find("pg2/os")->needs.contains("pg1/os"))
        << "pg1 leads: the others first, so that the lead moves once";
    EXPECT_TRUE(plan.find("pg1/os")->needs.contains("lb1/reboot"));

    Simulation bare(simulation.project);
    for (HostFacts &host : bare.facts)
        host.upgradable = 3;
    EXPECT_TRUE(bare.plan().find("pg2/os")->needs.isEmpty()) << "nothing runs yet: all at once";
}

TEST(Planner, no_reboot_without_permission)
{
    Simulation simulation(plainProject());
    simulation.project.os.upgrade = true;
    for (HostFacts &host : simulation.facts) {
        host.upgradable = 3;
        host.rebootRequired = true;
    }
    for (const Step &step : simulation.plan().steps)
        EXPECT_FALSE(step.id.endsWith("/reboot"));
}

// Debian's packages make a cluster of their own at 5432 unless they are told not to before the server comes.
TEST(Planner, the_distribution_makes_no_cluster_of_its_own)
{
    const QString file = "/etc/postgresql-common/createcluster.conf";
    Simulation simulation(plainProject());
    simulation.facts["pg1"].installed.insert("postgresql-common", "278"); // came with a client, or before a cut
    FileFact theirs;
    theirs.kind = FileKind::File;
    theirs.owner = theirs.group = "root";
    theirs.mode = 0644;
    theirs.content = Secret(QByteArray("# defaults\n#create_main_cluster = true\nssl = on"));
    simulation.facts["pg1"].files.insert(file, theirs);
    simulation.run([](const Step &step) { return step.id.endsWith("/packages"); });
    EXPECT_EQ(test::contentIn(simulation.facts["pg1"], file).toStdString(),
              "# defaults\n#create_main_cluster = true\nssl = on\n"
              "# Written by Howdah: Patroni creates the cluster.\ncreate_main_cluster = false\n");

    theirs.content = Secret(QByteArray("create_main_cluster = false\nssl = on\n"));
    Simulation told(plainProject());
    told.facts["pg1"].files.insert(file, theirs);
    EXPECT_FALSE(summariesOf(told.plan(), "pg1/packages").contains(file));
}

TEST(Planner, a_host_with_a_time_service_or_in_a_container_keeps_it)
{
    Simulation simulation(plainProject());
    simulation.facts["pg1"].timeService = "chrony.service";
    simulation.facts["pg2"].container = true;
    const Plan plan = simulation.plan();
    EXPECT_EQ(plan.find("pg1/time"), nullptr);
    EXPECT_EQ(plan.find("pg2/time"), nullptr);
    EXPECT_FALSE(summariesOf(plan, "pg1/packages").contains("timesyncd"));
    EXPECT_NE(plan.find("pg3/time"), nullptr);
}

TEST(Planner, the_smallest_member_sizes_all_of_them)
{
    Simulation simulation(plainProject());
    simulation.facts["pg2"].memory = qint64{4} << 30;
    simulation.facts["pg3"].cores = 2;
    simulation.facts["lb1"].memory = qint64{1} << 30;
    simulation.run();
    const QByteArray config = test::contentIn(simulation.facts["pg1"], "/etc/patroni_prod.yml");
    EXPECT_TRUE(config.contains("shared_buffers: 1024MB\n"));
    EXPECT_TRUE(config.contains("max_parallel_workers: \"2\"\n"));
}

TEST(Planner, the_data_disk_is_labeled_for_selinux_before_patroni_starts)
{
    const Project project = test::fullProject();
    ClusterFacts facts = test::bareFacts(project);
    const auto labels = [&] {
        return test::textOf(howdah::plan(project, facts, test::markedInputs(project)))
            .count("chcon -R -t postgresql_db_t /data1");
    };
    EXPECT_EQ(labels(), 0);
    facts["pg2"].selinux = true;
    EXPECT_EQ(labels(), 1);
}

} // namespace
} // namespace howdah::test::planner_test
