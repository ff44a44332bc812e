#include "core/plan/recipes/patroni/removed_member.h"
#include "core/project/tls_names.h"
#include "core/secrets/memory_secret_store.h"
#include "core/workflow/removal/remove_host_workflow.h"
#include "core/workflow/runner.h"
#include "tests/unit/plan/member_list.h"
#include "tests/unit/plan/plan_text.h"
#include "tests/unit/plan/recorded_cluster.h"
#include "tests/unit/plan/scenarios.h"
#include "tests/unit/record/former_record.h"

#include <gmock/gmock.h>

namespace howdah::test::remove_host_test {
namespace {

using testing::HasSubstr;
using testing::Not;

class HostRemoval : public testing::Test {
protected:
    HostRemoval()
    {
        listMembers(cluster_.facts, {"pg1", "pg2", "pg3"});
        Project everywhere = cluster_.project;
        everywhere.hosts.back().roles.insert(Role::Etcd);
        cluster_.inputs = markedInputs(everywhere);
    }
    [[nodiscard]] Plan plan(const RemovalOrder &order) const
    {
        return planRemoval(cluster_.project, order, cluster_.facts, cluster_.inputs);
    }
    /// "" if the removal is possible.
    [[nodiscard]] std::string refusal(const RemovalOrder &order) const
    {
        const Plan planned = plan(order);
        EXPECT_NE(planned.blocked.empty(), planned.steps.empty());
        return planned.blocked.empty() ? "" : describe(planned.blocked.front()).toStdString();
    }
    [[nodiscard]] std::string effects(const RemovalOrder &order) const
    {
        return removalEffects(cluster_.project, order, cluster_.facts).join(' ').toStdString();
    }
    static Simulation deployed()
    {
        static const Simulation cluster = converged(fullProject());
        return cluster;
    }

    Simulation cluster_ = deployed();
    const RemovalOrder pg3_{"pg3", "lb1"};
};

TEST_F(HostRemoval, the_member_stops_first_and_its_etcd_last)
{
    ASSERT_EQ(refusal(pg3_), "");
    const Plan planned = plan(pg3_);
    for (const Step &step : planned.steps) {
        const bool drains = step.id == "lb1/drain-pg3" || step.id == "pg3/readers";
        EXPECT_EQ(waitsFor(planned, "pg3/stop-member", step.id), drains) << qPrintable(step.id);
        EXPECT_TRUE(drains || step.id == "pg3/stop-member" || waitsFor(planned, step.id, "pg3/stop-member"))
            << qPrintable(step.id);
        EXPECT_TRUE(step.id == "pg3/clean-up" || waitsFor(planned, "pg3/clean-up", step.id)) << qPrintable(step.id);
    }
    EXPECT_NE(planned.find("lb1/drain-pg3"), nullptr);
    EXPECT_TRUE(waitsFor(planned, "lb1/haproxy", "pg1/member-gone"));
    EXPECT_NE(planned.find("pg1/etcd-members"), nullptr);
    EXPECT_NE(planned.find("lb1/etcd"), nullptr);
    EXPECT_THAT(summariesOf(planned, "pg3/clean-up").toStdString(), HasSubstr("Stop and disable etcd.service"));
    EXPECT_TRUE(planned.losses().empty());
}

TEST_F(HostRemoval, states_what_its_deployment_reduces)
{
    cluster_.project.backup.retainDays = 2;
    EXPECT_EQ(removalReductions(cluster_.project, pg3_, cluster_.facts, plan(pg3_)).join('\n').toStdString(),
              "The number of replicas is reduced from 2 to 1.\n"
              "Backup retention is reduced from 7 to 2 days; older backups expire after the next backup.");
}

TEST_F(HostRemoval, the_etcd_role_needs_a_place)
{
    EXPECT_THAT(refusal({"pg3"}), HasSubstr("--keep-etcd"));
    EXPECT_THAT(refusal({"pg3", "pg2"}), HasSubstr("pg2 is already an etcd member"));
    EXPECT_THAT(refusal({"pg3", "nowhere"}), HasSubstr("no host \"nowhere\""));
    EXPECT_THAT(refusal({"pg9"}), HasSubstr("no host \"pg9\""));
    EXPECT_THAT(refusal({.host = "lb1", .keepsEtcd = true}), HasSubstr("lb1 is not an etcd member"));
    cluster_.facts["pg2"].etcdHealth.reset();
    EXPECT_THAT(refusal(pg3_), HasSubstr("no quorum"));
}

TEST_F(HostRemoval, a_host_that_is_kept_for_etcd_keeps_its_etcd_files)
{
    const RemovalOrder order{.host = "pg3", .keepsEtcd = true};
    ASSERT_EQ(refusal(order), "");
    const Plan planned = plan(order);
    const QStringList removed = commandsOf(*planned.find("pg3/clean-up")).back().argv();
    EXPECT_TRUE(removed.contains("/etc/patroni_prod.yml"));
    EXPECT_FALSE(removed.contains("/etc/default/etcd") || removed.contains("/etc/howdah/prod/etcd.key"));
    EXPECT_THAT(summariesOf(planned, "pg3/clean-up").toStdString(), Not(HasSubstr("etcd.service")));

    cluster_.project = projectAfter(cluster_.project, order).value();
    EXPECT_EQ(cluster_.project.findHost("pg3")->roles, std::set{Role::Etcd});
    EXPECT_THAT(refusal(order), HasSubstr("already has only the etcd role"));
}

TEST_F(HostRemoval, the_leader_and_the_last_member_stay)
{
    EXPECT_THAT(refusal({"pg1", "lb1"}), HasSubstr("howdahctl switchover"));
    cluster_.project.hosts[1].roles = cluster_.project.hosts[2].roles = {Role::Etcd};
    EXPECT_THAT(refusal({"pg1", "lb1"}), HasSubstr("only PostgreSQL host"));
}

TEST_F(HostRemoval, unarchived_wal_is_not_left_behind_even_without_a_member_check)
{
    for (const auto &backlogs : {std::optional(QStringList{"/data1/backlog-7"}), std::optional<QStringList>()}) {
        cluster_.facts["pg3"].control.first().walBacklogs = backlogs;
        const Plan planned = plan(pg3_);
        ASSERT_EQ(planned.blocked.size(), 1);
        EXPECT_EQ(planned.blocked.front().code, "archiving-failed");
    }
}

TEST_F(HostRemoval, needs_a_leader_and_no_pause)
{
    listMembers(cluster_.facts, {"pg1", "pg2", "pg3"}, {{"pause", true}});
    EXPECT_THAT(refusal(pg3_), HasSubstr("paused"));
    EXPECT_EQ(refusal({"lb1"}), "");
    listMembers(
        cluster_.facts, {"pg1", "pg2", "pg3"},
        {{"scheduled_switchover", QJsonObject{{"at", "2030-01-01T00:00:00+00:00"}, {"from", "pg1"}, {"to", "pg3"}}}});
    EXPECT_THAT(refusal(pg3_), HasSubstr("switchover to it is scheduled"));
    listMembers(cluster_.facts, {"pg1:replica", "pg2", "pg3"});
    cluster_.facts["pg1"].patroni = cluster_.facts["pg2"].patroni;
    EXPECT_THAT(refusal(pg3_), HasSubstr("no leader"));
}

TEST_F(HostRemoval, strict_synchronous_mode_needs_another_standby)
{
    cluster_.project.patroni.synchronousMode = SynchronousMode::Strict;
    listMembers(cluster_.facts, {"pg1", "pg2", "pg3:sync_standby"});
    EXPECT_EQ(refusal(pg3_), "");
    EXPECT_THAT(effects(pg3_), HasSubstr("Patroni chooses another one"));
    cluster_.project.hosts[1].tags.noSync = true;
    EXPECT_THAT(refusal(pg3_), HasSubstr("would block"));
    cluster_.project.hosts[1].tags.noSync = false;
    listMembers(cluster_.facts, {"pg1", "pg2:replica:stopped", "pg3:sync_standby"});
    EXPECT_THAT(refusal(pg3_), HasSubstr("would block all commits"));
    cluster_.project.patroni.synchronousMode = SynchronousMode::On;
    EXPECT_EQ(refusal(pg3_), "");
    EXPECT_THAT(effects(pg3_), HasSubstr("not replicated synchronously"));
}

TEST_F(HostRemoval, an_unreachable_host_must_be_unlisted_and_declared_lost)
{
    cluster_.facts.remove("pg3");
    const RemovalOrder lost{"pg3", "lb1", false, true};
    EXPECT_THAT(refusal(lost), HasSubstr("Patroni still lists it"));
    listMembers(cluster_.facts, {"pg1", "pg2"});
    EXPECT_THAT(refusal(pg3_), HasSubstr("--unreachable"));
    EXPECT_THAT(refusal({"pg3", {}, true, true}), HasSubstr("cannot keep pg3"));
    EXPECT_EQ(refusal(lost), "");
    for (const Step &step : plan(lost).steps)
        EXPECT_NE(step.host, "pg3");
    EXPECT_THAT(effects(lost), HasSubstr("Keep it powered off"));
}

TEST_F(HostRemoval, NewDefaultsDoNotBlockTheRemovalOfALostHost)
{
    putRecord(cluster_.facts["pg1"], "prod", formerRecord(formerProjectText()));
    cluster_.facts.remove("pg3");
    listMembers(cluster_.facts, {"pg1", "pg2"});
    const RemovalOrder lost{"pg3", "lb1", false, true};
    EXPECT_EQ(refusal(lost), "");
    EXPECT_TRUE(std::ranges::any_of(plan(lost).losses(), &Loss::isFormerDefault));
}

TEST_F(HostRemoval, nothing_is_stopped_if_the_deployment_is_blocked)
{
    listMembers(cluster_.facts, {"pg1", "pg2", "pg3", "pg4"});
    EXPECT_THAT(refusal(pg3_), HasSubstr("howdahctl remove PROJECT pg4"));
    listMembers(cluster_.facts, {"pg1", "pg2", "pg3"});
    cluster_.facts["pg2"].units["patroni_prod.service"].enabled = "masked";
    EXPECT_THAT(refusal(pg3_), HasSubstr("masked"));
}

TEST_F(HostRemoval, states_what_other_pending_changes_reduce)
{
    const RemoveHostWorkflow workflow(pg3_, std::make_shared<MemorySecretStore>());
    const auto stated = [&] {
        return workflow.reductions(planWorkflow(workflow, {cluster_.project, cluster_.inputs, cluster_.facts, {}, {}}));
    };
    const qsizetype before = stated().size();
    cluster_.project.backup.retainDays = 1;
    EXPECT_GT(stated().size(), before);
}

TEST_F(HostRemoval, a_load_balancer_serves_until_the_deployment_is_done)
{
    ASSERT_EQ(refusal({"lb1"}), "");
    const Plan planned = plan({"lb1"});
    EXPECT_EQ(planned.find("lb1/stop-member"), nullptr);
    EXPECT_EQ(planned.steps.back().id, "lb1/clean-up");
    EXPECT_THAT(summariesOf(planned, "lb1/clean-up").toStdString(), HasSubstr("Stop and disable haproxy.service"));
    EXPECT_THAT(effects({"lb1"}), HasSubstr("Connections through lb1 stop working"));
}

TEST_F(HostRemoval, a_replacement_can_be_in_the_project_already)
{
    Host successor = planHost("pg4", "10.1.0.14", {Role::Postgres, Role::Etcd});
    successor.devices.insert("/data1", "/dev/vdb");
    cluster_.project.hosts.push_back(successor);
    cluster_.facts.insert("pg4", bareHost(successor));
    cluster_.inputs = markedInputs(cluster_.project);
    ASSERT_EQ(refusal({"pg3"}), "");
    EXPECT_TRUE(waitsFor(plan({"pg3"}), "pg3/clean-up", "pg4/patroni"));
}

TEST_F(HostRemoval, settings_that_name_the_host_are_removed)
{
    Project project = cluster_.project;
    project.backup.test.host = project.postgres.firstLeader = "pg3";
    project.disks.allowWipe = {{"pg3", "a"}, {"pg2", "b"}};
    project.hosts[2].adopt = "/var/lib/postgresql/17/main";
    const Project after = projectAfter(project, pg3_).value();
    EXPECT_EQ(after.findHost("pg3"), nullptr);
    EXPECT_TRUE(after.findHost("lb1")->has(Role::Etcd));
    EXPECT_EQ(after.backup.test.host + after.postgres.firstLeader, "");
    EXPECT_EQ(after.disks.allowWipe.size(), 1U);
    EXPECT_TRUE(after.postgres.adopted);
}

TEST_F(HostRemoval, the_certificate_of_a_new_etcd_member_is_stored_only_when_the_run_starts)
{
    Project project = cluster_.project;
    project.security.tls = true;
    Prepared prepared;
    prepared.project = project;
    ASSERT_TRUE(generateMissingSecrets(project, prepared.inputs.secrets));
    const auto store = std::make_shared<MemorySecretStore>();
    ASSERT_TRUE(store->store(project.id, prepared.inputs.secrets));
    RemoveHostWorkflow workflow(pg3_, store);
    ClusterSession session(project, {});
    ASSERT_TRUE(workflow.decide(prepared, session, {}));
    EXPECT_FALSE(store->load(project.id).value().contains(secret_name::hostKey("lb1")));
    ASSERT_TRUE(workflow.beforeRun(prepared));
    EXPECT_TRUE(store->load(project.id).value().contains(secret_name::hostKey("lb1")));
    EXPECT_TRUE(store->load(project.id).value() == prepared.inputs.secrets);
}

TEST_F(HostRemoval, the_host_rejoins_only_without_its_old_data)
{
    HostFacts &pg3 = cluster_.facts["pg3"];
    pg3.files[removalNote("prod")].kind = FileKind::File;
    EXPECT_TRUE(cluster_.plan().blocked.empty()) << "a note of an earlier removal";
    pg3.files.remove("/etc/patroni_prod.yml");
    pg3.units.remove("patroni_prod.service");
    pg3.listeners.clear();
    pg3.patroni.reset();
    pg3.postgres = {};
    const Plan refused = cluster_.plan();
    ASSERT_EQ(refused.blocked.size(), 1U) << textOf(refused).toStdString();
    EXPECT_THAT(refused.blocked.front().what.toStdString(), HasSubstr("pg3 was removed from cluster prod"));
    pg3.control.clear();
    pg3.files.remove("/data1/data_prod");
    EXPECT_TRUE(cluster_.plan().blocked.empty());
}

} // namespace
} // namespace howdah::test::remove_host_test
