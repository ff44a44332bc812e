#include "ui/monitor/activity/session_tree.h"

#include "ui/widgets/cell_delegate.h"
#include "ui/widgets/text.h"

#include <QScrollBar>
#include <QSet>

#include <utility>

namespace howdah::ui {

namespace {

enum Column { Who, Doing, For, WaitsFor, Query };

/// Makes its words when they are asked for: of hundreds of sessions a few are in sight.
class SessionItem final : public QTreeWidgetItem {
public:
    explicit SessionItem(ServerSession session) : session_(std::move(session)) {}

    [[nodiscard]] const ServerSession &session() const { return session_; }
    [[nodiscard]] QVariant data(int column, int role) const override
    {
        switch (role) {
        case Qt::DisplayRole: return words(column);
        case Qt::ToolTipRole: return tip(column);
        case CodeRole: return column == Query;
        case StrongRole: return column == Who && parent() == nullptr && childCount() > 0; // whom others wait for
        default: return {};
        }
    }

private:
    [[nodiscard]] QString words(int column) const
    {
        switch (column) {
        case Who:
            return session_.application.isEmpty()
                       ? whoText(session_)
                       : QStringLiteral("%1 (%2)").arg(whoText(session_), session_.application);
        case Doing: return session_.progress.isEmpty() ? session_.state : session_.progress;
        case For: return durationText(1000 * session_.transactionSeconds.value_or(session_.stateSeconds));
        case WaitsFor: return session_.waits;
        default: return session_.query.left(300);
        }
    }

    [[nodiscard]] QString tip(int column) const
    {
        if (column == Query)
            return session_.query;
        if (column != Who)
            return words(column);
        QStringList more;
        if (!session_.client.isEmpty())
            more << SessionTree::tr("from %1").arg(session_.client);
        if (!session_.application.isEmpty())
            more << session_.application;
        if (session_.heldBack > 0)
            more << SessionTree::tr("vacuum cannot remove rows deleted in the last %1 transactions")
                        .arg(session_.heldBack);
        return more.join(QLatin1Char('\n'));
    }

    ServerSession session_;
};

/// The cells of our tables, in rows as low as their text.
class LowCells final : public CellDelegate {
public:
    using CellDelegate::CellDelegate;
    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        return {CellDelegate::sizeHint(option, index).width(), option.fontMetrics.height() + 4};
    }
};

} // namespace

QString whoText(const ServerSession &session)
{
    const QString who = session.database.isEmpty() ? session.user : session.user + QLatin1Char('@') + session.database;
    return QStringLiteral("%1  %2").arg(session.pid).arg(who);
}

SessionTree::SessionTree(QWidget *parent) : QTreeWidget(parent)
{
    setHeaderLabels({tr("Session"), tr("State"), tr("Duration"), tr("Waiting for"), tr("Query")});
    setAccessibleName(tr("Sessions, blocking sessions first"));
    setItemDelegate(new LowCells(this));
    setUniformRowHeights(true);
    setColumnWidth(Who, 210);
    setColumnWidth(Doing, 140);
    setColumnWidth(For, 100);
    setColumnWidth(WaitsFor, 140);
}

void SessionTree::setActivity(const Activity &activity)
{
    const ServerSession *before = selected();
    const int pid = before == nullptr ? 0 : before->pid;
    const QString started = before == nullptr ? QString() : before->started;
    const int scrolled = verticalScrollBar()->value();
    const QSignalBlocker blocker(this);
    clear();
    QSet<int> placed;
    QList<QTreeWidgetItem *> first;
    QTreeWidgetItem *current = nullptr;
    std::vector<QTreeWidgetItem *> above; // by depth
    const auto add = [&](const ServerSession &session, int depth) {
        auto *item = new SessionItem(session);
        above.resize(static_cast<std::size_t>(depth));
        if (above.empty())
            first << item;
        else
            above.back()->addChild(item);
        above.push_back(item);
        placed.insert(session.pid);
        if (session.pid == pid && session.started == started)
            current = item;
    };
    for (const Waiting &line : lockTree(activity))
        add(*line.session, line.depth);
    for (const ServerSession &session : activity.sessions) {
        if (!placed.contains(session.pid))
            add(session, 0);
    }
    addTopLevelItems(first);
    setCurrentItem(current);
    expandAll();
    verticalScrollBar()->setValue(scrolled);
}

const ServerSession *SessionTree::selected() const
{
    const auto *item = static_cast<const SessionItem *>(currentItem());
    return item == nullptr ? nullptr : &item->session();
}

} // namespace howdah::ui
