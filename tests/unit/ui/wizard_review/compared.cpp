#include "tests/unit/ui/wizard_review/compared.h"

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

ui::ComparedPlan offeringPostgres(const char *version)
{
    static const Simulation cluster = converged(plainProject());
    ui::ComparedPlan hosts;
    hosts.project = cluster.project;
    hosts.facts = cluster.facts;
    for (const char *member : {"pg1", "pg2", "pg3"})
        hosts.facts[member].candidates = {{"postgresql-17", version}};
    return hosts;
}

} // namespace howdah::test
