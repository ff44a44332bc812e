#include "ui/monitor/history/chart_scale.h"

#include "ui/theme/tokens.h"
#include "ui/widgets/text.h"

#include <algorithm>
#include <cmath>

namespace howdah::ui {

QString figureText(Figure figure, double value)
{
    switch (figure) {
    case Figure::Wal: return sizeText(qRound64(value)) + QStringLiteral("/s");
    case Figure::Lag: return sizeText(qRound64(value));
    case Figure::Cpu:
    case Figure::Memory:
    case Figure::DiskBusy:
    case Figure::Disk: return QStringLiteral("%1 %").arg(qRound64(value));
    default: return value < 10 ? QLocale().toString(std::round(value * 10) / 10) : QLocale().toString(qRound64(value));
    }
}

double axisTop(Figure figure, double most)
{
    if (figure == Figure::Disk || figure >= Figure::Cpu)
        return 100;
    if (figure == Figure::Wal || figure == Figure::Lag)
        return std::exp2(std::ceil(std::log2(std::max(most, 1024.0))));
    const double least = std::max(most, 2.0);
    const double grain = 2 * std::pow(10, std::ceil(std::log10(least)) - 1);
    return std::ceil(least / grain) * grain;
}

std::vector<TimeTick> timeTicks(qint64 from, qint64 to, int most)
{
    constexpr qint64 hour = 3600;
    constexpr qint64 day = 24 * hour;
    constexpr std::array<qint64, 15> steps{300,       600, 900,     1800,    hour,     2 * hour, 3 * hour, 6 * hour,
                                           12 * hour, day, 2 * day, 7 * day, 14 * day, 91 * day, 182 * day};
    const qint64 step =
        *std::find_if(steps.begin(), steps.end() - 1, [&](qint64 one) { return one * most >= to - from; });
    // Counted as a clock on the wall does, so that they stay round across a change of summer time.
    const qint64 wall = from + QDateTime::fromSecsSinceEpoch(from).offsetFromUtc();
    std::vector<TimeTick> ticks;
    for (int i = 1; i <= most; ++i) {
        const QDateTime shown = QDateTime::fromSecsSinceEpoch((wall / step + i) * step, Qt::UTC);
        const qint64 when = QDateTime(shown.date(), shown.time()).toSecsSinceEpoch();
        if (when >= from && when <= to)
            ticks.push_back({when, QLocale().toString(shown, step < day ? u"HH:mm" : u"d MMM")});
    }
    return ticks;
}

QColor lineColor(int place, const Tokens &tokens)
{
    constexpr std::array turns{0,   175, 300, 80,
                               330, 125, 205, 45}; // degrees; blue and orange first, which nearly all eyes tell apart
    const QColor first = tokens.accent.text;
    const auto at = static_cast<std::size_t>(place);
    const int saturation = at / turns.size() % 2 == 0 ? first.hslSaturation() : first.hslSaturation() / 3;
    return QColor::fromHsl((first.hslHue() + turns[at % turns.size()]) % 360, saturation, first.lightness() - 10);
}

} // namespace howdah::ui
