// The parts of MonitorPage, and where they go at each window size.

#include "ui/monitor/monitor_page.h"

#include "core/project/availability/pooler.h"
#include "ui/monitor/alerts/monitor_banner.h"
#include "ui/monitor/alerts/news_bar.h"
#include "ui/monitor/alerts/watch_panel.h"
#include "ui/monitor/figure_row.h"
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

#include <QLayout>
#include <QResizeEvent>
#include <QSplitter>
#include <QStackedWidget>
#include <QToolBar>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>

namespace howdah::ui {

namespace {

constexpr int roomForInspector = 1180; ///< narrower pages show it instead of the graph
constexpr int roomForAlerts = 700;     ///< lower pages show the alerts instead of the graph
constexpr int inspectorWidth = 312;
constexpr int alertsHeight = 170;

} // namespace

MonitorPage::MonitorPage(Workspace &workspace, QWidget *parent)
    : Page({}, {}, parent),
      workspace_(workspace),
      actions_(new MonitorActions(workspace, this)),
      bar_(new QToolBar),
      banner_(new MonitorBanner),
      news_(new NewsBar(workspace.monitor)),
      figures_(new FigureRow),
      switch_(new ViewSwitch),
      splitter_(new QSplitter(Qt::Horizontal)),
      upright_(new QSplitter(Qt::Vertical)),
      views_(new QStackedWidget),
      watch_(new WatchPanel),
      graph_(new TopologyView),
      etcd_(new EtcdStrip),
      model_(new MembersModel(this)),
      table_(new MembersTable(*model_)),
      inspector_(new Inspector),
      tabs_(new MonitorTabs(workspace, splitter_, figures_, switch_)),
      operations_(new OperationsPanel(workspace))
{
    setAccessibleName(tr("Monitor"));
    layout()->setContentsMargins(0, 0, 0, 0);
    layout()->setSpacing(0);
    makeBar();
    switch_->addView(Graph, tr("&Graph"));
    switch_->addView(Table, tr("&Table"));
    switch_->addView(Details, tr("&Details"));
    switch_->addView(Watch, tr("Alerts"));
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
    body()->addWidget(news_); // below, so that it moves no control
    body()->addWidget(operations_);
    splitter_->setSizes({900, inspectorWidth});
    upright_->setSizes({600, alertsHeight});
    connectParts();
    refresh();
}

void MonitorPage::makeBar()
{
    bar_->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    bar_->setIconSize({16, 16});
    bar_->layout()->setSpacing(4);
    bar_->setContentsMargins(10, 3, 10, 3);
    actions_->fill(bar_);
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
    watch_->setVisible(tall ? alertsWanted_ : switch_->current() == Watch);
    QWidget *shown = switch_->current() == Details ? static_cast<QWidget *>(inspector_)
                     : switch_->current() == Watch ? watch_
                                                   : views_->widget(switch_->current());
    views_->setCurrentWidget(shown);
}

/// The panel leaves most of the page to the topology. On a low page, its logs or the SQL of a result take all of it.
void MonitorPage::placeOperations()
{
    if (const QWidget *borrower = operations_->parentWidget(); borrower != this) {
        operations_->setMaximumHeight(borrower->height() * (operations_->showsLogs() ? 3 : 2) / 5);
        return;
    }
    const int banner = banner_->hasHeightForWidth() ? banner_->heightForWidth(width()) : banner_->sizeHint().height();
    const int room = std::max(0, height() - bar_->sizeHint().height() - banner);
    const bool isLarge = operations_->showsLogs() || operations_->showsSnippets();
    const bool takesAll = isLarge && room < roomForAlerts;
    tabs_->setVisible(!takesAll);
    tabs_->setSizePolicy(QSizePolicy::Preferred,
                         operations_->isHidden() ? QSizePolicy::Preferred : QSizePolicy::Ignored);
    operations_->setMaximumHeight(takesAll ? QWIDGETSIZE_MAX : room * (isLarge ? 3 : 2) / 5);
    body()->setStretchFactor(operations_, isLarge ? 2 : 0);
}

void MonitorPage::lendOperations(QBoxLayout *layout)
{
    QBoxLayout *place = layout != nullptr ? layout : body();
    if (place->indexOf(operations_) >= 0)
        return;
    const bool isOpen = !operations_->isHidden();
    place->addWidget(operations_);
    operations_->setVisible(isOpen);
    arrange();
}

/// A splitter does not reassign the space of a widget whose maximum size has changed.
void MonitorPage::shareHeight()
{
    const int below = std::min(alertsHeight, watch_->maximumHeight());
    upright_->setSizes({upright_->height() - below, below});
}

bool MonitorPage::isTall() const
{
    return height() - (operations_->isHidden() ? 0 : std::min(height(), operations_->maximumHeight())) >= roomForAlerts;
}

void MonitorPage::toggleAlerts()
{
    if (isTall())
        alertsWanted_ = !alertsWanted_;
    else
        switch_->setCurrent(switch_->current() == Watch ? Graph : Watch);
    arrange();
    if (watch_->isVisible())
        watch_->setFocus();
}

} // namespace howdah::ui
