#include "ui/monitor/upgrade/upgrade_dialog.h"

#include "core/platform/platform.h"
#include "core/project/parameter_table.h"
#include "core/workflow/restore/copies/kept_copy.h"
#include "core/workflow/runner.h"
#include "core/workflow/upgrade/upgrade_check_workflow.h"
#include "ui/document/questions/question_stack.h"
#include "ui/document/sentence.h"
#include "ui/monitor/operations/operation_progress.h"
#include "ui/monitor/operations/plan_dialog.h"
#include "ui/monitor/upgrade/upgrade_review.h"
#include "ui/widgets/forms/type_to_confirm.h"
#include "ui/widgets/inline_question.h"
#include "ui/widgets/screen_room.h"
#include "ui/widgets/scrolled.h"
#include "ui/widgets/text.h"

#include <QComboBox>
#include <QHBoxLayout>
#include <QPushButton>
#include <QScrollArea>
#include <QStackedWidget>
#include <QVBoxLayout>

#include <algorithm>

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

} // namespace

UpgradeDialog::UpgradeDialog(Workspace &workspace, QWidget *parent)
    : QDialog(parent),
      workspace_(workspace),
      run_(workspace),
      stack_(new QStackedWidget),
      choice_(new QWidget),
      version_(new QComboBox),
      status_(mutedLabel(tr("Inspecting all hosts without making changes…"))),
      review_(new UpgradeReview(workspace.monitor.project())),
      losses_(new InlineQuestion(Tone::Problem)),
      confirm_(new TypeToConfirm(tr("Type the cluster name, %1, to confirm:").arg(workspace.monitor.project().cluster),
                                 tr("Upgrade"))),
      progress_(new OperationProgress(run_)),
      commands_(PlanDialog::button([this] { return prepared_; })),
      rollBack_(new QPushButton(tr("Roll b&ack…"))),
      back_(new QPushButton(tr("&Back"))),
      check_(new QPushButton(tr("Chec&k"))),
      rehearse_(new QPushButton(tr("&Rehearse"))),
      continue_(new QPushButton(tr("C&ontinue"))),
      stop_(new QPushButton(tr("S&top")))
{
    setProperty("helpTopic", QStringLiteral("upgrade.md"));
    setWindowModality(Qt::WindowModal);
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Major upgrade: %1").arg(workspace.monitor.project().cluster));
    setMinimumWidth(600);
    resize(QSize(780, 640).boundedTo(screenRoom(*this)));
    losses_->setHeadline(tr("Data loss"));
    progress_->showHosts();
    stack_->addWidget(makeReviewPage());
    stack_->addWidget(progress_);
    auto *close = new QPushButton(tr("Close"));
    auto *footer = new QHBoxLayout;
    footer->addWidget(commands_);
    footer->addWidget(rollBack_);
    footer->addStretch(1);
    for (QPushButton *button : {back_, check_, rehearse_, continue_, stop_, close})
        footer->addWidget(button);
    for (QPushButton *button : {rollBack_, back_, check_, rehearse_, continue_, stop_})
        button->setAutoDefault(false);
    close->setDefault(true);
    for (QWidget *widget : std::initializer_list<QWidget *>{check_, rehearse_, continue_, confirm_})
        widget->setProperty("changesHosts", true);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(18, 14, 18, 12);
    layout->setSpacing(12);
    layout->addWidget(new QuestionStack(workspace.interaction));
    layout->addWidget(stack_, 1);
    layout->addLayout(footer);

    connect(close, &QPushButton::clicked, this, &QDialog::reject);
    connect(check_, &QPushButton::clicked, this, &UpgradeDialog::check);
    connect(rehearse_, &QPushButton::clicked, this, &UpgradeDialog::rehearse);
    connect(rollBack_, &QPushButton::clicked, this, [this] { review({}); });
    connect(back_, &QPushButton::clicked, this, &UpgradeDialog::inspect);
    connect(continue_, &QPushButton::clicked, this, &UpgradeDialog::carryOut);
    connect(confirm_, &TypeToConfirm::confirmed, this, &UpgradeDialog::carryOut);
    connect(version_, &QComboBox::activated, this, [this] {
        chosen_ = target();
        showReport({});
    });
    connect(stop_, &QPushButton::clicked, this, [this] {
        stop_->setEnabled(false);
        run_.requestStop();
    });
    connect(&run_, &OperationRun::endChanged, this, [this] {
        std::exchange(ended_, [] {})();
        refresh();
    });
    fillVersions(monitorSnapshot(workspace_));
    hasKeptData_ = keepsDataOfUpgrade(workspace.monitor.facts());
    showReport({});
}

QWidget *UpgradeDialog::makeReviewPage()
{
    auto *label = new QLabel(tr("&Upgrade to:"));
    label->setBuddy(version_);
    auto *row = new QHBoxLayout(choice_);
    row->setContentsMargins(0, 0, 0, 0);
    row->addWidget(label);
    row->addWidget(version_);
    row->addStretch(1);
    auto *page = new QWidget;
    auto *layout = new QVBoxLayout(page);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(12);
    layout->addWidget(choice_);
    layout->addWidget(scrolled(review_), 1);
    layout->addWidget(status_);
    layout->addWidget(losses_);
    layout->addWidget(confirm_);
    return page;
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

void UpgradeDialog::showReport(const std::optional<UpgradeReport> &report)
{
    report_ = report;
    offered_.reset();
    showsStages_ = true;
    review_->showStages(report_);
    review_->showForecast({});
    stack_->setCurrentIndex(0);
    refresh();
}

void UpgradeDialog::prepare(const std::shared_ptr<Workflow> &workflow,
                            const std::function<void(const Prepared &)> &planned, bool evenIfRefused)
{
    if (planning_.isRunning() || run_.isRunning())
        return;
    const ClusterSession::Options access{workspace_.access().connect, workspace_.access().knownHostsFile};
    planning_.start(
        [workflow, access, project = workspace_.monitor.project(),
         secrets = workspace_.vault.secrets()](const std::stop_token &stop) {
            ClusterSession session(project, access);
            return prepareWorkflow(*workflow, session, {.inputs = [&] { return readPlanInputs(project, secrets); }},
                                   stop);
        },
        [this, planned, evenIfRefused](const Result<Prepared> &prepared) {
            if (prepared && (evenIfRefused || prepared->plan.blocked.empty()))
                planned(*prepared);
            else
                review_->showForecast({.title = {},
                                       .effects = {},
                                       .refused = prepared ? prepared->plan.blocked.front() : prepared.error()});
            refresh();
        });
    offered_.reset();
    review_->showForecast({});
    refresh();
}

void UpgradeDialog::inspect()
{
    showReport({});
    const auto inspected = [this](const Prepared &prepared) {
        const std::optional<UpgradeState> unfinished =
            upgradeStateIn(prepared.project, prepared.facts).value_or(std::nullopt);
        hasKeptData_ = unfinished ? !unfinished->isRollback && unfinished->phase >= UpgradeState::Phase::Committed
                                  : keepsDataOfUpgrade(prepared.facts);
        fillVersions(prepared);
        const OperationForecast forecast =
            planWorkflow(UpgradeCheckWorkflow(target()), static_cast<const Snapshot &>(prepared)).forecast;
        if (unfinished)
            review({unfinished->isRollback ? 0 : unfinished->to});
        else if (forecast.refused)
            review_->showForecast(forecast);
    };
    prepare(std::make_shared<UpgradeCheckWorkflow>(target()), inspected, true);
}

void UpgradeDialog::review(const UpgradeOrder &order)
{
    const auto workflow = std::make_shared<UpgradeWorkflow>(order);
    showsStages_ = order.checked.has_value();
    if (!showsStages_)
        review_->hideStages();
    prepare(workflow, [this, workflow](const Prepared &prepared) { offer(workflow, prepared); });
}

void UpgradeDialog::offer(const std::shared_ptr<UpgradeWorkflow> &workflow, const Prepared &prepared)
{
    offered_ = workflow;
    prepared_ = prepared;
    showsStages_ = workflow->order().checked.has_value();
    if (!showsStages_)
        review_->hideStages();
    review_->showForecast(prepared.forecast);
    QStringList lost;
    for (const Loss &loss : prepared.forecast.peril.losses)
        lost << sentence(prepared.project, (QStringList{loss.what} + loss.facts).join(QStringLiteral("; ")));
    losses_->setDetail(lost.join(QLatin1Char('\n')));
    confirm_->setExpected(prepared.forecast.peril.name);
    confirm_->setButton(workflow->order().to == 0 ? tr("Roll back") : tr("Upgrade"));
    refresh();
}

void UpgradeDialog::check()
{
    const auto workflow = std::make_shared<UpgradeCheckWorkflow>(target());
    showReport({});
    prepare(workflow, [this, workflow](const Prepared &prepared) {
        start(workflow, prepared, {}, [this, workflow] {
            if (const std::optional<UpgradeReport> &report = workflow->report())
                reportAndReview(*report);
        });
    });
}

void UpgradeDialog::rehearse()
{
    const auto workflow = std::make_shared<UpgradeRehearsalWorkflow>(report_.value_or(UpgradeReport()));
    prepare(workflow, [this, workflow](const Prepared &prepared) {
        start(workflow, prepared, {}, [this, workflow] {
            const bool hasRun = run_.end().value_or(OperationEnd()).kind == OperationEnd::Kind::Done;
            if (hasRun || !workflow->report().blockers().empty())
                reportAndReview(workflow->report());
        });
    });
}

void UpgradeDialog::reportAndReview(const UpgradeReport &report)
{
    showReport(report);
    if (report.blockers().empty())
        review({report.to, report});
}

void UpgradeDialog::carryOut()
{
    const Result<Consent> consent = Consent::typed(prepared_.forecast.peril, confirm_->typed());
    if (!offered_ || !consent)
        return;
    const std::shared_ptr<UpgradeWorkflow> workflow = std::exchange(offered_, nullptr);
    start(workflow, prepared_, *consent, [this, workflow] {
        const int version = workflow->committedVersion();
        if (version == 0 || version == workspace_.document.project().postgres.version)
            return;
        workspace_.document.edit(tr("Set the version to PostgreSQL %1").arg(version), {},
                                 [version](Project &project) { project.postgres.version = version; });
        Q_EMIT versionChanged();
    });
}

void UpgradeDialog::start(const std::shared_ptr<Workflow> &workflow, const Prepared &prepared, const Consent &consent,
                          std::function<void()> ended)
{
    ended_ = std::move(ended);
    progress_->begin(prepared.forecast.title, OperationProgress::Logs::Folded);
    stack_->setCurrentIndex(1);
    stop_->setEnabled(true);
    run_.recover(workflow, prepared, consent);
    refresh();
}

void UpgradeDialog::refresh()
{
    const bool isReview = stack_->currentIndex() == 0;
    const bool isIdle = !planning_.isRunning() && !run_.isRunning();
    const bool hasPlan = isReview && offered_ && !prepared_.plan.steps.empty();
    const bool offersRollback = offered_ && offered_->order().to == 0;
    status_->setVisible(planning_.isRunning());
    choice_->setVisible(showsStages_);
    confirm_->setVisible(hasPlan && !prepared_.forecast.peril.isNone());
    losses_->setVisible(hasPlan && !prepared_.forecast.peril.isNone());
    continue_->setVisible(hasPlan && prepared_.forecast.peril.isNone());
    commands_->setVisible(hasPlan);
    rollBack_->setVisible(isReview && hasKeptData_ && !offersRollback);
    back_->setVisible(!run_.isRunning() && (!isReview || (!showsStages_ && !continue_->isVisibleTo(this))));
    check_->setVisible(isReview && showsStages_);
    rehearse_->setVisible(isReview && showsStages_);
    stop_->setVisible(run_.isRunning());
    for (QWidget *widget : std::initializer_list<QWidget *>{version_, rollBack_, back_, check_})
        widget->setEnabled(isIdle);
    rehearse_->setEnabled(isIdle && report_ && report_->blockers().empty());
}

void UpgradeDialog::reject()
{
    run_.closeFor(*this);
}

} // namespace howdah::ui
