#include "ui/run/run_result.h"

#include "ui/document/connection_dialog.h"
#include "ui/document/sentence.h"
#include "ui/document/tasks.h"
#include "ui/run/result_card.h"
#include "ui/run/run_text.h"
#include "ui/widgets/save_file.h"

#include <QAccessible>
#include <QPushButton>
#include <QVBoxLayout>

namespace howdah::ui {

namespace {

bool wasStopped(const RunEnd &end)
{
    return (end.run && end.run->outcome == RunOutcome::Cancelled)
           || (end.error && end.error->kind == ErrorKind::Cancelled);
}

/// The steps have run, but the cluster does not show their result.
bool isUnconfirmed(const RunEnd &end, bool isDeployment)
{
    if (isDeployment)
        return end.left || (end.run && end.run->outcome == RunOutcome::Succeeded);
    return end.error && end.error->kind == ErrorKind::NotConverged;
}

QStringList detailsOf(const RunEnd &end)
{
    QStringList details = end.details;
    for (const Snippet &snippet : end.snippets)
        details.removeAll(snippet.line());
    if (!end.runLogError.isEmpty())
        details << RunResult::tr("The run log is incomplete: %1").arg(end.runLogError);
    return details;
}

/// The summary keeps the tasks of the details.
Advice detailAdvice(const RunEnd &end)
{
    Advice details = detailsOf(end).join(u'\n');
    details.tasks = end.summary.tasks;
    return details;
}

} // namespace

RunResult::RunResult(Workspace &workspace, QWidget *parent)
    : QWidget(parent), workspace_(workspace), result_(new ResultCard), failures_(new FailureCard)
{
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(result_);
    layout->addWidget(failures_);
    connect(failures_, &FailureCard::resumeRequested, this, &RunResult::resumeRequested);
    hide();
}

void RunResult::reset()
{
    isAnnounced_ = false;
    isFinal_ = false;
    failures_->setFailures({});
    result_->hide();
    hide();
}

void RunResult::setRun(const Run &run, const RunTimeline &timeline, std::vector<Failure> failures)
{
    showFailures(run, std::move(failures));
    result_->hide();
    if (run.end())
        showEnd(run, *run.end(), timeline);
    setVisible(!result_->isHidden() || !failures_->isHidden());
}

void RunResult::showFailures(const Run &run, std::vector<Failure> failures)
{
    const std::optional<RunEnd> &end = run.end();
    const bool isDeployment = &run == &workspace_.deployment;
    if (end && !isDeployment && !end->isFromLog && (!end->error || isUnconfirmed(*end, false))) {
        failures.clear(); // a wait that has timed out, or an optional step
    } else if (end && end->error && !wasStopped(*end) && !isUnconfirmed(*end, isDeployment)) {
        if (failures.empty())
            failures.emplace_back();
        // The workflow has added the state in which the failure leaves the cluster.
        if (Failure &first = failures.front();
            !isDeployment || first.step.isEmpty() || (end->run && !end->run->waysBack.isEmpty())) {
            first.error = *end->error;
            first.error.what = sentence(run.compared()->project, first.error.what);
            first.error.hint = joinAdvice({first.error.hint, detailAdvice(*end)}, u'\n');
        }
    }
    if (std::exchange(isFinal_, end.has_value()) != end.has_value() || failures.size() != failures_->failures().size())
        failures_->setFailures(failures);
    failures_->setResumeVisible(isDeployment);
    failures_->setCanResume(end && !workspace_.comparison.isRunning());
    if (!failures.empty() && !std::exchange(isAnnounced_, true)) {
        QAccessibleEvent alert(failures_, QAccessible::Alert);
        failures_->setAccessibleName(failures_->announcement());
        QAccessible::updateAccessibility(&alert);
    }
}

void RunResult::showEnd(const Run &run, const RunEnd &end, const RunTimeline &timeline)
{
    const Project &project = run.compared()->project;
    const bool isDeployment = &run == &workspace_.deployment;
    result_->clearButtons();
    if (end.isProven()) {
        showVerified(run, end);
    } else if (end.hasSucceeded() && !end.problems.empty()) {
        show(Tone::Warn, tr("All steps succeeded, but %1 is not healthy").arg(project.cluster),
             joinAdvice({problemLines(end.problems), end.problems.front().next, end.nextStep, detailAdvice(end)},
                        u'\n'));
    } else if (end.hasSucceeded()) {
        show(end.isFromLog ? Tone::Neutral : Tone::Ok, sentence(project, end.summary), detailAdvice(end));
    } else if (wasStopped(end)) {
        showStopped(run, end, timeline);
    } else if (isDeployment && isUnconfirmed(end, true)) {
        showUnverified(project, end);
    } else if (!isDeployment && isUnconfirmed(end, false)) {
        const Error error = end.error.value_or(Error());
        show(Tone::Warn, sentence(project, error.what),
             joinAdvice({error.evidence, error.hint, detailAdvice(end)}, u'\n'));
    }
    result_->addSnippets(end.snippets);
    if (const std::optional<Run::FollowUp> &next = run.followUp()) {
        if (result_->isHidden())
            show(Tone::Neutral, run.title(), {});
        connect(result_->addButton(next->text), &QPushButton::clicked, this, next->open);
    }
}

void RunResult::show(Tone tone, const QString &headline, const Advice &detail)
{
    result_->setResult(tone, headline, withTaskNames(detail), {});
    for (const Task &task : tasksIn(detail))
        offerTask(*result_->addButton(task.title() + u'…'), task);
    result_->show();
}

void RunResult::showStopped(const Run &run, const RunEnd &end, const RunTimeline &timeline)
{
    const Error error = end.error.value_or(Error());
    if (&run != &workspace_.deployment) {
        show(Tone::Warn, sentence(run.compared()->project, error.what),
             joinAdvice({error.hint, detailAdvice(end)}, u'\n'));
        return;
    }
    show(Tone::Warn,
         end.run && end.run->outOfTime ? tr("The time limit was reached. No host was left partially changed")
                                       : tr("You stopped the run"),
         remainingText(timeline));
    offerResume(tr("Resume"));
}

void RunResult::showVerified(const Run &run, const RunEnd &end)
{
    const Project &project = run.compared()->project;
    result_->setResult(Tone::Ok,
                       offersMonitor_ ? tr("%1 is running and verified").arg(project.cluster) : changeText(run),
                       withTaskNames(joinAdvice({end.nextStep, detailAdvice(end)}, u'\n')), proofLines(project, end));
    for (const Task &task : tasksIn(joinAdvice({end.nextStep, detailAdvice(end)})))
        offerTask(*result_->addButton(task.title() + u'…'), task);
    result_->show();
    if (!offersMonitor_) {
        if (&run == &workspace_.deployment && !end.isFromLog)
            offerTask(*result_->addButton(tr("Revert…")), {TaskId::Revert});
        return;
    }
    QPushButton *monitor = result_->addButton(tr("&Open Monitor"));
    offerTask(*monitor, {TaskId::Status});
    monitor->setDefault(true);
    connect(result_->addButton(tr("Connect…")), &QPushButton::clicked, this,
            [this] { (new ConnectionDialog(workspace_, this))->open(); });
    offerReport();
}

void RunResult::showUnverified(const Project &project, const RunEnd &end)
{
    const Error error = end.error.value_or(Error());
    QStringList detail{sentence(project, error.what), sentence(project, error.hint), withTaskNames(end.nextStep)};
    detail.removeAll(QString());
    if (!end.problems.empty()) {
        show(Tone::Problem, sentence(project, error.what),
             joinAdvice({error.evidence, error.hint, end.nextStep}, u'\n'));
        offerResume(tr("Repeat verification"));
        return;
    }
    result_->setResult(Tone::Warn, tr("All steps succeeded, but verification is incomplete"), detail.join(u'\n'),
                       end.left ? proofLines(project, end) : std::vector<ProofLine>());
    offerResume(tr("Repeat verification"));
    offerReport();
    result_->show();
}

void RunResult::offerResume(const QString &text)
{
    QPushButton *resume = result_->addButton(text);
    resume->setDefault(true);
    resume->setProperty("changesHosts", true);
    resume->setToolTip(tr("Compares the hosts again and runs the remaining steps"));
    resume->setEnabled(!workspace_.comparison.isRunning());
    connect(resume, &QPushButton::clicked, this, &RunResult::resumeRequested);
}

void RunResult::offerReport()
{
    QPushButton *button = result_->addButton(tr("Save deployment report…"));
    connect(button, &QPushButton::clicked, this, [this] {
        const Deployment &deployment = workspace_.deployment;
        if (!deployment.end())
            return;
        const Project &project = deployment.compared()->project;
        const QString text = evidenceText(project, *deployment.end(), deployment.summary(), deployment.info().title);
        askWhereToSave(this, tr("Save deployment report"), QStringLiteral("%1-evidence.txt").arg(project.cluster),
                       tr("Text (*.txt)"), [this, text](const QString &path) {
                           const QString problem = writeText(path, text);
                           Q_EMIT told(problem.isEmpty() ? tr("Saved %1").arg(path)
                                                         : tr("Could not write %1: %2").arg(path, problem));
                       });
    });
}

} // namespace howdah::ui
