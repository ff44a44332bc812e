#include "core/base/amount.h"
#include "core/base/task_table.h"
#include "core/plan/client_guard/guard_steps.h"
#include "core/plan/out_of_service.h"
#include "core/plan/plan_text.h"
#include "core/project/availability/pooler.h"
#include "core/project/tls_names.h"
#include "core/tools/host_script.h"

namespace howdah {

namespace {

bool poolsTransactions(const Project &project)
{
    return hasPooler(project) && project.pooler.mode == PoolMode::Transaction;
}

/// Without any listener, not even sshd, the ports are unknown.
QStringList balancersToPause(const Project &project, const ClusterFacts &facts)
{
    QStringList hosts = poolsTransactions(project) ? guardHosts(project, facts).usable : QStringList();
    hosts.removeIf([&](const QString &host) {
        const HostFacts &found = *facts.constFind(host);
        return !found.listeners.empty() && !found.isListening(project.pooler.primaryPort);
    });
    return hosts;
}

/// A request, because the other load balancers are already paused while the engine would try to reconnect to this one.
Command startPauseGuard(const Project &project, const PoolerPause &pause, const QString &unit,
                        const QStringList &poolers)
{
    const QStringList arguments{unit,
                                QString::number(poolerPauseLimit.count()),
                                haproxyAdminSocket(project),
                                QString::number(project.patroni.restPort),
                                project.security.tls ? tlsAuthorityFile(project.cluster) : QString(),
                                pause.leader,
                                pause.successors.join(QLatin1Char(' ')),
                                QString::number(poolerPauseWait.count())};
    return Command::script(hostScript("pause_pooler.sh"), arguments + poolers)
        .within(std::chrono::seconds(25))
        .request();
}

Command pauseCommand(const Project &project, const PoolerPause &pause, const QString &unit)
{
    QStringList poolers;
    for (const PoolerInstance &instance : poolerInstances(project))
        poolers << instance.socketDirectory << QString::number(instance.port);
    return startPauseGuard(project, pause, unit, poolers)
        .shownAs(PlanText::tr("PAUSE in PgBouncer, from the unit %1, which sends RESUME after %2 s at the latest")
                     .arg(unit)
                     .arg(poolerPauseLimit.count()));
}

/// A failed preparation stops the operation, and a failed checkpoint does not.
Step checkpointStep(const Plan &plan, const Project &project, const PoolerPause &pause)
{
    Step step = guardStep(plan, pause.leader, QStringLiteral("checkpoint"), PlanText::tr("Prepare for the pause"),
                          transactionScript(project, "prepare_pause.sh", pause.leader, poolerPauseWait)
                              .within(std::chrono::seconds(30))
                              .request()
                              .shownAs(PlanText::tr("list long transactions, then CHECKPOINT")));
    step.changes.insert(step.changes.begin(), pause.preparation.begin(), pause.preparation.end());
    step.optional = false;
    return step;
}

} // namespace

bool pausesPooler(const Project &project, const ClusterFacts &facts)
{
    return !balancersToPause(project, facts).isEmpty();
}

void pausePooler(Plan &plan, const StepRange &steps, const PoolerPause &pause, const Project &project,
                 const ClusterFacts &facts)
{
    const QString unit = QStringLiteral("howdah-pause-") + project.cluster;
    std::vector<Step> pausing;
    std::vector<Step> resuming;
    for (const QString &host : balancersToPause(project, facts)) {
        pausing.push_back(guardStep(plan, host, QStringLiteral("pause-pooler"), PlanText::tr("Pause the pooler"),
                                    pauseCommand(project, pause, unit)));
        resuming.push_back(
            guardStep(plan, host, QStringLiteral("resume-pooler"), PlanText::tr("Confirm that the pooler has resumed"),
                      releaseGuard(unit).shownAs(PlanText::tr("wait until the unit %1 has sent RESUME").arg(unit))));
    }
    if (pausing.empty())
        return;
    Step checkpoint = checkpointStep(plan, project, pause);
    // The clients must not wait for the check of the cluster.
    if (const auto first = std::ranges::find(plan.steps, steps.first, &Step::id); first != plan.steps.end())
        checkpoint.interrupts = std::exchange(first->interrupts, std::nullopt);
    insertStepsBefore(plan, steps.first, {checkpoint});
    insertStepsBefore(plan, steps.first, std::move(pausing));
    insertStepsAfter(plan, steps.last, std::move(resuming));
}

void routeToNewLeader(Plan &plan, const StepRange &steps, const PoolerPause &pause, const Project &project,
                      const ClusterFacts &facts)
{
    if (pausesPooler(project, facts) || pause.successors.contains(pause.leader))
        return;
    const QString unit = QStringLiteral("howdah-route-") + project.cluster;
    std::vector<Step> starting;
    std::vector<Step> ending;
    for (const QString &host : guardHosts(project, facts).usable) {
        starting.push_back(guardStep(
            plan, host, QStringLiteral("route"), PlanText::tr("Watch for the new leader"),
            startPauseGuard(project, pause, unit, QStringList(4, QString()))
                .shownAs(PlanText::tr("start the unit %1, which tells HAProxy of the new leader at once").arg(unit))));
        ending.push_back(
            guardStep(plan, host, QStringLiteral("route-end"), PlanText::tr("Stop watching for the new leader"),
                      releaseGuard(unit).shownAs(PlanText::tr("wait until the unit %1 has ended").arg(unit))));
    }
    insertStepsBefore(plan, steps.first, std::move(starting));
    insertStepsAfter(plan, steps.last, std::move(ending));
}

std::vector<Note> poolerPauseNotes(const QString &leader, const Project &project, const ClusterFacts &facts)
{
    std::vector<Note> notes;
    const std::optional<LivePostgres> live = facts.value(leader).live;
    if (live && live->oldest && live->oldest->seconds >= poolerPauseWait.count())
        notes.push_back(
            {PlanText::tr("rolls back long transactions on %1; the oldest has been open for %2 (PID %3, "
                          "user %4)")
                 .arg(leader, spanText(live->oldest->seconds), QString::number(live->oldest->pid), live->oldest->user),
             PlanText::tr("to keep their work, wait until they have finished")});
    if (!hasPooler(project))
        return notes;
    if (!poolsTransactions(project)) {
        notes.push_back({PlanText::tr("disconnects the sessions of the pooler, which cannot be paused in session mode"),
                         PlanText::tr("to keep clients connected, set pooler.mode to transaction")});
        return notes;
    }
    const QStringList paused = balancersToPause(project, facts) + hostsOutOfService(project, facts);
    QStringList others;
    for (const Host *host : project.withRole(Role::Haproxy)) {
        if (!paused.contains(host->name))
            others << host->name;
    }
    if (!others.isEmpty())
        notes.push_back({PlanText::tr("cannot pause the pooler on %1: the host is unreachable, or PgBouncer is not "
                                      "running there")
                             .arg(others.join(QStringLiteral(", "))),
                         advise(PlanText::tr("check %1"), {taskCommand(TaskId::Status)})});
    return notes;
}

} // namespace howdah
