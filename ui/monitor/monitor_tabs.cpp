#include "ui/monitor/monitor_tabs.h"

#include "ui/monitor/activity/activity_tab.h"
#include "ui/monitor/alerts/protection_summary.h"
#include "ui/monitor/history/charts_tab.h"
#include "ui/monitor/history/events_tab.h"
#include "ui/monitor/history/logs_tab.h"
#include "ui/widgets/panes.h"

#include <QShortcut>
#include <QTabBar>
#include <QVBoxLayout>

#include <array>
#include <utility>

namespace howdah::ui {

namespace {

constexpr std::array tabHelpTopics{"monitor.md", "monitor.md#events", "monitor.md#charts", "monitor.md#activity",
                                   "monitor.md#logs"};

} // namespace

MonitorTabs::MonitorTabs(Workspace &workspace, QWidget *overview, QWidget *viewSwitch, QWidget *parent)
    : QWidget(parent),
      workspace_(workspace),
      history_(new HistoryKeeper(workspace.monitor, this)),
      bar_(new QTabBar),
      overview_(overview),
      viewSwitch_(viewSwitch),
      project_(workspace.monitor.project())
{
    bar_->setDocumentMode(true);
    bar_->setDrawBase(false);
    bar_->setExpanding(false);
    bar_->setUsesScrollButtons(false);
    bar_->setFocusPolicy(Qt::TabFocus);
    bar_->setAccessibleName(tr("Monitor tabs"));
    for (const QString &title : {tr("Overview"), tr("Events"), tr("Charts"), tr("Activity"), tr("Logs")})
        bar_->addTab(title);
    QSizePolicy steady = viewSwitch_->sizePolicy();
    steady.setRetainSizeWhenHidden(true); // the tabs must not move when it is hidden
    viewSwitch_->setSizePolicy(steady);
    auto *head = new QWidget;
    auto *row = new QHBoxLayout(head);
    row->setContentsMargins(6, 0, 12, 0);
    row->addWidget(bar_);
    auto *protection = new ProtectionSummary(workspace);
    row->addWidget(protection, 1);
    row->addWidget(viewSwitch_);
    markPane(head);
    // Not a stack: its hidden pages would add to the minimum size of the window.
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(4);
    column->addWidget(head);
    column->addWidget(protection->panel());
    column->addWidget(overview_, 1);

    connect(bar_, &QTabBar::currentChanged, this, &MonitorTabs::showCurrent);
    connect(&workspace.monitor, &ClusterMonitor::changed, this, &MonitorTabs::followProject);
    for (const auto &[key, step] : {std::pair(Qt::Key_PageDown, 1), std::pair(Qt::Key_PageUp, -1)}) {
        connect(new QShortcut(QKeySequence(Qt::CTRL | key), this), &QShortcut::activated, this, [this, by = step] {
            bar_->setCurrentIndex((bar_->currentIndex() + by + bar_->count()) % bar_->count());
        });
    }
    showCurrent();
}

MonitorTabs::Tab MonitorTabs::current() const
{
    return static_cast<Tab>(bar_->currentIndex());
}

void MonitorTabs::setCurrent(Tab tab)
{
    bar_->setCurrentIndex(tab);
}

void MonitorTabs::showLogs(const QString &host, const QDateTime &until, const QDateTime &from)
{
    static_cast<LogsTab *>(pageOf(Logs))->showHost(host, until, from);
    setCurrent(Logs);
}

void MonitorTabs::setSelectedHost(const QString &host)
{
    selected_ = host;
    if (pages_.contains(Activity))
        static_cast<ActivityTab *>(pageOf(Activity))->setMember(selected_);
}

void MonitorTabs::setReadOnly(bool readOnly)
{
    readOnly_ = readOnly;
    if (pages_.contains(Activity))
        static_cast<ActivityTab *>(pageOf(Activity))->setReadOnly(readOnly);
}

MonitorTab *MonitorTabs::pageOf(Tab tab)
{
    MonitorTab *&page = pages_[tab];
    if (page != nullptr)
        return page;
    if (tab == Events) {
        auto *events = new EventsTab(workspace_.monitor, this);
        connect(events, &EventsTab::logsRequested, this,
                [this](const QDateTime &from, const QDateTime &until) { showLogs({}, until, from); });
        page = events;
    } else if (tab == Charts) {
        page = new ChartsTab(workspace_, *history_, this);
    } else if (tab == Activity) {
        auto *activity = new ActivityTab(workspace_, selected_, readOnly_, this);
        connect(activity, &ActivityTab::memberChosen, this, &MonitorTabs::memberChosen);
        page = activity;
    } else {
        page = new LogsTab(workspace_, {}, this);
    }
    page->hide();
    markPane(page);
    static_cast<QVBoxLayout *>(layout())->addWidget(page, 1);
    return page;
}

void MonitorTabs::followProject()
{
    const Project &project = workspace_.monitor.project();
    if (project == project_)
        return;
    const bool isAnother = project.id != project_.id;
    project_ = project;
    for (const auto &[tab, page] : std::exchange(pages_, {}))
        page->discard();
    if (isAnother)
        setCurrent(Overview);
    showCurrent();
}

void MonitorTabs::showCurrent()
{
    const Tab now = current();
    QWidget *shown = now == Overview ? overview_ : pageOf(now);
    const QWidget *focus = window()->focusWidget();
    const bool losesFocus = isAncestorOf(focus) && !shown->isAncestorOf(focus) && !shown->isVisibleTo(this);
    setProperty("helpTopic", QString::fromLatin1(tabHelpTopics.at(now)));
    if (losesFocus)
        bar_->setFocus();
    // Hide first: two visible pages would enlarge the window.
    for (const auto &[tab, page] : pages_) {
        if (tab != now)
            page->hide();
        page->setActive(onScreen_ && tab == now);
    }
    workspace_.monitor.setShowsFigures(now == Charts);
    overview_->setVisible(now == Overview);
    viewSwitch_->setVisible(now == Overview);
    shown->show();
}

void MonitorTabs::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    onScreen_ = true;
    for (const auto &[tab, page] : pages_)
        page->setActive(tab == current());
}

void MonitorTabs::hideEvent(QHideEvent *event)
{
    QWidget::hideEvent(event);
    onScreen_ = false;
    for (const auto &[tab, page] : pages_)
        page->setActive(false);
}

} // namespace howdah::ui
