#include "core/workflow/update/update_refusals.h"

#include "core/base/task_table.h"
#include "core/cluster/operation/logical_effects.h"
#include "core/facts/host/upstream_version.h"
#include "core/plan/plan_text.h"
#include "core/project/backup_host.h"
#include "core/workflow/update/host_update.h"
#include "core/workflow/update/newer_packages.h"

#include <QSet>

namespace howdah {

namespace {

/// One more host will be away each time, so that none may be away already, but where an update has left it so.
void refuseUnreadyCluster(const PlanContext &context, PlanBuilder &plan)
{
    if (context.leader == nullptr || !context.initialized || nobodyLeads(context)) {
        plan.refuse(refusal("no-leader", PlanText::tr("cluster %1 has no leader").arg(context.project.cluster),
                            advise(PlanText::tr("find the cause with %1; a rolling update requires a healthy cluster"),
                                   {taskCommand(TaskId::Status)})));
        return;
    }
    const HostFacts &leader = context.factsOf(*context.leader);
    if (leader.patroniConfig && leader.patroniConfig->value(QLatin1String("pause")).toBool())
        plan.refuse(
            refusal("cluster-paused",
                    PlanText::tr("cannot start the rolling update: %1 is paused, so automatic failover is disabled")
                        .arg(context.project.cluster),
                    advise(PlanText::tr("run %1, then update"), {taskCommand(TaskId::Resume)})));
    for (const Host &host : context.project.hosts) {
        if (const HostUpdate update(context, host, false); update.isAway() && !update.wasCut())
            plan.refuse(refusal(
                "cluster-unhealthy",
                PlanText::tr(
                    "cannot start the rolling update: %1 is unhealthy, and the update would take another host offline")
                    .arg(host.name),
                advise(PlanText::tr("check %1, and update when the host is healthy again"),
                       {taskCommand(TaskId::Status)})));
    }
}

/// From one minor version to the next alone, and to 3.6 from 3.5.32 on: what is older may have kept members that 3.6 would bring back.
void refuseEtcdsLeap(const PlanContext &context, PlanBuilder &plan)
{
    for (const Host *voter : context.project.withRole(Role::Etcd)) {
        const HostFacts &facts = context.factsOf(*voter);
        const QString package = context.platformOf(*voter).packagesOf(Component::Etcd).value(0);
        const QVersionNumber from = upstreamVersion(facts.installed.value(package));
        const QVersionNumber to = upstreamVersion(newerPackages(context, *voter).value(package));
        if (from.isNull() || to.isNull())
            continue;
        if (to.majorVersion() != from.majorVersion() || to.minorVersion() > from.minorVersion() + 1)
            plan.refuse(
                refusal("update-blocked",
                        PlanText::tr(
                            "cannot update etcd on %1 from %2 to %3: etcd must be upgraded one minor version at a time")
                            .arg(voter->name, from.toString(), to.toString()),
                        PlanText::tr("first update etcd to the intermediate version, using your package source")));
        else if (to >= QVersionNumber(3, 6) && from < QVersionNumber(3, 5, 32))
            plan.refuse(refusal(
                "update-blocked",
                PlanText::tr(
                    "cannot update etcd on %1 from %2 to %3: version 3.6 could bring back members that were removed")
                    .arg(voter->name, from.toString(), to.toString()),
                PlanText::tr("first update etcd to 3.5.32 or a later 3.5 release, using your package source")));
        else
            continue;
        return; // the others will say the same
    }
}

/// Its makers want 3.1 or later on all members before the first gets 4: beside an older one, nobody may take over.
void refusePatronisLeap(const PlanContext &context, PlanBuilder &plan)
{
    for (const Host *member : context.project.withRole(Role::Postgres)) {
        const HostFacts &facts = context.factsOf(*member);
        const QString package = context.platformOf(*member).packagesOf(Component::Patroni).value(0);
        const QVersionNumber from = upstreamVersion(facts.installed.value(package));
        const QVersionNumber to = upstreamVersion(newerPackages(context, *member).value(package));
        if (from.isNull() || to.isNull() || to.majorVersion() < 4 || from >= QVersionNumber(3, 1))
            continue;
        plan.refuse(
            refusal("update-blocked",
                    PlanText::tr("cannot run a rolling update of Patroni on %1 from %2 to %3: failover may not "
                                 "work while these versions are mixed")
                        .arg(member->name, from.toString(), to.toString()),
                    PlanText::tr("first update Patroni to a version from 3.1 to 3.3, using your package source")));
        return; // the others will say the same
    }
}

/// A replica whose mirror is behind would lack the library that the leader's databases come to name, or get WAL of a newer server.
void refuseUnequalMembers(const PlanContext &context, PlanBuilder &plan)
{
    QMap<QString, std::pair<QString, QVersionNumber>> first; // package → host, version
    QSet<QString> changing;
    const std::vector<const Host *> members = context.project.withRole(Role::Postgres);
    for (const Host *member : members) {
        const QStringList names = newerPackages(context, *member).keys();
        changing.unite({names.begin(), names.end()});
    }
    for (const Host *member : members) {
        QMap<QString, QString> afterwards = context.factsOf(*member).installed;
        afterwards.insert(newerPackages(context, *member));
        for (auto it = afterwards.begin(); it != afterwards.end(); ++it) {
            if (!changing.contains(it.key()) || !isPartOfServer(context, *member, it.key()))
                continue;
            const QVersionNumber own = upstreamVersion(it.value());
            const auto [other, version] = first.value(it.key(), {member->name, own});
            first.insert(it.key(), {other, version});
            if (version == own)
                continue;
            plan.refuse(refusal(
                "version-mismatch",
                PlanText::tr(
                    "package %1 would have version %2 on %3 but version %4 on %5; all members need the same version")
                    .arg(it.key(), version.toString(), other, own.toString(), member->name),
                PlanText::tr("use the same package source on both hosts, or wait for the outdated mirror to "
                             "catch up; a held package must be held on all members")));
            return;
        }
    }
}

void refuseLostSlots(const PlanContext &context, bool system, PlanBuilder &plan)
{
    if (context.leader == nullptr || !HostUpdate(context, *context.leader, system).leavesService())
        return;
    if (const std::optional<Error> refused = refusalOfAnyPromotion(clusterStatus(context.project, context.facts)))
        plan.refuse(*refused);
}

void refuseUnequalPgbackrest(const PlanContext &context, PlanBuilder &plan)
{
    QMap<QVersionNumber, QString> hosts;
    bool isUpdated = false;
    for (const Host &host : context.project.hosts) {
        if (!hasBackupHost(context.project) || !(host.has(Role::Postgres) || isBackupHost(context.project, host)))
            continue;
        const QString package = context.platformOf(host).packagesOf(Component::PgBackRest).value(0);
        const QString newer = newerPackages(context, host).value(package);
        isUpdated = isUpdated || !newer.isEmpty();
        hosts.insert(upstreamVersion(newer.isEmpty() ? context.factsOf(host).installed.value(package) : newer),
                     host.name);
    }
    if (isUpdated && hosts.size() > 1)
        plan.refuse(refusal(
            "version-mismatch",
            PlanText::tr("pgBackRest would have version %1 on %2 but %3 on %4, and works only between equal versions")
                .arg(hosts.firstKey().toString(), hosts.first(), hosts.lastKey().toString(), hosts.last()),
            PlanText::tr("use the same package source on both hosts, or wait for the outdated mirror to "
                         "catch up; a held package must be held on all members")));
}

} // namespace

void refuseUnsafeUpdate(const PlanContext &context, bool system, PlanBuilder &plan)
{
    refuseUnreadyCluster(context, plan);
    refuseUnequalMembers(context, plan);
    refuseUnequalPgbackrest(context, plan);
    refuseEtcdsLeap(context, plan);
    refusePatronisLeap(context, plan);
    refuseLostSlots(context, system, plan);
}

} // namespace howdah
