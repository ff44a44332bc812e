#include "ui/window/main_window.h"

#include "core/record/local_origin.h"
#include "ui/document/files/recent_projects.h"
#include "ui/document/questions/question_stack.h"
#include "ui/document/secrets/vault_card.h"
#include "ui/monitor/backups/backup_view.h"
#include "ui/monitor/monitor_actions.h"
#include "ui/monitor/monitor_page.h"
#include "ui/start/start_page.h"
#include "ui/widgets/panes.h"
#include "ui/widgets/screen_room.h"
#include "ui/window/changes_bar.h"
#include "ui/window/flows/deploy_flow.h"
#include "ui/window/flows/leave_flow.h"
#include "ui/window/flows/restart_flow.h"
#include "ui/window/flows/site_flow.h"
#include "ui/window/kit/kit_flow.h"
#include "ui/window/locator.h"
#include "ui/window/main_menu.h"
#include "ui/window/notice_area.h"
#include "ui/window/notifier.h"
#include "ui/window/production_mark.h"
#include "ui/window/project_bar.h"
#include "ui/window/project_files.h"
#include "ui/window/read_only_memory.h"
#include "ui/window/recent_keeper.h"
#include "ui/window/status_line.h"
#include "ui/window/window_words.h"
#include "ui/wizard/setup_view.h"

#include <QCloseEvent>
#include <QMenuBar>
#include <QSettings>
#include <QStackedWidget>
#include <QStatusBar>
#include <QVBoxLayout>

namespace howdah::ui {

namespace {

constexpr auto geometryKey = "window/geometry";

} // namespace

MainWindow::MainWindow(Access access, RecentProjects &recent, QWidget *parent)
    : QMainWindow(parent),
      workspace_(std::make_unique<Workspace>(std::move(access))),
      recent_(recent),
      notices_(new NoticeArea(workspace_->document)),
      files_(new ProjectFiles(*workspace_, recent, *notices_, this)),
      monitor_(new MonitorPage(*workspace_)),
      restart_(new RestartFlow(*workspace_, this)),
      leave_(new LeaveFlow(*workspace_, *files_, monitor_->actions().pauseKeeper(), *restart_, this)),
      flow_(new DeployFlow(*workspace_, this)),
      menu_(new MainMenu(*menuBar(), *workspace_, monitor_->actions(), this)),
      locator_(new Locator([this] { return targets(); })),
      projectBar_(new ProjectBar(locator_)),
      questions_(new QuestionStack(workspace_->interaction)),
      changes_(new ChangesBar(*workspace_)),
      stack_(new QStackedWidget),
      status_(std::make_unique<StatusLine>(*statusBar(), monitor_->actions().operations)),
      notifier_(new Notifier(this)),
      keeper_(new RecentKeeper(*workspace_, recent, this)),
      production_(new ProductionMark(this))
{
    setMinimumSize(1024, 600); // 1920x1080 at 150 % has 1280x720
    setAcceptDrops(true);
    setWindowIcon(QIcon(QStringLiteral(":/icons/howdah.svg")));
    menuBar()->setNativeMenuBar(false); // a global menu has no corner
    menuBar()->setCornerWidget(projectBar_);
    connect(projectBar_, &ProjectBar::readOnlyChosen, this, [this](bool readOnly) {
        read_only::keep(workspace_->document.project().id, readOnly);
        setReadOnly(readOnly);
    });

    auto *central = new QWidget;
    auto *columns = new QHBoxLayout(central);
    columns->setContentsMargins(0, 0, 0, 0);
    columns->setSpacing(0);
    auto *layout = new QVBoxLayout;
    columns->addLayout(layout, 1);
    pages_ = new QVBoxLayout;
    pages_->addWidget(stack_, 1);
    layout->addLayout(pages_, 1);
    layout->addWidget(notices_);
    setCentralWidget(central);
    auto *vault = new VaultCard(workspace_->vault);
    notices_->addCard(vault);
    markPane(vault);
    connect(stack_, &QStackedWidget::currentChanged, vault, [this, vault] {
        if (stack_->currentWidget() == setup_)
            setup_->addCard(vault);
        else
            notices_->addCard(vault);
    });
    connect(vault, &VaultCard::wanted, this, [this, vault] {
        if (workspace_->vault.needs() == StoreNeed::Passphrase) // a new passphrase is requested while the user types
            vault->setFocus();
    });
    notices_->addCard(questions_);
    notices_->addCard(changes_);
    markPane(projectBar_);
    markPane(notices_);

    connectMenu();
    makeStart();
    makeSetup();
    sidebar_ = new Sidebar(setup_->rail());
    columns->insertWidget(0, sidebar_);
    markPane(sidebar_);
    connect(sidebar_, &Sidebar::chosen, this, &MainWindow::showPlace);
    connect(monitor_, &MonitorPage::tabChanged, this, &MainWindow::markPlace);
    makeClusterPages();
    connectRuns();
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
    delete kit_;
    delete sites_;
    delete flow_;
    delete leave_;
    delete restart_;
    delete files_;
}

void MainWindow::openProject(const QString &path)
{
    if (hasProject())
        Q_EMIT windowWanted(path);
    else
        files_->open(path);
}

void MainWindow::switchTo(const QString &path, bool readOnly)
{
    if (!hasProject())
        files_->open(path, readOnly);
    else if (path == workspace_->document.path() && !readOnly)
        showPlace(workspace_->hasServed() ? Place::Monitor : Place::SetUp);
    else if (workspace_->deployment.isRunning() || !workspace_->operations.titles().isEmpty())
        Q_EMIT windowWanted(path); // the run keeps its window
    else
        leave_->leaveProject([this, path, readOnly] { files_->open(path, readOnly); });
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
    setup_->goTo(step);
}

void MainWindow::showMonitor()
{
    showPlace(Place::Monitor);
}

void MainWindow::showClusters()
{
    start_->setTableOnly(hasProject());
    stack_->setCurrentWidget(start_);
    placeNotices();
}

void MainWindow::showPlace(Place place)
{
    if (!hasProject_)
        return;
    if (place <= Place::Logs)
        return monitor_->showTab(static_cast<MonitorTabs::Tab>(place)); // which requests Place::Monitor
    if (place == Place::Monitor || place == Place::Backups) {
        monitor_->start();
        backups_->refresh();
        stack_->setCurrentWidget(place == Place::Monitor ? static_cast<QWidget *>(monitor_) : backups_);
    } else if (place != Place::SetUp) {
        if (workspace_->hasServed() || !workspace_->document.path().isEmpty()) // a colleague may have deployed it
            monitor_->start();
        const bool showsTables = place == Place::Tables || workspace_->document.project().isForeign();
        stack_->setCurrentWidget(
            showsTables ? tables_ : setup_->page(place == Place::Databases ? Step::Databases : Step::Parameters));
    } else {
        if (!workspace_->hasServed()) // a running cluster stays monitored
            monitor_->stop();
        stack_->setCurrentWidget(setup_);
        updateTitles();
    }
    placeNotices();
}

void MainWindow::markPlace()
{
    const QMap<const QWidget *, std::optional<Place>> places{
        {monitor_, static_cast<Place>(monitor_->tab())},     {backups_, Place::Backups},
        {setup_->page(Step::Databases), Place::Databases},   {tables_, Place::Tables},
        {setup_->page(Step::Parameters), Place::Parameters}, {setup_, Place::SetUp}};
    sidebar_->setCurrent(places.value(stack_->currentWidget()));
}

void MainWindow::resizeEvent(QResizeEvent *event)
{
    constexpr int roomForTitles = 1200;
    sidebar_->setNarrow(width() < roomForTitles);
    QMainWindow::resizeEvent(event);
}

void MainWindow::setReadOnly(bool readOnly)
{
    workspace_->setReadOnly(readOnly);
    projectBar_->setReadOnly(readOnly);
    monitor_->setReadOnly(readOnly);
    backups_->setReadOnly(readOnly);
    flow_->setReadOnly(readOnly);
}

void MainWindow::placeNotices()
{
    markPlace();
    // The Hosts page shows them beside the host that they are about; the start page's dialogs show their own.
    const bool hostsPage = stack_->currentWidget() == setup_ && setup_->step() == Step::Hosts;
    questions_->setOn(hasProject() && !hostsPage);
    const bool showsChanges = stack_->currentWidget() == setup_ && setup_->step() >= Step::Review;
    monitor_->lendOperations(showsClusterPage() ? pages_ : nullptr);
    changes_->setWanted(!showsChanges && stack_->currentWidget() != start_);
}

void MainWindow::showStart()
{
    hasProject_ = false;
    monitor_->stop();
    showClusters();
    projectBar_->hide();
    sidebar_->hide();
    menu_->setHasProject(false);
    setWindowTitle(tr("Howdah"));
    markProduction();
    status_->say(State::Off, {});
}

void MainWindow::showProject()
{
    hasProject_ = true;
    monitor_->stop(); // of the project before
    stack_->setCurrentWidget(setup_);
    showPlace(Place::SetUp);
    projectBar_->show();
    sidebar_->show();
    menu_->setHasProject(true);
    setReadOnly(read_only::ofOpened(workspace_->document.project().id, files_->isReadOnly(),
                                    !workspace_->document.path().isEmpty()));
    setup_->goTo(Step::Hosts);
    placeNotices();
    keeper_->begin();
    updateTitles();
    // What runs is opened for how it is; whoever was changing the design goes on with that.
    // Monitor also finds a first deployment that was interrupted on the command line.
    const bool exists = workspace_->hasServed() || remembersRevision(workspace_->document.project().id);
    sidebar_->setStepsFirst(!exists);
    if (exists && !workspace_->document.isModified())
        showMonitor();
}

void MainWindow::closeProject()
{
    leave_->leaveProject([this] {
        files_->end();
        showStart();
    });
}

void MainWindow::closeEvent(QCloseEvent *event)
{
    if (!leave_->mayClose()) {
        event->ignore();
        return;
    }
    QSettings().setValue(QLatin1String(geometryKey), saveGeometry());
    monitor_->stop();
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
