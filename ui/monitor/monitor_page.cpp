#include "ui/monitor/monitor_page.h"

#include "core/base/moment.h"
#include "core/cluster/alerts/alert_table.h"
#include "ui/document/tasks.h"
#include "ui/monitor/alerts/monitor_banner.h"
#include "ui/monitor/alerts/monitor_findings.h"
#include "ui/monitor/alerts/news_bar.h"
#include "ui/monitor/alerts/watch_panel.h"
#include "ui/monitor/figure_row.h"
#include "ui/monitor/inspector/files_window.h"
#include "ui/monitor/inspector/inspector.h"
#include "ui/monitor/monitor_actions.h"
#include "ui/monitor/topology/etcd_strip.h"
#include "ui/monitor/topology/members_model.h"
#include "ui/monitor/topology/members_table.h"
#include "ui/monitor/topology/topology_view.h"
#include "ui/monitor/view_switch.h"
#include "ui/run/operations_panel.h"

#include <QApplication>
#include <QClipboard>
#include <QLabel>
#include <QMenu>
#include <QShortcut>
#include <QSplitter>
#include <QToolBar>

#include <utility>

namespace howdah::ui {

namespace {

constexpr std::size_t readableGraph = 16; ///< members; more begin in the table

} // namespace

void MonitorPage::connectParts()
{
    connect(&workspace_.monitor, &ClusterMonitor::changed, this, &MonitorPage::refresh);
    // The graph and the table also report the selection that this page has made for them.
    const auto choose = [this](const QString &host) {
        if (host != selected_)
            select(host);
    };
    connect(graph_, &TopologyView::selectionChanged, this, choose);
    connect(graph_, &TopologyView::opened, this, [this] {
        if (switch_->isVisible() && !inspector_->isVisible())
            showView(Details);
        inspector_->setFocus();
    });
    connect(graph_, &TopologyView::menuRequested, this, [this](const QString &host, const QPoint &place) {
        if (!host.isEmpty())
            showMenu(place);
    });
    connect(table_->selectionModel(), &QItemSelectionModel::currentRowChanged, this,
            [this, choose](const QModelIndex &now) {
                if (now.isValid())
                    choose(model_->hostAt(now.row()));
            });
    connect(table_, &QWidget::customContextMenuRequested, this,
            [this](const QPoint &place) { showMenu(table_->viewport()->mapToGlobal(place)); });
    connect(switch_, &ViewSwitch::chosen, this, [this](int view) { showView(static_cast<View>(view)); });
    connect(banner_, &MonitorBanner::resumeRequested, actions_->pause, &QAction::trigger);
    connect(banner_, &MonitorBanner::actionRequested, this, &MonitorPage::goOut);
    connect(operations_, &OperationsPanel::shapeChanged, this, &MonitorPage::arrange);
    const auto showRun = [this](Run *run) {
        if (operations_->parentWidget() == this)
            Q_EMIT tabRequested();
        operations_->open(run);
    };
    connect(&workspace_.operations, &Operations::showRequested, this, showRun);
    connect(actions_, &MonitorActions::operationsRequested, this, [showRun] { showRun(nullptr); });
    connect(inspector_, &Inspector::restartRequested, actions_->restart, &QAction::trigger);
    connect(inspector_, &Inspector::failoverRequested, actions_, &MonitorActions::failOverTo);
    connect(inspector_, &Inspector::logsRequested, this, &MonitorPage::showLogs);
    connect(actions_, &MonitorActions::logsRequested, this, &MonitorPage::showLogs);
    connect(actions_, &MonitorActions::filesRequested, this, &MonitorPage::showFiles);
    connect(actions_, &MonitorActions::activityRequested, this, [this] { showTab(MonitorTabs::Activity); });
    connect(actions_, &MonitorActions::chartsRequested, this, [this] { showTab(MonitorTabs::Charts); });
    connect(tabs_, &MonitorTabs::currentChanged, this, &MonitorPage::tabChanged);
    connect(tabs_, &MonitorTabs::memberChosen, this, &MonitorPage::select);
    connect(actions_, &MonitorActions::copyRequested, this,
            [this] { QApplication::clipboard()->setText(inspector_->asText()); });
    connect(inspector_, &Inspector::filesRequested, this, &MonitorPage::showFiles);
    connect(inspector_, &Inspector::terminalRequested, actions_->terminal, &QAction::trigger);
    auto *flip = new QShortcut(QKeySequence(Qt::CTRL | Qt::Key_G), splitter_);
    connect(flip, &QShortcut::activated, this, [this] { showView(switch_->current() == Graph ? Table : Graph); });
    auto *alerts = new QShortcut(QKeySequence(Qt::Key_F8), splitter_);
    connect(alerts, &QShortcut::activated, this, &MonitorPage::toggleAlerts);
    // Queued: the splitter may be resizing the panel.
    connect(watch_, &WatchPanel::maximumHeightChanged, this, &MonitorPage::shareHeight, Qt::QueuedConnection);
    connect(news_, &NewsBar::eventsRequested, this, [this] { showTab(MonitorTabs::Events); });
    connect(news_, &NewsBar::acknowledgmentRequested, actions_->acknowledge, &QAction::trigger);
    connect(watch_, &WatchPanel::hostChosen, this, &MonitorPage::select);
    connect(watch_, &WatchPanel::wayOutRequested, this, &MonitorPage::goOut);
    watch_->setAllowed([this](const Alert &alert) {
        const QAction *action = wayOut(alert);
        return action == nullptr || actions_->isAllowed(action, alert.host);
    });
    connect(&workspace_.monitor, &ClusterMonitor::alertRaised, this, &MonitorPage::alertRaised);
    tick_.setInterval(1200); // not right before a look, which comes at whole seconds and paints everything again
    connect(&tick_, &QTimer::timeout, this, &MonitorPage::refresh);
}

void MonitorPage::start()
{
    stopped_ = false;
    tick_.start();
    actions_->setWatching(true);
    if (workspace_.monitor.isWatching() && workspace_.monitor.project() == workspace_.document.project())
        return;
    placed_ = placed_ && workspace_.monitor.project().hosts == workspace_.document.project().hosts;
    workspace_.monitor.start(workspace_.document.project());
}

void MonitorPage::stop()
{
    const bool wasWatching = workspace_.monitor.isWatching();
    tick_.stop();
    workspace_.monitor.stop();
    actions_->setWatching(false);
    if (!wasWatching)
        return;
    stopped_ = true;
    const QDateTime now = QDateTime::currentDateTimeUtc();
    state_ = State::Unknown;
    stateText_ = tr("not monitored since %1").arg(clockText(now, now));
    Q_EMIT stateChanged(state_, stateText_);
}

void MonitorPage::setReadOnly(bool readOnly)
{
    actions_->setReadOnly(readOnly);
    tabs_->setReadOnly(readOnly);
    refresh();
}

void MonitorPage::select(const QString &host)
{
    selected_ = host;
    tabs_->setSelectedHost(host);
    actions_->setMember(host);
    graph_->select(host);
    if (const int row = model_->rowOf(host); row >= 0 && table_->currentIndex().row() != row)
        table_->setCurrentIndex(model_->index(row, 0));
    refresh();
}

QAction *MonitorPage::wayOut(const Alert &alert) const
{
    if (isResolvedByResume(alert, workspace_.monitor.status()))
        return actions_->pause;
    if (taskFor(alert).value_or(Task()).id == TaskId::Failover)
        return actions_->failover;
    if (taskFor(alert).value_or(Task()).id == TaskId::Acknowledge)
        return actions_->acknowledge;
    switch (definitionOf(alert.kind).action) {
    case AlertAction::ResumeOperation: return alert.subject == u"deploy" ? nullptr : actions_->upgrade;
    case AlertAction::ReleaseSlot: return actions_->releaseSlot;
    case AlertAction::KeptCopies: return actions_->keptCopies;
    case AlertAction::CancelSwitchover: return actions_->cancelSwitchover;
    case AlertAction::RollingRestart:
    case AlertAction::Restart: return actions_->restart;
    case AlertAction::Reinitialize: return actions_->reinitialize;
    case AlertAction::Backup: return actions_->backUp;
    case AlertAction::TestRestore: return actions_->testRestore;
    default: return nullptr;
    }
}

void MonitorPage::goOut(const Alert &alert)
{
    if (!alert.host.isEmpty())
        select(alert.host);
    QAction *action = wayOut(alert);
    if (action == actions_->pause)
        action->trigger();
    else if (const std::optional<Task> task = taskFor(alert))
        requestTask(*this, *task);
    else if (definitionOf(alert.kind).action == AlertAction::Review
             || (alert.kind == AlertKind::OperationInterrupted && action == nullptr))
        Q_EMIT actions_->reviewRequested();
    else if (definitionOf(alert.kind).action == AlertAction::Activity)
        showTab(MonitorTabs::Activity);
    else if (action != nullptr)
        actions_->trigger(action, alert.subject);
    else
        showLogs(alert.host);
}

void MonitorPage::chooseSelection()
{
    if (workspace_.monitor.project().findHost(selected_) != nullptr || picture_.member(selected_) != nullptr)
        return;
    selected_ = picture_.leader;
    if (selected_.isEmpty() && !picture_.members.empty())
        selected_ = picture_.members.front().name;
    actions_->setMember(selected_);
    graph_->select(selected_);
}

/// They would show one cluster with the events of another, and write into its journal.
void MonitorPage::closeWindowsOfOthers()
{
    const QString before = std::exchange(projectId_, workspace_.monitor.project().id);
    if (before.isEmpty() || before == projectId_)
        return;
    for (QDialog *dialog : findChildren<QDialog *>(Qt::FindDirectChildrenOnly)) {
        if (dialog->isVisible() && !dialog->isModal())
            dialog->reject();
    }
}

/// Returns whether one has begun since the last call. Those that an operation mutes are included.
bool MonitorPage::noteProblems()
{
    const std::vector<Alert> before = std::exchange(problems_, workspace_.monitor.alerts());
    std::erase_if(problems_, [](const Alert &alert) { return alert.level != AlertLevel::Problem; });
    return std::ranges::any_of(problems_, [&](const Alert &alert) {
        return std::ranges::none_of(before, [&](const Alert &known) { return isSame(known, alert); });
    });
}

void MonitorPage::refresh()
{
    closeWindowsOfOthers();
    if (tick_.isActive())
        tick_.start(); // the ages are right for another second
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    const ClusterMonitor &monitor = workspace_.monitor;
    picture_ = pictureOf(monitor, now);
    if (!workspace_.hasServed())
        doubtDeployment(picture_);
    news_->refresh(!picture_.news.event.isEmpty());
    banner_->setPicture(picture_, actions_->pauseKeeper().resumesAt());
    figures_->setFigures(keyFigures(monitor, QDateTime::fromMSecsSinceEpoch(now)));
    graph_->setPicture(picture_);
    etcd_->setEtcd(picture_.etcd);
    model_->setPicture(picture_);
    table_->fit(!placed_);
    chooseSelection();
    graph_->select(selected_);
    inspector_->show(picture_, monitor, selected_, now);
    actions_->update();
    inspector_->setAllowed(actions_->restart->isEnabled(),
                           actions_->failover->isEnabled() && !picture_.expectsOutage());
    banner_->setAllowed(actions_->pause->isEnabled());
    watch_->show(picture_, monitor, now);
    if (!placed_ && !picture_.members.empty()) {
        placed_ = true;
        arrange();
        if (picture_.members.size() > readableGraph)
            showView(Table);
    }

    const State state = picture_.state();
    const QString text = picture_.verdict();
    // A repair ends before Monitor sees its effect, and a warning can be the intended result, as after a pause.
    if (!picture_.waiting && noteProblems() && state == State::Problem && !stopped_) {
        operations_->hideSuccess();
        Q_EMIT successOutdated();
    }
    if (!stopped_ && (state != state_ || text != stateText_)) {
        state_ = state;
        stateText_ = text;
        if (state == State::Problem || state == State::Warning)
            workspace_.setSeenFault(SeenFault{state == State::Problem, text});
        else if (state == State::Ok)
            workspace_.setSeenFault({});
        Q_EMIT stateChanged(state, text);
    }
}

void MonitorPage::showTab(MonitorTabs::Tab tab)
{
    Q_EMIT tabRequested();
    tabs_->setCurrent(tab);
}

void MonitorPage::showLogs(const QString &host)
{
    Q_EMIT tabRequested();
    tabs_->showLogs(host);
}

void MonitorPage::showFiles(const QString &host)
{
    if (workspace_.monitor.project().findHost(host) == nullptr)
        return;
    auto *window = new FilesWindow(workspace_, host, this);
    window->show();
    window->read();
}

void MonitorPage::showMenu(const QPoint &globalPlace)
{
    select(QString(selected_));
    auto *menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->addActions({actions_->restart, actions_->cancelRestart, actions_->reload, actions_->reinitialize,
                      actions_->services, actions_->takeOut});
    menu->addSeparator();
    menu->addActions({actions_->activity, actions_->logs, actions_->files, actions_->copyFacts});
    menu->addActions({actions_->terminal, actions_->psql});
    menu->popup(globalPlace);
}

} // namespace howdah::ui
