#include "core/monitoring/alert_catalog.h"

namespace howdah {

QStringList plannedOperationAlerts()
{
    return QStringLiteral("host-not-reached no-leader failover member-missing member-state no-connections paused "
                          "replicas-missing no-synchronous-standby lag timeline quorum-lost quorum-weak etcd-silent "
                          "balancer out-of-rotation metrics-missing pooler-down pooler-waiting virtual-ip-missing "
                          "keepalived-down promotion-stalled")
        .split(QLatin1Char(' '));
}

} // namespace howdah
