#include "core/plan/recipes/patroni/planned_patroni.h"

#include "core/facts/postgres/running_versions.h"
#include "core/plan/recipes/packages/required_versions.h"
#include "core/project/site/peer_site.h"

namespace howdah {

PatroniEnvironment plannedEnvironment(const Project &project, const ClusterFacts &facts, const PlanInputs &inputs)
{
    // A new cluster with another site starts as its standby.
    PatroniEnvironment environment{oldestRunningPatroni(facts),
                                   hasPeerSite(project) && siteFactsOf(facts).role != SiteRole::Primary};
    for (const Host *member : project.withRole(Role::Postgres)) {
        const HostFacts &host = hostIn(facts, member->name);
        if (const Result<Platform> platform = platformFor(project, host.os))
            environment.oldestPatroni = olderOf(environment.oldestPatroni,
                                                packagedVersion(project, inputs, *platform, host, Component::Patroni));
    }
    return environment;
}

PatroniSettings plannedPatroni(const PlanContext &context)
{
    return effectivePatroni(context.project, plannedEnvironment(context.project, context.facts, context.inputs));
}

PatroniSettings plannedPatroni(const PlanContext &context, SiteRole role)
{
    PatroniEnvironment environment = plannedEnvironment(context.project, context.facts, context.inputs);
    environment.isStandbySite = role == SiteRole::Standby;
    return effectivePatroni(context.project, environment);
}

} // namespace howdah
