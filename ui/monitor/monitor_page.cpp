#include "ui/monitor/monitor_page.h"

#include "core/base/moment.h"
#include "core/cluster/alerts/alert_table.h"
#include "core/project/availability/pooler.h"
#include "ui/document/tasks.h"
#include "ui/monitor/alerts/monitor_banner.h"
#include "ui/monitor/alerts/monitor_findings.h"
#include "ui/monitor/alerts/watch_panel.h"
#include "ui/monitor/inspector/files_window.h"
#include "ui/monitor/inspector/inspector.h"
#include "ui/monitor/monitor_actions.h"
#include "ui/monitor/topology/etcd_strip.h"
#include "ui/monitor/topology/members_model.h"
#include "ui/monitor/topology/members_table.h"
#include "ui/monitor/topology/topology_layout.h"
#include "ui/monitor/topology/topology_view.h"
#include "ui/monitor/view_switch.h"
#include "ui/run/operations_panel.h"
#include "ui/widgets/card.h"
#include "ui/widgets/panes.h"
#include "ui/widgets/text.h"
#include "ui/widgets/tool_bar_room.h"

#include <QApplication>
#include <QClipboard>
#include <QLabel>
#include <QLayout>
#include <QMenu>
#include <QResizeEvent>
#include <QShortcut>
#include <QSplitter>
#include <QStackedWidget>
#include <QToolBar>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace howdah::ui {

namespace {

constexpr int roomForInspector = 1240; ///< narrower pages show it instead of the graph
constexpr int roomForEvents = 700;     ///< lower pages show the events instead of the graph
constexpr int inspectorWidth = 350;
constexpr int eventsHeight = 170;
constexpr std::size_t readableGraph = 16; ///< members; more begin in the table

} // namespace

MonitorPage::MonitorPage(Workspace &workspace, QWidget *parent)
    : Page({}, {}, parent),
      workspace_(workspace),
      actions_(new MonitorActions(workspace, this)),
      bar_(new QToolBar),
      banner_(new MonitorBanner),
      switch_(new ViewSwitch),
      updated_(mutedLabel()),
      splitter_(new QSplitter(Qt::Horizontal)),
      upright_(new QSplitter(Qt::Vertical)),
      views_(new QStackedWidget),
      watch_(new WatchPanel),
      graph_(new TopologyView),
      etcd_(new EtcdStrip),
      model_(new MembersModel(this)),
      table_(new MembersTable(*model_)),
      inspector_(new Inspector),
      tabs_(new MonitorTabs(workspace, splitter_, switch_)),
      operations_(new OperationsPanel(workspace))
{
    setAccessibleName(tr("Monitor"));
    layout()->setContentsMargins(0, 0, 0, 0);
    layout()->setSpacing(0);
    makeBar();
    switch_->addView(Graph, tr("&Graph"));
    switch_->addView(Table, tr("&Table"));
    switch_->addView(Details, tr("&Details"));
    switch_->addView(Watch, tr("Alerts and events"));
    switch_->setCurrent(Graph);
    banner_->setContentsMargins(12, 6, 12, 2);
    auto *main = new QWidget;
    auto *column = new QVBoxLayout(main);
    column->setContentsMargins(12, 0, 12, 8);
    views_->addWidget(makeGraph());
    views_->addWidget(makeTable());
    upright_->addWidget(views_);
    upright_->addWidget(watch_);
    upright_->setStretchFactor(0, 1);
    upright_->setStretchFactor(1, 0);
    upright_->setChildrenCollapsible(false);
    column->addWidget(upright_, 1);
    splitter_->addWidget(main);
    splitter_->addWidget(inspector_);
    markPane(banner_);
    markPane(main);
    markPane(inspector_);
    markPane(watch_);
    splitter_->setStretchFactor(0, 1);
    splitter_->setStretchFactor(1, 0);
    splitter_->setChildrenCollapsible(false);
    body()->setSpacing(0);
    body()->addWidget(banner_);
    body()->addWidget(tabs_, 1);
    body()->addWidget(operations_);
    splitter_->setSizes({900, inspectorWidth});
    upright_->setSizes({600, eventsHeight});
    connectParts();
    refresh();
}

void MonitorPage::makeBar()
{
    bar_->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    bar_->setIconSize({16, 16});
    bar_->layout()->setSpacing(4);
    const QList<QAction *> names = actions_->fill(bar_);
    auto *spacer = new QWidget;
    spacer->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Preferred);
    spacer->setFixedHeight(36);
    bar_->addWidget(spacer);
    givingWay_ = {names, {bar_->addWidget(updated_)}};
    updated_->setContentsMargins(8, 0, 12, 0);
    if (auto *more = bar_->findChild<QToolButton *>(QStringLiteral("qt_toolbar_ext_button"))) {
        more->setToolTip(tr("More actions"));
        more->setAccessibleName(more->toolTip());
    }
    body()->addWidget(bar_);
    markPane(bar_);
}

QWidget *MonitorPage::makeGraph()
{
    auto *card = new Card;
    card->body()->setContentsMargins(0, 0, 0, 0);
    card->body()->setSpacing(0);
    card->body()->addWidget(graph_, 1);
    auto *strip = new QVBoxLayout;
    strip->setContentsMargins(12, 4, 12, 10);
    strip->addWidget(etcd_);
    card->body()->addLayout(strip);
    return card;
}

QWidget *MonitorPage::makeTable()
{
    auto *card = new Card;
    card->fill(table_);
    return card;
}

void MonitorPage::connectParts()
{
    connect(&workspace_.monitor, &ClusterMonitor::changed, this, &MonitorPage::refresh);
    connect(graph_, &TopologyView::selectionChanged, this, &MonitorPage::select);
    connect(graph_, &TopologyView::opened, this, [this] {
        if (switch_->isVisible() && !inspector_->isVisible())
            showView(Details);
        inspector_->setFocus();
    });
    connect(graph_, &TopologyView::menuRequested, this, [this](const QString &host, const QPoint &place) {
        if (!host.isEmpty())
            showMenu(place);
    });
    connect(table_->selectionModel(), &QItemSelectionModel::currentRowChanged, this, [this](const QModelIndex &now) {
        if (now.isValid())
            select(model_->hostAt(now.row()));
    });
    connect(table_, &QWidget::customContextMenuRequested, this,
            [this](const QPoint &place) { showMenu(table_->viewport()->mapToGlobal(place)); });
    connect(switch_, &ViewSwitch::chosen, this, [this](int view) { showView(static_cast<View>(view)); });
    connect(banner_, &MonitorBanner::resumeRequested, actions_->pause, &QAction::trigger);
    connect(banner_, &MonitorBanner::actionRequested, this, &MonitorPage::goOut);
    connect(operations_, &OperationsPanel::shapeChanged, this, &MonitorPage::arrange);
    const auto showRun = [this](Run *run) {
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
    connect(tabs_, &MonitorTabs::alertingRequested, this, &MonitorPage::alertingRequested);
    connect(tabs_, &MonitorTabs::memberChosen, this, &MonitorPage::select);
    connect(actions_, &MonitorActions::copyRequested, this,
            [this] { QApplication::clipboard()->setText(inspector_->asText()); });
    connect(inspector_, &Inspector::filesRequested, this, &MonitorPage::showFiles);
    connect(inspector_, &Inspector::terminalRequested, actions_->terminal, &QAction::trigger);
    auto *flip = new QShortcut(QKeySequence(Qt::CTRL | Qt::Key_G), splitter_);
    connect(flip, &QShortcut::activated, this, [this] { showView(switch_->current() == Graph ? Table : Graph); });
    auto *events = new QShortcut(QKeySequence(Qt::Key_F8), splitter_);
    connect(events, &QShortcut::activated, this, &MonitorPage::toggleEvents);
    // Queued: the splitter may be resizing the panel.
    connect(watch_, &WatchPanel::maximumHeightChanged, this, &MonitorPage::shareHeight, Qt::QueuedConnection);
    connect(watch_, &WatchPanel::eventsShown, &workspace_.monitor, &ClusterMonitor::readHostHistory);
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
    placed_ = false;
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
    actions_->setMember(host);
    tabs_->setSelectedHost(host);
    graph_->select(host);
    if (const int row = model_->rowOf(host); row >= 0 && table_->currentIndex().row() != row)
        table_->setCurrentIndex(model_->index(row, 0));
    refresh();
}

void MonitorPage::showView(View view)
{
    switch_->setCurrent(view);
    arrange();
}

void MonitorPage::resizeEvent(QResizeEvent *event)
{
    Page::resizeEvent(event);
    arrange();
}

void MonitorPage::arrange()
{
    makeRoom(*bar_, givingWay_, width());
    placeOperations();
    const bool wide = width() >= roomForInspector + (hasPooler(workspace_.monitor.project()) ? poolerColumnWidth : 0);
    switch_->setViewVisible(Details, !wide);
    if (wide && switch_->current() == Details)
        switch_->setCurrent(Graph);
    const bool details = switch_->current() == Details;
    if (wide && inspector_->parentWidget() != splitter_) {
        splitter_->addWidget(inspector_);
        splitter_->setSizes({width() - inspectorWidth, inspectorWidth});
    } else if (!wide && inspector_->parentWidget() == splitter_) {
        views_->addWidget(inspector_);
    }
    inspector_->setVisible(wide || details);
    const bool tall = isTall();
    switch_->setViewVisible(Watch, !tall);
    if (tall && switch_->current() == Watch)
        switch_->setCurrent(Graph);
    if (tall && watch_->parentWidget() != upright_) {
        upright_->addWidget(watch_);
        shareHeight();
    } else if (!tall && watch_->parentWidget() == upright_) {
        views_->addWidget(watch_);
    }
    watch_->setCollapsible(tall);
    watch_->setVisible(tall ? eventsWanted_ : switch_->current() == Watch);
    QWidget *shown = switch_->current() == Details ? static_cast<QWidget *>(inspector_)
                     : switch_->current() == Watch ? watch_
                                                   : views_->widget(switch_->current());
    views_->setCurrentWidget(shown);
}

/// The panel leaves most of the page to the topology. Its logs take the whole page if they would have fewer than twelve lines otherwise.
void MonitorPage::placeOperations()
{
    const int room = std::max(0, height() - bar_->sizeHint().height() - banner_->sizeHint().height());
    const bool showsLogs = operations_->showsLogs();
    const bool takesAll = showsLogs && room < roomForEvents;
    tabs_->setVisible(!takesAll);
    tabs_->setSizePolicy(QSizePolicy::Preferred,
                         operations_->isHidden() ? QSizePolicy::Preferred : QSizePolicy::Ignored);
    operations_->setMaximumHeight(takesAll ? QWIDGETSIZE_MAX : room * (showsLogs ? 3 : 2) / 5);
    body()->setStretchFactor(operations_, showsLogs ? 2 : 0);
}

/// A splitter does not reassign the space of a widget whose maximum size has changed.
void MonitorPage::shareHeight()
{
    const int below = std::min(eventsHeight, watch_->maximumHeight());
    upright_->setSizes({upright_->height() - below, below});
}

bool MonitorPage::isTall() const
{
    return height() - (operations_->isHidden() ? 0 : std::min(height(), operations_->maximumHeight())) >= roomForEvents;
}

void MonitorPage::toggleEvents()
{
    if (isTall())
        eventsWanted_ = !eventsWanted_;
    else
        switch_->setCurrent(switch_->current() == Watch ? Graph : Watch);
    arrange();
    if (watch_->isVisible())
        watch_->setFocus();
}

QAction *MonitorPage::wayOut(const Alert &alert) const
{
    if (isResolvedByResume(alert, workspace_.monitor.status()))
        return actions_->pause;
    switch (definitionOf(alert.kind).action) {
    case AlertAction::Failover: return actions_->failover;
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
    if (isResolvedByResume(alert, workspace_.monitor.status()))
        actions_->pause->trigger();
    else if (const std::optional<Task> task = taskFor(alert))
        requestTask(*this, *task);
    else if (definitionOf(alert.kind).action == AlertAction::Review
             || (alert.kind == AlertKind::OperationInterrupted && wayOut(alert) == nullptr))
        Q_EMIT actions_->reviewRequested();
    else if (definitionOf(alert.kind).action == AlertAction::Activity)
        showTab(MonitorTabs::Activity);
    else if (QAction *action = wayOut(alert))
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
    tabs_->setSelectedHost(selected_);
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
    banner_->setPicture(picture_, actions_->pauseKeeper().resumesAt());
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
    const auto hosts = static_cast<int>(monitor.project().hosts.size());
    updated_->setText(tr("%1 of %2 hosts responding").arg(monitor.answering()).arg(hosts));
    makeRoom(*bar_, givingWay_, width());

    const State state = picture_.state();
    const QString text = picture_.verdict();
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
    auto *menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->addActions(
        {actions_->restart, actions_->cancelRestart, actions_->reload, actions_->reinitialize, actions_->services});
    menu->addSeparator();
    menu->addActions({actions_->activity, actions_->logs, actions_->files, actions_->copyFacts});
    menu->addActions({actions_->terminal, actions_->psql});
    menu->popup(globalPlace);
}

} // namespace howdah::ui
