#include "core/facts/postgres/running_versions.h"

namespace howdah {

QVersionNumber runningPostgres(const HostFacts &facts)
{
    const int number = facts.patroni ? facts.patroni->value(QLatin1String("server_version")).toInt() : 0;
    return number > 0 ? QVersionNumber(number / 10000, number % 10000) : QVersionNumber();
}

QVersionNumber runningPatroni(const HostFacts &facts)
{
    const QJsonObject itself = facts.patroni.value_or(QJsonObject()).value(QLatin1String("patroni")).toObject();
    return QVersionNumber::fromString(itself.value(QLatin1String("version")).toString());
}

QVersionNumber oldestRunningPatroni(const ClusterFacts &facts)
{
    QVersionNumber oldest;
    for (const HostFacts &host : facts)
        oldest = olderOf(oldest, runningPatroni(host));
    return oldest;
}

QVersionNumber olderOf(const QVersionNumber &a, const QVersionNumber &b)
{
    return a.isNull() || (!b.isNull() && b < a) ? b : a;
}

QVersionNumber runningEtcd(const HostFacts &facts)
{
    return facts.etcd ? QVersionNumber::fromString(facts.etcd->version) : QVersionNumber();
}

QString replacedCodeOn(int port, const HostFacts &facts)
{
    for (const Listener &listener : facts.listeners) {
        if (listener.port == port && !listener.replaced.isEmpty())
            return listener.replaced;
    }
    return {};
}

} // namespace howdah
