#include "tests/unit/plan/plan_text.h"
#include "tests/unit/plan/recorded_cluster.h"

#include <gtest/gtest.h>

#include <QRandomGenerator>

namespace howdah::test::unread_plan_test {
namespace {

/// What a service reports, if it answers.
const QMap<QString, void (*)(HostFacts &)> parts{
    {"server", [](HostFacts &host) { host.postgres = Observed<PostgresFacts>::unread("timed out"); }},
    {"settings", [](HostFacts &host) { host.settings.reset(); }},
    {"config", [](HostFacts &host) { host.patroniConfig.reset(); }},
    {"list", [](HostFacts &host) { host.patroniCluster.reset(); }},
    {"backups", [](HostFacts &host) { host.backupInfo.reset(), host.backupFault = "no answer within 12 s"; }},
    {"etcd members", [](HostFacts &host) { host.etcdMembers.reset(); }}};

Simulation deployedCluster()
{
    Simulation cluster(fullProject());
    cluster.run();
    recordAs(cluster, "dba");
    return cluster;
}

TEST(UnreadFacts, LeadToNoNewChange)
{
    const Simulation whole = deployedCluster();
    ASSERT_TRUE(whole.plan().isEmpty());
    for (quint32 seed = 0; seed < 60; ++seed) {
        QRandomGenerator random(seed);
        Simulation partial = whole;
        QStringList hidden;
        for (const QString &part : parts.keys()) {
            const int hosts = random.bounded(3) == 0 ? random.bounded(1, 10) : 0; // a set of bits; above 7, all
            for (int bit = 0; bit < 3; ++bit) {
                if (const QString host = QStringLiteral("pg%1").arg(bit + 1); hosts > 7 || (hosts >> bit) % 2 == 1) {
                    parts[part](partial.facts[host]);
                    hidden << host + ' ' + part;
                }
            }
        }
        Plan plan = partial.plan();
        // This step only reads, to find out why the repository did not answer.
        std::erase_if(plan.steps, [](const Step &step) { return step.id.endsWith("/repository-access"); });
        ASSERT_TRUE(plan.steps.empty()) << hidden.join(", ").toStdString() << textOf(plan).left(1500).toStdString();
    }
}

TEST(InitdbOptions, AChangeIsRefused)
{
    Simulation cluster = deployedCluster();
    cluster.project.postgres.dataChecksums = false;
    const Plan plan = cluster.plan();
    ASSERT_EQ(plan.blocked.size(), 1U);
    EXPECT_EQ(plan.blocked[0].code, "unsupported-change");
}

} // namespace
} // namespace howdah::test::unread_plan_test
