#include "ui/monitor/monitor_tabs.h"

#include "ui/monitor/activity/activity_tab.h"
#include "ui/monitor/alerts/protection_summary.h"
#include "ui/monitor/history/charts_tab.h"
#include "ui/monitor/history/events_tab.h"
#include "ui/monitor/history/logs_tab.h"
#include "ui/widgets/panes.h"

#include <QShortcut>
#include <QVBoxLayout>

#include <array>
#include <utility>

namespace howdah::ui {

namespace {

constexpr std::array tabHelpTopics{"monitor.md", "monitor.md#events", "monitor.md#charts", "monitor.md#activity",
                                   "monitor.md#logs"};

} // namespace

MonitorTabs::MonitorTabs(Workspace &workspace, QWidget *overview, QWidget *figures, QWidget *viewSwitch,
                         QWidget *parent)
    : QWidget(parent),
      workspace_(workspace),
      history_(new HistoryKeeper(workspace.monitor, this)),
      overview_(new QWidget),
      project_(workspace.monitor.project())
{
    auto *head = new QWidget;
    auto *row = new QHBoxLayout(head);
    row->setContentsMargins(12, 4, 12, 0);
    row->addWidget(figures);
    auto *protection = new ProtectionSummary(workspace);
    row->addWidget(protection, 1);
    row->addWidget(viewSwitch);
    markPane(head);
    auto *first = new QVBoxLayout(overview_);
    first->setContentsMargins(0, 0, 0, 0);
    first->setSpacing(4);
    first->addWidget(head);
    first->addWidget(protection->panel());
    first->addWidget(overview, 1);
    // Not a stack: its hidden pages would add to the minimum size of the window.
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(overview_, 1);

    connect(&workspace.monitor, &ClusterMonitor::changed, this, &MonitorTabs::followProject);
    for (const auto &[key, step] : {std::pair(Qt::Key_PageDown, 1), std::pair(Qt::Key_PageUp, -1)}) {
        connect(new QShortcut(QKeySequence(Qt::CTRL | key), this), &QShortcut::activated, this, [this, by = step] {
            constexpr int count = Logs + 1;
            setCurrent(static_cast<Tab>((current_ + by + count) % count));
        });
    }
    showCurrent();
}

void MonitorTabs::setCurrent(Tab tab)
{
    if (std::exchange(current_, tab) == tab)
        return;
    showCurrent();
    Q_EMIT currentChanged();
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
        setFocus();
    // Hide first: two visible pages would enlarge the window.
    for (const auto &[tab, page] : pages_) {
        if (tab != now)
            page->hide();
        page->setActive(onScreen_ && tab == now);
    }
    workspace_.monitor.setShowsFigures(now == Charts);
    overview_->setVisible(now == Overview);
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
