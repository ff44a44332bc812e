#include "core/cluster/status/member_list.h"

#include <QJsonArray>

#include <algorithm>
#include <limits>

namespace howdah {

namespace {

/// When a host was asked, by our own clock.
qint64 askedAt(const HostFacts &facts)
{
    return facts.clock - facts.clockSkew;
}

int newestTimelineIn(const QJsonObject &list)
{
    int newest = 0;
    for (const QJsonValue member : list.value(u"members").toArray())
        newest = std::max(newest, member[u"timeline"].toInt());
    return newest;
}

} // namespace

QStringList staleHosts(const ClusterFacts &facts)
{
    constexpr qint64 oldestMilliseconds = 30'000;
    qint64 newest = 0;
    for (const HostFacts &host : facts)
        newest = std::max(newest, askedAt(host));
    QStringList stale;
    for (const auto &[name, host] : facts.asKeyValueRange()) {
        if (host.clock > 0 && askedAt(host) < newest - oldestMilliseconds)
            stale << name;
    }
    return stale;
}

QJsonObject memberList(const ClusterFacts &facts)
{
    constexpr qint64 pollMilliseconds = 15'000;
    qint64 last = std::numeric_limits<qint64>::min();
    for (const HostFacts &host : facts)
        last = host.patroniCluster ? std::max(last, askedAt(host)) : last;
    QJsonObject best;
    std::optional<std::pair<int, qint64>> bestRank;
    for (const HostFacts &host : facts) {
        if (!host.patroniCluster || askedAt(host) < last - pollMilliseconds)
            continue;
        if (const std::pair rank(newestTimelineIn(*host.patroniCluster), askedAt(host)); rank > bestRank) {
            bestRank = rank;
            best = *host.patroniCluster;
        }
    }
    return best;
}

} // namespace howdah
