#include "core/plan/recipes/patroni/removed_member.h"
#include "core/tools/host_script.h"
#include "core/workflow/removal/decommission_workflow.h"
#include "core/workflow/runner.h"
#include "tests/support/local_script.h"
#include "tests/unit/plan/member_list.h"
#include "tests/unit/plan/plan_text.h"
#include "tests/unit/plan/recorded_cluster.h"
#include "tests/unit/plan/scenarios.h"

#include <gmock/gmock.h>

#include <QDir>
#include <QFileInfo>
#include <QTemporaryDir>

namespace howdah::test::decommission_test {
namespace {

using testing::HasSubstr;
using testing::Not;

class Decommission : public testing::Test {
protected:
    Decommission() { listMembers(cluster_.facts, {"pg1", "pg2", "pg3"}); }
    [[nodiscard]] Prepared prepared(bool skipsArchive = false) const
    {
        return planWorkflow(DecommissionWorkflow(skipsArchive),
                            {cluster_.project, cluster_.inputs, cluster_.facts, {}, {}});
    }
    [[nodiscard]] QStringList removedOn(const QString &host) const
    {
        return commandsOf(*prepared().plan.find(host + "/decommission")).back().argv();
    }
    /// What the steps do, as far as the next plan can tell.
    void cleanUp(const QString &name)
    {
        HostFacts &host = cluster_.facts[name];
        for (const QString &path : removedOn(name) + clusterService(ServiceId::ReloadWatch).files(cluster_.project))
            host.files.remove(path);
        host.files[removalNote("prod")].kind = FileKind::File;
        host.units.clear();
        host.patroni.reset();
        host.patroniCluster.reset();
        host.postgres = {};
    }
    static Simulation deployed()
    {
        static const Simulation cluster = converged(fullProject());
        return cluster;
    }

    Simulation cluster_ = deployed();
};

TEST_F(Decommission, requires_the_name_of_the_cluster)
{
    const Prepared whole = prepared();
    EXPECT_EQ(whole.plan.losses().size(), 1U);
    EXPECT_FALSE(Consent().covers(whole.plan.losses()));
    EXPECT_FALSE(Consent::typed(whole.forecast.peril, "staging"));
    EXPECT_TRUE(Consent::typed(whole.forecast.peril, "prod"));
}

TEST_F(Decommission, refuses_a_project_that_lacks_a_host_or_a_repository_of_the_last_deployment)
{
    recordAs(cluster_, "alice");
    cluster_.project.hosts.pop_back();
    cluster_.project.backup.type = RepositoryType::None;
    const Plan plan = prepared().plan;
    ASSERT_EQ(plan.blocked.size(), 1U);
    EXPECT_THAT(plan.blocked.front().what.toStdString(), HasSubstr("lacks lb1, S3 bucket"));
}

TEST_F(Decommission, is_refused_during_a_migration)
{
    cluster_.facts["pg1"].operations.migration = QJsonObject{{"record", QJsonObject{{"phase", "ready"}}}};
    EXPECT_EQ(prepared().plan.blocked.at(0).code, "migration-blocked");
}

TEST_F(Decommission, is_refused_with_a_wal_backlog_unless_archiving_is_skipped)
{
    cluster_.facts["pg3"].control.first().walBacklogs = QStringList{"/data1/backlog-7"};
    EXPECT_EQ(prepared().plan.blocked.at(0).code, "archiving-failed");
    EXPECT_TRUE(prepared(true).plan.blocked.empty());
}

TEST_F(Decommission, leaves_out_a_lost_host_once_patroni_no_longer_lists_it)
{
    recordAs(cluster_, "alice");
    const auto withoutPg3 = [this] {
        Snapshot snapshot{cluster_.project, cluster_.inputs, cluster_.facts, {}, {}};
        snapshot.facts.remove("pg3");
        return planWorkflow(DecommissionWorkflow(false, true), snapshot);
    };
    EXPECT_FALSE(withoutPg3().plan.blocked.empty());
    listMembers(cluster_.facts, {"pg1", "pg2"});
    const Prepared rest = withoutPg3();
    EXPECT_TRUE(rest.plan.blocked.empty());
    EXPECT_NE(rest.plan.find("pg2/decommission"), nullptr);
    EXPECT_THAT(rest.forecast.effects.join(' ').toStdString(), HasSubstr("pg3 is unreachable"));
}

TEST_F(Decommission, stops_a_member_whose_configuration_has_lost_its_header)
{
    cluster_.facts["pg1"].files["/etc/patroni_prod.yml"].content = Secret(QByteArray("scope: prod\n"));
    EXPECT_THAT(summariesOf(prepared().plan, "pg1/stop-leader").toStdString(), HasSubstr("Stop and disable Patroni"));
}

TEST_F(Decommission, archives_first_stops_the_leader_last_and_only_then_removes_files)
{
    const Plan plan = prepared().plan;
    EXPECT_TRUE(waitsFor(plan, "lb1/stop-clients", "pg1/test-archive"));
    EXPECT_TRUE(waitsFor(plan, "pg2/stop-replica", "lb1/stop-clients"));
    EXPECT_TRUE(waitsFor(plan, "pg1/stop-leader", "pg2/stop-replica"));
    EXPECT_TRUE(waitsFor(plan, "pg1/stop-leader", "pg3/stop-replica"));
    for (const Host &host : cluster_.project.hosts)
        EXPECT_TRUE(waitsFor(plan, host.name + "/decommission", "pg1/stop-leader")) << qPrintable(host.name);
    EXPECT_THAT(summariesOf(plan, "pg1/stop-leader").toStdString(), HasSubstr("Archive the remaining WAL"));

    const Prepared skipping = prepared(true);
    EXPECT_EQ(skipping.plan.find("pg1/test-archive"), nullptr);
    EXPECT_THAT(summariesOf(skipping.plan, "pg1/stop-leader").toStdString(), Not(HasSubstr("Archive")));
    EXPECT_THAT(skipping.forecast.effects.last().toStdString(), HasSubstr("only in the data directory on pg1"));
}

TEST_F(Decommission, keeps_the_data_and_the_means_to_read_it)
{
    const QStringList removed = removedOn("pg1");
    for (const char *path : {"/etc/patroni_prod.yml", "/var/lib/howdah/clusters/prod", "/etc/default/etcd"})
        EXPECT_TRUE(removed.contains(path)) << path;
    for (const char *path : {"/etc/pgbackrest.conf", "/etc/pgbackrest-ca.pem", "/etc/howdah/prod/ca.pem",
                             "/etc/howdah/prod/postgres.key", "/usr/local/lib/howdah/spare-wal", "/etc/fstab"})
        EXPECT_FALSE(removed.contains(path)) << path;
    EXPECT_TRUE(removed.mid(4).filter("/data1").isEmpty());
    EXPECT_THAT(decommissionOutcome({}, prepared()).snippets.at(0).code.toStdString(),
                HasSubstr("/usr/lib/postgresql/17/bin/pg_ctl -D /data1/data_prod"));
}

TEST_F(Decommission, leaves_the_services_of_others_alone)
{
    HostFacts &balancer = cluster_.facts["lb1"];
    balancer.files["/etc/haproxy/haproxy_prod.cfg"] = balancer.files["/etc/haproxy/haproxy.cfg"];
    balancer.files["/etc/haproxy/haproxy.cfg"].content =
        Secret(QByteArray("# HAProxy of cluster other. Written by Howdah.\n"));
    cluster_.facts["pg2"].files["/etc/default/etcd"].content = Secret(QByteArray("ETCD_NAME=kubernetes\n"));
    const Plan plan = prepared().plan;
    EXPECT_EQ(summariesOf(plan, "lb1/stop-clients"),
              "Stop HAProxy reload watch and remove its files; Stop and disable haproxy_prod.service");
    EXPECT_FALSE(removedOn("lb1").contains("/etc/haproxy/haproxy.cfg"));
    EXPECT_THAT(summariesOf(plan, "pg2/decommission").toStdString(), Not(HasSubstr("etcd.service")));
    EXPECT_FALSE(removedOn("pg2").contains("/etc/default/etcd"));
}

TEST_F(Decommission, refuses_a_member_that_the_project_lacks)
{
    listMembers(cluster_.facts, {"pg1", "pg2", "pg3", "pg4"});
    const Plan plan = prepared().plan;
    ASSERT_EQ(plan.blocked.size(), 1U);
    EXPECT_THAT(plan.blocked.front().what.toStdString(), HasSubstr("pg4 is not in the project"));
}

TEST_F(Decommission, continues_after_an_interruption_and_blocks_a_deployment)
{
    for (const char *host : {"pg1", "pg2", "lb1"})
        cleanUp(host);
    const Plan rest = prepared().plan;
    EXPECT_EQ(rest.losses().size(), 1U);
    for (const Step &step : rest.steps)
        EXPECT_EQ(step.host, "pg3");
    cleanUp("pg3");
    EXPECT_TRUE(prepared().plan.isEmpty());
    EXPECT_THAT(cluster_.plan().blocked.at(0).what.toStdString(), HasSubstr("cluster prod was decommissioned"));

    for (HostFacts &host : cluster_.facts) {
        host.control.clear();
        std::erase_if(host.mounts, [](const Mount &mount) { return mount.target == "/data1"; });
    }
    EXPECT_THAT(cluster_.plan().blocked.at(0).what.toStdString(), HasSubstr("cluster prod was decommissioned"));
}

/// The script runs for real, with /etc and /var/lib in a temporary directory.
class ClusterFiles : public testing::Test {
protected:
    ClusterFiles()
    {
        put("/var/lib/howdah/written", "");
        writeProgram(root_.path(), "sync", "exit 0\n");
        writeProgram(root_.path(), "systemctl", "exit 0\n");
    }
    void put(const QString &path, const QByteArray &content) const
    {
        QDir().mkpath(QFileInfo(root_.path() + path).path());
        QFile file(root_.path() + path);
        ASSERT_TRUE(file.open(QIODevice::WriteOnly));
        file.write(content);
    }
    [[nodiscard]] bool has(const QString &path) const { return QFileInfo::exists(root_.path() + path); }
    void remove(const QStringList &arguments) const
    {
        QStringList argv = Command::script(hostScript("remove_cluster_files.sh"), arguments).argv();
        argv.replaceInStrings("/etc/", root_.path() + "/etc/").replaceInStrings("/var/lib", root_.path() + "/var/lib");
        const ScriptRun done = runHere(Command::program(argv), {}, root_.path());
        EXPECT_EQ(done.status, 0) << done.err.toStdString();
    }

    QTemporaryDir root_;
    const QByteArray ours_ = "# Written by Howdah.\n";
};

TEST_F(ClusterFiles, an_original_is_restored_and_a_file_of_somebody_else_stays)
{
    put("/etc/default/etcd", ours_);
    put("/var/lib/howdah/originals" + root_.path() + "/etc/default/etcd", "original\n");
    put("/etc/systemd/system/etcd.service.d/howdah.conf", ours_);
    put("/etc/patroni_prod.yml", "written by hand\n");
    put("/var/lib/howdah/clusters/prod/record.json", "{}");
    put("/var/lib/howdah/clusters/other/record.json", "{}");
    for (int run = 0; run < 2; ++run)
        remove({"--state", "/var/lib/howdah/clusters/prod", "--files", "/etc/systemd/system/etcd.service.d/howdah.conf",
                "/etc/default/etcd", "/etc/patroni_prod.yml"});
    EXPECT_EQ(contentOf(root_.path() + "/etc/default/etcd"), "original\n");
    EXPECT_FALSE(has("/etc/systemd/system/etcd.service.d") || has("/var/lib/howdah/clusters/prod"));
    EXPECT_TRUE(has("/etc/patroni_prod.yml") && has("/var/lib/howdah/clusters/other/record.json"));
}

TEST_F(ClusterFiles, shared_files_are_removed_with_the_last_cluster)
{
    for (const char *path : {"/etc/pc", "/etc/rules", "/etc/automatic.conf", "/etc/patroni_a.yml", "/etc/patroni_b.yml",
                             "/etc/haproxy/haproxy_c.cfg"})
        put(path, ours_);
    const QStringList shared{"--member", "/etc/pc", "--shared", "/etc/rules", "--edited", "/etc/automatic.conf",
                             "--files"};
    remove(shared + QStringList{"/etc/patroni_a.yml"});
    EXPECT_TRUE(has("/etc/pc") && has("/etc/rules"));
    remove(shared + QStringList{"/etc/patroni_b.yml"});
    EXPECT_FALSE(has("/etc/pc"));
    EXPECT_TRUE(has("/etc/rules"));
    remove(shared + QStringList{"/etc/haproxy/haproxy_c.cfg"});
    EXPECT_FALSE(has("/etc/rules"));
    EXPECT_TRUE(has("/etc/automatic.conf"));
}

} // namespace
} // namespace howdah::test::decommission_test
