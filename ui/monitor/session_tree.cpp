#include "ui/monitor/session_tree.h"

#include "ui/theme/fonts.h"
#include "ui/widgets/text.h"

#include <QScrollBar>
#include <QSet>
#include <QTextDocument>

#include <algorithm>

namespace howdah::ui {

namespace {

enum Column { Who, Doing, For, WaitsFor, Query };

QTreeWidgetItem *itemOf(const ServerSession &session)
{
    auto *item = new QTreeWidgetItem;
    item->setText(Who, whoText(session));
    item->setText(Doing, session.progress.isEmpty() ? session.state : session.progress);
    item->setText(For, durationText(1000 * session.transactionSeconds.value_or(session.stateSeconds)));
    item->setText(WaitsFor, session.waits);
    item->setText(Query, session.query.left(300));
    item->setFont(Query, codeFont());
    item->setToolTip(Doing, item->text(Doing));
    item->setData(Who, Qt::UserRole, session.pid);
    QStringList more;
    if (!session.client.isEmpty())
        more << SessionTree::tr("from %1").arg(session.client);
    if (!session.application.isEmpty())
        more << session.application;
    if (session.heldBack > 0)
        more << SessionTree::tr("vacuum leaves what was deleted in the last %1 transactions").arg(session.heldBack);
    item->setToolTip(Who, Qt::convertFromPlainText(more.join(QLatin1Char('\n'))));
    item->setToolTip(Query, Qt::convertFromPlainText(session.query, Qt::WhiteSpaceNormal));
    return item;
}

} // namespace

QString whoText(const ServerSession &session)
{
    const QString who = session.database.isEmpty() ? session.user : session.user + QLatin1Char('@') + session.database;
    return QStringLiteral("%1  %2").arg(session.pid).arg(who);
}

SessionTree::SessionTree(QWidget *parent) : QTreeWidget(parent)
{
    setHeaderLabels({tr("Session"), tr("State"), tr("For"), tr("Waits for"), tr("Query")});
    setAccessibleName(tr("Sessions, those that others wait for first"));
    setUniformRowHeights(true);
    setColumnWidth(Who, 200);
    setColumnWidth(Doing, 130);
    setColumnWidth(For, 90);
    setColumnWidth(WaitsFor, 130);
}

void SessionTree::setActivity(const Activity &activity)
{
    const ServerSession *before = selected();
    const int pid = before == nullptr ? 0 : before->pid;
    const QString started = before == nullptr ? QString() : before->started;
    const int scrolled = verticalScrollBar()->value();
    activity_ = activity;
    const QSignalBlocker blocker(this);
    clear();
    QSet<int> placed;
    std::vector<QTreeWidgetItem *> above; // by depth
    const auto add = [&](const ServerSession &session, int depth) {
        QTreeWidgetItem *item = itemOf(session);
        if (depth == 0)
            addTopLevelItem(item);
        else
            above[static_cast<std::size_t>(depth) - 1]->addChild(item);
        above.resize(static_cast<std::size_t>(depth));
        above.push_back(item);
        placed.insert(session.pid);
        if (session.pid == pid && session.started == started)
            setCurrentItem(item);
    };
    for (const Waiting &line : lockTree(activity_))
        add(*line.session, line.depth);
    for (const ServerSession &session : activity_.sessions) {
        if (!placed.contains(session.pid))
            add(session, 0);
    }
    for (int i = 0; i < topLevelItemCount(); ++i) {
        if (topLevelItem(i)->childCount() > 0) // whom others wait for
            topLevelItem(i)->setFont(Who, boldFont());
    }
    expandAll();
    verticalScrollBar()->setValue(scrolled);
}

const ServerSession *SessionTree::selected() const
{
    const QTreeWidgetItem *item = currentItem();
    const int pid = item == nullptr ? 0 : item->data(Who, Qt::UserRole).toInt();
    const auto found = std::find_if(activity_.sessions.begin(), activity_.sessions.end(),
                                    [&](const ServerSession &session) { return session.pid == pid; });
    return found == activity_.sessions.end() ? nullptr : &*found;
}

} // namespace howdah::ui
