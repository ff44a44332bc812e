#include "tests/support/ui/scene.h"

#include <QAbstractButton>
#include <QCoreApplication>
#include <QLabel>
#include <QLineEdit>
#include <QStyle>
#include <QStyleOption>

#include <algorithm>

namespace howdah::test {

namespace {

/// What a label that wraps needs at least: lines end at blanks and the like, never within a word.
int widestLine(const QLabel &label)
{
    if (label.textFormat() == Qt::RichText || Qt::mightBeRichText(label.text()))
        return 0; // markup is no width
    const int width = std::max(1, label.contentsRect().width());
    return label.fontMetrics().boundingRect(0, 0, width, 1 << 20, Qt::TextWordWrap, label.text()).width();
}

/// For its text, beside the icons and buttons within it.
int roomIn(const QLineEdit &field)
{
    QStyleOptionFrame option;
    option.initFrom(&field);
    option.lineWidth = field.hasFrame() ? field.style()->pixelMetric(QStyle::PM_DefaultFrameWidth, &option, &field) : 0;
    int room = field.style()->subElementRect(QStyle::SE_LineEditContents, &option, &field).width() - 4;
    for (const QWidget *inside : field.findChildren<QWidget *>(QString(), Qt::FindDirectChildrenOnly))
        room -=
            inside->isVisible() && inside->inherits("QLineEditIconButton") && inside->isEnabled() ? inside->width() : 0;
    return room;
}

} // namespace

void settle()
{
    // A request for a layout climbs one parent a round, and may begin anew when a scroll bar comes or goes.
    constexpr int rounds = 50;
    for (int round = 0; round < rounds; ++round)
        QCoreApplication::processEvents();
}

QStringList clippedTexts(const QWidget &widget)
{
    QStringList cut;
    const auto check = [&](const QWidget *child, const QString &text) {
        if (child->inherits("QLineEditIconButton")) // has its text for screen readers alone
            return;
        if (child->isVisibleTo(&widget) && !text.isEmpty() && child->width() < child->minimumSizeHint().width())
            cut << QStringLiteral("%1 \"%2\" is cut: %3 of %4 pixels")
                       .arg(QLatin1String(child->metaObject()->className()), text)
                       .arg(child->width())
                       .arg(child->minimumSizeHint().width());
    };
    for (const QLabel *label : widget.findChildren<QLabel *>()) {
        if (!label->wordWrap())
            check(label, label->text());
        else if (label->isVisibleTo(&widget) && widestLine(*label) > label->contentsRect().width())
            cut << QStringLiteral("a word of \"%1\" is cut: %2 of %3 pixels")
                       .arg(label->text())
                       .arg(label->contentsRect().width())
                       .arg(widestLine(*label));
        else if (label->isVisibleTo(&widget) && !label->text().isEmpty()
                 && label->heightForWidth(label->width()) > label->height())
            cut << QStringLiteral("a line of \"%1\" is cut: %2 of %3 pixels")
                       .arg(label->text())
                       .arg(label->height())
                       .arg(label->heightForWidth(label->width()));
    }
    for (const QLineEdit *field : widget.findChildren<QLineEdit *>()) {
        const int wanted = field->fontMetrics().horizontalAdvance(field->placeholderText());
        if (field->isVisibleTo(&widget) && field->text().isEmpty() && wanted > roomIn(*field))
            cut << QStringLiteral("the placeholder \"%1\" is cut: %2 of %3 pixels")
                       .arg(field->placeholderText())
                       .arg(roomIn(*field))
                       .arg(wanted);
    }
    for (const QAbstractButton *button : widget.findChildren<QAbstractButton *>()) {
        check(button, button->text());
        if (button->isVisibleTo(&widget) && button->heightForWidth(button->width()) > button->height())
            cut << QStringLiteral("a line of the button \"%1\" is cut").arg(button->text());
    }
    return cut;
}

} // namespace howdah::test
