#include "ui/monitor/operations/operation_dialog.h"

#include "core/workflow/alerting/planned_silence.h"
#include "core/workflow/operation/client_effects.h"
#include "core/workflow/operation/operation_workflow.h"
#include "core/workflow/runner.h"
#include "ui/document/questions/question_stack.h"
#include "ui/monitor/operations/effect_list.h"
#include "ui/monitor/operations/operation_progress.h"
#include "ui/monitor/operations/plan_dialog.h"
#include "ui/theme/fonts.h"
#include "ui/widgets/forms/type_to_confirm.h"
#include "ui/widgets/inline_question.h"
#include "ui/widgets/screen_room.h"
#include "ui/widgets/scrolled.h"
#include "ui/widgets/text.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QLayout>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QStackedWidget>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace howdah::ui {

namespace {

constexpr int sideMargin = 18;

} // namespace

OperationDialog::OperationDialog(Workspace &workspace, Operation operation, const QString &actionText, QWidget *parent)
    : QDialog(parent),
      workspace_(workspace),
      operation_(std::move(operation)),
      run_(workspace),
      stack_(new QStackedWidget),
      top_(new QVBoxLayout),
      inside_(new QVBoxLayout),
      headline_(textLabel()),
      line_(textLabel()),
      above_(new QVBoxLayout),
      effects_(new EffectList),
      beside_(new QVBoxLayout),
      below_(new QVBoxLayout),
      refused_(new InlineQuestion(Tone::Warn)),
      losses_(textLabel()),
      confirm_(new TypeToConfirm({}, actionText)),
      progress_(new OperationProgress(run_)),
      note_(mutedLabel()),
      show_(PlanDialog::button([this] { return preview(); })),
      cancel_(new QPushButton(tr("Cancel"))),
      action_(new QPushButton(actionText))
{
    setProperty("helpTopic", QStringLiteral("maintenance.md"));
    setWindowModality(Qt::WindowModal);
    setAttribute(Qt::WA_DeleteOnClose);
    setMinimumWidth(560);
    headline_->setFont(nameFont());
    line_->setForegroundRole(QPalette::PlaceholderText);
    line_->hide();
    refused_->hide();
    losses_->hide();
    confirm_->hide();
    confirm_->setProperty("changesHosts", true);
    note_->setWordWrap(true);
    note_->hide();
    action_->setProperty("changesHosts", true);

    auto *content = new QWidget;
    auto *column = new QVBoxLayout(content);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(10);
    column->addLayout(above_);
    auto *middle = new QHBoxLayout;
    middle->setSpacing(20);
    auto *left = new QVBoxLayout;
    left->setSpacing(8);
    QLabel *happens = boldLabel(tr("What will happen"));
    happens->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    left->addWidget(happens);
    left->addWidget(effects_);
    left->addStretch(1);
    middle->addLayout(left, 3);
    beside_->setSpacing(8);
    middle->addLayout(beside_);
    middle_ = middle;
    column->addLayout(middle);
    column->addWidget(refused_);
    column->addLayout(below_);
    column->addWidget(losses_);
    column->addStretch(1);
    scroll_ = scrolled(content);
    scroll_->setFocusPolicy(Qt::NoFocus);
    scroll_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored); // growToFit() says what it needs
    content->installEventFilter(this);
    auto *ask = new QWidget;
    auto *page = new QVBoxLayout(ask);
    page->setContentsMargins(0, 0, 0, 0);
    page->setSpacing(10);
    page->addWidget(scroll_, 1);
    page->addWidget(confirm_);
    stack_->addWidget(ask);
    stack_->addWidget(progress_);

    inside_->setContentsMargins(sideMargin, 14, sideMargin, 14);
    inside_->setSpacing(10);
    for (QLabel *label : {headline_, line_})
        label->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
    inside_->addWidget(headline_);
    inside_->addWidget(line_);
    inside_->addWidget(new QuestionStack(workspace.interaction));
    inside_->addWidget(stack_, 1);
    inside_->addWidget(note_);
    auto *footer = new QHBoxLayout;
    footer->setContentsMargins(sideMargin, 8, sideMargin, 12);
    footer->setSpacing(8);
    footer->addWidget(show_);
    footer->addStretch(1);
    footer->addWidget(cancel_);
    footer->addWidget(action_);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addLayout(top_);
    layout->addLayout(inside_, 1);
    layout->addLayout(footer);

    connect(cancel_, &QPushButton::clicked, this, &QDialog::reject);
    connect(action_, &QPushButton::clicked, this, &OperationDialog::carryOut);
    connect(confirm_, &TypeToConfirm::confirmed, this, &OperationDialog::carryOut);
    connect(&workspace.monitor, &ClusterMonitor::changed, this, [this] {
        if (stack_->currentIndex() == 0 && isVisible()) {
            follow();
            refresh();
        }
    });
    connect(&run_, &OperationRun::endChanged, this, [this] {
        cancel_->setText(tr("Close"));
        cancel_->setDefault(true);
        cancel_->setFocus();
        setNote({});
    });
}

void OperationDialog::showEvent(QShowEvent *event)
{
    middle_->setStretchFactor(beside_, beside_->isEmpty() ? 0 : 2);
    middle_->setSpacing(beside_->isEmpty() ? 0 : 20);
    follow();
    refresh();
    growToFit();
    if (cancel_->isDefault())
        cancel_->setFocus();
    QDialog::showEvent(event);
}

bool OperationDialog::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == scroll_->widget() && event->type() == QEvent::LayoutRequest && scroll_->isVisible())
        growToFit();
    return QDialog::eventFilter(watched, event);
}

void OperationDialog::growToFit()
{
    const QWidget *content = scroll_->widget();
    const int bar = scroll_->verticalScrollBar()->sizeHint().width();
    scroll_->setMinimumWidth(content->minimumSizeHint().width() + bar);
    layout()->activate();
    // A dialog with a least width of its own does not follow its layout's, and texts that wrap are as high as the width makes them.
    const int wide = std::max(width(), layout()->totalMinimumSize().width());
    const auto wholeWith = [&](int forecastHeight) {
        scroll_->setMinimumHeight(forecastHeight);
        scroll_->parentWidget()->layout()->activate();
        stack_->updateGeometry();
        inside_->invalidate(); // activated, the dialog's layout would give it this height at once
        return layout()->totalHeightForWidth(wide);
    };
    // With room for the bar: one that is there for a moment would wrap a line, and stay because of that line.
    const int wanted = content->heightForWidth(wide - 2 * sideMargin - bar);
    const int beyondScreen = std::max(0, wholeWith(wanted) - screenRoom(*this).height());
    resize(wide, std::max(height(), wholeWith(std::max(0, wanted - beyondScreen))));
}

void OperationDialog::setOperation(const Operation &operation, const QString &actionText)
{
    operation_ = operation;
    action_->setText(actionText);
    confirm_->setButton(actionText);
    refresh();
    if (isVisible())
        growToFit();
}

void OperationDialog::setHeadline(const QString &headline, const QString &line)
{
    ownHeadline_ = true;
    headline_->setText(headline);
    headline_->setVisible(!headline.isEmpty());
    line_->setText(line);
    line_->setVisible(!line.isEmpty());
}

void OperationDialog::setConfirmPrompt(const QString &prompt)
{
    ownPrompt_ = true;
    confirm_->setPrompt(prompt);
}

void OperationDialog::showPeril(const Peril &peril, const QString &why)
{
    const bool loses = !peril.isNone();
    action_->setVisible(!loses);
    confirm_->setVisible(loses);
    QStringList lines;
    for (const Loss &loss : peril.losses) {
        if (!loss.facts.isEmpty())
            lines << tr("Data loss: %1").arg(loss.what) << loss.facts;
    }
    losses_->setText(lines.join(QLatin1Char('\n')));
    losses_->setVisible(!lines.isEmpty());
    if (!loses)
        return;
    if (!ownPrompt_)
        confirm_->setPrompt(tr("Type %1 to confirm:").arg(peril.name));
    if (std::exchange(expected_, peril.name) != peril.name)
        confirm_->setExpected(peril.name);
    confirm_->setObstacle(why);
}

void OperationDialog::setNote(const QString &note)
{
    note_->setText(note);
    note_->setVisible(!note.isEmpty());
}

void OperationDialog::refresh()
{
    const ClusterMonitor &monitor = workspace_.monitor;
    const OperationForecast seen = forecastForClients(operation_, monitor.project(), monitor.status(), monitor.facts());
    if (!ownHeadline_)
        headline_->setText(seen.title);
    effects_->setEffects(seen.refused
                             ? seen.effects
                             : seen.effects
                                   + silenceEffects(silenceOf(operation_, monitor.project(), monitor.status().leader)));
    setAccessibleDescription(seen.effects.mid(0, 2).join(QLatin1Char(' ')));
    const QString own = obstacle(); // closer to what the person does than the forecast is
    const QString why = !own.isEmpty() ? own : seen.refused ? seen.refused->what : QString();
    refused_->setHeadline(why);
    refused_->setDetail(own.isEmpty() && seen.refused ? seen.refused->hint : QString());
    // What a person has yet to do is said beside the field in which the name is typed.
    refused_->setVisible(!why.isEmpty() && (seen.peril.isNone() || seen.refused));
    action_->setEnabled(why.isEmpty());
    showPeril(seen.peril, why);
    const bool dangerous = seen.danger >= 2;
    action_->setProperty("tone", dangerous ? QStringLiteral("danger") : QString());
    // Enter, pressed by habit, interrupts nobody.
    const bool interrupts = seen.danger >= 1;
    action_->setAutoDefault(!interrupts);
    (interrupts ? cancel_ : action_)->setDefault(true);
    show_->setEnabled(why.isEmpty() || (!seen.peril.isNone() && !seen.refused));
}

Prepared OperationDialog::preview() const
{
    const OperationWorkflow workflow(decided(operation_, workspace_.monitor.status()));
    return planWorkflow(workflow, monitorSnapshot(workspace_));
}

void OperationDialog::carryOut()
{
    const OperationForecast seen = forecast(operation_, workspace_.monitor.project(), workspace_.monitor.status());
    const Result<Consent> consent = Consent::typed(seen.peril, confirm_->typed());
    if (seen.refused || !consent || !obstacle().isEmpty() || run_.isRunning()) {
        refresh();
        return;
    }
    using Logs = OperationProgress::Logs;
    progress_->begin(seen.title, std::holds_alternative<RollingRestart>(operation_) ? Logs::Shown : Logs::Folded);
    // These describe the cluster before the operation.
    for (int i = 0; i < top_->count(); ++i)
        top_->itemAt(i)->widget()->hide();
    headline_->hide();
    line_->hide();
    action_->hide();
    show_->hide();
    cancel_->setText(tr("Close"));
    setNote(tr("The operation continues if you close this dialog. The result appears under Events."));
    scroll_->setMinimumHeight(0); // a hidden page of the stack would still claim its height
    stack_->setCurrentIndex(1);
    run_.start(operation_, *consent);
}

void OperationDialog::offerFollowUp(const QString &text)
{
    action_->disconnect(this);
    action_->setText(text);
    action_->show();
    connect(action_, &QPushButton::clicked, this, [this] {
        Q_EMIT followUpRequested();
        reject();
    });
}

void OperationDialog::reject()
{
    run_.closeFor(*this);
}

} // namespace howdah::ui
