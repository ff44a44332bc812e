#include "ui/widgets/cell_delegate.h"

#include "ui/theme/fonts.h"
#include "ui/widgets/chip.h"
#include "ui/widgets/data_role.h"
#include "ui/widgets/text_line.h"

#include <QApplication>
#include <QMetaProperty>
#include <QPainter>
#include <QTextLayout>

#include <algorithm>
#include <utility>

namespace howdah::ui {

namespace {

constexpr int margin = 8;
constexpr int picture = 14;
constexpr int mostLines = 4;

struct Cell {
    QString text;
    QString sub;
    QFont font;
    QList<Chip> chips;
    std::optional<State> state;
    QIcon icon;
    QStringList more; ///< the lines that go on with a wrapped text
};

Cell cellOf(const QModelIndex &index, const QFont &base)
{
    Cell cell;
    cell.text = index.data(Qt::DisplayRole).toString();
    cell.sub = index.data(SubTextRole).toString();
    cell.chips = index.data(ChipsRole).value<QList<Chip>>();
    cell.font = index.data(CodeRole).toBool() ? codeFont() : base;
    if (index.data(StrongRole).toBool())
        cell.font.setBold(true);
    if (const QVariant state = index.data(StateRole); state.isValid())
        cell.state = state.value<State>();
    cell.icon = index.data(Qt::DecorationRole).value<QIcon>();
    return cell;
}

/// The end of what fits into a line of this width, at a border of words.
qsizetype lineEnd(const QString &text, const QFont &font, int width)
{
    QTextLayout layout(text, font);
    layout.beginLayout();
    QTextLine line = layout.createLine();
    line.setLineWidth(width);
    layout.endLayout();
    return line.textLength();
}

/// A cell that may wrap and has to: the last of its lines takes all that is left.
void wrap(Cell &cell, const QModelIndex &index, int width, int lines)
{
    width -= cell.state ? picture + 5 : 0;
    if (!index.data(wrapRole).toBool() || width <= 0)
        return;
    QStringList all;
    QString rest = cell.text;
    while (all.size() + 1 < lines && textWidth(rest, cell.font) > width) {
        const qsizetype end = lineEnd(rest, cell.font, width);
        if (end >= rest.size())
            break;
        all << rest.left(end).trimmed();
        rest = rest.mid(end);
    }
    all << rest;
    cell.text = all.takeFirst();
    cell.more = all;
}

int heightOf(const Cell &cell)
{
    return QFontMetrics(cell.font).height() * static_cast<int>(1 + cell.more.size())
           + (cell.sub.isEmpty() ? 0 : QFontMetrics(captionFont()).height());
}

QColor colorOf(const QModelIndex &index, const Cell &cell, const QStyleOptionViewItem &option, const Tokens &tokens)
{
    if ((option.state & QStyle::State_Enabled) == 0 || (index.flags() & Qt::ItemIsEnabled) == 0)
        return cell.state ? tokens.muted : tokens.disabled; // a state tells why, and is there to be read
    if (index.data(MutedRole).toBool())
        return tokens.muted;
    if (const QVariant own = index.data(Qt::ForegroundRole); own.isValid())
        return own.value<QBrush>().color();
    if (cell.state && (*cell.state == State::Problem || *cell.state == State::Warning))
        return tokens.of(toneOf(*cell.state)).text;
    return tokens.text;
}

} // namespace

void CellDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    QStyleOptionViewItem row = option;
    initStyleOption(&row, index);
    const QWidget *widget = option.widget;
    QStyle *style = widget != nullptr ? widget->style() : QApplication::style();
    style->drawPrimitive(QStyle::PE_PanelItemViewItem, &row, painter, widget);

    const Tokens &tokens = tokensOf(option.palette);
    Cell cell = cellOf(index, option.font);
    QRect inside = option.rect.adjusted(margin, 0, -margin, 0);
    const QFontMetrics metrics(cell.font);
    const QFontMetrics small(captionFont());
    const int forText = inside.height() - (cell.sub.isEmpty() ? 0 : small.height());
    wrap(cell, index, inside.width(), std::min(mostLines, forText / metrics.height()));
    painter->save();
    painter->setClipRect(option.rect);

    if (!cell.chips.isEmpty()) {
        for (const Chip &chip : cell.chips) {
            if (inside.width() < 24)
                break;
            inside.setLeft(paintChip(painter, inside, chip, option.font, tokens).right() + 6);
        }
        painter->restore();
        return;
    }

    const int height = heightOf(cell);
    int top = inside.top() + (inside.height() - height) / 2;
    int left = inside.left();
    if (cell.state) {
        paintState(painter, QRectF(left, top + (metrics.height() - picture) / 2.0, picture, picture), *cell.state,
                   tokens);
        left += picture + 5;
    } else if (!cell.icon.isNull()) {
        cell.icon.paint(painter, QRect(left, top + (metrics.height() - 16) / 2, 16, 16));
        left += 16 + 6;
    }
    const Qt::Alignment across(index.data(Qt::TextAlignmentRole).toInt());
    const QColor color = colorOf(index, cell, option, tokens);
    const QRect first(left, top, inside.right() - left + 1, metrics.height());
    paintText(*painter, first, cell.text, cell.font, color, option.textElideMode, across);
    for (const QString &line : std::as_const(cell.more)) {
        top += metrics.height();
        paintText(*painter, QRect(left, top, first.width(), first.height()), line, cell.font, color,
                  option.textElideMode, across);
    }
    if (!cell.sub.isEmpty()) {
        const QRect second(inside.left(), top + metrics.height(), inside.width(), small.height());
        paintText(*painter, second, cell.sub, captionFont(), tokens.muted, option.textElideMode, across);
    }
    painter->restore();
    if ((option.state & QStyle::State_HasFocus) != 0 && (option.state & QStyle::State_KeyboardFocusChange) != 0) {
        painter->setPen(QPen(tokens.accent.text, 2));
        painter->setBrush(Qt::NoBrush);
        painter->drawRect(option.rect.adjusted(1, 1, -1, -1));
    }
}

QSize CellDelegate::sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    Cell cell = cellOf(index, option.font);
    wrap(cell, index, option.rect.width() - 2 * margin, mostLines);
    const QFontMetrics metrics(cell.font);
    const QFontMetrics small(captionFont());
    int width = 0;
    if (!cell.chips.isEmpty()) {
        for (const Chip &chip : cell.chips)
            width += chipSize(chip, option.font).width() + 6;
    } else {
        width = std::max(metrics.horizontalAdvance(cell.text) + (cell.state ? picture + 5 : 0)
                             + (cell.icon.isNull() ? 0 : 22),
                         small.horizontalAdvance(cell.sub));
    }
    const int height = cell.sub.isEmpty() && cell.more.isEmpty() ? std::max(28, metrics.height() + 8)
                                                                 : std::max(44, heightOf(cell) + 6);
    return {width + 2 * margin + 2, height};
}

void CellDelegate::setEditorData(QWidget *editor, const QModelIndex &index) const
{
    const char *value = editor->metaObject()->userProperty().name();
    const QVariant given = editor->property("given");
    if (value != nullptr && given.isValid() && given != editor->property(value))
        return;
    QStyledItemDelegate::setEditorData(editor, index);
    if (value != nullptr)
        editor->setProperty("given", editor->property(value));
}

} // namespace howdah::ui
