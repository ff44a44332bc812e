#pragma once

#include "core/base/redactor.h"
#include "core/facts/facts.h"
#include "core/facts/member/member_role.h"
#include "core/plan/planner.h"
#include "core/platform/platform.h"
#include "core/project/cluster_paths.h"
#include "core/project/network_address.h"
#include "core/record/cluster_record.h"

namespace howdah {

/// Everything a recipe may look at: what is wanted, what is there, and what follows from both.
struct PlanContext {
    const Project &project;
    const ClusterFacts &facts;
    const PlanInputs &inputs;
    QMap<QString, Platform> platforms; ///< by host
    ClusterPaths paths;
    bool initialized = false; ///< some member holds the data of this cluster, and not only of a try to make it
    const Host *leader =
        nullptr; ///< the running leader; else who becomes it at the bootstrap; null without PostgreSQL hosts
    /// The newest deployment record on the hosts. learnContext() upgrades it, so it always has `managed`.
    std::optional<ClusterRecord> record{};
    QStringList outOfService{}; ///< these hosts get no steps, and their facts may be only the remembered ones

    [[nodiscard]] const HostFacts &factsOf(const Host &host) const;
    [[nodiscard]] const Platform &platformOf(const Host &host) const;
    [[nodiscard]] QString secret(const char *name) const; ///< for rendering alone
    [[nodiscard]] QString dataParent(const Host &host) const;
    [[nodiscard]] QString dataDirectory(const Host &host) const { return paths.dataDirectory(dataParent(host)); }
    [[nodiscard]] QString backupLogDirectory(const Host &host) const;
};

/// Why nothing that counts on Howdah's own files and units is done to this cluster; nullopt = it has them.
[[nodiscard]] std::optional<Error> refusalOfForeign(const Project &project);

class PlanBuilder;
/// What the facts say of the cluster as a whole. nullopt: a host is not known or not supported, which the builder refuses.
[[nodiscard]] std::optional<PlanContext> learnContext(const Project &project, const ClusterFacts &facts,
                                                      const PlanInputs &inputs, PlanBuilder &builder);
/// The same for an operation on some hosts, which does not need the facts of the others.
[[nodiscard]] Result<PlanContext> contextOfReachable(const Project &project, const ClusterFacts &facts,
                                                     const PlanInputs &inputs);

/// Ids of steps, as other recipes need them.
[[nodiscard]] inline QString stepId(const Host &host, const char *what)
{
    return host.name + QLatin1Char('/') + QLatin1String(what);
}

/// Is this a cluster that was there before, and has no leader now? Who will lead it, its members decide when they run.
[[nodiscard]] bool nobodyLeads(const PlanContext &context);
/// Does the member's PostgreSQL run, by Patroni's word?
[[nodiscard]] bool saysRunning(const HostFacts &facts);
/// Could this member's data directory be what is left of one that went down while it was made? It holds something, no server answers, and
/// either the control data could not be read, or they end where initdb leaves off. Where etcd knows that nobody ever led the cluster, they may
/// be a few restarts further: each takes another WAL file.
[[nodiscard]] bool mayBeIncomplete(const PlanContext &context, const Host &host);

} // namespace howdah
