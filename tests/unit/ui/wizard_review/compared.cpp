#include "tests/unit/ui/wizard_review/compared.h"

#include "core/tls/cluster_certificates.h"
#include "core/workflow/runner.h"
#include "core/workflow/update/update.h"
#include "tests/unit/plan/recorded_cluster.h"
#include "tests/unit/plan/scenarios.h"

namespace howdah::test {

std::shared_ptr<ui::ComparedPlan> comparedWith(const ui::Workspace &workspace, const ClusterFacts &facts,
                                               const QDateTime &when)
{
    auto compared = std::make_shared<ui::ComparedPlan>();
    compared->project = workspace.document.project();
    compared->inputs = markedInputs(compared->project);
    compared->facts = facts;
    compared->plan = plan(compared->project, facts, compared->inputs);
    compared->inputs.secrets = workspace.vault.secrets(); // the hosts of a simulation have others
    compared->when = when;
    return compared;
}

std::shared_ptr<ui::ComparedPlan> changedCluster(const ui::Workspace &workspace)
{
    Project before = workspace.document.project();
    before.backup.retainDays += 3;
    before.haproxy.primaryPort += 10;
    before.postgres.clientNetworks = {"10.99.0.0/16"};
    const Simulation simulation = converged(before);
    auto compared = comparedWith(workspace, simulation.facts);
    return compared;
}

std::shared_ptr<ui::ComparedPlan> changedByAColleague(const ui::Workspace &workspace)
{
    Simulation cluster = converged(workspace.document.project());
    recordAs(cluster, "alice");
    cluster.project.backup.retainDays = 35;
    cluster.project.patroni.synchronousMode = SynchronousMode::On;
    cluster.run();
    recordAs(cluster, "alice");
    return comparedWith(workspace, cluster.facts);
}

std::shared_ptr<ui::ComparedPlan> withLongerRetention(ui::Workspace &workspace)
{
    Simulation cluster = converged(workspace.document.project());
    recordAs(cluster, "alice");
    workspace.document.edit("Change the retention", {}, [](Project &project) { project.backup.retainDays = 35; });
    return comparedWith(workspace, cluster.facts);
}

std::shared_ptr<ui::ComparedPlan> ofEarlierRelease(const ui::Workspace &workspace)
{
    Project former = workspace.document.project();
    former.patroni.selfFencing = false;
    former.backup.test.schedule.clear();
    Simulation cluster = converged(former);
    recordAs(cluster, "alice");
    ClusterRecord record = recordIn(cluster.facts, former.cluster).record.value_or(ClusterRecord());
    record.hasFormerDefaults = record.wasOfFormat1 = true;
    for (const Host *member : former.withRole(Role::Postgres))
        putRecord(cluster.facts[member->name], former.cluster, formatRecord(record));
    return comparedWith(workspace, cluster.facts);
}

std::shared_ptr<ui::ComparedPlan> withNewReplica(ui::Workspace &workspace)
{
    ClusterFacts facts = converged(workspace.document.project()).facts;
    Host host = planHost("pg4", "10.1.0.14", {Role::Postgres});
    host.devices.insert("/data1", "/dev/vdb");
    facts.insert(host.name, bareHost(host));
    workspace.document.edit("Add replica", {}, [&](Project &project) { project.hosts.push_back(host); });
    return comparedWith(workspace, facts);
}

ui::ComparedPlan offeringPostgres(const char *version)
{
    static const Simulation cluster = converged(plainProject());
    ui::ComparedPlan hosts;
    hosts.project = cluster.project;
    hosts.facts = cluster.facts;
    for (const char *member : {"pg1", "pg2", "pg3"})
        hosts.facts[member].candidates = {{"postgresql-17", version}};
    hosts.plan = planUpdate(hosts.project, hosts.facts, {}, false);
    return hosts;
}

Simulation deployedWithCertificates()
{
    static const Simulation deployed = [] {
        Project project = fullProject();
        project.security.tls = true;
        Simulation cluster(project);
        Secrets &secrets = cluster.inputs.secrets;
        secrets.removeIf([](const auto &secret) { return secret.key().startsWith("tls/"); });
        static_cast<void>(completeCertificates(project, secrets, QDateTime::currentDateTimeUtc()));
        cluster.run();
        return cluster;
    }();
    return deployed;
}

} // namespace howdah::test
