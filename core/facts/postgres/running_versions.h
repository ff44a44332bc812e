#pragma once

#include "core/facts/facts.h"

#include <QVersionNumber>

namespace howdah {

// What runs on a host, by its own word, whatever is installed there. Null: it does not tell.

[[nodiscard]] QVersionNumber runningPostgres(const HostFacts &facts);
[[nodiscard]] QVersionNumber runningPatroni(const HostFacts &facts);
[[nodiscard]] QVersionNumber runningEtcd(const HostFacts &facts);

/// Listener::replaced of who has this port.
[[nodiscard]] QString replacedCodeOn(int port, const HostFacts &facts);

} // namespace howdah
