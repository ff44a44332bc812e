#include "core/workflow/restore/clone/clone_effects.h"

#include "core/cluster/operation/logical_effects.h"
#include "core/run/survey/survey.h"
#include "core/run/survey/watch.h"
#include "core/workflow/workflow_text.h"

namespace howdah {

QStringList cloneEffects(const Project &source, const TransportFactory &connect, const QString &knownHostsFile,
                         const std::stop_token &stop)
{
    const auto request = [](const Project &project, const Host &host) {
        FactRequest all = watchRequest(project, host, Look::Repository);
        all.stanza.clear();
        return all;
    };
    const Survey found = survey(source, connect, {}, {.knownHostsFile = knownHostsFile, .request = request}, {}, stop);
    const ClusterStatus status = clusterStatus(source, found.facts);
    QStringList effects = logicalEffectsOfClone(status.logical);
    if (!found.facts.value(status.leader).live)
        effects << WorkflowText::tr("The leader of %1 did not answer, so its publications and subscriptions may be "
                                    "missing here. Every subscription is disabled in the clone.")
                       .arg(source.cluster);
    return effects;
}

} // namespace howdah
