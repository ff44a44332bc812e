// The main window's pages, and where their requests lead.

#include "ui/window/main_window.h"

#include "ui/document/files/recent_projects.h"
#include "ui/monitor/backups/backup_view.h"
#include "ui/monitor/monitor_actions.h"
#include "ui/monitor/monitor_page.h"
#include "ui/pages/apply_dialog.h"
#include "ui/run/deploy_page.h"
#include "ui/run/operations_panel.h"
#include "ui/start/start_page.h"
#include "ui/window/flows/deploy_flow.h"
#include "ui/window/flows/site_flow.h"
#include "ui/window/flows/standby_guide.h"
#include "ui/window/flows/start_flow.h"
#include "ui/window/kit/kit_flow.h"
#include "ui/window/main_menu.h"
#include "ui/window/notice_area.h"
#include "ui/window/notifier.h"
#include "ui/window/project_bar.h"
#include "ui/window/project_files.h"
#include "ui/window/status_line.h"
#include "ui/wizard/alerting/alerting_page.h"
#include "ui/wizard/backups/backups_page.h"
#include "ui/wizard/disks/disks_page.h"
#include "ui/wizard/hosts/hosts_page.h"
#include "ui/wizard/network/network_page.h"
#include "ui/wizard/postgres/postgres_page.h"
#include "ui/wizard/review/review_page.h"
#include "ui/wizard/review/stale_files_card.h"
#include "ui/wizard/setup_view.h"

#include <QAction>
#include <QStackedWidget>

namespace howdah::ui {

void MainWindow::makeStart()
{
    start_ = new StartPage(recent_);
    stack_->addWidget(start_);
    connectStart();
}

void MainWindow::connectStart()
{
    connect(start_, &StartPage::newRequested, menu_->file().create, &QAction::trigger);
    connect(start_, &StartPage::openFileRequested, menu_->file().open, &QAction::trigger);
    connect(start_, &StartPage::openRequested, this, [this](const QString &path) { switchTo(path); });
    connect(start_, &StartPage::openReadOnlyRequested, this, [this](const QString &path) { switchTo(path, true); });
    connect(start_, &StartPage::resumeRequested, this, [this](const QString &path) {
        switchTo(path);
        if (path == workspace_->document.path() && workspace_->hasUnfinishedDeployment())
            goTo(Step::Review);
    });
    auto *flow = new StartFlow(*workspace_, recent_, *files_, *start_, this);
    connect(flow, &StartFlow::labReady, this, &MainWindow::labReady);
    connect(flow, &StartFlow::clusterConnected, this, &MainWindow::showMonitor);
    connect(menu_->file().import, &QAction::triggered, this, [this, flow] {
        if (hasProject())
            Q_EMIT newProjectWanted(true);
        else
            flow->openImport({});
    });
    kit_ = new KitFlow(*workspace_, this);
    connect(menu_->file().saveKit, &QAction::triggered, kit_, &KitFlow::save);
    connect(start_, &StartPage::kitRequested, kit_, &KitFlow::open);
    connect(kit_, &KitFlow::created, this, [this](const QString &path, bool isRebuild) {
        openProject(path);
        if (isRebuild && hasProject())
            goTo(Step::Hosts);
        else if (hasProject())
            showMonitor();
    });
    connect(&recent_, &RecentProjects::changed, this, &MainWindow::markProduction);
}

void MainWindow::makeSetup()
{
    setup_ = new SetupView(*workspace_);
    stack_->addWidget(setup_);
    auto *hosts = new HostsPage(*workspace_);
    setup_->setPage(Step::Hosts, hosts);
    setup_->setPage(Step::Disks, new DisksPage(*workspace_));
    setup_->setPage(Step::Postgres, new PostgresPage(*workspace_));
    setup_->setPage(Step::Backups, new BackupsPage(*workspace_));
    setup_->setPage(Step::Network, new NetworkPage(*workspace_));
    auto *alerting = new AlertingPage(*workspace_);
    setup_->setPage(Step::Alerting, alerting);
    connect(menu_, &MainMenu::testAlertChosen, alerting, &AlertingPage::openTestAlert);
    connect(menu_, &MainMenu::monitoringExportChosen, alerting, &AlertingPage::openExport);
    auto *review = new ReviewPage(*workspace_);
    setup_->setPage(Step::Review, review);
    setup_->setFooterButton(Step::Review, review->deployButton());
    auto *deployPage = new DeployPage(*workspace_);
    setup_->setPage(Step::Deploy, deployPage);
    stack_->addWidget(monitor_);
    backups_ = new BackupView(*workspace_);
    stack_->addWidget(backups_);
    connect(backups_, &BackupView::backupRequested, monitor_->actions().backUp, &QAction::trigger);
    connect(backups_, &BackupView::testRequested, monitor_->actions().testRestore, &QAction::trigger);
    connect(backups_, &BackupView::restoreRequested, &monitor_->actions(), &MonitorActions::restoreTo);
    connect(backups_, &BackupView::settingsRequested, this, [this] { goTo(Step::Backups); });
    connect(&monitor_->actions(), &MonitorActions::reviewRequested, this, [this] {
        goTo(Step::Review);
        if (!workspace_->isBusy())
            workspace_->comparison.clear(); // whoever comes from the running cluster wants to see it as it is
        maybeCompare();
    });
    connect(menu_->file().pull, &QAction::triggered, this, [this, review] {
        goTo(Step::Review);
        review->findChild<StaleFilesCard *>()->merge();
    });
    connect(monitor_, &MonitorPage::tabRequested, this, &MainWindow::showMonitor);
    connect(monitor_, &MonitorPage::alertRaised, this,
            [this](const Alert &alert) { notifier_->tell(workspace_->document.title(), alert.what, true); });
    connect(&monitor_->actions(), &MonitorActions::told, this, [this](const QString &text) {
        status_->say(State::Ok, text);
        notifier_->tell(workspace_->document.title(), text, false);
    });
    connect(monitor_, &MonitorPage::stateChanged, this, [this](State state, const QString &text) {
        projectBar_->setProject(workspace_->document.title(), state, text);
    });
    connect(monitor_, &MonitorPage::successOutdated, this, [this] { status_->say(State::Off, {}); });
    connect(&monitor_->operations(), &OperationsPanel::succeeded, this,
            [this](const QString &text) { status_->say(State::Ok, text); });
    connect(hosts, &HostsPage::importRequested, menu_->file().import, &QAction::trigger);
    connect(review, &ReviewPage::confirmationRequested, this, [this] { makeApplyDialog(true).open(); });
    connect(review, &ReviewPage::verificationRequested, this, [this](const auto &plan) { deploy(plan, {}, false); });
    connect(review, &ReviewPage::runRequested, this, [this] { goTo(Step::Deploy); });
    connect(deployPage, &DeployPage::reviewRequested, this, [this] { goTo(Step::Review); });
}

void MainWindow::connectRuns()
{
    connect(menu_, &MainMenu::maintenanceChosen, this, [this](Maintenance task) {
        const bool isChosen = monitor_->isVisible() && monitor_->selected() != workspace_->monitor.lastLeader();
        if (task == Maintenance::RemoveHost && isChosen)
            flow_->removeHost({monitor_->selected()});
        else
            flow_->open(task);
    });
    connect(workspace_.get(), &Workspace::saveRequested, this, [this] { files_->save(); });
    const auto resume = [this] { saveBeforeDeploy([this] { flow_->resume(); }); };
    const auto *deployPage = qobject_cast<DeployPage *>(setup_->page(Step::Deploy));
    connect(deployPage, &DeployPage::resumeRequested, this, resume);
    connect(&workspace_->deployment, &Deployment::finished, this, [this] {
        const std::optional<DeploymentEnd> &end = workspace_->deployment.end();
        if (end && end->isProven() && stack_->currentWidget() == setup_ && setup_->step() == Step::Deploy)
            kit_->saveFirst();
    });
    const RunResult *result = monitor_->operations().view()->result();
    connect(result, &RunResult::resumeRequested, this, resume);
    connect(flow_, &DeployFlow::started, this, [this] {
        const bool isOnDeployPage = stack_->currentWidget() == setup_ && setup_->step() == Step::Deploy;
        if (workspace_->hasServed() && !workspace_->deployment.isScheduled())
            monitor_->start(); // with the project that is deployed
        if (workspace_->hasServed() && !isOnDeployPage)
            Q_EMIT workspace_->operations.showRequested(&workspace_->deployment);
        else
            goTo(Step::Deploy);
        showDeployed();
    });
    connect(&monitor_->actions(), &MonitorActions::replacementRequested, flow_, &DeployFlow::replaceHost);
    connect(flow_, &DeployFlow::reviewRequested, &monitor_->actions(), &MonitorActions::reviewRequested);
    connect(flow_, &DeployFlow::replacementConfirmed, this, [this] { files_->save(); });
    connect(flow_, &DeployFlow::hostRemoved, this, [this] { files_->save(); });
    connect(flow_, &DeployFlow::refused, notices_, &NoticeArea::showError);
    connect(flow_, &DeployFlow::reviewNeeded, this, [this] { goTo(Step::Review); });

    sites_ = new SiteFlow(*workspace_, recent_, menu_->sites(), menu_->addSite(), this);
    connect(sites_, &SiteFlow::refused, notices_, &NoticeArea::showError);
    connect(sites_, &SiteFlow::reviewWanted, this, [this] { goTo(Step::Review); });
    connect(sites_, &SiteFlow::windowWanted, this, &MainWindow::siteWanted);
    notices_->addCard(sites_->guide());
    connect(sites_->guide(), &StandbyGuide::deploymentWanted, flow_, &DeployFlow::deploy);
    connect(sites_->guide(), &StandbyGuide::stepsCopied, setup_, &SetupView::skipSteps);
}

/// The file must describe what is on the hosts: Monitor and every later deployment rely on it.
void MainWindow::saveBeforeDeploy(const std::function<void()> &deploy)
{
    if (flow_->isReadOnly())
        deploy(); // reports the refusal
    else
        files_->ensureSaved(deploy);
}

void MainWindow::maybeCompare()
{
    const bool ready = hasProject() && stack_->currentWidget() == setup_ && setup_->step() == Step::Review
                       && workspace_->vault.status() == SecretVault::Status::Open
                       && !workspace_->document.project().hosts.empty() && !workspace_->document.hasProblems()
                       && workspace_->missingSecrets().isEmpty();
    if (ready && !workspace_->isBusy() && workspace_->needsComparison())
        workspace_->compare();
}

} // namespace howdah::ui
