#include "core/plan/recipes/alerting/alerting_recipe.h"
#include "core/plan/recipes/haproxy/configured_haproxy.h"
#include "core/plan/recipes/patroni/leader_lock_fix.h"
#include "core/plan/recipes/recipes.h"
#include "core/plan/recipes/virtual_ip/virtual_ip_recipe.h"
#include "core/plan/summary/summary_parts.h"

#include <algorithm>

namespace howdah {

namespace {

bool movesRestApi(const PlanContext &context)
{
    return std::ranges::any_of(context.project.withRole(Role::Haproxy),
                               [&](const Host *balancer) { return checksOtherRestPort(context, *balancer); });
}

/// The hosts on which a plan interrupts a service.
struct InterruptedHosts {
    QStringList postgres;
    QStringList etcd;
    QStringList upgraded; ///< an OS upgrade or a reboot, which may or may not restart anything
    QStringList otherServers;
    QStringList poolers;
    QStringList patroniAlone;
    bool switchesOver = false;
};

InterruptedHosts interruptedHosts(const Plan &plan)
{
    static const QStringList ofPostgres{QStringLiteral("patroni"), QStringLiteral("address"),
                                        QStringLiteral("libraries"), QStringLiteral("take-over"),
                                        QStringLiteral("move-disks")};
    InterruptedHosts hosts;
    for (const Step &step : plan.steps) {
        const QString kind = kindOfStep(step);
        hosts.switchesOver = hosts.switchesOver || kind == u"switchover" || kind == u"backup-wait";
        if (loadsLeaderLockFix(step))
            hosts.patroniAlone << step.host;
        if (kind == u"os" || kind == u"reboot")
            hosts.upgraded << step.host;
        else if (step.restarts().isEmpty())
            continue;
        else if (ofPostgres.contains(kind))
            hosts.postgres << step.host;
        else if (kind.startsWith(u"etcd") && kind != u"etcd-stop")
            hosts.etcd << step.host;
        else if (kind == u"other-servers")
            hosts.otherServers << step.host;
        else if (kind == u"pooler")
            hosts.poolers << step.host;
    }
    hosts.postgres.removeDuplicates();
    hosts.upgraded.removeDuplicates();
    return hosts;
}

} // namespace

QStringList lostEndpointLines(const PlanContext &context)
{
    QStringList lines = lostVirtualIpLines(context);
    for (const RemovedBalancer &balancer : removedBalancers(context))
        lines << (balancer.host.isEmpty()
                      ? SummaryText::tr("Clients can no longer connect through or from %1").arg(balancer.address)
                      : SummaryText::tr("Clients can no longer connect through %1").arg(balancer.host));
    lines += lostPoolerLines(context);
    LinesByHost ports;
    const HaproxySettings &wanted = context.project.haproxy;
    for (const Host *balancer : context.project.withRole(Role::Haproxy)) {
        for (const auto &[section, port] :
             {std::pair{"primary", wanted.primaryPort}, std::pair{"replicas", wanted.replicaPort}}) {
            const int present = configuredPort(context, *balancer, QLatin1String(section));
            if (present != 0 && present != port)
                ports.add(SummaryText::tr("Clients of port %1 must change to port %2").arg(present).arg(port),
                          balancer->name);
        }
    }
    return lines + ports.lines(QStringLiteral("%1 (%2)"));
}

namespace {

QStringList downtimeLines(const PlanContext &context, const PlanSummary &summary, InterruptedHosts hosts)
{
    QStringList lines;
    if (nobodyLeads(context) && hosts.postgres.isEmpty())
        lines << SummaryText::tr("The cluster has no leader now, and accepts no writes until it has one");
    if (hosts.postgres.removeOne(context.leader->name))
        lines << (hosts.switchesOver
                      ? SummaryText::tr("Writes are interrupted for a few seconds by a switchover from %1")
                      : SummaryText::tr("Writes are interrupted while PostgreSQL restarts on the primary, %1"))
                     .arg(context.leader->name);
    if (!hosts.postgres.isEmpty())
        lines << SummaryText::tr("Sessions on %1 are disconnected when PostgreSQL restarts there")
                     .arg(commaList(hosts.postgres));
    if (!hosts.patroniAlone.isEmpty())
        lines << SummaryText::tr("Connections through the load balancers can be interrupted for several seconds while "
                                 "Patroni restarts on %1")
                     .arg(commaList(hosts.patroniAlone));
    if (context.initialized && !hosts.etcd.isEmpty() && context.project.withRole(Role::Etcd).size() < 3)
        lines << SummaryText::tr("Writes may be interrupted while the only etcd member restarts");
    if (movesRestApi(context))
        lines << SummaryText::tr("Connections through the load balancers are interrupted for several seconds, and open "
                                 "sessions can be closed, while Patroni’s REST API moves to port %1")
                     .arg(context.project.patroni.restPort);
    hosts.upgraded.removeIf([&](const QString &host) { return summary.addedHosts.contains(host); });
    if (!summary.changes.isEmpty() && !hosts.upgraded.isEmpty())
        lines << SummaryText::tr("The operating system upgrade may interrupt connections to %1")
                     .arg(commaList(hosts.upgraded));
    if (!hosts.otherServers.isEmpty())
        lines << SummaryText::tr("Another PostgreSQL server will be stopped on %1").arg(commaList(hosts.otherServers));
    if (!hosts.poolers.isEmpty())
        lines << SummaryText::tr("Clients of the pooler are disconnected when PgBouncer restarts on %1")
                     .arg(commaList(hosts.poolers));
    return lines + lostEndpointLines(context);
}

} // namespace

void summarizeInterruptions(const PlanContext &context, const Plan &plan, PlanSummary &summary)
{
    LinesByHost restarts;
    const QString reload = movesRestApi(context)
                               ? SummaryText::tr("HAProxy reload")
                               : SummaryText::tr("HAProxy reload; open sessions are closed after 1 hour");
    for (const Step &step : plan.steps) {
        const QString kind = kindOfStep(step);
        for (const QString &restart : step.restarts())
            restarts.add(kind == u"haproxy"  ? reload
                         : kind == u"reboot" ? SummaryText::tr("reboot, if the upgrade requires it")
                                             : restart,
                         step.host);
    }
    summary.restarts = restarts.lines(QStringLiteral("%2: %1"));
    if (summary.isBlocked)
        return;
    if (plan.find(stepId(*context.leader, "settings")) != nullptr && context.factsOf(*context.leader).patroniConfig)
        summary.awaitRestart = parametersAwaitingRestart(context, context.factsOf(*context.leader));
    summary.downtime = downtimeLines(context, summary, interruptedHosts(plan));
    summary.interrupts = !summary.downtime.isEmpty();
    if (!summary.interrupts)
        summary.downtime << (context.initialized ? SummaryText::tr("None expected")
                                                 : SummaryText::tr("None: the cluster is new"));
    if (!stepsToSilence(context.project, context.facts, plan).isEmpty())
        summary.downtime << silenceNotice().chopped(1);
}

} // namespace howdah
