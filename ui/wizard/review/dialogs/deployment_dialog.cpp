#include "ui/wizard/review/dialogs/deployment_dialog.h"

#include "core/record/local_origin.h"
#include "core/workflow/runner.h"
#include "ui/document/questions/question_stack.h"
#include "ui/document/sentence.h"
#include "ui/widgets/inline_question.h"
#include "ui/widgets/screen_room.h"
#include "ui/widgets/text.h"
#include "ui/wizard/review/dialogs/step_browser.h"

#include <QDialogButtonBox>
#include <QPushButton>
#include <QTabWidget>
#include <QVBoxLayout>

#include <utility>

namespace howdah::ui {

DeploymentDialog::DeploymentDialog(Workspace &workspace, const Texts &texts, QWidget *parent)
    : QDialog(parent),
      workspace_(workspace),
      nothingToDo_(texts.nothingToDo),
      verdict_(new InlineQuestion(Tone::Accent)),
      tabs_(new QTabWidget),
      steps_(new StepBrowser),
      options_(new QVBoxLayout(new QWidget(this))),
      preview_(new QPushButton),
      run_(new QPushButton(texts.run))
{
    setWindowTitle(texts.title);
    resizeWithinScreen(*this, 940, 600);
    tabs_->setDocumentMode(true);
    tabs_->setTabBarAutoHide(true);
    tabs_->addTab(steps_, tr("Steps and commands"));
    options_->setContentsMargins(0, 0, 0, 0);
    auto *buttons = new QDialogButtonBox;
    buttons->addButton(preview_, QDialogButtonBox::ResetRole);
    buttons->addButton(run_, QDialogButtonBox::ActionRole);
    QPushButton *cancel = buttons->addButton(tr("Cancel"), QDialogButtonBox::RejectRole);
    run_->setProperty("changesHosts", true);
    for (QPushButton *button : {preview_, run_, cancel})
        button->setAutoDefault(false); // Enter in a field must neither start the run nor discard the input
    auto *layout = new QVBoxLayout(this);
    layout->setSpacing(10);
    layout->addWidget(new QuestionStack(workspace.interaction));
    layout->addWidget(textLabel(texts.explanation));
    layout->addWidget(verdict_);
    layout->addWidget(tabs_, 1);
    layout->addWidget(options_->parentWidget());
    layout->addWidget(buttons);
    cancel->setFocus();

    connect(buttons, &QDialogButtonBox::rejected, this, &DeploymentDialog::reject);
    connect(preview_, &QPushButton::clicked, this, [this] { preview(makeWorkflow()); });
    connect(run_, &QPushButton::clicked, this, &DeploymentDialog::agree);
    connect(&workspace.vault, &SecretVault::statusChanged, this, &DeploymentDialog::refresh);
}

std::function<Result<PlanInputs>()> DeploymentDialog::inputs() const
{
    return [secrets = workspace_.vault.secrets()] { return PlanInputs{secrets, {}, {}}; };
}

std::function<Result<PlanInputs>()> DeploymentDialog::storedInputs() const
{
    return [store = workspace_.vault.store(), project = workspace_.document.project(),
            file = workspace_.document.path()]() -> Result<PlanInputs> {
        Result<Secrets> stored = store->load(project.id);
        if (!stored)
            return fail(stored.error());
        Result<PlanInputs> read = readPlanInputs(project, std::move(*stored));
        if (read)
            read->origin = originOf(project.id, file);
        return read;
    };
}

void DeploymentDialog::preview(const std::shared_ptr<Workflow> &workflow)
{
    if (work_.isRunning() || obstacle())
        return;
    const auto notify = [this](const QString & /*host*/, const QString &text) {
        handOver(this, [this, text] {
            notice_ = text;
            showVerdict();
        });
    };
    const ClusterSession::Options access{workspace_.access().connect, workspace_.access().knownHostsFile, notify};
    work_.start(
        [workflow, access, project = workspace_.document.project(), read = inputs()](const std::stop_token &stop) {
            ClusterSession session(project, access);
            Result<Prepared> prepared = prepareWorkflow(*workflow, session, {.inputs = read}, stop);
            if (prepared)
                return ComparedPlan{std::move(*prepared), workflow, session.transports()};
            ComparedPlan failed;
            failed.error = prepared.error();
            return failed;
        },
        [this](ComparedPlan plan) { setPlan(std::move(plan)); });
    notice_.clear();
    setPlan(std::nullopt);
}

void DeploymentDialog::setPlan(std::optional<ComparedPlan> plan)
{
    shown_ = std::move(plan);
    steps_->setPlan(workspace_.document.project(), shown_ ? shown_->plan : Plan());
    refresh();
    Q_EMIT planChanged();
}

void DeploymentDialog::reject()
{
    work_.requestStop();
    QDialog::reject();
}

bool DeploymentDialog::canRun() const
{
    return shown_ && shown_->isComplete() && shown_->plan.blocked.empty() && !shown_->plan.steps.empty() && !obstacle()
           && hasValidInput();
}

void DeploymentDialog::refresh()
{
    showVerdict();
    const bool isIdle = !work_.isRunning();
    tabs_->setEnabled(isIdle);
    options_->parentWidget()->setEnabled(isIdle);
    preview_->setText(shown_ ? tr("&Preview again") : tr("&Preview"));
    preview_->setEnabled(isIdle && !obstacle() && hasValidInput());
    run_->setEnabled(canRun());
}

void DeploymentDialog::showVerdict()
{
    const Project &project = workspace_.document.project();
    const auto say = [this](Tone tone, const QString &headline, const QString &detail, const QString &evidence = {}) {
        verdict_->setTone(tone);
        verdict_->setHeadline(headline);
        verdict_->setDetail(detail);
        verdict_->setEvidence(evidence);
    };
    const auto refuse = [&](const Error &why) {
        say(Tone::Problem, sentence(project, why.what), sentence(project, why.hint), why.evidence);
    };
    if (const std::optional<Error> why = obstacle()) {
        refuse(*why);
    } else if (work_.isRunning()) {
        say(Tone::Accent, tr("Querying the hosts…"),
            notice_.isEmpty() ? tr("The preview does not change the cluster.") : sentence(project, notice_));
    } else if (!shown_) {
        say(Tone::Accent, tr("Press Preview to see the plan"), tr("The preview does not change the cluster."));
    } else if (shown_->error || !shown_->plan.blocked.empty()) {
        refuse(shown_->error ? *shown_->error : shown_->plan.blocked.front());
    } else if (shown_->plan.isEmpty()) {
        say(Tone::Ok, nothingToDo_, {});
    } else {
        const Summary said = summary(*shown_);
        QStringList lines{said.detail};
        if (shown_->workflow)
            lines += shown_->workflow->reductions(*shown_);
        QStringList restarts;
        for (const howdah::Step &step : shown_->plan.steps) {
            restarts << step.restarts();
            for (const Note &note : step.notes())
                lines << sentence(project, note.what);
        }
        restarts.removeDuplicates();
        if (!restarts.isEmpty())
            lines << tr("Restarts: %1").arg(restarts.join(QStringLiteral(", ")));
        lines.removeAll(QString());
        lines.removeDuplicates();
        say(Tone::Accent, said.headline, lines.join(QLatin1Char('\n')));
    }
}

void DeploymentDialog::agree()
{
    if (!canRun()) { // a time that was typed can have passed since
        refresh();
        return;
    }
    const auto plan = std::make_shared<ComparedPlan>(*std::exchange(shown_, std::nullopt));
    complete(*plan);
    accept();
    Q_EMIT agreed(plan);
}

} // namespace howdah::ui
