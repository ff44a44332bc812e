#include "core/plan/recipes/patroni/removed_member.h"

#include "core/facts/host/fstab.h"
#include "core/plan/plan_text.h"
#include "core/project/tls_names.h"
#include "core/resource/originals.h"

namespace howdah {

QString removalNote(const QString &cluster)
{
    return tlsDirectory(cluster) + QStringLiteral("/removed.txt");
}

bool hasDataOfRemovedMember(const PlanContext &context, const Host &host)
{
    const HostFacts &facts = context.factsOf(host);
    const QString data = context.dataDirectory(host);
    return facts.file(removalNote(context.project.cluster)).kind != FileKind::Absent
           && !originals::hasHeader(facts.file(context.paths.patroniConfig()))
           && (facts.control.contains(data) || !unmountedFstabEntry(data, facts).isEmpty());
}

void refuseRemovedMembers(const PlanContext &context, PlanBuilder &plan)
{
    const bool clusterRuns = context.leader != nullptr && saysLeader(context.factsOf(*context.leader));
    for (const Host *host : context.project.withRole(Role::Postgres)) {
        if (!hasDataOfRemovedMember(context, *host))
            continue;
        const QString data = context.dataDirectory(*host);
        plan.refuse(refusal(
            "member-removed",
            (clusterRuns ? PlanText::tr("%1 was removed from cluster %2, and its data was kept in %3")
                         : PlanText::tr("cluster %2 was decommissioned, and its data was kept in %3 on %1"))
                .arg(host->name, context.project.cluster, data),
            clusterRuns ? PlanText::tr("to add the host again, move the old data aside: mv %1 %1.old").arg(data)
                        : PlanText::tr("to read the data, see %2 on the host. To deploy the cluster again from its "
                                       "backups, move the data aside (mv %1 %1.old) and set backup.start_from_backup")
                              .arg(data, removalNote(context.project.cluster))));
    }
}

} // namespace howdah
