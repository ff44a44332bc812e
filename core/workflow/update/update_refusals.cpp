#include "core/workflow/update/update_refusals.h"

#include "core/facts/host/upstream_version.h"
#include "core/plan/plan_text.h"
#include "core/workflow/update/host_update.h"
#include "core/workflow/update/newer_packages.h"

#include <QSet>

namespace howdah {

namespace {

Error blocked(const QString &what, const QString &hint)
{
    return Error{ErrorKind::Blocked, what, hint, {}};
}

/// One more host will be away each time, so that none may be away already, but where an update has left it so.
void refuseUnreadyCluster(const PlanContext &context, PlanBuilder &plan)
{
    if (context.leader == nullptr || !context.initialized || nobodyLeads(context)) {
        plan.refuse(blocked(PlanText::tr("nobody leads cluster %1").arg(context.project.cluster),
                            PlanText::tr("howdahctl status says why; an update begins with a cluster that serves")));
        return;
    }
    const HostFacts &leader = context.factsOf(*context.leader);
    if (leader.patroniConfig && leader.patroniConfig->value(QLatin1String("pause")).toBool())
        plan.refuse(blocked(PlanText::tr("%1 is paused, so that nobody would take over").arg(context.project.cluster),
                            PlanText::tr("howdahctl resume, then update")));
    for (const Host &host : context.project.hosts) {
        if (const HostUpdate update(context, host, false); update.isAway() && !update.wasCut())
            plan.refuse(blocked(
                PlanText::tr("%1 does not carry its part, and the update would take away one more host").arg(host.name),
                PlanText::tr("see howdahctl status; update when it is back")));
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
                blocked(PlanText::tr("etcd on %1 would go from %2 to %3, and it takes one minor version at a time")
                            .arg(voter->name, from.toString(), to.toString()),
                        PlanText::tr("offer it the version between them first")));
        else if (to >= QVersionNumber(3, 6) && from < QVersionNumber(3, 5, 32))
            plan.refuse(blocked(
                PlanText::tr("etcd on %1 cannot go from %2 to %3: it may have kept members that 3.6 would bring back")
                    .arg(voter->name, from.toString(), to.toString()),
                PlanText::tr("update to 3.5.32 or a later 3.5 first, from your package source")));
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
        plan.refuse(blocked(PlanText::tr("Patroni on %1 cannot go from %2 to %3 one member after another: beside each "
                                         "other, nobody may take over")
                                .arg(member->name, from.toString(), to.toString()),
                            PlanText::tr("offer it a version from 3.1 to 3.3 first")));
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
            plan.refuse(blocked(PlanText::tr("%1 would be %2 on %3 and %4 on %5, and members need the same")
                                    .arg(it.key(), version.toString(), other, own.toString(), member->name),
                                PlanText::tr("give both the same package source, or wait for the mirror that is "
                                             "behind; a package that is on hold has to be so on all members")));
            return;
        }
    }
}

} // namespace

void refuseUnsafeUpdate(const PlanContext &context, PlanBuilder &plan)
{
    refuseUnreadyCluster(context, plan);
    refuseUnequalMembers(context, plan);
    refuseEtcdsLeap(context, plan);
    refusePatronisLeap(context, plan);
}

} // namespace howdah
