#include "core/cluster/config/asynchronous_limits.h"

#include "core/project/availability/effective_patroni.h"
#include "core/project/availability/expected_failover.h"
#include "core/project/availability/patroni_keys.h"

namespace howdah {

QJsonObject withAsynchronousLimits(QJsonObject changes, const ClusterStatus &status)
{
    const bool endsMode =
        changes.contains(u"synchronous_mode") && liveSettings({}, changes).synchronousMode == SynchronousMode::Off;
    const QJsonValue commit = changes.value(u"postgresql")[u"parameters"][u"synchronous_commit"];
    if (status.patroni.maximumLagOnFailover < unlimitedLag
        || !(endsMode || isLocalCommit(commit.toVariant().toString())))
        return changes;
    if (!changes.contains(u"maximum_lag_on_failover"))
        changes.insert(u"maximum_lag_on_failover", status.lagLimit);
    if (!changes.contains(u"primary_start_timeout") && status.patroni.primaryStartTimeout == 0)
        changes.insert(u"primary_start_timeout", PatroniSettings().primaryStartTimeout.value_or(0));
    return changes;
}

} // namespace howdah
