#include "ui/monitor/upgrade/upgrade_dialog.h"

#include "core/platform/platform.h"
#include "core/project/parameter_table.h"
#include "core/workflow/restore/copies/kept_copy.h"
#include "core/workflow/upgrade/upgrade_check_workflow.h"
#include "ui/document/tasks.h"
#include "ui/widgets/text.h"

#include <QButtonGroup>
#include <QComboBox>
#include <QFormLayout>
#include <QPushButton>
#include <QRadioButton>

#include <algorithm>
#include <array>

namespace howdah::ui {

namespace {

bool keepsDataOfUpgrade(const ClusterFacts &facts)
{
    return std::ranges::any_of(facts, [](const HostFacts &host) {
        return std::ranges::any_of(host.oldCopies, [](const QString &path) {
            return keptCopyAt({}, path).value_or(KeptCopy()).kind == KeptCopy::Kind::BeforeUpgrade;
        });
    });
}

/// Of the window's last check or rehearsal, unless an upgrade has followed it.
std::optional<UpgradeReport> lastReportIn(const Operations &operations)
{
    std::optional<UpgradeReport> report;
    for (const std::unique_ptr<Run> &run : operations.runs()) {
        const Workflow *workflow = run->isRunning() ? nullptr : run->compared()->workflow.get();
        if (const auto *check = dynamic_cast<const UpgradeCheckWorkflow *>(workflow))
            report = check->report();
        else if (const auto *rehearsal = dynamic_cast<const UpgradeRehearsalWorkflow *>(workflow))
            report = rehearsal->report();
        else if (dynamic_cast<const UpgradeWorkflow *>(workflow) != nullptr)
            report.reset();
    }
    return report;
}

} // namespace

UpgradeDialog::UpgradeDialog(Workspace &workspace, QWidget *parent)
    : WorkflowDialog(workspace, {tr("Major upgrade"), QStringLiteral("upgrade.md"), {}}, Source::Hosts, parent),
      hasKeptData_(keepsDataOfUpgrade(workspace.monitor.facts())),
      version_(new QComboBox),
      stages_(new QButtonGroup(this))
{
    version_->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    inputs()->addRow(tr("&Upgrade to:"), version_);
    addStage(Stage::Check, tr("1. Chec&k"),
             tr("Installs the new version next to the running one, and looks for blockers."));
    addStage(Stage::Rehearsal, tr("2. &Rehearsal (recommended)"),
             tr("Upgrades a restored copy, and predicts the downtime."));
    addStage(Stage::Upgrade, tr("3. U&pgrade"),
             tr("Stops the cluster, runs pg_upgrade, and keeps the old data for a rollback."));
    addStage(Stage::Continue, tr("C&ontinue"), tr("Completes or reverts the run that was interrupted."));
    addStage(Stage::Rollback, tr("Rollb&ack"), tr("Returns to the data from before the last upgrade."));
    const std::optional<UpgradeReport> report = lastReportIn(workspace.operations);
    chosen_ = report ? report->to : 0;
    fillVersions(monitorSnapshot(workspace));
    setReport(report);

    connect(stages_, &QButtonGroup::idToggled, this, [this](int, bool isChecked) {
        if (isChecked)
            planStage();
    });
    connect(version_, &QComboBox::activated, this, [this] {
        chosen_ = target();
        setReport({});
        replan();
    });
}

void UpgradeDialog::addStage(Stage stage, const QString &title, const QString &explanation)
{
    auto *button = new QRadioButton(title);
    button->setAccessibleDescription(explanation);
    stages_->addButton(button, static_cast<int>(stage));
    QLabel *label = mutedLabel(explanation);
    label->setWordWrap(true);
    inputs()->addRow(button, label);
}

/// A distribution offers only its own version; other sources are assumed to have the newest.
void UpgradeDialog::fillVersions(const Snapshot &snapshot)
{
    const int running = std::max(dataVersion(snapshot), oldestPostgres);
    version_->clear();
    for (int version = running + 1; version <= std::max(newestKnownPostgres(), running + 1); ++version)
        version_->addItem(QStringLiteral("PostgreSQL %1").arg(version), version);
    const OsFacts os = snapshot.facts.value(memberNames(snapshot.project).value(0)).os;
    const Platform own = platformFor(withPostgresVersion(snapshot.project, 0), os).value_or(Platform());
    const int preferred = chosen_ == 0 && own.source != PackageSource::Pgdg ? own.postgresVersion : chosen_;
    version_->setCurrentIndex(version_->findData(preferred) < 0 ? version_->count() - 1
                                                                : version_->findData(preferred));
}

int UpgradeDialog::target() const
{
    return version_->currentData().toInt();
}

UpgradeDialog::Stage UpgradeDialog::stage() const
{
    return static_cast<Stage>(stages_->checkedId());
}

void UpgradeDialog::setStage(Stage stage)
{
    const QSignalBlocker quiet(stages_);
    stages_->button(static_cast<int>(stage))->setChecked(true);
    refresh();
}

void UpgradeDialog::setReport(const std::optional<UpgradeReport> &report)
{
    report_ = report;
    const bool canRehearse = project().backup.type != RepositoryType::None;
    if (!report || !report->blockers().empty())
        setStage(Stage::Check);
    else
        setStage(canRehearse && !report->rehearsed.isValid() ? Stage::Rehearsal : Stage::Upgrade);
}

void UpgradeDialog::replan()
{
    inspected_ = target();
    preview(std::make_shared<UpgradeCheckWorkflow>(inspected_));
}

void UpgradeDialog::planStage()
{
    inspected_ = 0;
    switch (stage()) {
    case Stage::Check: preview(std::make_shared<UpgradeCheckWorkflow>(target())); break;
    case Stage::Rehearsal:
        preview(std::make_shared<UpgradeRehearsalWorkflow>(report_.value_or(UpgradeReport())));
        break;
    case Stage::Upgrade: preview(std::make_shared<UpgradeWorkflow>(UpgradeOrder{target(), report_})); break;
    case Stage::Continue:
        preview(std::make_shared<UpgradeWorkflow>(unfinished_.value_or(UpgradeOrder{target()})));
        break;
    case Stage::Rollback: preview(std::make_shared<UpgradeWorkflow>(UpgradeOrder())); break;
    }
}

void UpgradeDialog::planned(ComparedPlan plan)
{
    const int inspected = std::exchange(inspected_, 0);
    if (inspected == 0 || plan.error) {
        setPlan(std::move(plan));
        return;
    }
    const std::optional<UpgradeState> state = upgradeStateIn(plan.project, plan.facts).value_or(std::nullopt);
    hasKeptData_ =
        state ? !state->isRollback && state->phase >= UpgradeState::Phase::Committed : keepsDataOfUpgrade(plan.facts);
    unfinished_ = state ? std::optional(UpgradeOrder{state->isRollback ? 0 : state->to}) : std::nullopt;
    fillVersions(plan);
    if (report_ && (report_->to != target() || report_->from != dataVersion(plan)))
        setReport({});
    if (state && (stage() != Stage::Rollback || !hasKeptData_))
        setStage(Stage::Continue);
    else if (!state && stage() == Stage::Continue)
        setReport(report_);
    if (stage() == Stage::Check && inspected == target())
        setPlan(std::move(plan));
    else
        planStage();
}

void UpgradeDialog::showStages()
{
    const bool isChecked = report_ && report_->blockers().empty();
    const bool isContinued = unfinished_ || stage() == Stage::Continue;
    const auto button = [this](Stage one) { return stages_->button(static_cast<int>(one)); };
    inputs()->setRowVisible(version_, !isContinued);
    for (const Stage one : {Stage::Check, Stage::Rehearsal, Stage::Upgrade}) {
        inputs()->setRowVisible(button(one), !isContinued);
        button(one)->setEnabled(one == Stage::Check || isChecked);
    }
    inputs()->setRowVisible(button(Stage::Continue), isContinued);
    inputs()->setRowVisible(button(Stage::Rollback), hasKeptData_ || stage() == Stage::Rollback);
    const std::array actions{tr("Install and check"), tr("Rehearse"), tr("Upgrade"), tr("Continue"), tr("Roll back")};
    actionButton()->setText(actions.at(static_cast<std::size_t>(stage())));
}

void UpgradeDialog::describe(OperationPreview &preview)
{
    showStages();
    if (!report_ || stage() > Stage::Upgrade)
        return;
    const std::vector<Error> blockers = report_->blockers();
    preview.facts.push_back(
        {tr("Last check"), blockers.empty() ? tr("No blockers") : tr("Resolve the blockers below, and check again")});
    if (!preview.forecast)
        return;
    QStringList findings;
    for (const Error &blocker : blockers)
        findings << tr("Blocker: %1").arg(blocker.what) + u'\n' + withTaskNames(blocker.hint);
    for (const Error &warning : report_->warnings())
        findings << warning.what + u'\n' + withTaskNames(warning.hint);
    preview.forecast->warnings = findings + preview.forecast->warnings;
}

std::function<Result<PlanInputs>()> UpgradeDialog::planInputs() const
{
    return [planned = project(), secrets = workspace().vault.secrets()] { return readPlanInputs(planned, secrets); };
}

Run *UpgradeDialog::start(ComparedPlan plan, const Consent &consent)
{
    const auto upgrade = std::dynamic_pointer_cast<UpgradeWorkflow>(plan.workflow);
    Run *run = WorkflowDialog::start(std::move(plan), consent);
    connect(run, &Run::finished, run, [upgrade, &owner = workspace()] {
        if (const int version = upgrade ? upgrade->committedVersion() : 0; version != 0)
            owner.recordInProject(tr("Set the version to PostgreSQL %1").arg(version),
                                  [version](Project &edited) { edited.postgres.version = version; });
    });
    return run;
}

} // namespace howdah::ui
