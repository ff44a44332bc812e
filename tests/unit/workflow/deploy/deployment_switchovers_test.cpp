#include "core/workflow/deploy/deployment_switchovers.h"

#include "tests/unit/plan/plan_text.h"
#include "tests/unit/plan/recorded_cluster.h"
#include "tests/unit/plan/scenarios.h"

#include <gtest/gtest.h>

namespace howdah::test::deployment_switchovers_test {
namespace {

Plan planOf(const Simulation &cluster)
{
    return plan(cluster.project, cluster.facts, cluster.inputs, withSwitchovers());
}

/// Every member has a larger blank disk, which the project names.
Simulation withOtherDisks(const Project &project)
{
    Simulation cluster = converged(project);
    recordAs(cluster, "dba");
    for (Host &host : cluster.project.hosts) {
        if (!host.has(Role::Postgres))
            continue;
        BlockDevice &disk = cluster.facts[host.name].devices.emplace_back();
        disk.path = "/dev/vdc";
        disk.type = "disk";
        disk.stableId = "larger";
        disk.size = qint64{500} << 30;
        host.devices["/data1"] = disk.path;
    }
    return cluster;
}

TEST(DiskMoves, RequireAConfirmationAndTakeTheLeaderLast)
{
    const Plan plan = planOf(withOtherDisks(fullProject()));
    ASSERT_TRUE(plan.blocked.empty()) << textOf(plan).toStdString();
    EXPECT_EQ(plan.losses().size(), 3U);
    EXPECT_TRUE(waitsFor(plan, "pg3/move-disks", "pg2/move-disks"));
    EXPECT_TRUE(waitsFor(plan, "pg1/move-disks", "pg3/move-disks"));
}

TEST(DiskMoves, AreRefusedIfWritesWouldStop)
{
    Project alone = fullProject();
    alone.hosts.resize(1);
    Project strict = fullProject();
    strict.hosts[2].roles.erase(Role::Postgres);
    strict.patroni.synchronousMode = SynchronousMode::Strict;
    for (const Project &project : {alone, strict}) {
        const Plan plan = planOf(withOtherDisks(project));
        ASSERT_FALSE(plan.blocked.empty());
        EXPECT_EQ(plan.blocked.front().code, "unsupported-change");
    }
}

TEST(DiskMoves, CompareDisksByIdentity)
{
    Simulation cluster = converged(fullProject());
    recordAs(cluster, "dba");
    for (const char *name : {"/dev/vdb", "/dev/disk/by-id/virtio-pg2-data"}) {
        cluster.project.hosts[1].devices["/data1"] = name;
        EXPECT_EQ(textOf(planOf(cluster)).toStdString(), textOf(Plan()).toStdString());
    }
    cluster.project.hosts[1].devices["/data1"] = "/dev/disk/by-id/nvme-ANOTHER";
    const Plan plan = planOf(cluster);
    ASSERT_EQ(plan.blocked.size(), 1U);
    EXPECT_EQ(plan.blocked.front().code, "disk-missing");
}

TEST(DeploymentSwitchovers, ALibraryIsLoadedByASwitchover)
{
    Simulation cluster = converged(plainProject());
    cluster.project.postgres.extensions = QStringList{"timescaledb"};
    cluster.project.postgres.databases.push_back({"app", "app", {"timescaledb"}});
    for (const char *host : {"pg1", "pg2", "pg3"}) {
        cluster.facts[host].settings.emplace().inForce["shared_preload_libraries"].value = "pg_stat_statements";
        cluster.facts[host].member.emplace().complete = true;
    }
    const Plan plan = planOf(cluster);
    ASSERT_NE(plan.find("pg1/switchover"), nullptr) << textOf(plan).toStdString();
    const auto databases =
        std::ranges::find_if(plan.steps, [](const Step &step) { return step.id.endsWith("/databases"); });
    ASSERT_NE(databases, plan.steps.end());
    EXPECT_NE(databases->host, "pg1");
    EXPECT_TRUE(waitsFor(plan, databases->id, "pg1/switchover"));

    cluster.facts["pg1"].member.emplace().unloggedTables << "app: public.cache";
    EXPECT_EQ(planOf(cluster).find("pg1/switchover"), nullptr);
}

} // namespace
} // namespace howdah::test::deployment_switchovers_test
