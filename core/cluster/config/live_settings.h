#pragma once

#include "core/project/project.h"

#include <QJsonObject>

namespace howdah {

/// What a cluster runs with: Patroni's dynamic configuration (GET /config), and `wanted` where that says nothing. The synchronous mode is
/// off then, as Patroni has it. Pure.
[[nodiscard]] PatroniSettings liveSettings(PatroniSettings wanted, const QJsonObject &config);

} // namespace howdah
