#include "ui/pages/apply_dialog.h"

#include "core/cluster/operation/downtime.h"
#include "core/record/change_text.h"
#include "ui/document/secrets/vault_card.h"
#include "ui/document/tasks.h"
#include "ui/wizard/review/deploy_gate.h"

#include <QCheckBox>
#include <QFormLayout>
#include <QPushButton>

#include <algorithm>

namespace howdah::ui {

namespace {

bool awaitsAcceptance(const GateItem &item)
{
    return !item.rule.isEmpty() && !item.accepted;
}

/// The first reason why the gate is closed, unless it is a warning that can be accepted in the dialog.
std::optional<Error> refusalOfGate(const DeployGate &gate)
{
    const auto cause = std::ranges::find_if(gate.items, [](const GateItem &item) {
        return item.state == State::Problem || item.state == State::NeedsYou || item.state == State::Unknown;
    });
    if (gate.open || cause == gate.items.end())
        return std::nullopt;
    return Error{ErrorKind::Blocked, cause->text, cause->detail, {}};
}

} // namespace

ApplyDialog::ApplyDialog(Workspace &workspace, QWidget *parent, bool isReviewed)
    : WorkflowDialog(workspace, {isReviewed ? tr("Deploy") : tr("Apply changes"), QStringLiteral("deploy.md"), {}},
                     Source::Hosts, parent),
      isReviewed_(isReviewed),
      restart_(new QCheckBox),
      accept_(new QPushButton(tr("Accept the &warnings")))
{
    restart_->setObjectName(QStringLiteral("restart"));
    restart_->setChecked(true);
    accept_->setObjectName(QStringLiteral("acceptWarnings"));
    accept_->setAutoDefault(false);
    accept_->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    inputs()->addRow(new VaultCard(workspace.vault, workspace.document.project().cluster));
    addConfirmation(restart_);
    addConfirmation(accept_);
    if (!isReviewed) {
        connect(addButton(tr("Open Re&view")), &QPushButton::clicked, this, [this] {
            WorkflowDialog::reject(); // keeps the edit
            Q_EMIT reviewRequested();
        });
    }
    connect(restart_, &QCheckBox::toggled, this, &ApplyDialog::refresh);
    connect(accept_, &QPushButton::clicked, this, [&workspace] {
        for (const GateItem &item : deployGate(workspace, QDateTime::currentDateTimeUtc()).items) {
            if (awaitsAcceptance(item))
                workspace.document.acceptWarning(item.rule, true);
        }
    });
    connect(&workspace.document, &ProjectDocument::changed, this, &ApplyDialog::refresh);
    const auto replanIfDue = [this] { isDue_ ? replan() : refresh(); };
    connect(&workspace.vault, &SecretVault::statusChanged, this, replanIfDue, Qt::QueuedConnection);
    connect(&workspace.comparison, &Comparison::runningChanged, this, replanIfDue, Qt::QueuedConnection);
    connect(&workspace.comparison, &Comparison::runningChanged, this, &ApplyDialog::showComparison);
    connect(&workspace.comparison, &Comparison::changed, this, &ApplyDialog::showComparison);
    const auto replanIfStale = [this, &workspace] {
        if (isVisible() && shown_ && workspace.hasChangedHostsSince(shown_->when))
            replan();
    };
    connect(&workspace.operations, &Operations::ended, this, replanIfStale, Qt::QueuedConnection);
    connect(&workspace.deployment, &Deployment::finished, this, replanIfStale, Qt::QueuedConnection);
    showComparison();
}

void ApplyDialog::replan()
{
    Workspace &shared = workspace();
    isDue_ = shared.comparison.isRunning() || shared.vault.status() != SecretVault::Status::Open;
    if (!isDue_ && !shared.document.hasProblems() && shared.missingSecrets().isEmpty()) {
        shared.comparison.clear();
        shared.compare();
    }
    refresh();
}

void ApplyDialog::reject()
{
    const bool isCancelled = !property(leftForTaskProperty).toBool();
    if (isCancelled && revert_)
        workspace().comparison.setRevertedDigest({});
    if (isCancelled && undoEdit_)
        std::exchange(undoEdit_, {})();
    WorkflowDialog::reject();
}

void ApplyDialog::undoOnCancel(int undoIndex)
{
    undoEdit_ = [&shared = workspace(), undoIndex, edited = workspace().document.project()] {
        // A run that ended meanwhile may have recorded its result in the project, and that must stay.
        if (!shared.hasChangedDesignSince(edited))
            shared.document.undoStack()->setIndex(undoIndex);
    };
}

void ApplyDialog::propose(const Revert &revert)
{
    ProjectDocument &document = workspace().document;
    const int undoIndex = document.undoStack()->index();
    const QString title = revert.title();
    revert_ = revert;
    document.edit(title, {}, [&](Project &project) { project = revert.project; });
    undoOnCancel(undoIndex);
    workspace().comparison.setRevertedDigest(revert.revertedDigest);
    setExplanation((QStringList{title + u':'} + changeLines(revert.changes)).join(u'\n'));
    showComparison();
}

void ApplyDialog::showComparison()
{
    shown_ = workspace().comparison.isRunning() ? nullptr : workspace().comparison.latest();
    if (shown_ && (!shown_->isComplete() || workspace().hasChangedDesignSince(shown_->project)))
        shown_.reset();
    summary_ = shown_ ? summarizePlan(shown_->project, shown_->facts, shown_->plan) : PlanSummary();
    setPlan(shown_ ? std::optional(*shown_) : std::nullopt);
}

bool ApplyDialog::restarts() const
{
    return restart_->isChecked() && !summary_.awaitRestart.isEmpty();
}

void ApplyDialog::describe(OperationPreview &preview)
{
    const DeployGate gate = deployGate(workspace(), QDateTime::currentDateTimeUtc());
    const bool isWaiting =
        workspace().comparison.isRunning() || workspace().vault.status() == SecretVault::Status::Busy;
    if (gate.open && gate.nothingToDo && shown_) {
        preview.forecast = shown_->forecast;
        preview.status = tr("The hosts need no change. Apply verifies the cluster and records the project on them.");
    } else if (isWaiting) {
        preview.status = tr("Comparing the project with the hosts…");
    } else if (!preview.refusal && !preview.forecast) {
        preview.refusal = refusalOfGate(gate);
    }
    if (!isReviewed_ && !summary_.disks.empty() && !preview.refusal)
        preview.refusal = Error{ErrorKind::Blocked,
                                tr("The project has other changes, which format disks"),
                                tr("Click “Open Review” to see the disks and to deploy."),
                                {}};
    if (!gate.open && !preview.refusal && !isWaiting)
        preview.obstacle = gate.reason;
    if (preview.forecast)
        describePlan(preview, gate);
    accept_->setVisible(preview.forecast && std::ranges::any_of(gate.items, awaitsAcceptance));
    restart_->setVisible(preview.forecast && !summary_.awaitRestart.isEmpty());
    restart_->setText(tr("&Restart the members afterward, one at a time"));
    if (!isReviewed_)
        actionButton()->setText(restarts() ? tr("&Apply and restart") : tr("&Apply"));
    else if (gate.losses > 0)
        actionButton()->setText(tr("Deploy and accept the loss"));
    else
        actionButton()->setText(restarts() ? tr("Deploy and &restart") : tr("Deplo&y now"));
}

void ApplyDialog::describePlan(OperationPreview &preview, const DeployGate &gate) const
{
    if (!preview.forecast || !shown_)
        return;
    OperationForecast &forecast = *preview.forecast;
    forecast.danger = isReviewed_ ? forecast.danger : std::max(1, forecast.danger);
    forecast.peril = {shown_->project.cluster, shown_->plan.losses()};
    QStringList downtime = summary_.interrupts ? summary_.downtime : QStringList();
    if (restarts())
        downtime << writesStopDuringRestart(clusterStatus(shown_->project, shown_->facts));
    forecast.downtime = downtime.join(QStringLiteral("; "));
    for (const Reduction &reduction : summary_.reductions)
        forecast.warnings << reduction.text;
    for (const howdah::Step &step : shown_->plan.steps)
        preview.steps << step.host + QStringLiteral(": ") + step.title;
    for (const PlanWarning &warning : planNotes(shown_->plan))
        forecast.warnings << warning.text;
    for (const GateItem &item : gate.items) {
        if (awaitsAcceptance(item))
            forecast.warnings << item.text;
    }
    QStringList restarted = summary_.restarts;
    if (restarts())
        restarted << tr("PostgreSQL on every member that requires it, one at a time");
    preview.facts = {{tr("Changes"), summary_.changes.isEmpty() ? summary_.headline : summary_.changes.join(u'\n')},
                     {tr("New access"), newAccessLines(summary_).join(u'\n')},
                     {tr("Restarts"), restarted.join(u'\n')}};
    if (!summary_.disks.empty())
        preview.facts.push_back({tr("Disks to format"), diskLines(summary_.disks).join(u'\n')});
    if (!revert_)
        return;
    preview.facts.push_back({tr("Also deployed"), changeLines(revert_->keptEdits).join(u'\n')});
    preview.facts.push_back({tr("Not undone"), revert_->limitLines().join(u'\n')});
    for (const QString &edit : changeLines(revert_->replacedEdits))
        forecast.warnings << tr("The revert replaces your undeployed edit of %1").arg(edit);
}

Run *ApplyDialog::start(ComparedPlan /*plan*/, const Consent &consent)
{
    Q_EMIT agreed(shown_, consent, restarts());
    return nullptr;
}

} // namespace howdah::ui
