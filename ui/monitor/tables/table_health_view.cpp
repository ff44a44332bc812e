#include "ui/monitor/tables/table_health_view.h"

#include "core/base/moment.h"
#include "core/cluster/tables/table_growth.h"
#include "core/cluster/tables/table_listing.h"
#include "core/cluster/tables/vacuum_verdict.h"
#include "core/run/survey/survey.h"
#include "ui/document/workspace.h"
#include "ui/monitor/trouble_line.h"
#include "ui/monitor/view_switch.h"
#include "ui/widgets/empty_text.h"
#include "ui/widgets/state_icon.h"
#include "ui/widgets/text.h"

#include <QComboBox>
#include <QPushButton>
#include <QTextDocument>
#include <QTreeWidget>
#include <QVBoxLayout>

#include <algorithm>

namespace howdah::ui {

namespace {

State stateOfVacuum(VacuumState state)
{
    switch (state) {
    case VacuumState::KeepsUp: return State::Ok;
    case VacuumState::HeldBack:
    case VacuumState::Behind: return State::Warning;
    case VacuumState::FreezingBehind: return State::Problem;
    case VacuumState::Unknown: break;
    }
    return State::Unknown;
}

TableReading readTablesWithGrowth(const Project &project, const ClusterStatus &status, const QString &database,
                                  const Access &access, const std::stop_token &stop)
{
    const auto connect = [&](const QString &member) -> Result<std::shared_ptr<Transport>> {
        return access.connect(addressOf(project, *project.findHost(member), access.knownHostsFile), stop);
    };
    TableReading reading = readTableHealth(project, status, database, connect, stop);
    if (reading.health)
        addGrowth(*reading.health, project.id);
    return reading;
}

} // namespace

TableHealthView::TableHealthView(Workspace &workspace, QWidget *parent)
    : QWidget(parent),
      workspace_(workspace),
      database_(new QComboBox),
      switch_(new ViewSwitch),
      status_(mutedLabel()),
      refresh_(new QPushButton(tr("Refresh"))),
      icon_(new StateIcon),
      verdict_(boldLabel()),
      findings_(textLabel()),
      trouble_(new TroubleLine),
      list_(new QTreeWidget),
      empty_(new EmptyText(list_)),
      note_(mutedLabel())
{
    setProperty("helpTopic", QStringLiteral("table-health.md"));
    auto *databaseLabel = new QLabel(tr("Database"));
    databaseLabel->setBuddy(database_);
    database_->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    database_->setMinimumContentsLength(16);
    switch_->addView(static_cast<int>(TableView::Largest), tr("Largest"));
    switch_->addView(static_cast<int>(TableView::Growing), tr("Fastest-growing"));
    switch_->addView(static_cast<int>(TableView::DeadRows), tr("Dead rows"));
    switch_->addView(static_cast<int>(TableView::Oldest), tr("Transaction ID age"));
    switch_->addView(static_cast<int>(TableView::Indexes), tr("Unused and invalid indexes"));
    switch_->setCurrent(static_cast<int>(TableView::Largest));
    verdict_->setObjectName(QStringLiteral("vacuumVerdict"));
    verdict_->setWordWrap(true);
    note_->setWordWrap(true);
    findings_->setTextInteractionFlags(Qt::TextSelectableByMouse);
    list_->setAccessibleName(tr("Table health"));
    list_->setRootIsDecorated(false);
    list_->setUniformRowHeights(true);
    list_->setTextElideMode(Qt::ElideMiddle);

    auto *head = new QHBoxLayout;
    head->addWidget(icon_);
    head->addWidget(verdict_, 1);
    head->addWidget(status_);
    head->addWidget(databaseLabel);
    head->addWidget(database_);
    head->addWidget(refresh_);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(12, 8, 12, 8);
    layout->setSpacing(8);
    layout->addLayout(head);
    layout->addWidget(trouble_);
    layout->addWidget(findings_);
    layout->addWidget(switch_);
    layout->addWidget(list_, 1);
    layout->addWidget(note_);

    connect(refresh_, &QPushButton::clicked, this, &TableHealthView::refresh);
    connect(database_, &QComboBox::currentIndexChanged, this, &TableHealthView::refresh);
    connect(switch_, &ViewSwitch::chosen, this, &TableHealthView::showListing);
    connect(&workspace.monitor, &ClusterMonitor::changed, this, &TableHealthView::readIfWanted);
    connect(&workspace, &Workspace::wasReset, this, [this] {
        const QSignalBlocker blocker(database_);
        database_->clear();
        refresh();
    });
    refresh();
}

void TableHealthView::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    readIfWanted();
}

void TableHealthView::refresh()
{
    isWanted_ = true;
    work_.requestStop();
    display({}, tr("Waiting for the cluster’s hosts…"));
    readIfWanted();
}

void TableHealthView::readIfWanted()
{
    const ClusterMonitor &monitor = workspace_.monitor;
    if (!isWanted_ || !isVisible() || work_.isRunning() || !monitor.hasAnswers() || !monitor.hasHeardAll())
        return;
    isWanted_ = false;
    display({}, tr("Reading the statistics…"));
    work_.start(
        [project = monitor.project(), status = monitor.status(), database = database_->currentText(),
         access = workspace_.access()](const std::stop_token &stop) {
            return readTablesWithGrowth(project, status, database, access, stop);
        },
        [this](const TableReading &reading) {
            if (isWanted_)
                readIfWanted();
            else
                showReading(reading);
        });
}

void TableHealthView::showReading(const TableReading &reading)
{
    if (!reading.databases.isEmpty()) {
        const QSignalBlocker blocker(database_);
        database_->clear();
        database_->addItems(reading.databases);
        database_->setCurrentIndex(static_cast<int>(reading.databases.indexOf(reading.database)));
    }
    if (reading.health) {
        display(*reading.health, {});
        return;
    }
    display({}, tr("The statistics could not be read"));
    icon_->setState(State::Unknown);
    trouble_->setText(troubleText(reading.health.error()));
}

void TableHealthView::display(std::optional<TableHealth> health, const QString &placeholder)
{
    health_ = std::move(health);
    const VacuumVerdict verdict = health_ ? vacuumVerdict(*health_) : VacuumVerdict{{}, placeholder, {}, {}};
    icon_->setState(health_ ? stateOfVacuum(verdict.state) : State::Waiting);
    verdict_->setText(verdict.headline);
    findings_->setText((verdict.findings + QStringList{verdict.basis}).join(u'\n'));
    // With the date, because the view can stay open for days.
    status_->setText(health_ ? tr("read at %1").arg(clockText(health_->read, health_->read.addDays(1))) : QString());
    trouble_->setText({});
    showListing();
}

void TableHealthView::showListing()
{
    constexpr int widestName = 340;
    const TableListing listing =
        health_ ? tableListing(*health_, static_cast<TableView>(switch_->current()), 200) : TableListing();
    list_->clear();
    list_->setColumnCount(static_cast<int>(listing.headers.size()));
    list_->setHeaderLabels(listing.headers);
    list_->setHeaderHidden(listing.rows.empty());
    const auto align = [&](QTreeWidgetItem &item) {
        for (int column = 0; column < list_->columnCount(); ++column)
            item.setTextAlignment(
                column, Qt::AlignVCenter | (listing.numberColumns.contains(column) ? Qt::AlignRight : Qt::AlignLeft));
    };
    align(*list_->headerItem());
    QFont bold = list_->font();
    bold.setBold(true);
    for (const TableListing::Row &row : listing.rows) {
        auto *item = new QTreeWidgetItem(list_, row.cells);
        align(*item);
        for (const int column : {0, list_->columnCount() - 1}) {
            if (!item->text(column).isEmpty())
                item->setToolTip(column, Qt::convertFromPlainText(item->text(column), Qt::WhiteSpaceNormal));
            if (row.needsAttention)
                item->setFont(column, bold);
        }
    }
    for (int column = 0; column < list_->columnCount(); ++column) {
        list_->resizeColumnToContents(column);
        list_->setColumnWidth(column, std::min(list_->columnWidth(column) + 12, widestName));
    }
    empty_->setText(listing.empty);
    note_->setText(listing.note);
}

} // namespace howdah::ui
