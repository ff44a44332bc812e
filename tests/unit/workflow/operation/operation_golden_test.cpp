#include "core/workflow/operation/operation_workflow.h"

#include "tests/unit/plan/plan_golden.h"
#include "tests/unit/plan/plan_text.h"
#include "tests/unit/workflow/fake_cluster.h"

#include <gtest/gtest.h>

namespace howdah::test::operation_golden_test {
namespace {

std::vector<std::pair<QString, Operation>> allOperations()
{
    const QDateTime at = QDateTime::fromSecsSinceEpoch(2'000'000'000, Qt::UTC);
    const QJsonObject workMem{{"postgresql", QJsonObject{{"parameters", QJsonObject{{"work_mem", "8MB"}}}}}};
    return {{"switchover", Switchover{}},
            {"switchover pg2", Switchover{"pg2"}},
            {"switchover pg2 --at", Switchover{"pg2", at}},
            {"switchover --cancel", CancelSwitchover{}},
            {"failover pg2", Failover{"pg2"}},
            {"restart pg1", Restart{"pg1"}},
            {"restart pg2", Restart{"pg2"}},
            {"restart pg2 --at", Restart{"pg2", false, at}},
            {"restart pg2 --cancel", CancelRestart{"pg2"}},
            {"restart --role replica", RollingRestart{}},
            {"restart --role any", RollingRestart{RollingRestart::Of::All}},
            {"reload pg2", Reload{"pg2"}},
            {"reinit pg2", Reinitialize{"pg2"}},
            {"reinit pg2 --overwrite", Reinitialize{"pg2", true}},
            {"pause", Pause{}},
            {"resume", Resume{}},
            {"config", PatchConfig{workMem}},
            {"release-slots", ReleaseSlots{}},
            {"stop pg1 patroni", ServiceOrder{"pg1"}},
            {"stop pg2 patroni", ServiceOrder{"pg2"}},
            {"stop pg2 etcd", ServiceOrder{"pg2", ServiceId::Etcd}},
            {"start pg1 patroni", ServiceOrder{"pg1", ServiceId::Patroni, true}}};
}

QString forecastText(const OperationForecast &forecast)
{
    QString text = QString("%1 (danger %2)\n").arg(forecast.title).arg(forecast.danger);
    for (const QString &effect : forecast.effects)
        text += (forecast.warnings.contains(effect) ? "! " : "- ") + effect + '\n';
    return forecast.downtime.isEmpty() ? text : text + "downtime: " + forecast.downtime + '\n';
}

QString silenceText(const std::optional<PlannedSilence> &silence)
{
    return silence ? QString("silence: %1/%2/%3\n")
                         .arg(silence->replica, silence->schedule, silence->at.toString(Qt::ISODate))
                   : QString();
}

/// What the plans cannot show otherwise: the checks before a step, and the limits of its waits.
QString checksText(const Plan &plan)
{
    QString text;
    for (const Step &step : plan.steps) {
        if (step.interrupts)
            text += QString("%1 interrupts %2/%3\n").arg(step.id, step.interrupts->host, step.interrupts->successor);
        for (const Change &change : step.wayBack)
            text += step.id + " on failure: " + change.summary + '\n';
    }
    for (const Trial &trial : plan.trials)
        text += "trial on " + trial.host + '\n';
    return text;
}

class OperationGoldens : public testing::Test, protected FakeCluster {
protected:
    OperationGoldens() { project.monitoring.prometheus = true; }

    /// Makes pg3 a load balancer.
    [[nodiscard]] ClusterFacts factsWithBalancer()
    {
        project.hosts.back().roles.insert(Role::Haproxy);
        ClusterFacts facts = factsOf({});
        facts["pg3"].files["/etc/haproxy/haproxy.cfg"].content =
            Secret(QByteArray("# HAProxy of cluster demo.\nstats socket /run/haproxy_demo.admin.sock\n"));
        return facts;
    }

    void expectGoldens(const QString &name, const ClusterFacts &facts)
    {
        QString text;
        for (const auto &[line, operation] : allOperations()) {
            OperationWorkflow workflow(operation);
            Snapshot snapshot{project, {}, facts, {}, QDateTime::currentDateTimeUtc()};
            ASSERT_TRUE(workflow.decide(snapshot, session(), {}));
            const Prepared prepared = planWorkflow(workflow, snapshot);
            const WorkflowInfo info = workflow.info(project);
            text += QString("==== %1: %2; %3; %4%5\n")
                        .arg(line, info.name, info.activity, info.task, info.isUrgent ? "; urgent" : "");
            if (prepared.plan.blocked.empty())
                text += forecastText(prepared.forecast) + silenceText(workflow.silence(prepared, prepared.plan));
            for (const Loss &loss : prepared.plan.losses())
                text += "loss: " + loss.what + '\n';
            Plan steps{prepared.plan.steps, prepared.plan.blocked};
            for (Step &step : steps.steps)
                std::ranges::for_each(step.changes, [](Change &change) { change.losses.clear(); });
            text += checksText(prepared.plan) + goldenTextOf(steps) + '\n';
        }
        expectGolden("operation/" + name + ".txt", text);
    }
};

TEST_F(OperationGoldens, Healthy)
{
    ClusterFacts facts = factsWithBalancer();
    for (HostFacts &host : facts)
        host.patroniConfig = QJsonObject{{"ttl", 30}};
    facts["pg1"].live.emplace();
    expectGoldens("healthy", facts);
}

TEST_F(OperationGoldens, Paused)
{
    expectGoldens("paused", factsOf({.paused = true}));
}

TEST_F(OperationGoldens, WithoutLeader)
{
    expectGoldens("without-leader", factsOf({.leader = {}, .states = {{"pg1", "stopped"}}}));
}

TEST_F(OperationGoldens, Synchronous)
{
    project.patroni.synchronousMode = SynchronousMode::On;
    project.patroni.quorumCommit = QuorumCommit::Off;
    ClusterFacts facts = factsOf({});
    for (HostFacts &host : facts) {
        QJsonObject cluster = host.patroniCluster.value_or(QJsonObject());
        QJsonArray members = cluster["members"].toArray();
        QJsonObject standby = members.last().toObject();
        standby["role"] = "sync_standby";
        members.replace(2, standby);
        cluster["members"] = members;
        host.patroniCluster = cluster;
    }
    expectGoldens("synchronous", facts);
}

TEST_F(OperationGoldens, Pooled)
{
    project.pooler.enabled = true;
    project.pooler.mode = PoolMode::Transaction;
    expectGoldens("pooled", factsWithBalancer());
}

} // namespace
} // namespace howdah::test::operation_golden_test
