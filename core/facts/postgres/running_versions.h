#pragma once

#include "core/facts/facts.h"

#include <QVersionNumber>

namespace howdah {

// What runs on a host, by its own word, whatever is installed there. Null: it does not tell.

[[nodiscard]] QVersionNumber runningPostgres(const HostFacts &facts);
[[nodiscard]] QVersionNumber runningPatroni(const HostFacts &facts);
[[nodiscard]] QVersionNumber oldestRunningPatroni(const ClusterFacts &facts);
[[nodiscard]] QVersionNumber runningEtcd(const HostFacts &facts);

/// A null version is unknown, so it is never the older one.
[[nodiscard]] QVersionNumber olderOf(const QVersionNumber &a, const QVersionNumber &b);

/// Listener::replaced of who has this port.
[[nodiscard]] QString replacedCodeOn(int port, const HostFacts &facts);

} // namespace howdah
