#include "core/plan/recipes/pooler/pooler_limits.h"

#include "core/plan/plan_text.h"
#include "core/plan/recipes/pooler/pooler_files.h"
#include "core/project/availability/pool_size.h"
#include "core/project/availability/pooler.h"
#include "core/project/connection_limit.h"

#include <algorithm>

namespace howdah {

std::vector<Loss> poolerLimitLosses(const Project &project, const HostFacts &facts)
{
    const PoolerSettings &wanted = project.pooler;
    const QString config = primaryPooler(project).config;
    const int poolSize = wanted.poolSize > 0 ? wanted.poolSize : safePoolSize(project);
    const bool isCounted = !facts.poolers.isEmpty();
    int clients = 0;
    for (const PoolerFact &pooler : facts.poolers)
        clients = std::max(clients, pooler.active + pooler.waiting);
    const QString count = isCounted ? PlanText::tr("clients of the pooler now: %1").arg(clients)
                                    : PlanText::tr("PgBouncer did not answer, so the number of its clients is unknown");
    std::vector<Loss> losses;
    if ((!isCounted || wanted.maxClients <= clients)
        && wanted.maxClients < configuredPoolerNumber(facts, config, QStringLiteral("max_client_conn")))
        losses.push_back(
            {PlanText::tr("new client connections, which fail with pooler.max_clients = %1").arg(wanted.maxClients),
             {count},
             false});
    // Each client keeps its server connection, so the next one waits until another disconnects.
    const bool isTighter =
        poolSize < configuredPoolerNumber(facts, config, QStringLiteral("default_pool_size"))
        || facts.file(config).content.value_or(Secret()).reveal().contains("pool_mode = transaction");
    if (wanted.mode == PoolMode::Session && isTighter && (!isCounted || poolSize <= std::max(clients, 1)))
        losses.push_back(
            {PlanText::tr("the service of every client beyond pooler.pool_size = %1, which waits in session mode")
                 .arg(poolSize),
             {count},
             false});
    const qint64 connections = pooledConnections(project, poolSize);
    const int limit = maxConnectionsOf(project.postgres);
    if (connections >= limit && poolSize > configuredPoolerNumber(facts, config, QStringLiteral("default_pool_size")))
        losses.push_back(
            {PlanText::tr("new client connections, which fail under load with pooler.pool_size = %1").arg(poolSize),
             {PlanText::tr("the poolers can open %1 server connections, but max_connections is %2")
                  .arg(connections)
                  .arg(limit)},
             false});
    return losses;
}

} // namespace howdah
