#include "core/plan/recipes/pooler/pooler_files.h"
#include "core/plan/recipes/service_recipe.h"
#include "core/plan/summary/summary_parts.h"

namespace howdah {

QStringList poolerLines(const Project &project)
{
    if (!hasPooler(project))
        return {};
    const QString line =
        project.pooler.mode == PoolMode::Transaction
            ? SummaryText::tr("PgBouncer in transaction mode: read/write on port %1, read-only on port %2")
            : SummaryText::tr("PgBouncer in session mode: read/write on port %1, read-only on port %2");
    return {line.arg(project.pooler.primaryPort).arg(project.pooler.replicaPort)};
}

QStringList lostPoolerLines(const PlanContext &context)
{
    const Project &project = context.project;
    LinesByHost lines;
    for (const Host &host : project.hosts) {
        const HostFacts &facts = context.factsOf(host);
        for (const PoolerInstance &instance : poolerInstances(project)) {
            const int present = isServiceInstalled(ServiceId::PgBouncer, project, facts)
                                    ? configuredPoolerPort(facts, instance.config)
                                    : 0;
            if (present != 0 && !runsPooler(project, host))
                lines.add(SummaryText::tr("The pooler is removed: clients of port %1 lose access").arg(present),
                          host.name);
            else if (present != 0 && present != instance.port)
                lines.add(SummaryText::tr("Clients of port %1 must change to port %2").arg(present).arg(instance.port),
                          host.name);
        }
    }
    return lines.lines(QStringLiteral("%1 (%2)"));
}

} // namespace howdah
