#include "core/workflow/operation/client_effects.h"

#include "core/cluster/operation/leader_stop.h"
#include "core/plan/client_guard/client_guard.h"
#include "core/project/availability/pooler.h"
#include "core/workflow/operation/operation_handler.h"
#include "core/workflow/workflow_text.h"

namespace howdah {

namespace {

QStringList noteSentences(const std::vector<Note> &notes)
{
    QStringList sentences;
    for (const Note &note : notes)
        sentences << WorkflowText::tr("This operation %1 (%2).").arg(note.what, note.hint);
    return sentences;
}

void addPoolerEffects(OperationForecast &seen, const QString &leader, const Project &project, const ClusterFacts &facts)
{
    seen.warn(noteSentences(poolerPauseNotes(leader, project, facts)));
    if (pausesPooler(project, facts))
        seen.effects << WorkflowText::tr(
                            "Clients of the pooler (port %1) stay connected and wait while it is paused. Their "
                            "open transactions get %2 s to finish, and are rolled back after that.")
                            .arg(project.pooler.primaryPort)
                            .arg(poolerPauseWait.count());
}

void addDrainEffects(OperationForecast &seen, const QStringList &replicas, const Project &project,
                     const ClusterFacts &facts)
{
    seen.warn(noteSentences(replicaDrainNotes(replicas.first(), project, facts)));
    if (drainsReplicas(project, facts))
        seen.effects << WorkflowText::tr(
                            "Drained first: %1. New readers use another server, and open read transactions get "
                            "%2 s to finish.")
                            .arg(replicas.join(QStringLiteral(", ")))
                            .arg(replicaDrainWait.count());
}

} // namespace

OperationForecast forecastForClients(const Operation &operation, const Project &project, const ClusterStatus &status,
                                     const ClusterFacts &facts)
{
    OperationForecast seen = forecast(operation, project, status);
    if (seen.refused || handlerOf(operation)->traits().at.isValid())
        return seen;
    QStringList replicas;
    for (const Operation &turn : handlerOf(decided(operation, status))->turns(status)) {
        const InterruptedClients clients = handlerOf(turn)->clients(status);
        if (!clients.leader.isEmpty()) {
            seen.warn(leaderStopDelays(project, facts));
            addPoolerEffects(seen, clients.leader, project, facts);
        }
        replicas << clients.replica;
    }
    replicas.removeDuplicates();
    replicas.removeAll(QString());
    if (!replicas.isEmpty())
        addDrainEffects(seen, replicas, project, facts);
    return seen;
}

} // namespace howdah
