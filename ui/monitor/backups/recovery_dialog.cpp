#include "ui/monitor/backups/recovery_dialog.h"

#include "core/workflow/restore/recovery_workflow.h"
#include "core/workflow/runner.h"
#include "ui/document/questions/question_stack.h"
#include "ui/document/sentence.h"
#include "ui/monitor/backups/found_list.h"
#include "ui/monitor/close_behind.h"
#include "ui/monitor/operations/effect_list.h"
#include "ui/monitor/operations/operation_progress.h"
#include "ui/monitor/operations/plan_dialog.h"
#include "ui/theme/fonts.h"
#include "ui/widgets/forms/type_to_confirm.h"
#include "ui/widgets/inline_question.h"
#include "ui/widgets/scrolled.h"
#include "ui/widgets/text.h"

#include <QHBoxLayout>
#include <QPushButton>
#include <QScrollArea>
#include <QStackedWidget>
#include <QVBoxLayout>

#include <utility>

namespace howdah::ui {

RecoveryDialog::RecoveryDialog(Workspace &workspace, bool readOnly, QWidget *parent)
    : RecoveryDialog(workspace, readOnly, tr("&Recover"), tr("Recover: %1").arg(workspace.monitor.project().cluster),
                     parent)
{}

RecoveryDialog::RecoveryDialog(Workspace &workspace, bool readOnly, const QString &action, const QString &title,
                               QWidget *parent)
    : QDialog(parent),
      workspace_(workspace),
      readOnly_(readOnly),
      run_(workspace),
      stack_(new QStackedWidget),
      page_(new QVBoxLayout),
      column_(new QVBoxLayout),
      summary_(textLabel()),
      foundTitle_(boldLabel(tr("Findings"))),
      refused_(new InlineQuestion(Tone::Warn)),
      found_(new FoundList),
      stepsTitle_(boldLabel(tr("Planned steps"))),
      steps_(new EffectList),
      meaning_(textLabel()),
      confirm_(new TypeToConfirm({}, QString(action).remove(QLatin1Char('&')))),
      progress_(new OperationProgress(run_)),
      commands_(PlanDialog::button([this] { return prepared_; })),
      again_(new QPushButton(tr("Check &again"))),
      stop_(new QPushButton),
      cancel_(new QPushButton(tr("Cancel"))),
      action_(new QPushButton(action))
{
    setProperty("helpTopic", QStringLiteral("recovery.md"));
    setWindowModality(Qt::WindowModal);
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(title);
    resize(760, 560);
    summary_->setFont(nameFont());
    action_->setProperty("changesHosts", true);
    confirm_->setProperty("changesHosts", true);
    again_->setAutoDefault(false);
    stop_->setAutoDefault(false);

    auto *content = new QWidget;
    content->setLayout(column_);
    column_->setContentsMargins(0, 0, 8, 0);
    column_->setSpacing(10);
    column_->addWidget(refused_);
    column_->addWidget(meaning_); // what may be lost is read without scrolling, however many hosts and steps there are
    column_->addWidget(foundTitle_);
    column_->addWidget(found_);
    column_->addWidget(stepsTitle_);
    column_->addWidget(steps_);
    column_->addStretch(1);
    auto *ask = new QWidget;
    ask->setLayout(page_);
    page_->setContentsMargins(0, 0, 0, 0);
    page_->setSpacing(10);
    page_->addWidget(summary_);
    page_->addWidget(scrolled(content), 1);
    page_->addWidget(confirm_);
    stack_->addWidget(ask);
    stack_->addWidget(progress_);

    auto *footer = new QHBoxLayout;
    footer->addWidget(again_);
    footer->addWidget(commands_);
    footer->addStretch(1);
    footer->addWidget(stop_);
    footer->addWidget(cancel_);
    footer->addWidget(action_);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(18, 14, 18, 12);
    layout->setSpacing(12);
    layout->addWidget(new QuestionStack(workspace.interaction));
    layout->addWidget(stack_, 1);
    layout->addLayout(footer);

    connect(again_, &QPushButton::clicked, this, &RecoveryDialog::look);
    stop_->hide();
    connect(stop_, &QPushButton::clicked, this, [this] {
        stop_->setText(tr("Stopping…"));
        stop_->setEnabled(false);
        run_.requestStop();
    });
    connect(cancel_, &QPushButton::clicked, this, &RecoveryDialog::reject);
    connect(action_, &QPushButton::clicked, this, &RecoveryDialog::carryOut);
    connect(confirm_, &TypeToConfirm::confirmed, this, &RecoveryDialog::carryOut);
    connect(&run_, &OperationRun::endChanged, this, [this] {
        cancel_->setText(tr("Close"));
        cancel_->setDefault(true);
        again_->show();
        stop_->hide();
    });
    setPicture(RecoveryPicture{});
}

void RecoveryDialog::addForm(QLayout *form, QWidget *glance, QWidget *banner)
{
    hasForm_ = true;
    summary_->hide();
    column_->insertLayout(0, form);
    column_->insertWidget(1, glance);
    page_->insertWidget(page_->indexOf(confirm_), banner);
}

void RecoveryDialog::look()
{
    if (look_.isRunning() || run_.isRunning())
        return;
    stack_->setCurrentIndex(0);
    setPicture(RecoveryPicture{});
    summary_->setText(tr("Inspecting all hosts without making changes…"));
    again_->setEnabled(false);
    const auto workflow = std::make_shared<RecoveryWorkflow>();
    const ClusterSession::Options access{workspace_.access().connect, workspace_.access().knownHostsFile};
    look_.start(
        [workflow, access, project = workspace_.monitor.project()](const std::stop_token &stop) {
            ClusterSession session(project, access);
            return prepareWorkflow(*workflow, session, {}, stop);
        },
        [this, workflow](const Result<Prepared> &prepared) {
            again_->setEnabled(true);
            if (!prepared) {
                showFailure(prepared.error());
            } else if (prepared->facts.isEmpty() && !prepared->failures.isEmpty()) {
                showFailure(prepared->failures.first());
            } else {
                setPicture(workflow->picture(*prepared));
                setPlan(workflow, *prepared);
            }
        });
}

void RecoveryDialog::setPlan(std::shared_ptr<Workflow> workflow, Prepared prepared)
{
    workflow_ = std::move(workflow);
    prepared_ = std::move(prepared);
    commands_->show();
    commands_->setEnabled(!prepared_.plan.steps.empty());
}

void RecoveryDialog::showFailure(const Error &error)
{
    summary_->setText(tr("Could not inspect any host."));
    refused_->setHeadline(sentence(workspace_.monitor.project(), error.what));
    refused_->setDetail(error.hint);
    refused_->show();
}

void RecoveryDialog::setPicture(const RecoveryPicture &picture)
{
    setPlan({}, {});
    stack_->setCurrentIndex(0);
    const OperationForecast &forecast = picture.forecast;
    const Project &project = workspace_.monitor.project();
    summary_->setText(sentence(project, picture.summary));
    summary_->setVisible(!hasForm_ && (!forecast.refused || forecast.refused->what != picture.summary));
    foundTitle_->setVisible(!picture.found.isEmpty());
    found_->setFound(picture.found);
    QStringList steps;
    for (const RecoveryStep &step : picture.steps)
        steps << tr("%1: %2").arg(step.title, step.reason);
    steps_->setEffects(steps);
    stepsTitle_->setVisible(!steps.isEmpty());
    meaning_->setText(forecast.effects.join(QLatin1Char('\n')));
    meaning_->setVisible(!forecast.effects.isEmpty());
    refused_->setVisible(forecast.refused.has_value());
    if (forecast.refused) {
        refused_->setHeadline(sentence(project, forecast.refused->what));
        refused_->setDetail(sentence(project, forecast.refused->hint));
    }
    const bool can = !steps.isEmpty() && !forecast.refused && !readOnly_;
    const bool loses = !forecast.peril.isNone();
    action_->setVisible(!loses);
    action_->setEnabled(can);
    confirm_->setVisible(loses && can);
    if (loses) {
        QStringList lost;
        for (const Loss &loss : forecast.peril.losses)
            lost << loss.what;
        confirm_->setPrompt(
            tr("You will lose %1. Type %2 to confirm:").arg(lost.join(QStringLiteral("; ")), forecast.peril.name));
        confirm_->setExpected(forecast.peril.name);
    }
    (can && !loses ? action_ : cancel_)->setDefault(true);
    setAccessibleDescription(picture.summary);
}

void RecoveryDialog::carryOut()
{
    const Result<Consent> consent = Consent::typed(prepared_.forecast.peril, confirm_->typed());
    if (!consent || readOnly_ || prepared_.plan.steps.empty() || run_.isRunning())
        return;
    progress_->begin(prepared_.forecast.title, OperationProgress::Logs::Shown);
    commands_->hide();
    action_->hide();
    again_->hide();
    stop_->setText(tr("&Stop"));
    stop_->setEnabled(true);
    stop_->show();
    cancel_->setText(tr("Close"));
    stack_->setCurrentIndex(1);
    run_.recover(workflow_, prepared_, *consent);
}

void RecoveryDialog::reject()
{
    if (look_.isRunning()) {
        look_.requestStop();
        closeBehind(look_, *this);
    } else {
        run_.closeFor(*this);
    }
}

} // namespace howdah::ui
