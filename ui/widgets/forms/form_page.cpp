#include "ui/widgets/forms/form_page.h"

#include "ui/widgets/card.h"
#include "ui/widgets/forms/fold.h"
#include "ui/widgets/text.h"

#include <QAbstractItemView>
#include <QAbstractSpinBox>
#include <QComboBox>
#include <QCoreApplication>
#include <QGridLayout>
#include <QHBoxLayout>
#include <QLabel>
#include <QScrollArea>
#include <QScrollBar>
#include <QVBoxLayout>
#include <QWheelEvent>

#include <algorithm>
#include <utility>

namespace howdah::ui {

namespace {

constexpr int narrow = 900; // page width below which the right goes below
constexpr int sideWidth = 316;
constexpr int widest = 760; // of a card with a form

Form *newPageForm(const QString &page)
{
    auto *form = new Form(page);
    // Editors that are kept narrow do not draw their column to the right.
    qobject_cast<QGridLayout *>(form->layout())
        ->addItem(new QSpacerItem(0, 0, QSizePolicy::Expanding, QSizePolicy::Fixed), 0, 1);
    return form;
}

void alignLabels(const QList<Form *> &forms)
{
    int longest = 0;
    for (const Form *form : forms) {
        for (const QLabel *label : form->findChildren<QLabel *>(Qt::FindDirectChildrenOnly)) {
            if (label->buddy() != nullptr)
                longest = std::max(longest, label->sizeHint().width()
                                                + (label->property("hasHelp").toBool() ? Form::helpWidth : 0));
        }
    }
    for (const Form *form : forms)
        qobject_cast<QGridLayout *>(form->layout())->setColumnMinimumWidth(0, longest);
}

} // namespace

FormPage::FormPage(const QString &title, const QString &subtitle, QWidget *parent)
    : Page(title, subtitle, parent),
      title_(title),
      scroll_(new QScrollArea),
      sideScroll_(new QScrollArea),
      column_(new QWidget),
      side_(new QWidget)
{
    auto *cards = new QVBoxLayout(column_);
    cards->setContentsMargins(0, 0, 0, 0);
    cards->setSpacing(10);
    auto *sides = new QVBoxLayout(side_);
    sides->setContentsMargins(0, 0, 0, 0);
    sides->setSpacing(10);

    for (const auto &[scroll, content] : {std::pair(scroll_, column_), std::pair(sideScroll_, side_)}) {
        auto *inside = new QWidget;
        auto *layout = new QVBoxLayout(inside);
        layout->setContentsMargins(0, 0, 0, 0);
        layout->setSpacing(10);
        layout->addWidget(content);
        layout->addStretch(1);
        scroll->setWidget(inside);
        scroll->setWidgetResizable(true);
        scroll->setFrameShape(QFrame::NoFrame);
        scroll->setFocusPolicy(Qt::NoFocus);
        scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
        // The window shows through: cards lie on it.
        scroll->viewport()->setAutoFillBackground(false);
        inside->setAutoFillBackground(false);
    }
    auto *columns = new QWidget;
    columns->setMinimumWidth(1); // else the widths of a wide window keep it from being made narrow
    auto *row = new QHBoxLayout(columns);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(10);
    row->addWidget(scroll_, 2);
    row->addWidget(sideScroll_, 1);
    row->addStretch(0);
    body()->addWidget(columns, 1);
}

Form *FormPage::addForm(const QString &title, const QString &note)
{
    Form *form = newPageForm(title_);
    addCard(title, note)->body()->addWidget(form);
    forms_ << form;
    return form;
}

Card *FormPage::addCard(const QString &title, const QString &note)
{
    auto *card = new Card(title);
    card->setNote(note);
    column_->layout()->addWidget(card);
    return card;
}

void FormPage::addAdvancedCard()
{
    auto *content = new QWidget;
    auto *topics = new QVBoxLayout(content);
    topics->setContentsMargins(14, 0, 6, 4);
    topics->setSpacing(2);
    advancedFold_ = new Fold(tr("Advanced settings"), content);
    topicList_ = new ElidedLabel({}, Qt::ElideRight);
    topicList_->setForegroundRole(QPalette::PlaceholderText);
    connect(advancedFold_, &Fold::toggled, topicList_, &QWidget::setHidden);
    auto *head = new QHBoxLayout;
    head->addWidget(advancedFold_);
    head->addWidget(topicList_, 1);
    head->addStretch(0);
    advancedCard_ = addCard({});
    advancedCard_->body()->setContentsMargins(6, 4, 6, 4);
    advancedCard_->body()->setSpacing(2);
    advancedCard_->body()->addLayout(head);
    advancedCard_->body()->addWidget(content);
}

Form *FormPage::advanced(const QString &topic)
{
    if (const qsizetype known = topics_.indexOf(topic); known >= 0)
        return topicForms_[known];
    if (advancedCard_ == nullptr)
        addAdvancedCard();
    Form *form = newPageForm(title_);
    form->layout()->setContentsMargins(8, 0, 0, 8);
    auto *layout = static_cast<QVBoxLayout *>(advancedFold_->content()->layout());
    topicFolds_ << new Fold(topic, form);
    layout->addWidget(topicFolds_.last(), 0, Qt::AlignLeft);
    layout->addWidget(form);
    connect(form, &Form::attentionNeeded, this, [this, form] {
        if (isVisible())
            unfoldAround(form);
        else
            toUnfold_.insert(form);
    });
    topics_ << topic;
    topicForms_ << form;
    listTopics();
    return form;
}

void FormPage::listTopics()
{
    QStringList listed;
    for (qsizetype i = 0; i < topics_.size(); ++i) {
        if (!hiddenTopics_.contains(topicForms_[i]))
            listed << topics_[i];
    }
    topicList_->setText(listed.join(QStringLiteral(" · ")));
    advancedFold_->setAccessibleDescription(listed.join(QStringLiteral(", ")));
}

void FormPage::setTopicVisible(Form *topic, bool visible)
{
    if (visible)
        hiddenTopics_.remove(topic);
    else
        hiddenTopics_.insert(topic);
    Fold *fold = topicFolds_.at(topicForms_.indexOf(topic));
    fold->setVisible(visible);
    topic->setVisible(visible && fold->isChecked());
    listTopics();
}

void FormPage::setAdvancedVisible(bool visible)
{
    if (advancedCard_ != nullptr)
        advancedCard_->setVisible(visible);
}

void FormPage::unfoldAround(const QWidget *widget)
{
    for (Fold *fold : column_->findChildren<Fold *>()) {
        if (fold->content() != nullptr && (fold->content() == widget || fold->content()->isAncestorOf(widget)))
            fold->setChecked(true);
    }
}

void FormPage::addSide(QWidget *widget)
{
    side_->layout()->addWidget(widget);
}

void FormPage::setFieldStates(const std::vector<std::pair<QString, FieldMessage>> &messages,
                              const QStringList &customized)
{
    for (Form *form : allForms()) {
        static_cast<void>(form->setMessages(messages));
        form->setCustomized(customized);
    }
}

bool FormPage::reveal(const QString &field)
{
    for (QString name = field; !name.isEmpty(); name.chop(1)) {
        for (Form *form : allForms()) {
            if (form->isFieldVisible(name)) {
                form->setVisited(name);
                reveal(form->editor(name));
                return true;
            }
        }
    }
    return false;
}

void FormPage::reveal(QWidget *editor)
{
    unfoldAround(editor);
    // The position of the editor is known only after the layout request has climbed to the scroll area, one parent a round.
    for (const QWidget *level = editor; level != nullptr && level != this; level = level->parentWidget())
        QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
    editor->setFocus(Qt::OtherFocusReason);
    scroll_->ensureWidgetVisible(editor, 16, 160); // with what belongs to it
}

void FormPage::resizeEvent(QResizeEvent *event)
{
    Page::resizeEvent(event);
    arrange();
    // A card that slides in above the page must not push the field with the cursor out of sight.
    if (QWidget *focused = focusWidget(); focused != nullptr && column_->isAncestorOf(focused))
        QMetaObject::invokeMethod(
            focused, [this, focused] { scroll_->ensureWidgetVisible(focused, 16, 60); }, Qt::QueuedConnection);
}

void FormPage::showEvent(QShowEvent *event)
{
    Page::showEvent(event);
    for (const Form *form : std::exchange(toUnfold_, {})) {
        if (form->needsAttention())
            unfoldAround(form);
    }
    for (QWidget *editor : column_->findChildren<QWidget *>()) {
        if (qobject_cast<QComboBox *>(editor) != nullptr || qobject_cast<QAbstractSpinBox *>(editor) != nullptr) {
            editor->setFocusPolicy(Qt::StrongFocus);
            editor->removeEventFilter(this);
            editor->installEventFilter(this);
        }
    }
    // A table below the pointer would take the wheel in the middle of the way.
    for (QAbstractItemView *table : column_->findChildren<QAbstractItemView *>()) {
        table->viewport()->removeEventFilter(this);
        table->viewport()->installEventFilter(this);
    }
    alignLabels(forms_);
    alignLabels(topicForms_);
    arrange();
}

bool FormPage::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::Wheel) {
        auto *editor = qobject_cast<QWidget *>(watched);
        if (auto *table = qobject_cast<QAbstractItemView *>(watched->parent()))
            editor = table;
        if (editor != nullptr && !editor->hasFocus()) {
            event->ignore();
            return true;
        }
    }
    return Page::eventFilter(watched, event);
}

void FormPage::arrange()
{
    const bool below = width() < narrow || side_->layout()->count() == 0;
    const int bar = scroll_->verticalScrollBar()->sizeHint().width() + 4;
    auto *place = static_cast<QVBoxLayout *>((below ? scroll_ : sideScroll_)->widget()->layout());
    if (place->indexOf(side_) < 0)
        place->insertWidget(below ? 1 : 0, side_);
    sideScroll_->setVisible(!below);
    scroll_->widget()->layout()->setContentsMargins(0, 0, 4, 0); // the bar stands beside the cards, not at them
    const int room = width() - 2 * 16 - 10;
    if (below) {
        scroll_->setMinimumWidth(0);
        scroll_->setMaximumWidth(QWIDGETSIZE_MAX);
        return;
    }
    const int left = std::min(widest + bar, room - sideWidth);
    scroll_->setFixedWidth(left);
    sideScroll_->setFixedWidth(std::min(440, room - left));
}

} // namespace howdah::ui
