#pragma once

#include "core/cluster/tables/table_health.h"

#include <QJsonObject>

namespace howdah {

enum class VacuumState { KeepsUp, Unknown, HeldBack, Behind, FreezingBehind };

/// As in JSON: "keeps-up".
[[nodiscard]] QString name(VacuumState state);

/// Whether vacuum keeps up in a database.
struct VacuumVerdict {
    VacuumState state = VacuumState::Unknown;
    QString headline;
    QStringList findings; ///< each with its next step, the most urgent first
    QString basis;        ///< the database's age, and what the statistics cover
};

[[nodiscard]] VacuumVerdict vacuumVerdict(const TableHealth &health);
[[nodiscard]] QJsonObject toJson(const TableHealth &health);

/// "1,200,000", in the program's language.
[[nodiscard]] QString groupedNumber(qint64 number);

} // namespace howdah
