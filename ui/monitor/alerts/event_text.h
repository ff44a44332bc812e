#pragma once

#include "core/cluster/journal/events.h"

namespace howdah::ui {

[[nodiscard]] QString laneTitle(EventLane lane);
/// In local time, with its duration if it has one.
[[nodiscard]] QString timeText(const ClusterEvent &event);

} // namespace howdah::ui
