#include "app/howdahctl/output/activity_text.h"

#include "core/base/amount.h"

#include <QJsonArray>

#include <algorithm>

namespace howdah::ctl {

namespace {

QString durationText(qint64 seconds)
{
    constexpr qint64 minute = 60;
    constexpr qint64 hour = 60 * minute;
    if (seconds < 2 * minute)
        return QStringLiteral("%1 s").arg(seconds);
    if (seconds < 2 * hour)
        return QStringLiteral("%1 min").arg(seconds / minute);
    return QStringLiteral("%1 h").arg(seconds / hour);
}

QString shortened(const QString &query)
{
    constexpr int longest = 160;
    return query.size() > longest ? query.left(longest) + QStringLiteral("…") : query;
}

QStringList countsText(const Activity &activity)
{
    QStringList counts;
    for (auto it = activity.states.begin(); it != activity.states.end(); ++it)
        counts << QStringLiteral("%1 %2").arg(it.value()).arg(it.key());
    return counts;
}

} // namespace

QString sessionText(const ServerSession &session)
{
    QString text = QStringLiteral("%1 %2").arg(session.pid).arg(session.user);
    if (!session.database.isEmpty())
        text += QLatin1Char('@') + session.database;
    if (!session.client.isEmpty())
        text += QStringLiteral(" from %1").arg(session.client);
    if (!session.application.isEmpty())
        text += QStringLiteral(" (%1)").arg(session.application);
    text += QStringLiteral(", %1 for %2")
                .arg(session.state.isEmpty() ? QStringLiteral("active") : session.state,
                     durationText(session.stateSeconds));
    if (session.transactionSeconds && *session.transactionSeconds > session.stateSeconds)
        text += QStringLiteral(", in a transaction for %1").arg(durationText(*session.transactionSeconds));
    if (!session.waits.isEmpty())
        text += QStringLiteral(", waiting for %1").arg(session.waits);
    if (!session.progress.isEmpty())
        text += QStringLiteral(", %1").arg(session.progress);
    const QString query = shortened(session.query);
    return query.isEmpty() ? text : text + QStringLiteral(": ") + query;
}

QString activityText(const QString &member, const Activity &activity)
{
    QStringList lines{QStringLiteral("%1: %2").arg(member, activity.states.isEmpty()
                                                               ? QStringLiteral("no client connections")
                                                               : countsText(activity).join(QStringLiteral(", ")))};
    if (const ServerSession *oldest = oldestTransaction(activity))
        lines << QStringLiteral("Oldest transaction: session %1, open for %2; vacuum cannot remove dead rows from the "
                                "last %3 transactions")
                     .arg(oldest->pid)
                     .arg(durationText(*oldest->transactionSeconds))
                     .arg(oldest->heldBack);
    const std::vector<Waiting> tree = lockTree(activity);
    if (!tree.empty())
        lines << QString() << QStringLiteral("Lock waits (blocking sessions first):");
    for (const Waiting &line : tree)
        lines << QString(2 + 2 * line.depth, QLatin1Char(' ')) + sessionText(*line.session);
    const auto isInTree = [&](const ServerSession &session) {
        return std::any_of(tree.begin(), tree.end(), [&](const Waiting &line) { return line.session == &session; });
    };
    QStringList others;
    for (const ServerSession &session : activity.sessions) {
        if (!isInTree(session))
            others << QStringLiteral("  ") + sessionText(session);
    }
    if (!others.isEmpty())
        lines << QString() << QStringLiteral("Active sessions (longest transaction first):") << others;
    if (activity.leftOut > 0)
        lines << QStringLiteral("  … and %1 more").arg(activity.leftOut);
    return lines.join(QLatin1Char('\n'));
}

QString queriesText(const QString &member, const TopQueries &top)
{
    if (top.comparedSeconds > 0) {
        QStringList lines{QStringLiteral("%1: top %2 of %3 queries by the growth of their time; each period lasts %4")
                              .arg(member, QString::number(top.queries.size()), QString::number(top.known),
                                   spanText(top.comparedSeconds)),
                          QStringLiteral("calls before       after  mean ms before       after  query")};
        for (const KnownQuery &query : top.queries)
            lines << QStringLiteral("%1 %2 %3 %4  %5@%6: %7")
                         .arg(query.callsBefore, 12)
                         .arg(query.calls, 11)
                         .arg(query.meanBefore(), 15, 'f', 2)
                         .arg(query.meanMilliseconds(), 11, 'f', 2)
                         .arg(query.user, query.database, shortened(query.query));
        return lines.join(QLatin1Char('\n'));
    }
    QStringList lines{
        QStringLiteral("%1: top %2 of %3 queries by total time").arg(member).arg(top.queries.size()).arg(top.known),
        QStringLiteral("  share       calls     mean ms  query")};
    for (const KnownQuery &query : top.queries)
        lines << QStringLiteral("%1 % %2 %3  %4@%5: %6")
                     .arg(100 * query.share, 5, 'f', 1)
                     .arg(query.calls, 11)
                     .arg(query.meanMilliseconds(), 11, 'f', 2)
                     .arg(query.user, query.database, shortened(query.query));
    return lines.join(QLatin1Char('\n'));
}

QJsonObject toJson(const QString &member, const Activity &activity)
{
    QJsonObject states;
    for (auto it = activity.states.begin(); it != activity.states.end(); ++it)
        states.insert(it.key(), it.value());
    QJsonArray sessions;
    for (const ServerSession &session : activity.sessions) {
        QJsonArray waitsFor;
        for (const int pid : session.waitsFor)
            waitsFor.append(pid);
        sessions.append(
            QJsonObject{{QStringLiteral("pid"), session.pid},
                        {QStringLiteral("user"), session.user},
                        {QStringLiteral("database"), session.database},
                        {QStringLiteral("application"), session.application},
                        {QStringLiteral("client"), session.client},
                        {QStringLiteral("state"), session.state},
                        {QStringLiteral("state_seconds"), session.stateSeconds},
                        {QStringLiteral("transaction_seconds"),
                         session.transactionSeconds ? QJsonValue(*session.transactionSeconds) : QJsonValue()},
                        {QStringLiteral("waits"), session.waits},
                        {QStringLiteral("waits_for"), waitsFor},
                        {QStringLiteral("held_back"), session.heldBack},
                        {QStringLiteral("progress"), session.progress},
                        {QStringLiteral("query"), session.query}});
    }
    return {{QStringLiteral("member"), member},
            {QStringLiteral("states"), states},
            {QStringLiteral("sessions"), sessions},
            {QStringLiteral("left_out"), activity.leftOut}};
}

} // namespace howdah::ctl
