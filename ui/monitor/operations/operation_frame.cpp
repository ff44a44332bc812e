#include "ui/monitor/operations/operation_frame.h"

#include "ui/document/questions/question_stack.h"
#include "ui/document/sentence.h"
#include "ui/monitor/operations/effect_list.h"
#include "ui/monitor/operations/impact_box.h"
#include "ui/theme/fonts.h"
#include "ui/widgets/fitted_scroll_area.h"
#include "ui/widgets/forms/fold.h"
#include "ui/widgets/inline_question.h"
#include "ui/widgets/screen_room.h"
#include "ui/widgets/state_icon.h"
#include "ui/widgets/text.h"

#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace howdah::ui {

namespace {

/// In the order of the layouts, which is the order on the screen.
void appendFocusable(const QLayout *layout, QList<QWidget *> &widgets)
{
    for (int i = 0; layout != nullptr && i < layout->count(); ++i) {
        QLayoutItem *item = layout->itemAt(i);
        QWidget *widget = item->widget();
        if (const auto *area = qobject_cast<FittedScrollArea *>(widget))
            appendFocusable(area->widget()->layout(), widgets);
        else if (widget != nullptr && widget->focusPolicy() != Qt::NoFocus)
            widgets << widget;
        else
            appendFocusable(widget != nullptr ? widget->layout() : item->layout(), widgets);
    }
}

} // namespace

OperationFrame::OperationFrame(Workspace &workspace, const Texts &texts, QWidget *parent)
    : QDialog(parent),
      workspace_(workspace),
      explanation_(textLabel()),
      inputs_(new QFormLayout),
      status_(textLabel()),
      refused_(new InlineQuestion(Tone::Warn)),
      impact_(new ImpactBox),
      warnings_(new TextRows),
      steps_(new EffectList),
      fold_(new Fold(tr("What will happen"), steps_)),
      confirmations_(new QVBoxLayout),
      prompt_(textLabel()),
      name_(new QLineEdit),
      obstacle_(textLabel()),
      buttons_(new QHBoxLayout),
      action_(new QPushButton(texts.action))
{
    setWindowTitle(QStringLiteral("%1: %2").arg(texts.title, workspace.document.project().cluster));
    setProperty("helpTopic", texts.helpTopic);
    setWindowModality(Qt::WindowModal);
    setAttribute(Qt::WA_DeleteOnClose);
    resize(760, 0);
    setExplanation(texts.explanation);
    status_->setForegroundRole(QPalette::PlaceholderText);
    obstacle_->setForegroundRole(QPalette::PlaceholderText);
    name_->setObjectName(QStringLiteral("confirm"));
    name_->setFont(codeFont());
    prompt_->setBuddy(name_);
    confirmations_->setSpacing(6);
    confirmations_->addWidget(obstacle_); // first, so that the fields below stay in place when it disappears
    confirmations_->addWidget(prompt_);
    confirmations_->addWidget(name_);
    auto *cancel = new QPushButton(tr("Cancel"));
    cancel->setAutoDefault(false);
    action_->setAutoDefault(false);
    action_->setMinimumWidth(150); // Cancel stays in place when the text changes
    action_->setProperty("changesHosts", true);
    buttons_->setSpacing(8);
    buttons_->addStretch(1);
    buttons_->addWidget(cancel);
    buttons_->addWidget(action_);
    scroll_ = new FittedScrollArea(makeContent());
    scroll_->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored); // growToFit() says what it needs
    scroll_->widget()->installEventFilter(this);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(18, 14, 18, 12);
    layout->setSpacing(12);
    auto *questions = new QuestionStack(workspace.interaction);
    questions->setParent(this); // first in the focus chain
    questions->installEventFilter(this);
    layout->addWidget(scroll_, 1);
    layout->addWidget(questions); // below the inputs, which would otherwise move
    layout->addLayout(confirmations_);
    layout->addLayout(buttons_);

    connect(fold_, &Fold::toggled, this, [this](bool isOpen) {
        if (isOpen)
            foldedHeight_ = height();
        else
            resize(width(), foldedHeight_);
    });
    connect(cancel, &QPushButton::clicked, this, &QDialog::reject);
    connect(name_, &QLineEdit::textChanged, this, &OperationFrame::updateAction);
    connect(name_, &QLineEdit::returnPressed, this, [this] { action_->setFocus(Qt::TabFocusReason); });
    connect(action_, &QPushButton::clicked, this, [this] {
        if (const Result<Consent> given = consent())
            confirmed(*given);
    });
    showPreview({});
}

QWidget *OperationFrame::makeContent()
{
    auto *content = new QWidget;
    auto *column = new QVBoxLayout(content);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(10);
    column->addWidget(explanation_);
    column->addLayout(inputs_);
    for (QWidget *part : std::initializer_list<QWidget *>{status_, refused_, impact_, warnings_})
        column->addWidget(part);
    column->addWidget(fold_, 0, Qt::AlignLeft);
    column->addWidget(steps_);
    column->addStretch(1);
    return content;
}

void OperationFrame::reserveHeight()
{
    resizeWithinScreen(*this, width(), 440);
}

void OperationFrame::addConfirmation(QWidget *widget)
{
    confirmations_->insertWidget(confirmations_->indexOf(prompt_), widget);
}

QPushButton *OperationFrame::addButton(const QString &text)
{
    constexpr int stretchAndMainButtons = 3;
    auto *button = new QPushButton(text);
    button->setAutoDefault(false);
    buttons_->insertWidget(buttons_->count() - stretchAndMainButtons, button);
    return button;
}

void OperationFrame::setExplanation(const QString &text)
{
    explanation_->setText(text);
    explanation_->setVisible(!text.isEmpty());
}

void OperationFrame::showPreview(const OperationPreview &preview)
{
    status_->setText(preview.status);
    status_->setVisible(!preview.status.isEmpty());
    if (std::exchange(refusal_, preview.refusal) != refusal_ && refusal_)
        showErrorIn(*refused_, workspace_.document.project(), *refusal_);
    refused_->setVisible(refusal_.has_value());
    const QString obstacle = workspace_.isReadOnly() ? tr("Read-only mode is on") : preview.obstacle;
    obstacle_->setText(obstacle);
    obstacle_->setVisible(!obstacle.isEmpty());

    const OperationForecast forecast = preview.forecast.value_or(OperationForecast());
    const bool isShown = preview.forecast && !refusal_;
    showForecast(forecast, preview);
    impact_->setVisible(isShown && !impact_->isEmpty());
    peril_ = isShown ? forecast.peril : Peril();
    prompt_->setVisible(!peril_.isNone());
    name_->setVisible(!peril_.isNone());
    if (!peril_.isNone()) {
        prompt_->setText(tr("Type %1 to confirm:").arg(peril_.name));
        name_->setAccessibleName(prompt_->text());
        QStringList losses;
        for (const Loss &loss : peril_.losses)
            losses << loss.what;
        if (std::exchange(agreeing_, losses) != losses) // the name confirms only the losses that were shown
            name_->clear();
    }
    isReady_ = isShown && obstacle.isEmpty();
    action_->setProperty("tone",
                         isShown && losesCommits(forecast) ? QStringLiteral("destructive") : QStringLiteral("primary"));
    action_->setDefault(isReady_ && forecast.danger == 0 && peril_.isNone() && forecast.downtime.isEmpty()
                        && forecast.warnings.isEmpty());
    updateAction();
    action_->update();
}

void OperationFrame::showForecast(const OperationForecast &forecast, const OperationPreview &preview)
{
    const Project &project = workspace_.document.project();
    impact_->setForecast(forecast, preview.facts);
    setAccessibleDescription(forecast.title);
    if (std::exchange(warned_, forecast.warnings) != warned_) {
        std::vector<TextRows::Row> rows;
        for (const QString &warning : std::as_const(warned_))
            rows.push_back({new StateIcon(State::Warning), sentence(project, warning)});
        warnings_->setRows(rows);
    }
    warnings_->setVisible(!warned_.isEmpty());
    QStringList steps;
    for (const QString &step : refusal_ ? QStringList() : forecast.effects + preview.steps) {
        if (!forecast.warnings.contains(step) && step != forecast.downtime)
            steps << sentence(project, step);
    }
    steps_->setEffects(steps);
    fold_->setVisible(!steps.isEmpty());
}

Result<Consent> OperationFrame::consent() const
{
    return Consent::typed(peril_, name_->text());
}

void OperationFrame::updateAction()
{
    action_->setEnabled(isReady_ && consent().has_value());
}

void OperationFrame::showEvent(QShowEvent *event)
{
    QList<QWidget *> widgets; // a subclass has added its inputs after the buttons
    appendFocusable(layout(), widgets);
    std::stable_partition(widgets.begin(), widgets.end(),
                          [questions = findChild<QuestionStack *>()](const QWidget *widget) {
                              return widget == questions || questions->isAncestorOf(widget);
                          });
    for (qsizetype i = 1; i < widgets.size(); ++i)
        setTabOrder(widgets[i - 1], widgets[i]);
    // Near the top of its window, so that it can grow downward without moving.
    if (!testAttribute(Qt::WA_Moved)) {
        const QRect whole = screen()->availableGeometry();
        const QRect around = parentWidget() != nullptr ? parentWidget()->window()->geometry() : whole;
        move(std::max(whole.left(), around.center().x() - width() / 2), std::max(around.top(), whole.top()));
    }
    growToFit();
    QDialog::showEvent(event);
}

bool OperationFrame::eventFilter(QObject *watched, QEvent *event)
{
    const bool isContent = watched == scroll_->widget() || qobject_cast<QuestionStack *>(watched) != nullptr;
    if (isContent && event->type() == QEvent::LayoutRequest && isVisible())
        growToFit();
    return QDialog::eventFilter(watched, event);
}

/// It never shrinks or moves, so that the buttons do not move away from the pointer with every poll.
void OperationFrame::growToFit()
{
    scroll_->updateGeometry();
    layout()->activate();
    resize(std::max(width(), layout()->totalMinimumSize().width()), height());
    layout()->setGeometry(rect()); // the content's height depends on its width
    const int around =
        layout()->hasHeightForWidth() ? layout()->totalHeightForWidth(width()) : layout()->totalSizeHint().height();
    const int highest = std::min(screenRoom(*this).height(), screen()->availableGeometry().bottom() - geometry().top());
    resize(width(), std::max(height(), std::min(around + scroll_->sizeHint().height(), highest)));
}

} // namespace howdah::ui
