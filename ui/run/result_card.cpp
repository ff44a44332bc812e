#include "ui/run/result_card.h"

#include "ui/run/snippet_view.h"
#include "ui/theme/fonts.h"
#include "ui/widgets/forms/fold.h"
#include "ui/widgets/glyph.h"
#include "ui/widgets/state_icon.h"
#include "ui/widgets/text.h"

#include <QGridLayout>
#include <QHBoxLayout>
#include <QLabel>
#include <QPainter>
#include <QPushButton>
#include <QVBoxLayout>

namespace howdah::ui {

namespace {

QWidget *cellOf(const ProofLine &line)
{
    auto *cell = new QWidget;
    auto *layout = new QGridLayout(cell);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setHorizontalSpacing(8);
    layout->setVerticalSpacing(0);
    layout->setColumnStretch(1, 1);
    layout->addWidget(new StateIcon(line.state), 0, 0, Qt::AlignTop);
    layout->addWidget(textLabel(line.text), 0, 1);
    if (!line.detail.isEmpty()) {
        QLabel *detail = mutedLabel(line.detail);
        detail->setWordWrap(true);
        detail->setTextInteractionFlags(Qt::TextSelectableByMouse);
        layout->addWidget(detail, 1, 1);
    }
    layout->setRowStretch(2, 1);
    return cell;
}

QWidget *resultGrid(int columns)
{
    auto *widget = new QWidget;
    auto *grid = new QGridLayout(widget);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setHorizontalSpacing(24);
    grid->setVerticalSpacing(6);
    for (int column = 0; column < columns; ++column)
        grid->setColumnStretch(column, 1);
    return widget;
}

void addToGrid(QWidget *widget, QWidget *cell)
{
    auto *grid = static_cast<QGridLayout *>(widget->layout());
    grid->addWidget(cell, grid->count() / grid->columnCount(), grid->count() % grid->columnCount());
}

} // namespace

ResultCard::ResultCard(QWidget *parent)
    : QFrame(parent),
      headline_(textLabel()),
      detail_(textLabel()),
      snippets_(resultGrid(1)),
      open_(resultGrid(1)),
      passed_(resultGrid(3)),
      fold_(new Fold({}, passed_)),
      buttons_(new QHBoxLayout)
{
    headline_->setFont(nameFont());
    detail_->setTextInteractionFlags(Qt::TextSelectableByMouse);
    detail_->setAlignment(Qt::AlignTop);
    buttons_->setSpacing(8);
    auto *head = new QHBoxLayout;
    head->setSpacing(16);
    head->addWidget(headline_, 1);
    head->addLayout(buttons_);
    auto *body = new QHBoxLayout;
    body->setSpacing(24);
    body->addWidget(detail_, 2);
    body->addWidget(snippets_, 3, Qt::AlignTop);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(46, 9, 12, 10);
    layout->setSpacing(6);
    layout->addLayout(head);
    layout->addLayout(body);
    layout->addWidget(open_);
    layout->addWidget(fold_, 0, Qt::AlignLeft);
    layout->addWidget(passed_);
    setVisible(false);
}

void ResultCard::setResult(Tone tone, const QString &headline, const QString &detail,
                           const std::vector<ProofLine> &lines)
{
    tone_ = tone;
    headline_->setText(headline);
    detail_->setText(detail);
    detail_->setVisible(!detail.isEmpty());
    setAccessibleName(headline);
    for (const QWidget *grid : {snippets_, open_, passed_})
        qDeleteAll(grid->findChildren<QWidget *>(Qt::FindDirectChildrenOnly));
    for (const ProofLine &line : lines)
        addToGrid(line.state == State::Ok ? passed_ : open_, cellOf(line));
    snippets_->hide();
    open_->setVisible(open_->layout()->count() > 0);
    const int passed = passed_->layout()->count();
    fold_->setText(tr("%n check(s) passed", nullptr, passed));
    fold_->setVisible(passed > 0);
    fold_->setChecked(fold_->isChecked() && passed > 0);
    update();
}

void ResultCard::addSnippets(const std::vector<Snippet> &snippets)
{
    for (const Snippet &snippet : joinSql(snippets))
        addToGrid(snippets_, new SnippetView(snippet));
    snippets_->setVisible(!snippets.empty());
}

QPushButton *ResultCard::addButton(const QString &text)
{
    auto *button = new QPushButton(text);
    buttons_->addWidget(button);
    return button;
}

void ResultCard::clearButtons()
{
    while (QLayoutItem *item = buttons_->takeAt(0)) {
        // Later: what clears the buttons may be the click of one of them.
        item->widget()->setVisible(false);
        item->widget()->deleteLater();
        delete item;
    }
}

void ResultCard::paintEvent(QPaintEvent *)
{
    const Tokens &tokens = tokensOf(palette());
    const ToneColors &colors = tokens.of(tone_);
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(colors.line, 1));
    painter.setBrush(colors.soft);
    painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), 3, 3);
    const State state = tone_ == Tone::Ok        ? State::Ok
                        : tone_ == Tone::Problem ? State::Problem
                        : tone_ == Tone::Warn    ? State::Warning
                                                 : State::Waiting;
    paintState(&painter, QRectF(14, 12, 22, 22), state, tokens);
}

} // namespace howdah::ui
