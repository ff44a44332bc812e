#include "ui/window/main_window.h"

#include "core/record/local_origin.h"
#include "ui/document/files/recent_projects.h"
#include "ui/document/questions/question_stack.h"
#include "ui/document/secrets/vault_card.h"
#include "ui/monitor/backups/backup_view.h"
#include "ui/monitor/monitor_actions.h"
#include "ui/monitor/monitor_page.h"
#include "ui/start/start_page.h"
#include "ui/theme/icons.h"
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
#include "ui/window/mode_bar.h"
#include "ui/window/notice_area.h"
#include "ui/window/notifier.h"
#include "ui/window/production_mark.h"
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
#include <QTabWidget>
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
      modeBar_(new ModeBar(locator_)),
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
    addToolBar(modeBar_);
    modeBar_->addMode(tr("Set up"), icon(QStringLiteral("tools-wizard")));
    modeBar_->addMode(tr("Monitor"), icon(QStringLiteral("speedometer")));
    modeBar_->addMode(tr("Backups"), icon(QStringLiteral("backup")));
    for (const Step page : {Step::Databases, Step::Parameters})
        modeBar_->addMode(title(page), icon(iconName(page)));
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
    pages_ = new QVBoxLayout;
    pages_->addWidget(stack_, 1);
    layout->addLayout(pages_, 1);
    // These are below the page, so that they do not move its controls.
    layout->addWidget(notices_->lowerArea());
    layout->addWidget(changes_);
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
    markPane(changes_);
    markPane(modeBar_);
    markPane(notices_);

    connectMenu();
    makeStart();
    makeSetup();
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
        modeBar_->setMode(workspace_->hasServed() ? monitorMode : setUpMode);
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
    modeBar_->setMode(monitorMode);
}

void MainWindow::showClusters()
{
    start_->setTableOnly(hasProject());
    stack_->setCurrentWidget(start_);
    placeNotices();
}

void MainWindow::showMode(int mode)
{
    if (!hasProject_)
        return;
    if (mode == monitorMode || mode == backupsMode) {
        monitor_->start();
        backups_->refresh();
        stack_->setCurrentWidget(mode == monitorMode ? static_cast<QWidget *>(monitor_) : backups_);
    } else if (mode != setUpMode) {
        if (workspace_->hasServed() || !workspace_->document.path().isEmpty()) // a colleague may have deployed it
            monitor_->start();
        stack_->setCurrentWidget(mode == databasesMode ? databases_ : setup_->page(Step::Parameters));
    } else {
        if (!workspace_->hasServed()) // a running cluster stays monitored
            monitor_->stop();
        stack_->setCurrentWidget(setup_);
        updateTitles();
    }
    placeNotices();
}

void MainWindow::setReadOnly(bool readOnly)
{
    workspace_->setReadOnly(readOnly);
    modeBar_->setReadOnly(readOnly);
    monitor_->setReadOnly(readOnly);
    backups_->setReadOnly(readOnly);
    flow_->setReadOnly(readOnly);
}

void MainWindow::placeNotices()
{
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
    modeBar_->hide();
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
    modeBar_->setMode(setUpMode);
    modeBar_->show();
    menu_->setHasProject(true);
    setReadOnly(read_only::ofOpened(workspace_->document.project().id, files_->isReadOnly(),
                                    !workspace_->document.path().isEmpty()));
    setup_->goTo(Step::Hosts);
    placeNotices();
    keeper_->begin();
    updateTitles();
    // What runs is opened for how it is; whoever was changing the design goes on with that.
    // Monitor also finds a first deployment that was interrupted on the command line.
    if ((workspace_->hasServed() || remembersRevision(workspace_->document.project().id))
        && !workspace_->document.isModified())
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
