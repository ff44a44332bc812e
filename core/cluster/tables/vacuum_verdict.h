#pragma once

#include "core/cluster/tables/table_health.h"

#include <QJsonObject>

namespace howdah {

enum class VacuumState { KeepsUp, Unknown, HeldBack, Behind, FreezingBehind };

/// As in JSON: "keeps-up".
[[nodiscard]] QString name(VacuumState state);

/// What is wrong, with its next step.
struct VacuumFinding {
    enum class Remedy { None, Vacuum, Freeze, Analyze, Activity };

    QString text;
    Remedy remedy = Remedy::None;
    QStringList tables{}; ///< for the remedy; empty = all
};

/// Whether vacuum keeps up in a database.
struct VacuumVerdict {
    VacuumState state = VacuumState::Unknown;
    QString headline;
    std::vector<VacuumFinding> findings; ///< the most urgent first
    QString basis;                       ///< the database's age, and what the statistics cover

    [[nodiscard]] QStringList findingTexts() const;
};

[[nodiscard]] VacuumVerdict vacuumVerdict(const TableHealth &health);
[[nodiscard]] QJsonObject toJson(const TableHealth &health);

/// "1,200,000", in the program's language.
[[nodiscard]] QString groupedNumber(qint64 number);

} // namespace howdah
