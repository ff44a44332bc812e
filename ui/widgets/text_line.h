#pragma once

#include <QColor>
#include <QFont>
#include <QRect>

class QPainter;

namespace howdah::ui {

// Shaping a text costs many times more than drawing it, and a cluster's picture has nearly the same words at every look: the last few
// thousand are kept shaped. For the window's thread alone.

[[nodiscard]] int textWidth(const QString &text, const QFont &font);

/// The text without as many of its last parts as do not fit; the first stays. They go whole: "full, 16…" would be another size than 161 GiB.
[[nodiscard]] QString fittingParts(QString text, const QFont &font, int width);

/// One line in the middle of the height of `where`, elided where it does not fit. Returns the width that it took.
int paintText(QPainter &painter, const QRect &where, const QString &text, const QFont &font, const QColor &color,
              Qt::TextElideMode mode = Qt::ElideRight, Qt::Alignment across = Qt::AlignLeft);

} // namespace howdah::ui
