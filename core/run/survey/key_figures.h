#pragma once

#include "core/run/survey/cluster_view.h"

namespace howdah {

struct KeyFigure {
    QString title;
    QString value;                     ///< "" = unknown
    std::optional<AlertLevel> level{}; ///< of the worst alert about it
};

/// Transactions, waiting sessions, the largest lag, the fullest data disk, and the age of the last backup. Pure.
[[nodiscard]] std::vector<KeyFigure> keyFigures(const ClusterView &view, const QDateTime &now);

} // namespace howdah
