#include "ui/monitor/topology/members_table.h"

#include "ui/monitor/column_text.h"
#include "ui/monitor/topology/members_model.h"
#include "ui/widgets/cell_delegate.h"

#include <QHeaderView>
#include <QResizeEvent>

#include <algorithm>
#include <numeric>

namespace howdah::ui {

namespace {

constexpr int most = 280;
constexpr int leastState = 150;
constexpr MembersModel::Column givingWay[] = {MembersModel::Address, MembersModel::Timeline, MembersModel::Sessions};

} // namespace

MembersTable::MembersTable(MembersModel &model, QWidget *parent) : QTableView(parent), wanted_(MembersModel::Count, 0)
{
    setObjectName(QStringLiteral("members"));
    setModel(&model);
    setItemDelegate(new CellDelegate(this));
    setSelectionBehavior(QAbstractItemView::SelectRows);
    setSelectionMode(QAbstractItemView::SingleSelection);
    setShowGrid(false);
    setTextElideMode(Qt::ElideMiddle);
    setTabKeyNavigation(false);
    verticalHeader()->hide();
    setContextMenuPolicy(Qt::CustomContextMenu);
    setAccessibleName(tr("Cluster members"));
    horizontalHeader()->setHighlightSections(false);
}

void MembersTable::fit(bool anew)
{
    if (anew)
        std::fill(wanted_.begin(), wanted_.end(), 0);
    if (!isVisible())
        return; // measuring every cell is half of what a new look costs
    // A hidden column has no width to measure.
    for (const MembersModel::Column column : givingWay)
        setColumnHidden(column, false);
    const bool hasAges = hasText(*model(), MembersModel::Sample);
    setColumnHidden(MembersModel::Sample, !hasAges);
    for (int column = 0; column < MembersModel::Count; ++column) {
        const int now = std::max(sizeHintForColumn(column), horizontalHeader()->sectionSizeHint(column)) + 8;
        int &wanted = wanted_[static_cast<std::size_t>(column)];
        wanted = std::max(wanted, std::min(now, most));
    }
    if (!hasAges)
        wanted_[MembersModel::Sample] = 0;
    share();
}

void MembersTable::showEvent(QShowEvent *event)
{
    QTableView::showEvent(event);
    fit(false);
}

void MembersTable::resizeEvent(QResizeEvent *event)
{
    QTableView::resizeEvent(event);
    if (event->size().width() != event->oldSize().width())
        share();
}

void MembersTable::share()
{
    const auto widthOf = [&](int column) { return wanted_[static_cast<std::size_t>(column)]; };
    const int room = viewport()->width();
    int others = std::accumulate(wanted_.begin(), wanted_.end(), 0) - widthOf(MembersModel::StateColumn);
    for (const MembersModel::Column column : givingWay) {
        const bool fits = others + leastState <= room;
        setColumnHidden(column, !fits);
        others -= fits ? 0 : widthOf(column);
    }
    for (int column = 0; column < MembersModel::Count; ++column)
        setColumnWidth(column,
                       column == MembersModel::StateColumn ? std::max(leastState, room - others) : widthOf(column));
    const int usual = verticalHeader()->defaultSectionSize();
    for (int row = 0; row < model()->rowCount(); ++row)
        setRowHeight(row, std::max(usual, sizeHintForRow(row)));
}

} // namespace howdah::ui
