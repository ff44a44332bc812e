#include "ui/widgets/text_line.h"

#include <QCache>
#include <QCoreApplication>
#include <QPainter>
#include <QTextLayout>

#include <algorithm>
#include <limits>

namespace howdah::ui {

namespace {

constexpr int keptTexts = 2000;
constexpr int anyWidth = std::numeric_limits<int>::max();

struct Wanted {
    QString text;
    QFont font;
    int room = anyWidth;
    Qt::TextElideMode mode = Qt::ElideNone;
    bool operator==(const Wanted &) const = default;
};

std::size_t qHash(const Wanted &wanted, std::size_t seed)
{
    return qHashMulti(seed, wanted.text, wanted.font.pointSize(), wanted.room);
}

QCache<Wanted, QTextLayout> &kept()
{
    static QCache<Wanted, QTextLayout> cache(keptTexts);
    if (cache.isEmpty())
        qAddPostRoutine([] { cache.clear(); }); // they hold fonts, which must go before the application does
    return cache;
}

/// Valid until the next call.
QTextLine shaped(const Wanted &wanted)
{
    if (const QTextLayout *known = kept().object(wanted))
        return known->lineAt(0);
    const QString text = QString(wanted.text).replace(QLatin1Char('\n'), QLatin1Char(' '));
    auto *layout = new QTextLayout(
        wanted.mode == Qt::ElideNone ? text : QFontMetrics(wanted.font).elidedText(text, wanted.mode, wanted.room),
        wanted.font);
    QTextOption option(Qt::AlignLeft | Qt::AlignAbsolute);
    option.setWrapMode(QTextOption::NoWrap);
    option.setFlags(QTextOption::IncludeTrailingSpaces);
    layout->setTextOption(option);
    layout->setCacheEnabled(true);
    layout->beginLayout();
    const QTextLine line = layout->createLine();
    layout->endLayout();
    kept().insert(wanted, layout);
    return line;
}

} // namespace

int textWidth(const QString &text, const QFont &font)
{
    return qRound(shaped({text, font}).horizontalAdvance());
}

QString fittingParts(QString text, const QFont &font, int width)
{
    while (textWidth(text, font) > width) {
        const qsizetype last = std::max(text.lastIndexOf(u", "), text.lastIndexOf(u" · "));
        if (last <= 0)
            break;
        text.truncate(last);
    }
    return text;
}

int paintText(QPainter &painter, const QRect &where, const QString &text, const QFont &font, const QColor &color,
              Qt::TextElideMode mode, Qt::Alignment across)
{
    QTextLine line = shaped({text, font});
    if (qRound(line.horizontalAdvance()) > where.width())
        line = shaped({text, font, where.width(), mode});
    const double spare = where.width() - line.horizontalAdvance();
    const double left = across.testFlag(Qt::AlignRight) ? spare : across.testFlag(Qt::AlignHCenter) ? spare / 2 : 0;
    painter.setPen(color);
    line.draw(&painter, where.topLeft() + QPointF(left, (where.height() - line.ascent() - line.descent()) / 2));
    return qRound(line.horizontalAdvance());
}

} // namespace howdah::ui
