#include "ui/window/help/help_window.h"

#include "core/manual/manual.h"
#include "ui/theme/icons.h"
#include "ui/widgets/screen_room.h"
#include "ui/window/help/manual_view.h"

#include <QHBoxLayout>
#include <QLineEdit>
#include <QListWidget>
#include <QPushButton>
#include <QShortcut>
#include <QVBoxLayout>

namespace howdah::ui {

HelpWindow::HelpWindow(QWidget *parent)
    : QWidget(parent, Qt::Window), words_(new QLineEdit), contents_(new QListWidget), text_(new ManualView)
{
    setWindowTitle(tr("Howdah manual"));
    setAttribute(Qt::WA_QuitOnClose, false);
    resizeWithinScreen(*this, 1200, 680); // with room for its pictures
    words_->setPlaceholderText(tr("Search the manual"));
    words_->setAccessibleName(words_->placeholderText());
    words_->setClearButtonEnabled(true);
    contents_->setAccessibleName(tr("Contents"));
    for (const QString &page : manualPages()) {
        auto *item = new QListWidgetItem(manualTitle(page), contents_);
        item->setData(Qt::UserRole, page);
    }
    auto *back = new QPushButton(icon(QStringLiteral("go-previous")), tr("&Back"));
    auto *forward = new QPushButton(icon(QStringLiteral("go-next")), tr("&Forward"));
    back->setEnabled(false);
    forward->setEnabled(false);
    connect(text_, &QTextBrowser::backwardAvailable, back, &QWidget::setEnabled);
    connect(text_, &QTextBrowser::forwardAvailable, forward, &QWidget::setEnabled);
    connect(text_, &QTextBrowser::sourceChanged, this, [this] {
        const QSignalBlocker quiet(contents_);
        contents_->setCurrentRow(static_cast<int>(manualPages().indexOf(text_->page())));
    });
    connect(back, &QPushButton::clicked, text_, &QTextBrowser::backward);
    connect(forward, &QPushButton::clicked, text_, &QTextBrowser::forward);
    connect(contents_, &QListWidget::currentItemChanged, this, [this](const QListWidgetItem *item) {
        if (item == nullptr)
            return;
        text_->showTopic(item->data(Qt::UserRole).toString());
        mark();
    });
    connect(words_, &QLineEdit::textChanged, this, &HelpWindow::search);
    connect(words_, &QLineEdit::returnPressed, this, [this] {
        if (!text_->find(words_->text().trimmed())) // the next one, and after the last the first
            mark();
    });
    text_->setAccessibleName(tr("Manual"));
    connect(new QShortcut(QKeySequence(Qt::Key_Escape), this), &QShortcut::activated, this, &QWidget::close);
    connect(new QShortcut(QKeySequence(QKeySequence::Find), this), &QShortcut::activated, words_,
            qOverload<>(&QWidget::setFocus));

    auto *buttons = new QHBoxLayout;
    buttons->addWidget(back);
    buttons->addWidget(forward);
    buttons->addStretch(1);
    auto *left = new QWidget;
    left->setMaximumWidth(260);
    auto *side = new QVBoxLayout(left);
    side->setContentsMargins(0, 0, 0, 0);
    side->addWidget(words_);
    side->addWidget(contents_, 1);
    auto *right = new QVBoxLayout;
    right->addLayout(buttons);
    right->addWidget(text_, 1);
    auto *layout = new QHBoxLayout(this);
    layout->addWidget(left);
    layout->addLayout(right, 1);
    contents_->setCurrentRow(0);
}

void HelpWindow::showTopic(const QString &topic)
{
    words_->clear();
    text_->showTopic(topic);
}

void HelpWindow::search(const QString &words)
{
    const QString wanted = words.trimmed();
    QListWidgetItem *first = nullptr;
    for (int row = 0; row < contents_->count(); ++row) {
        QListWidgetItem *item = contents_->item(row);
        const bool has = wanted.isEmpty() || item->text().contains(wanted, Qt::CaseInsensitive)
                         || manualText(item->data(Qt::UserRole).toString()).contains(wanted, Qt::CaseInsensitive);
        item->setHidden(!has);
        first = first == nullptr && has ? item : first;
    }
    words_->setToolTip(first == nullptr ? tr("No matching pages.") : QString());
    if (first == nullptr)
        return;
    if (contents_->currentItem() == nullptr || contents_->currentItem()->isHidden())
        contents_->setCurrentItem(first);
    mark();
}

void HelpWindow::mark()
{
    text_->moveCursor(QTextCursor::Start);
    if (const QString wanted = words_->text().trimmed(); !wanted.isEmpty())
        text_->find(wanted);
}

} // namespace howdah::ui
