#include "ui/monitor/activity/query_list.h"

#include "ui/theme/fonts.h"
#include "ui/widgets/text.h"

#include <QScrollBar>

namespace howdah::ui {

namespace {

constexpr int figureColumns = 5;
constexpr int queryColumn = 6;

} // namespace

QueryList::QueryList(QWidget *parent) : QTreeWidget(parent)
{
    setHeaderLabels({tr("Share"), tr("Total"), tr("Calls"), tr("Mean"), tr("Rows"), tr("User"), tr("Query")});
    setAccessibleName(tr("Queries, sorted by total time"));
    setRootIsDecorated(false);
    setUniformRowHeights(true);
    for (int column = 0; column < figureColumns; ++column)
        headerItem()->setTextAlignment(column, Qt::AlignRight | Qt::AlignVCenter);
}

void QueryList::setQueries(const std::vector<KnownQuery> &queries)
{
    const int scrolled = verticalScrollBar()->value();
    clear();
    for (const KnownQuery &query : queries) {
        auto *item = new QTreeWidgetItem(
            this,
            {QStringLiteral("%L1 %").arg(100 * query.share, 0, 'f', 1), durationText(qRound64(query.milliseconds)),
             locale().toString(query.calls), QStringLiteral("%L1 ms").arg(query.meanMilliseconds(), 0, 'f', 2),
             locale().toString(query.rows), QStringLiteral("%1@%2").arg(query.user, query.database), query.query});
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
