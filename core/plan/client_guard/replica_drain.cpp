#include "core/base/task_table.h"
#include "core/plan/client_guard/guard_steps.h"
#include "core/plan/plan_text.h"
#include "core/project/availability/pooler.h"
#include "core/tools/host_script.h"

namespace howdah {

namespace {

/// Long enough for the update of a host. The drain ends sooner if Howdah's connection does.
constexpr std::chrono::seconds longestDrain{3600};

bool hasOtherServerForReaders(const Project &project)
{
    return project.withRole(Role::Postgres).size() > (project.haproxy.readFallback ? 1U : 2U);
}

Command drainCommand(const Project &project, const QString &member, const QString &unit, bool staysDown)
{
    const PoolerInstance pooler = replicaPooler(project);
    const QString drain = QStringLiteral("set server replicas/%1 state drain").arg(member);
    QStringList arguments{unit,
                          QString::number(longestDrain.count()),
                          haproxyAdminSocket(project),
                          member,
                          pooler.socketDirectory,
                          QString::number(pooler.port)};
    if (staysDown)
        arguments << QStringLiteral("stays-down");
    return Command::script(hostScript("drain_replica.sh"), arguments)
        .shownAs(hasPooler(project)
                     ? PlanText::tr("%1 in HAProxy and RECONNECT in PgBouncer, from the unit %2").arg(drain, unit)
                     : PlanText::tr("%1 in HAProxy, from the unit %2").arg(drain, unit));
}

} // namespace

bool drainsReplicas(const Project &project, const ClusterFacts &facts)
{
    return hasOtherServerForReaders(project) && !guardHosts(project, facts).usable.isEmpty();
}

void drainReplica(Plan &plan, const StepRange &steps, const QString &member, const Project &project,
                  const ClusterFacts &facts, bool staysDown)
{
    if (!drainsReplicas(project, facts))
        return;
    const QString unit = QStringLiteral("howdah-drain-") + project.cluster;
    std::vector<Step> draining;
    std::vector<Step> returning;
    for (const QString &host : guardHosts(project, facts).usable) {
        draining.push_back(guardStep(plan, host, QStringLiteral("drain-") + member,
                                     PlanText::tr("Drain %1").arg(member),
                                     drainCommand(project, member, unit, staysDown)));
        returning.push_back(
            guardStep(plan, host, QStringLiteral("undrain-") + member, PlanText::tr("Stop draining %1").arg(member),
                      releaseGuard(unit).shownAs(
                          PlanText::tr("set server replicas/%1 state ready, after its health checks have caught up")
                              .arg(member))));
    }
    insertStepsBefore(plan, steps.first, std::move(draining));
    if (facts.contains(member))
        insertStepsBefore(
            plan, steps.first,
            {guardStep(plan, member, QStringLiteral("readers"), PlanText::tr("Wait for open read transactions"),
                       transactionScript(project, "await_readers.sh", member, replicaDrainWait)
                           .shownAs(PlanText::tr("poll pg_stat_activity for up to %1 s, unless this is the leader")
                                        .arg(replicaDrainWait.count())))});
    insertStepsAfter(plan, steps.last, std::move(returning));
}

std::vector<Note> replicaDrainNotes(const QString &member, const Project &project, const ClusterFacts &facts)
{
    if (project.withRole(Role::Haproxy).empty())
        return {};
    if (!hasOtherServerForReaders(project))
        return {{PlanText::tr("does not drain %1, because readers have no other replica").arg(member),
                 PlanText::tr("to send readers to the leader meanwhile, set haproxy.read_fallback")}};
    const GuardHosts hosts = guardHosts(project, facts);
    std::vector<Note> notes;
    if (!hosts.withoutSocket.isEmpty())
        notes.push_back({PlanText::tr("does not drain replicas on %1, where HAProxy has no admin socket")
                             .arg(hosts.withoutSocket.join(QStringLiteral(", "))),
                         PlanText::tr("a deployment adds the socket")});
    if (!hosts.unreachable.isEmpty())
        notes.push_back({PlanText::tr("does not drain replicas on these unreachable load balancers: %1")
                             .arg(hosts.unreachable.join(QStringLiteral(", "))),
                         advise(PlanText::tr("check %1"), {taskCommand(TaskId::Status)})});
    return notes;
}

} // namespace howdah
