#pragma once

#include "core/project/project.h"
#include "core/remote/command.h"

namespace howdah {

// See withheld_slots.h. They run on a member, and need etcd but no running Patroni.

[[nodiscard]] Command withholdSlots(const Project &project);
[[nodiscard]] Command releaseSlots(const Project &project, const std::vector<LogicalSlot> &logicalSlots);

} // namespace howdah
