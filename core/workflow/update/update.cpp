#include "core/workflow/update/update.h"

#include "core/plan/plan_text.h"
#include "core/plan/recipes/pgbackrest/backup_host_recipe.h"
#include "core/plan/recipes/postgres/allowed_plugins.h"
#include "core/plan/site/site_recipe.h"
#include "core/project/backup_host.h"
#include "core/project/services.h"
#include "core/project/site/peer_site.h"
#include "core/resource/act.h"
#include "core/resource/package_commands.h"
#include "core/workflow/update/host_update.h"
#include "core/workflow/update/newer_packages.h"
#include "core/workflow/update/update_commands.h"
#include "core/workflow/update/update_refusals.h"

#include <algorithm>

namespace howdah {

namespace {

/// Does a database still name what an earlier update has replaced?
bool hasOldExtensions(const PlanContext &context)
{
    const auto isCurrent = [](const PostgresFacts &server) {
        return std::ranges::all_of(server.databases,
                                   [](const DatabaseFact &database) { return database.outdated.isEmpty(); });
    };
    const Observed<PostgresFacts> &server = context.factsOf(*context.leader).postgres;
    return !server.isAbsent() && server.lacks(isCurrent);
}

/// Who leads by then, only the hosts know.
void planExtensions(const PlanContext &context, const QStringList &before, PlanBuilder &plan)
{
    for (const Host *member : context.project.withRole(Role::Postgres)) {
        StepBuilder step(stepId(*member, "extensions"), context.factsOf(*member), PlanText::tr("Update extensions"));
        step.needs(before);
        step.add(
            Act::always(PlanText::tr("Update the extensions in every database to their installed package versions"),
                        {updateExtensions(context, *member)}));
        if (member == context.leader && hasPeerSite(context.project))
            step.note({{PlanText::tr("updates extensions, whose new libraries the standby site %1 needs too")
                            .arg(context.project.peerSite.cluster),
                        PlanText::tr("update the standby site first")}});
        plan.add(std::move(step));
    }
}

/// While the leader and a backup host have different versions, no WAL is archived. So all hosts get pgBackRest together, and first.
/// Returns the steps.
QStringList planPgbackrestUpdate(const PlanContext &context, const QStringList &before, PlanBuilder &plan)
{
    const Project &project = context.project;
    QStringList steps;
    for (const Host &host : project.hosts) {
        const HostFacts &facts = context.factsOf(host);
        const QString package = context.platformOf(host).packagesOf(Component::PgBackRest).value(0);
        const QString newer = newerPackages(context, host).value(package);
        const std::optional<PackageManager> manager = packageManagerOf(facts);
        if (!hasBackupHost(project) || newer.isEmpty() || !manager)
            continue;
        StepBuilder step(stepId(host, "update-pgbackrest"), facts, PlanText::tr("Update %1").arg(package));
        step.needs(before);
        std::vector<Command> commands{manager->install({package + manager->beforeVersion + newer}, {})};
        if (const ClusterService &server = clusterService(ServiceId::BackupServer); server.runsOn(project, host))
            commands.push_back(startAnew(QStringLiteral("restart"), server.units(project).first()));
        step.add(Act::always(PlanText::tr("Update %1").arg(package + u' ' + newer), commands));
        if (const QStringList others = otherBackupServers(project, facts); !others.isEmpty())
            step.note({{PlanText::tr("also updates pgBackRest for the clusters of %1, which cannot archive WAL "
                                     "while their members have another version")
                            .arg(others.join(QStringLiteral(", "))),
                        PlanText::tr("update those clusters right after this one")}});
        steps << step.id();
        plan.add(std::move(step));
    }
    return steps;
}

std::vector<const Host *> inOrderOfUpdate(const PlanContext &context)
{
    enum class Turn { LeftHalfDone, WithoutData, Replica, WithVirtualIp, Leader };
    const auto turnOf = [&](const Host *host) {
        if (HostUpdate(context, *host, false).isAway())
            return Turn::LeftHalfDone;
        // After the other load balancers, so that the address moves at most once.
        if (host != context.leader && context.factsOf(*host).network.holds(context.project.haproxy.virtualIp))
            return Turn::WithVirtualIp;
        return host == context.leader ? Turn::Leader : host->has(Role::Postgres) ? Turn::Replica : Turn::WithoutData;
    };
    std::vector<const Host *> order;
    order.reserve(context.project.hosts.size());
    for (const Host &host : context.project.hosts)
        order.push_back(&host);
    std::stable_sort(order.begin(), order.end(), [&](const Host *a, const Host *b) { return turnOf(a) < turnOf(b); });
    return order;
}

} // namespace

Plan planRefresh(const Project &project, const ClusterFacts &facts, const PlanInputs &inputs)
{
    PlanBuilder builder;
    for (const Host &host : project.hosts) {
        const HostFacts known = facts.value(host.name);
        StepBuilder step(stepId(host, "lists"), known, PlanText::tr("Check for updates"));
        if (const std::optional<PackageManager> manager = packageManagerOf(known))
            step.add(Act::always(PlanText::tr("Refresh the package lists"), {manager->refresh()}));
        builder.add(std::move(step));
    }
    return builder.finish(Redactor(inputs.secrets));
}

// A run that is interrupted after the packages leaves a mark below /run, which tells the next run what to restart; a reboot restarts it too, and
// clears the mark. Each step checks at its own time whether the cluster can spare the host, and which member is the leader.
Plan planUpdate(const Project &project, const ClusterFacts &facts, const PlanInputs &inputs, bool system)
{
    PlanBuilder builder;
    const Redactor redactor(inputs.secrets);
    const std::optional<PlanContext> context = learnContext(project, facts, inputs, builder);
    if (!context)
        return builder.finish(redactor);
    refuseUnsafeUpdate(*context, system, builder);
    if (context->leader == nullptr)
        return builder.finish(redactor);

    // An updated server loads only the listed plugins. The others ignore the list.
    StepBuilder plugins(stepId(*context->leader, "output-plugins"), context->factsOf(*context->leader),
                        PlanText::tr("Allow the plugins of logical slots"));
    if (std::ranges::any_of(project.hosts,
                            [&](const Host &host) { return HostUpdate(*context, host, system).restartsPostgres(); }))
        storeOutputPlugins(*context, plugins);
    QStringList before{plugins.id()};
    builder.add(std::move(plugins));
    const QStringList together = planPgbackrestUpdate(*context, before, builder);
    before += together;
    bool anyPostgres = false;
    std::vector<Evacuation> evacuations;
    for (const Host *host : inOrderOfUpdate(*context)) {
        HostUpdate update(*context, *host, system);
        anyPostgres = anyPostgres || update.restartsPostgres();
        StepBuilder step(stepId(*host, "update"), context->factsOf(*host), PlanText::tr("Update the host"));
        evacuations.push_back(update.evacuation());
        step.needs(before);
        update.addTo(step);
        if (update.restartsPostgres() && saysRunning(context->factsOf(*host)))
            setOutputPluginsOn(*context, *host, step);
        before = QStringList{step.id()};
        builder.add(std::move(step));
    }
    if (!mayBeStandbySite(*context) && (anyPostgres || hasOldExtensions(*context)))
        planExtensions(*context, before, builder);
    Plan plan = builder.finish(redactor);
    for (Step &step : plan.steps)
        step.uninterruptible = together.contains(step.id);
    for (const Evacuation &evacuation : evacuations)
        evacuate(plan, *context, evacuation);
    return plan;
}

std::vector<PackageUpdate> packageUpdates(const Project &project, const ClusterFacts &facts)
{
    PlanBuilder refusals;
    const PlanInputs none;
    const std::optional<PlanContext> context = learnContext(project, facts, none, refusals);
    if (!context)
        return {};
    std::vector<PackageUpdate> updates;
    for (const Host &host : project.hosts) {
        const QMap<QString, QString> newer = newerPackages(*context, host);
        for (auto it = newer.begin(); it != newer.end(); ++it) {
            const QString from = context->factsOf(host).installed.value(it.key());
            auto same = std::find_if(updates.begin(), updates.end(), [&](const PackageUpdate &update) {
                return update.package == it.key() && update.from == from && update.to == it.value();
            });
            if (same == updates.end())
                same = updates.insert(same, {it.key(), from, it.value(), {}});
            same->hosts << host.name;
        }
    }
    return updates;
}

} // namespace howdah
