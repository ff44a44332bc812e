#include "ui/monitor/tables/table_health_view.h"

#include "core/base/moment.h"
#include "core/cluster/tables/table_growth.h"
#include "core/cluster/tables/table_listing.h"
#include "core/cluster/tables/vacuum_verdict.h"
#include "core/run/survey/survey.h"
#include "ui/document/tasks.h"
#include "ui/document/workspace.h"
#include "ui/monitor/tables/vacuum_dialog.h"
#include "ui/monitor/trouble_line.h"
#include "ui/monitor/view_switch.h"
#include "ui/widgets/empty_text.h"
#include "ui/widgets/summary_head.h"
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
      refresh_(new QPushButton(tr("Refresh"))),
      vacuum_(new QPushButton(tr("Vacuum…"))),
      head_(new SummaryHead({database_, refresh_, vacuum_})),
      findings_(new QWidget),
      trouble_(new TroubleLine),
      list_(new QTreeWidget),
      empty_(new EmptyText(list_)),
      note_(mutedLabel())
{
    setProperty("helpTopic", QStringLiteral("table-health.md"));
    database_->setAccessibleName(tr("Database"));
    vacuum_->setProperty("changesHosts", true);
    vacuum_->setToolTip(tr("Vacuum or analyze the selected table, or else the whole database"));
    (new QGridLayout(findings_))->setContentsMargins(0, 0, 0, 0);
    database_->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    database_->setMinimumContentsLength(16);
    switch_->addView(static_cast<int>(TableView::Largest), tr("Largest"));
    switch_->addView(static_cast<int>(TableView::Growing), tr("Fastest-growing"));
    switch_->addView(static_cast<int>(TableView::DeadRows), tr("Dead rows"));
    switch_->addView(static_cast<int>(TableView::Oldest), tr("Transaction ID age"));
    switch_->addView(static_cast<int>(TableView::Indexes), tr("Unused and invalid indexes"));
    switch_->setCurrent(static_cast<int>(TableView::Largest));
    list_->setAccessibleName(tr("Table health"));
    list_->setRootIsDecorated(false);
    list_->setUniformRowHeights(true);
    list_->setTextElideMode(Qt::ElideMiddle);

    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(16, 12, 16, 12);
    layout->setSpacing(8);
    layout->addWidget(head_);
    layout->addWidget(trouble_);
    layout->addWidget(findings_);
    layout->addWidget(switch_);
    layout->addWidget(list_, 1);
    layout->addWidget(note_);
    note_->setWordWrap(true);

    connect(vacuum_, &QPushButton::clicked, this, [this] {
        const QTreeWidgetItem *table = static_cast<TableView>(switch_->current()) == TableView::Indexes
                                           ? nullptr
                                           : list_->selectedItems().value(0);
        vacuum({database_->currentText(), table == nullptr ? QStringList() : QStringList{table->text(0)}});
    });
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
    display({}, {});
    head_->setSummary(State::Unknown, tr("The statistics could not be read"));
    trouble_->setText(troubleText(reading.health.error()));
}

void TableHealthView::display(std::optional<TableHealth> health, const QString &placeholder)
{
    health_ = std::move(health);
    const VacuumVerdict verdict = health_ ? vacuumVerdict(*health_) : VacuumVerdict{{}, placeholder, {}, {}};
    // With the date, because the view can stay open for days.
    head_->setSummary(health_ ? stateOfVacuum(verdict.state) : State::Waiting, verdict.headline,
                      health_ ? tr("As of %1.").arg(clockText(health_->read, health_->read.addDays(1))) : QString());
    head_->setToolTip(verdict.basis);
    vacuum_->setEnabled(health_ && !health_->isStandby);
    showFindings(verdict.findings);
    trouble_->setText({});
    showListing();
}

void TableHealthView::showFindings(const std::vector<VacuumFinding> &findings)
{
    using Remedy = VacuumFinding::Remedy;
    auto *grid = static_cast<QGridLayout *>(findings_->layout());
    qDeleteAll(findings_->findChildren<QWidget *>(Qt::FindDirectChildrenOnly));
    grid->setColumnStretch(0, 1);
    for (int row = 0; const VacuumFinding &finding : findings) {
        QLabel *text = textLabel(finding.text);
        text->setTextInteractionFlags(Qt::TextSelectableByMouse);
        grid->addWidget(text, row++, 0);
        if (finding.remedy == Remedy::None)
            continue;
        auto *button = new QPushButton(finding.remedy == Remedy::Activity  ? tr("Show Activity")
                                       : finding.remedy == Remedy::Analyze ? tr("Analyze these…")
                                                                           : tr("Vacuum these…"));
        grid->addWidget(button, row - 1, 1);
        const VacuumOrder::Mode mode = finding.remedy == Remedy::Freeze    ? VacuumOrder::Mode::Freeze
                                       : finding.remedy == Remedy::Analyze ? VacuumOrder::Mode::AnalyzeOnly
                                                                           : VacuumOrder::Mode::Vacuum;
        if (finding.remedy == Remedy::Activity)
            offerTask(*button, {TaskId::Activity, workspace_.monitor.status().leader});
        else
            connect(button, &QPushButton::clicked, this, [this, mode, finding] {
                vacuum({database_->currentText(), finding.tables, mode});
            });
    }
}

void TableHealthView::vacuum(const VacuumOrder &order)
{
    auto *dialog = new VacuumDialog(workspace_, order, this);
    connect(dialog, &WorkflowDialog::started, this,
            [this](const Run *run) { connect(run, &Run::finished, this, &TableHealthView::refresh); });
    dialog->open();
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
