#include "core/plan/out_of_service.h"
#include "core/workflow/host/return_workflow.h"
#include "tests/unit/plan/plan_text.h"
#include "tests/unit/plan/recorded_cluster.h"
#include "tests/unit/plan/virtual_ip_fixture.h"

#include <gtest/gtest.h>

namespace howdah::test::out_of_service_test {
namespace {

void putCopy(HostFacts &host, const QString &cluster, const OutOfServiceRecord &record)
{
    FileFact &file = host.files[outOfServiceFile(cluster)];
    file.kind = FileKind::File;
    file.content = Secret(formatOutOfServiceRecord(record));
}

Simulation withHostOut(Simulation cluster, const QString &host)
{
    const ServiceEntry entry{1, true, "dba@laptop", {}, rememberedFacts(cluster.facts[host])};
    for (HostFacts &facts : cluster.facts)
        putCopy(facts, cluster.project.cluster, {{host, entry}});
    return cluster;
}

Plan planWhileOff(Simulation cluster, const QString &host)
{
    cluster.facts.remove(host);
    return plan(cluster.project, withRecalledHosts(cluster.project, cluster.facts), cluster.inputs);
}

Project monitoredProject()
{
    Project project = fullProject();
    project.pooler.enabled = true;
    project.monitoring.prometheus = true;
    project.monitoring.webhook = true;
    return project;
}

TEST(OutOfService, AHostThatIsOffChangesNothingOnTheOthers)
{
    for (const Simulation &cluster : {converged(monitoredProject()), converged(posixProject()), withVirtualIp()}) {
        for (const char *host : {"pg3", "lb1"})
            EXPECT_EQ(textOf(planWhileOff(withHostOut(cluster, host), host)).toStdString(),
                      textOf(Plan()).toStdString())
                << host;
    }
}

TEST(OutOfService, TheOnlyMemberIsNotTakenForANewCluster)
{
    Project project = plainProject();
    project.hosts.erase(project.hosts.begin() + 1, project.hosts.begin() + 3);
    const Plan plan = planWhileOff(withHostOut(converged(project), "pg1"), "pg1");
    ASSERT_EQ(plan.blocked.size(), 1U);
    EXPECT_EQ(plan.blocked.front().code, "host-out-of-service");
}

TEST(OutOfService, ADeploymentSkipsTheHostAndItsReturnDoesNot)
{
    Simulation cluster = withHostOut(converged(plainProject()), "lb1");
    cluster.project.haproxy.replicaPort = 5011;
    EXPECT_EQ(std::ranges::count(cluster.plan().steps, "lb1", &Step::host), 0);
    recordAs(cluster, "dba");
    const Snapshot snapshot{cluster.project, cluster.inputs, cluster.facts, {}, {}};
    EXPECT_NE(ReturnWorkflow("lb1", false).plan(snapshot).find("lb1/haproxy"), nullptr);
    EXPECT_EQ(ReturnWorkflow("lb1", true).plan(snapshot).find("lb1/haproxy"), nullptr);
}

TEST(OutOfService, AReturnNeedsNeitherOtherHostsNorSecrets)
{
    const Simulation cluster = withHostOut(converged(plainProject()), "pg3");
    const Plan plan = ReturnWorkflow("pg3", false).plan({cluster.project, {}, {{"pg3", cluster.facts["pg3"]}}, {}, {}});
    EXPECT_TRUE(plan.blocked.empty());
    EXPECT_NE(plan.find("pg3/return"), nullptr);
}

TEST(OutOfService, ACopyThatHasMissedTheReturnLosesAndTheMarkerWins)
{
    ClusterFacts facts{{"pg1", {}}, {"pg2", {}}};
    putCopy(facts["pg1"], "prod", {{"pg2", {1, true}}});
    putCopy(facts["pg2"], "prod", {{"pg2", {2, false}}});
    EXPECT_FALSE(outOfServiceRecordIn("prod", facts)["pg2"].isOut);
    facts["pg2"].files[outOfServiceMarker("prod")].kind = FileKind::File;
    EXPECT_TRUE(outOfServiceRecordIn("prod", facts)["pg2"].isOut);
}

TEST(OutOfService, RecalledAddressesAreAddresses)
{
    EXPECT_EQ(
        recalledFacts("pg1", {{"addresses", QJsonArray{"10.1.0.1", "0.0.0.0/0 trust\n", "fe80::1%a b"}}}).addresses,
        QStringList{"10.1.0.1"});
}

} // namespace
} // namespace howdah::test::out_of_service_test
