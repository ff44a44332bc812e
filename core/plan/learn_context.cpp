#include "core/plan/context.h"

#include "core/plan/out_of_service.h"
#include "core/plan/plan_builder.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/adoption/take_over.h"
#include "core/plan/recipes/patroni/managed_settings.h"

#include <algorithm>
#include <tuple>

namespace howdah {

namespace {

/// How far a data directory got. Of two at the same place, the one that led is ahead.
std::tuple<int, qulonglong, bool> progressOf(const ControlData &control)
{
    const QStringList halves = control.checkpointLocation.split(QLatin1Char('/'));
    const qulonglong location =
        (halves.first().toULongLong(nullptr, 16) << 32U) + halves.last().toULongLong(nullptr, 16);
    return {control.timeline.toInt(), location, !control.state.contains(QLatin1String("recovery"))};
}

/// The leader that runs; else whose data got farthest; else whose are taken over; else who is to be bootstrapped first.
const Host *findLeader(const PlanContext &context)
{
    const std::vector<const Host *> members = context.project.withRole(Role::Postgres);
    const auto leading = std::find_if(members.begin(), members.end(),
                                      [&](const Host *host) { return saysLeader(context.factsOf(*host)); });
    if (leading != members.end())
        return *leading;
    const Host *farthest = nullptr;
    std::tuple<int, qulonglong, bool> progress;
    for (const Host *host : members) {
        const HostFacts &facts = context.factsOf(*host);
        const auto control = facts.control.constFind(context.dataDirectory(*host));
        if (control != facts.control.constEnd() && (farthest == nullptr || progressOf(*control) > progress)) {
            farthest = host;
            progress = progressOf(*control);
        }
    }
    if (farthest == nullptr)
        farthest = oldPrimary(context);
    return farthest != nullptr ? farthest : context.project.firstLeader();
}

/// What an initdb may have left that was cut short is no cluster yet.
bool isInitialized(const PlanContext &context)
{
    const std::vector<const Host *> members = context.project.withRole(Role::Postgres);
    return std::any_of(members.begin(), members.end(), [&](const Host *host) {
        const HostFacts &facts = context.factsOf(*host);
        const QString data = context.dataDirectory(*host);
        return facts.control.contains(data) && !mayBeIncomplete(context, *host);
    });
}

} // namespace

std::optional<Error> refusalOfForeign(const Project &project)
{
    if (!project.isForeign())
        return std::nullopt;
    return refusal(
        "cluster-unmanaged",
        PlanText::tr("cluster %1 runs under %2, which Howdah did not set up, so Howdah can only monitor and operate it")
            .arg(project.cluster, project.patroniUnit()),
        PlanText::tr(
            "use the tool that deployed the cluster, or adopt the running cluster with howdahctl adopt HOST…"));
}

std::optional<PlanContext> learnContext(const Project &project, const ClusterFacts &facts, const PlanInputs &inputs,
                                        PlanBuilder &builder)
{
    if (const std::optional<Error> foreign = refusalOfForeign(project)) {
        builder.refuse(*foreign);
        return std::nullopt;
    }
    PlanContext context{project, facts, inputs, {}, ClusterPaths(project.cluster), false, nullptr};
    for (const Host &host : project.hosts) {
        if (!facts.contains(host.name)) {
            builder.refuse(
                refusal("host-unreadable",
                        PlanText::tr("cannot create a plan: no information could be collected from %1").arg(host.name),
                        PlanText::tr("make the host reachable, or remove it from the project")));
            continue;
        }
        Result<Platform> platform = platformFor(project, facts[host.name].os);
        if (!platform) {
            Error error = platform.error();
            error.what = host.name + QStringLiteral(": ") + error.what;
            builder.refuse(std::move(error));
            continue;
        }
        context.platforms.insert(host.name, *platform);
    }
    if (context.platforms.size() != static_cast<qsizetype>(project.hosts.size()))
        return std::nullopt;

    context.leader = findLeader(context);
    context.initialized = isInitialized(context);
    context.record = recordIn(facts, project.cluster).record;
    if (context.record && !context.record->managed)
        context.record->managed = inferManagedEntries(context, *context.record);
    context.outOfService = hostsOutOfService(project, facts);
    return context;
}

Result<PlanContext> contextOfReachable(const Project &project, const ClusterFacts &facts, const PlanInputs &inputs)
{
    if (const std::optional<Error> foreign = refusalOfForeign(project))
        return fail(*foreign);
    PlanContext context{project, facts, inputs, {}, ClusterPaths(project.cluster), true, nullptr};
    for (const Host &host : project.hosts) {
        if (!facts.contains(host.name))
            continue;
        const Result<Platform> platform = platformFor(project, facts[host.name].os);
        if (!platform)
            return fail(platform.error());
        context.platforms.insert(host.name, *platform);
    }
    context.leader = findLeader(context);
    context.outOfService = hostsOutOfService(project, facts);
    return context;
}

} // namespace howdah
