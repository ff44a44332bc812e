#include "ui/window/main_window.h"

#include "ui/document/files/recent_projects.h"
#include "ui/document/questions/question_stack.h"
#include "ui/document/secrets/vault_card.h"
#include "ui/monitor/backups/backup_view.h"
#include "ui/monitor/monitor_actions.h"
#include "ui/monitor/monitor_page.h"
#include "ui/run/deploy_page.h"
#include "ui/start/start_page.h"
#include "ui/theme/icons.h"
#include "ui/widgets/panes.h"
#include "ui/widgets/screen_room.h"
#include "ui/widgets/text.h"
#include "ui/window/flows/deploy_flow.h"
#include "ui/window/flows/leave_flow.h"
#include "ui/window/flows/start_flow.h"
#include "ui/window/locator.h"
#include "ui/window/main_menu.h"
#include "ui/window/mode_bar.h"
#include "ui/window/notice_area.h"
#include "ui/window/notifier.h"
#include "ui/window/production_mark.h"
#include "ui/window/project_files.h"
#include "ui/window/project_targets.h"
#include "ui/window/read_only_memory.h"
#include "ui/window/recent_keeper.h"
#include "ui/window/settings_dialog.h"
#include "ui/window/status_line.h"
#include "ui/window/window_words.h"
#include "ui/wizard/backups/backups_page.h"
#include "ui/wizard/disks/disks_page.h"
#include "ui/wizard/hosts/hosts_page.h"
#include "ui/wizard/network/network_page.h"
#include "ui/wizard/postgres/postgres_page.h"
#include "ui/wizard/review/review_page.h"
#include "ui/wizard/setup_view.h"

#include <QCloseEvent>
#include <QFileInfo>
#include <QMenuBar>
#include <QSettings>
#include <QShortcut>
#include <QStackedWidget>
#include <QStatusBar>
#include <QVBoxLayout>

namespace howdah::ui {

namespace {

constexpr int setUpMode = 0;
constexpr int monitorMode = 1;
constexpr int backupsMode = 2;
constexpr auto geometryKey = "window/geometry";

} // namespace

MainWindow::MainWindow(Access access, RecentProjects &recent, QWidget *parent)
    : QMainWindow(parent),
      workspace_(std::make_unique<Workspace>(std::move(access))),
      recent_(recent),
      notices_(new NoticeArea),
      files_(new ProjectFiles(*workspace_, recent, *notices_, this)),
      monitor_(new MonitorPage(*workspace_)),
      leave_(new LeaveFlow(*workspace_, *files_, monitor_->actions().pauseKeeper(), this)),
      flow_(new DeployFlow(*workspace_, this)),
      menu_(new MainMenu(*menuBar(), *workspace_, monitor_->actions(), this)),
      locator_(new Locator([this] { return targets(); })),
      modeBar_(new ModeBar(locator_)),
      questions_(new QuestionStack(workspace_->interaction)),
      stack_(new QStackedWidget),
      status_(std::make_unique<StatusLine>(*statusBar())),
      notifier_(new Notifier(this)),
      keeper_(new RecentKeeper(*workspace_, recent, this)),
      production_(new ProductionMark(this))
{
    setMinimumSize(1024, 600); // 1920x1080 at 150 % has 1280x720
    setAcceptDrops(true);
    setWindowIcon(QIcon(QStringLiteral(":/icons/howdah.svg")));
    addToolBar(modeBar_);
    modeBar_->addMode(tr("Set up"), icon(QStringLiteral("tools-wizard")));
    modeBar_->addMode(tr("Monitor"), icon(QStringLiteral("speedometer")));
    modeBar_->addMode(tr("Backups"), icon(QStringLiteral("backup")));
    connect(modeBar_, &ModeBar::modeChosen, this, &MainWindow::showMode);
    connect(modeBar_, &ModeBar::readOnlyChosen, this, [this](bool readOnly) {
        read_only::keep(workspace_->document.project().id, readOnly);
        setReadOnly(readOnly);
    });

    auto *central = new QWidget;
    auto *layout = new QVBoxLayout(central);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(notices_);
    layout->addWidget(stack_, 1);
    setCentralWidget(central);
    notices_->addCard(new VaultCard(workspace_->vault));
    notices_->addCard(questions_);
    markPane(modeBar_);
    markPane(notices_);

    connectMenu();
    makeStart();
    makeSetup();
    connectWork();
    if (!restoreGeometry(QSettings().value(QLatin1String(geometryKey)).toByteArray()))
        resize(QSize(1440, 900).boundedTo(screenRoom(*this)));
    showStart();
    files_->offerRecovery();
}

MainWindow::~MainWindow()
{
    // A worker that waits for an answer would keep the parts from ending.
    workspace_->interaction->close();
    // The parts read from the workspace until their end, so that goes after them.
    delete takeCentralWidget();
    delete flow_;
    delete leave_;
    delete files_;
}

void MainWindow::openProject(const QString &path)
{
    if (hasProject())
        Q_EMIT windowWanted(path);
    else
        files_->open(path);
}

void MainWindow::begin(const Project &project)
{
    files_->begin(project, false);
}

void MainWindow::importProject()
{
    menu_->file().import->trigger();
}

void MainWindow::goTo(Step step)
{
    modeBar_->setMode(setUpMode);
    setup_->goTo(step);
}

void MainWindow::connectMenu()
{
    connect(menu_->file().create, &QAction::triggered, this, [this] {
        if (hasProject())
            Q_EMIT newProjectWanted();
        else
            files_->begin(newProject(), false);
    });
    connect(menu_->file().open, &QAction::triggered, files_, &ProjectFiles::chooseFile);
    connect(files_, &ProjectFiles::fileChosen, this, &MainWindow::openProject);
    connect(menu_->file().save, &QAction::triggered, this, [this] { files_->save(); });
    connect(menu_->file().saveAs, &QAction::triggered, this, [this] { files_->saveAs(); });
    connect(menu_->file().closeProject, &QAction::triggered, this, &MainWindow::closeProject);
    connect(menu_->file().quit, &QAction::triggered, this, &QWidget::close);
    connect(menu_, &MainMenu::projectChosen, this, &MainWindow::openProject);
    connect(menu_, &MainMenu::locatorWanted, this, [this] { locator_->setFocus(Qt::ShortcutFocusReason); });
    connect(menu_, &MainMenu::setUpChosen, this, [this] { modeBar_->setMode(setUpMode); });
    connect(menu_, &MainMenu::clustersChosen, this, &MainWindow::clustersWanted);
    connect(menu_, &MainMenu::stepChosen, this, &MainWindow::goTo);
    connect(menu_, &MainMenu::monitorChosen, this, &MainWindow::showMonitor);
    connect(menu_, &MainMenu::backupsChosen, this, [this] { modeBar_->setMode(backupsMode); });
    connect(menu_, &MainMenu::paneWanted, this, [this](PaneOrder order) { goToPane(this, order); });
    connect(menu_, &MainMenu::told, this, [this](const QString &text) { status_->say(State::Ok, text); });
    menu_->setHelpPage([this] { return helpPage(); });
    connect(menu_, &MainMenu::settingsWanted, this, [this] {
        auto *dialog = new SettingsDialog(this);
        connect(dialog, &SettingsDialog::changed, this, &MainWindow::preferencesChanged);
        dialog->open();
    });
}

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
    connect(start_, &StartPage::openRequested, this, &MainWindow::openProject);
    connect(start_, &StartPage::openReadOnlyRequested, this, [this](const QString &path) { files_->open(path, true); });
    auto *flow = new StartFlow(*workspace_, recent_, *files_, *start_, this);
    connect(flow, &StartFlow::labReady, this, &MainWindow::labReady);
    connect(flow, &StartFlow::clusterConnected, this, &MainWindow::showMonitor);
    connect(menu_->file().import, &QAction::triggered, this, [this, flow] {
        if (hasProject())
            Q_EMIT newProjectWanted(true);
        else
            flow->openImport({});
    });
    connect(&recent_, &RecentProjects::changed, this, &MainWindow::markProduction);
    connect(&recent_, &RecentProjects::changed, menu_, [this] { menu_->setRecent(recent_); });
    menu_->setRecent(recent_);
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
    auto *review = new ReviewPage(*workspace_);
    setup_->setPage(Step::Review, review);
    setup_->setFooterButton(Step::Review, review->deployButton());
    auto *deploy = new DeployPage(*workspace_);
    setup_->setPage(Step::Deploy, deploy);
    stack_->addWidget(monitor_);
    backups_ = new BackupView(*workspace_);
    stack_->addWidget(backups_);
    connect(backups_, &BackupView::backupRequested, monitor_->actions().backUp, &QAction::trigger);
    connect(backups_, &BackupView::restoreRequested, &monitor_->actions(), &MonitorActions::restoreTo);
    connect(backups_, &BackupView::settingsRequested, this, [this] { goTo(Step::Backups); });
    connect(&monitor_->actions(), &MonitorActions::reviewRequested, this, [this] {
        goTo(Step::Review);
        if (!workspace_->isBusy())
            workspace_->comparison.clear(); // whoever comes from the running cluster wants to see it as it is
        maybeCompare();
    });
    connect(monitor_, &MonitorPage::alertRaised, this,
            [this](const Alert &alert) { notifier_->tell(workspace_->document.title(), alert.what, true); });
    connect(&monitor_->actions(), &MonitorActions::told, this, [this](const QString &text) {
        status_->say(State::Ok, text);
        notifier_->tell(workspace_->document.title(), text, false);
    });
    connect(monitor_, &MonitorPage::stateChanged, this, [this](State state, const QString &text) {
        modeBar_->setProject(workspace_->document.title(), state, text);
        status_->say(state, QStringLiteral("%1: %2").arg(workspace_->document.title(), text));
    });
    connect(hosts, &HostsPage::importRequested, menu_->file().import, &QAction::trigger);
    connect(review, &ReviewPage::deployRequested, this, [this](const auto &compared, const Consent &consent) {
        saveBeforeDeploy([this, compared, consent] { flow_->deploy(compared, consent); });
    });
    connect(menu_, &MainMenu::updateWanted, flow_, &DeployFlow::update);
    connect(deploy, &DeployPage::resumeRequested, this, [this] { saveBeforeDeploy([this] { flow_->resume(); }); });
    connect(deploy, &DeployPage::monitorRequested, this, &MainWindow::showMonitor);
    connect(review, &ReviewPage::runRequested, this, [this] { goTo(Step::Deploy); });
    connect(deploy, &DeployPage::reviewRequested, this, [this] { goTo(Step::Review); });
    connect(flow_, &DeployFlow::started, this, [this] {
        monitor_->stop();
        goTo(Step::Deploy);
        showDeployed();
    });
    connect(flow_, &DeployFlow::refused, notices_, &NoticeArea::showError);
    connect(flow_, &DeployFlow::reviewNeeded, this, [this] { goTo(Step::Review); });
}

/// The file must describe what is on the hosts: Monitor and every later deployment rely on it.
void MainWindow::saveBeforeDeploy(const std::function<void()> &deploy)
{
    if (flow_->isReadOnly())
        deploy(); // reports the refusal
    else
        files_->ensureSaved(deploy);
}

void MainWindow::connectWork()
{
    connect(files_, &ProjectFiles::opened, this, &MainWindow::showProject);
    connect(files_, &ProjectFiles::saved, this, [this] {
        status_->say(State::Ok, tr("Saved %1").arg(workspace_->document.path()));
        updateTitles();
    });
    connect(&workspace_->document, &ProjectDocument::changed, this, &MainWindow::updateTitles);
    connect(&workspace_->document, &ProjectDocument::pathChanged, this, &MainWindow::updateTitles);
    connect(&workspace_->document, &ProjectDocument::modifiedChanged, this, &MainWindow::updateTitles);
    connect(&workspace_->vault, &SecretVault::statusChanged, this, &MainWindow::updateTitles);
    connect(&workspace_->vault, &SecretVault::statusChanged, this, &MainWindow::maybeCompare);
    connect(setup_, &SetupView::stepChanged, this, &MainWindow::maybeCompare);
    connect(setup_, &SetupView::stepChanged, this, &MainWindow::placeQuestions);
    connect(&workspace_->operations, &Operations::changed, this,
            [this] { status_->setWork(workLine(workspace_->operations.titles())); });
    connect(&workspace_->check, &HostCheck::finished, this, [this](int answered, int hosts, qint64 milliseconds) {
        status_->say(
            answered == hosts ? State::Ok : State::Warning,
            tr("Check finished: %1 of %2 hosts in %3").arg(answered).arg(hosts).arg(durationText(milliseconds)));
    });
    connect(&workspace_->comparison, &Comparison::changed, this, [this] {
        if (const auto compared = workspace_->comparison.latest())
            status_->say(compared->isComplete() ? State::Ok : State::Problem,
                         tr("Compared with %n host(s)", nullptr, static_cast<int>(compared->facts.size())));
    });
    connect(&workspace_->deployment, &Deployment::finished, this, [this] {
        const StepStatus status = statusOf(Step::Deploy, *workspace_);
        const QString text = QStringLiteral("%1: %2").arg(workspace_->document.title(), status.line);
        const bool isMonitored = workspace_->monitor.isWatching();
        status_->say(status.state, status.state != State::Ok || isMonitored ? text : tr("%1; not monitored").arg(text));
        updateTitles();
        notifier_->tell(tr("Deployment"), text, status.state == State::Problem);
    });
    connect(&workspace_->deployment, &Deployment::started, this, &MainWindow::updateTitles);
    connect(&workspace_->deployment, &Deployment::events, this, &MainWindow::showDeployed);
}

void MainWindow::showMonitor()
{
    modeBar_->setMode(monitorMode);
}

void MainWindow::showMode(int mode)
{
    if (!hasProject_)
        return;
    if (mode == monitorMode || mode == backupsMode) {
        monitor_->start();
        backups_->refresh();
        stack_->setCurrentWidget(mode == monitorMode ? static_cast<QWidget *>(monitor_) : backups_);
    } else {
        // A running cluster stays monitored. A deployment restarts services on purpose, and reports its own progress.
        if (!workspace_->hasServed() || workspace_->deployment.isRunning())
            monitor_->stop();
        stack_->setCurrentWidget(setup_);
        updateTitles();
    }
    placeQuestions();
}

void MainWindow::setReadOnly(bool readOnly)
{
    modeBar_->setReadOnly(readOnly);
    monitor_->setReadOnly(readOnly);
    backups_->setReadOnly(readOnly);
    flow_->setReadOnly(readOnly);
}

void MainWindow::placeQuestions()
{
    // The Hosts page shows them beside the host that they are about; the start page's dialogs show their own.
    const bool hostsPage = stack_->currentWidget() == setup_ && setup_->step() == Step::Hosts;
    questions_->setOn(hasProject() && !hostsPage);
}

void MainWindow::showStart()
{
    hasProject_ = false;
    monitor_->stop();
    stack_->setCurrentWidget(start_);
    modeBar_->hide();
    menu_->setHasProject(false);
    placeQuestions();
    setWindowTitle(tr("Howdah"));
    markProduction();
    status_->say(State::Off, {});
}

void MainWindow::showProject()
{
    hasProject_ = true;
    stack_->setCurrentWidget(setup_);
    modeBar_->setMode(setUpMode);
    modeBar_->show();
    menu_->setHasProject(true);
    setReadOnly(read_only::ofOpened(workspace_->document.project().id, files_->isReadOnly(),
                                    !workspace_->document.path().isEmpty()));
    setup_->goTo(Step::Hosts);
    placeQuestions();
    keeper_->begin();
    updateTitles();
    // What runs is opened for how it is; whoever was changing the design goes on with that.
    if (workspace_->hasServed() && !workspace_->document.isModified())
        showMonitor();
}

void MainWindow::maybeCompare()
{
    // Whoever comes to Review for the first time wants to see what is there; later it is asked for.
    const bool ready = hasProject() && setup_->step() == Step::Review
                       && workspace_->vault.status() == SecretVault::Status::Open
                       && !workspace_->document.project().hosts.empty() && !workspace_->document.hasProblems()
                       && workspace_->missingSecrets().isEmpty();
    const std::shared_ptr<const ComparedPlan> latest = workspace_->comparison.latest();
    const bool isOld = !latest || workspace_->hasChangedHostsSince(latest->when);
    if (ready && isOld && !workspace_->isBusy())
        workspace_->compare();
}

void MainWindow::closeProject()
{
    leave_->leaveProject([this] {
        files_->end();
        showStart();
    });
}

void MainWindow::showDeployed()
{
    if (!hasProject() || stack_->currentWidget() != setup_ || workspace_->monitor.isWatching())
        return;
    const StepStatus deployed = statusOf(Step::Deploy, *workspace_);
    modeBar_->setProject(workspace_->document.title(), deployed.state,
                         deployed.state == State::Ok ? tr("%1; not monitored").arg(deployed.line) : deployed.line);
}

void MainWindow::markProduction()
{
    const RecentProject *entry = hasProject() ? recent_.find(workspace_->document.path()) : nullptr;
    const bool isProduction = entry != nullptr && entry->isProduction;
    modeBar_->setProduction(isProduction);
    production_->setOn(isProduction);
}

void MainWindow::updateTitles()
{
    if (!hasProject())
        return;
    const ProjectDocument &document = workspace_->document;
    setWindowTitle(QStringLiteral("%1[*] — Howdah").arg(document.title()));
    setWindowModified(document.isModified());
    markProduction();
    showDeployed();

    const bool named = !document.path().isEmpty();
    setup_->setFileLines(named ? QFileInfo(document.path()).fileName() : tr("not a file yet"),
                         document.isModified() ? tr("changed, not saved")
                         : named               ? tr("saved, no changes")
                                               : tr("nothing to save yet"),
                         secretsLine(workspace_->vault.storeName()), secretsNote(workspace_->vault));
}

QString MainWindow::helpPage() const
{
    if (!hasProject())
        return QStringLiteral("index");
    if (stack_->currentWidget() != setup_)
        return stack_->currentWidget() == monitor_ ? QStringLiteral("monitor") : QStringLiteral("backups");
    switch (setup_->step()) {
    case Step::Hosts: return QStringLiteral("hosts");
    case Step::Disks: return QStringLiteral("disks");
    case Step::Postgres: return QStringLiteral("postgresql");
    case Step::Backups: return QStringLiteral("backups");
    case Step::Network: return QStringLiteral("network");
    case Step::Review:
    case Step::Deploy: break;
    }
    return workspace_->deployment.isUpdate() ? QStringLiteral("updates") : QStringLiteral("deploy");
}

std::vector<Target> MainWindow::targets()
{
    std::vector<Target> found = menu_->targets();
    for (const RecentProject &project : recent_.all())
        found.push_back({project.name, tr("project"), [this, path = project.path] { openProject(path); }});
    if (hasProject()) {
        const auto go = [this](Step step) { goTo(step); };
        for (Target &target : projectTargets(workspace_->document.project(), *setup_, go))
            found.push_back(std::move(target));
    }
    return found;
}

void MainWindow::closeEvent(QCloseEvent *event)
{
    if (!leave_->mayClose()) {
        event->ignore();
        return;
    }
    QSettings().setValue(QLatin1String(geometryKey), saveGeometry());
    monitor_->stop();
    leave_->endBehind();
    QMainWindow::closeEvent(event);
}

void MainWindow::dragEnterEvent(QDragEnterEvent *event)
{
    if (!droppedProject(event->mimeData()).isEmpty())
        event->acceptProposedAction();
}

void MainWindow::dropEvent(QDropEvent *event)
{
    openProject(droppedProject(event->mimeData()));
}

} // namespace howdah::ui
