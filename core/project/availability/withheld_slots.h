#pragma once

#include "core/project/project.h"

#include <QJsonObject>

namespace howdah {

// Patroni creates a declared slot at the current WAL position. After a restore or a rollback, its consumer would ask for a later position,
// and skip every change until then. So the slot is moved to another key of the dynamic configuration, which Patroni keeps and ignores.

inline constexpr QLatin1String declaredSlotsKey("slots");
inline constexpr QLatin1String withheldSlotsKey("withheld_slots");

/// The logical slots that Patroni maintains.
[[nodiscard]] std::vector<LogicalSlot> declaredSlotsIn(const QJsonObject &config);
[[nodiscard]] std::vector<LogicalSlot> withheldSlotsIn(const QJsonObject &config);

/// A patch of the dynamic configuration.
[[nodiscard]] QJsonObject releasingPatch(const std::vector<LogicalSlot> &logicalSlots);

[[nodiscard]] QStringList slotNames(const std::vector<LogicalSlot> &logicalSlots);

} // namespace howdah
