#include "ui/widgets/navigation_row.h"

#include "ui/theme/fonts.h"
#include "ui/widgets/glyph.h"

#include <QPainter>
#include <QStyleOption>

namespace howdah::ui {

void paintNavigationRow(QPainter &painter, const QStyleOption &option, const NavigationRow &row)
{
    const Tokens &tokens = tokensOf(option.palette);
    const QRect area = option.rect.adjusted(6, 1, -6, -1);
    const bool isNarrow = option.rect.width() <= narrowSidebar;
    const bool showsFocus = option.state.testFlags(QStyle::State_HasFocus | QStyle::State_KeyboardFocusChange);
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(showsFocus ? QPen(tokens.accent.text, 2) : QPen(Qt::NoPen));
    painter.setBrush(row.isCurrent                                    ? QBrush(tokens.accent.soft)
                     : option.state.testFlag(QStyle::State_MouseOver) ? QBrush(tokens.neutral.soft)
                                                                      : QBrush());
    painter.drawRoundedRect(area, 5, 5);
    const QRect symbol(area.left() + 10, area.center().y() - 7, 16, 16);
    if (row.isHeading && isNarrow) {
        painter.setPen(tokens.strongLine);
        painter.drawLine(symbol.left(), area.center().y(), symbol.right(), area.center().y());
    } else if (row.state && !isNarrow) {
        paintState(&painter, symbol, *row.state, tokens);
    } else if (!row.isHeading) {
        row.icon.paint(&painter, symbol);
        if (row.state)
            paintState(&painter, QRectF(symbol.left() + 11, symbol.top() + 7, 11, 11), *row.state, tokens);
    }
    if (!isNarrow) {
        const QRect text = area.adjusted(row.isHeading ? 10 : 34, 0, -2, 0);
        painter.setFont(row.isHeading ? captionFont() : row.isCurrent ? boldFont() : QFont());
        painter.setPen(row.isHeading ? tokens.muted : tokens.text);
        painter.drawText(text, Qt::AlignVCenter,
                         painter.fontMetrics().elidedText(row.title, Qt::ElideRight, text.width()));
    }
    painter.restore();
}

} // namespace howdah::ui
