#pragma once

#include "core/project/project.h"

#include <QJsonObject>
#include <QVersionNumber>

namespace howdah {

/// Patroni 3 reads "synchronous_mode: quorum" as off. Before 4.0.6, a switchover to a named candidate can fail in that mode.
[[nodiscard]] QVersionNumber oldestPatroniForQuorumCommit();

/// The settings in Patroni's dynamic configuration (GET /config). An absent ttl, loop_wait, retry_timeout or maximum_lag_on_failover
/// keeps the value of `wanted`. Any other absent key has Patroni's default, so it is off or unmanaged. Pure.
[[nodiscard]] PatroniSettings liveSettings(PatroniSettings wanted, const QJsonObject &config);

/// Sets the mode. Off also resets quorum commit and the number of standbys, which are not valid without it.
void setSynchronousMode(SynchronousMode mode, PatroniSettings &patroni);

} // namespace howdah
