#include "ui/monitor/activity/query_list.h"

#include "ui/theme/fonts.h"
#include "ui/widgets/text.h"

#include <QScrollBar>

namespace howdah::ui {

namespace {

enum { CallsBefore = 2, MeanBefore = 4, Rows = 6 };
constexpr int figureColumns = 7;
constexpr int queryColumn = 8;

} // namespace

QueryList::QueryList(QWidget *parent) : QTreeWidget(parent)
{
    setHeaderLabels({tr("Share"), tr("Total"), tr("Calls before"), tr("Calls"), tr("Mean before"), tr("Mean"),
                     tr("Rows"), tr("User"), tr("Query")});
    setAccessibleName(tr("Queries, sorted by total time"));
    setRootIsDecorated(false);
    setUniformRowHeights(true);
    for (int column = 0; column < figureColumns; ++column)
        headerItem()->setTextAlignment(column, Qt::AlignRight | Qt::AlignVCenter);
}

void QueryList::setQueries(const std::vector<KnownQuery> &queries, bool compares)
{
    setColumnHidden(CallsBefore, !compares);
    setColumnHidden(MeanBefore, !compares);
    setColumnHidden(Rows, compares);
    const auto meanText = [](qint64 calls, double mean) {
        return calls > 0 ? QStringLiteral("%L1 ms").arg(mean, 0, 'f', 2) : QString();
    };
    const int scrolled = verticalScrollBar()->value();
    clear();
    for (const KnownQuery &query : queries) {
        auto *item =
            new QTreeWidgetItem(this, {QStringLiteral("%L1 %").arg(100 * query.share, 0, 'f', 1),
                                       durationText(qRound64(query.milliseconds)), locale().toString(query.callsBefore),
                                       locale().toString(query.calls), meanText(query.callsBefore, query.meanBefore()),
                                       meanText(query.calls, query.meanMilliseconds()), locale().toString(query.rows),
                                       QStringLiteral("%1@%2").arg(query.user, query.database), query.query});
        for (int column = 0; column < figureColumns; ++column)
            item->setTextAlignment(column, Qt::AlignRight | Qt::AlignVCenter);
        item->setFont(queryColumn, codeFont());
        item->setToolTip(queryColumn, query.query);
    }
    for (int column = 0; column < queryColumn; ++column) {
        resizeColumnToContents(column);
        setColumnWidth(column, columnWidth(column) + 16);
    }
    verticalScrollBar()->setValue(scrolled);
}

} // namespace howdah::ui
