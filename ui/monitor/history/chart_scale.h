#pragma once

#include "core/history/reading.h"

#include <QColor>

namespace howdah::ui {

struct Tokens;

/// "1,240", "3.5 MiB/s", "41 %".
[[nodiscard]] QString figureText(Figure figure, double value);
/// Where the axis of a chart ends: at or above `most`, round, and with a round half.
[[nodiscard]] double axisTop(Figure figure, double most);

struct TimeTick {
    qint64 when = 0; ///< seconds since the epoch
    QString text;
};
/// Round moments of this computer's zone, at most so many.
[[nodiscard]] std::vector<TimeTick> timeTicks(qint64 from, qint64 to, int most);

/// Of the member in this place of the project: the same in every chart, and far from its neighbours'.
[[nodiscard]] QColor lineColor(int place, const Tokens &tokens);

} // namespace howdah::ui
