#include "core/facts/postgres/other_servers.h"

#include "core/facts/facts_text.h"

#include <algorithm>

namespace howdah {

std::vector<PackagedCluster> rivalsFor(int port, const HostFacts &facts)
{
    std::vector<PackagedCluster> rivals;
    std::copy_if(facts.packagedClusters.begin(), facts.packagedClusters.end(), std::back_inserter(rivals),
                 [&](const PackagedCluster &cluster) {
                     return cluster.port == port && (cluster.runs || cluster.startsAtBoot())
                            && !facts.control.contains(cluster.dataDirectory);
                 });
    return rivals;
}

QString describe(const PackagedCluster &cluster)
{
    if (!cluster.hasData)
        return FactsText::tr("PostgreSQL %1 (no user data in %2)").arg(cluster.name, cluster.dataDirectory);
    if (cluster.databases.isEmpty())
        return FactsText::tr("PostgreSQL %1 (user data in %2)").arg(cluster.name, cluster.dataDirectory);
    return FactsText::tr("PostgreSQL %1 (databases %2 in %3)")
        .arg(cluster.name, cluster.databases, cluster.dataDirectory);
}

QString strangerOn(int port, const QString &ownUnit, const HostFacts &facts)
{
    // On a failed disk, the data directory cannot be read, and only the unit identifies the server.
    const auto isOwn = [&](const Listener &listener) {
        return listener.port == port && (facts.control.contains(listener.directory) || listener.unit == ownUnit);
    };
    if (std::any_of(facts.listeners.begin(), facts.listeners.end(), isOwn))
        return {};
    // One that listens on its socket alone is in the way, too.
    for (const PackagedCluster &rival : rivalsFor(port, facts)) {
        if (rival.runs)
            return QStringLiteral("PostgreSQL ") + rival.name;
    }
    const auto found = std::find_if(facts.listeners.begin(), facts.listeners.end(), [&](const Listener &listener) {
        return listener.port == port && !listener.directory.isEmpty();
    });
    if (found == facts.listeners.end())
        return {};
    return found->unit.isEmpty() ? found->process : QStringLiteral("%1 (%2)").arg(found->process, found->unit);
}

} // namespace howdah
