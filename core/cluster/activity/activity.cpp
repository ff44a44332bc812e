#include "core/cluster/activity/activity.h"

#include "core/base/redactor.h"
#include "core/base/sql_text.h"
#include "core/cluster/ask_server.h"
#include "core/cluster/cluster_text.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSet>

#include <algorithm>
#include <functional>

namespace howdah {

namespace {

// Who blocks whom is asked for at most 200 waiting sessions: each such question stops the whole table of locks for a moment.
// Of each, twenty blockers are kept: in a queue each waits for all before it.
constexpr auto activitySql = R"sql(
WITH shown AS MATERIALIZED (
    SELECT pid, backend_start, backend_type, state, coalesce(usename, backend_type) AS "user", datname, application_name, host(client_addr) AS client,
        CASE WHEN state <> 'idle' AND wait_event_type NOT IN ('Client', 'Activity') THEN wait_event_type || ': ' || wait_event END AS waits,
        extract(epoch FROM clock_timestamp() - xact_start)::bigint AS transaction_seconds,
        extract(epoch FROM clock_timestamp() - state_change)::bigint AS state_seconds,
        greatest(age(backend_xmin), age(backend_xid), 0) AS held_back, left(query, 2000) AS query,
        CASE WHEN wait_event_type = 'Lock' AND row_number() OVER (PARTITION BY wait_event_type ORDER BY state_change) <= 200
            THEN (pg_blocking_pids(pid))[1:20] ELSE '{}' END AS waits_for
    FROM pg_stat_activity WHERE pid <> pg_backend_pid() AND backend_type IN ('client backend', 'autovacuum worker')
        AND (state = 'idle' AND application_name ~ '^(howdah|Patroni)') IS NOT TRUE
), blocking AS (
    SELECT DISTINCT unnest(waits_for) AS pid FROM shown
), busy AS (
    SELECT * FROM shown WHERE :with_idle OR state IS DISTINCT FROM 'idle' OR pid IN (SELECT pid FROM blocking)
), progress AS (
    SELECT pid, phase || coalesce(' ' || round(100.0 * heap_blks_scanned / nullif(heap_blks_total, 0)) || ' %', '') AS text FROM pg_stat_progress_vacuum
    UNION ALL SELECT pid, phase || coalesce(' ' || round(100.0 * blocks_done / nullif(blocks_total, 0)) || ' %', '') FROM pg_stat_progress_create_index
    UNION ALL SELECT pid, phase || coalesce(' ' || round(100.0 * heap_blks_scanned / nullif(heap_blks_total, 0)) || ' %', '') FROM pg_stat_progress_cluster
    UNION ALL SELECT pid, phase || coalesce(' ' || round(100.0 * sample_blks_scanned / nullif(sample_blks_total, 0)) || ' %', '') FROM pg_stat_progress_analyze
)
SELECT json_build_object(
    'states', (SELECT json_object_agg(coalesce(state, 'unknown'), number)
        FROM (SELECT state, count(*) AS number FROM shown WHERE backend_type = 'client backend' GROUP BY state) AS counted),
    'busy', (SELECT count(*) FROM busy),
    'blocked', (SELECT count(*) FROM busy WHERE waits LIKE 'Lock:%'),
    'sessions', (SELECT json_agg(one) FROM (
        SELECT busy.*, progress.text AS progress FROM busy LEFT JOIN progress USING (pid)
        ORDER BY waits_for <> '{}' OR pid IN (SELECT pid FROM blocking) DESC, transaction_seconds DESC NULLS LAST, pid LIMIT 300) AS one));
)sql";

ServerSession sessionOf(const QJsonObject &row)
{
    const auto text = [&](const char *key) { return row.value(QLatin1String(key)).toString(); };
    const auto number = [&](const char *key) { return row.value(QLatin1String(key)).toInteger(); };
    ServerSession session;
    session.pid = static_cast<int>(number("pid"));
    session.started = text("backend_start");
    session.user = text("user");
    session.database = text("datname");
    session.application = text("application_name");
    session.client = text("client");
    session.state = text("state");
    session.waits = text("waits");
    session.query = Redactor().redact(text("query")).simplified();
    session.progress = text("progress");
    if (row.value(QLatin1String("transaction_seconds")).isDouble())
        session.transactionSeconds = number("transaction_seconds");
    session.stateSeconds = number("state_seconds");
    session.heldBack = number("held_back");
    for (const QJsonValue &pid : row.value(QLatin1String("waits_for")).toArray()) {
        if (std::find(session.waitsFor.begin(), session.waitsFor.end(), pid.toInt()) == session.waitsFor.end())
            session.waitsFor.push_back(pid.toInt());
    }
    // A prepared transaction has no session, so the lock tree cannot show it as the blocker.
    if (std::find(session.waitsFor.begin(), session.waitsFor.end(), 0) != session.waitsFor.end())
        session.waits = ClusterText::tr("%1 (held by a prepared transaction)").arg(session.waits);
    return session;
}

} // namespace

Command activityCommand(const Project &project, bool withIdle)
{
    return serverQuery(project, QString::fromLatin1(activitySql)
                                    .replace(QStringLiteral(":with_idle"), QLatin1String(withIdle ? "true" : "false")))
        .shownAs(ClusterText::tr("read pg_stat_activity"));
}

Result<Activity> parseActivity(const QByteArray &output)
{
    const QJsonDocument document = QJsonDocument::fromJson(output.trimmed());
    if (!document.isObject())
        return fail(ErrorKind::Parse, ClusterText::tr("Could not parse the result of the pg_stat_activity query"), {},
                    QString::fromUtf8(output.left(200)).trimmed());
    Activity activity;
    const QJsonObject states = document[QLatin1String("states")].toObject();
    for (auto it = states.begin(); it != states.end(); ++it)
        activity.states.insert(it.key(), it.value().toInt());
    for (const QJsonValue &row : document[QLatin1String("sessions")].toArray())
        activity.sessions.push_back(sessionOf(row.toObject()));
    activity.leftOut = document[QLatin1String("busy")].toInt() - static_cast<int>(activity.sessions.size());
    activity.blocked = document[QLatin1String("blocked")].toInt();
    return activity;
}

const ServerSession *oldestTransaction(const Activity &activity)
{
    const auto found =
        std::max_element(activity.sessions.begin(), activity.sessions.end(),
                         [](const ServerSession &a,
                            const ServerSession &b) { // within one second, a blocker has begun before its waiters
                             return std::tuple(a.transactionSeconds, a.heldBack, a.waitsFor.empty())
                                    < std::tuple(b.transactionSeconds, b.heldBack, b.waitsFor.empty());
                         });
    return found != activity.sessions.end() && found->transactionSeconds ? &*found : nullptr;
}

std::vector<Waiting> lockTree(const Activity &activity)
{
    QSet<int> blocking;
    for (const ServerSession &session : activity.sessions) {
        for (const int pid : session.waitsFor)
            blocking.insert(pid);
    }
    std::vector<Waiting> lines;
    QSet<int> placed;
    // Sessions that wait for each other in a ring have no first one: PostgreSQL ends such a ring within a second, and any is as good.
    const std::function<void(const ServerSession &, int)> place = [&](const ServerSession &session, int depth) {
        if (placed.contains(session.pid))
            return;
        placed.insert(session.pid);
        lines.push_back({depth, &session});
        for (const ServerSession &other : activity.sessions) {
            if (std::find(other.waitsFor.begin(), other.waitsFor.end(), session.pid) != other.waitsFor.end())
                place(other, depth + 1);
        }
    };
    for (const bool onlyFirst : {true, false}) {
        for (const ServerSession &session : activity.sessions) {
            if (onlyFirst ? session.waitsFor.empty() && blocking.contains(session.pid) : !session.waitsFor.empty())
                place(session, 0);
        }
    }
    return lines;
}

Command endCommand(const Project &project, const ServerSession &session, SessionEnd how)
{
    const bool cancels = how == SessionEnd::CancelQuery;
    return serverQuery(project,
                       QStringLiteral("SELECT %1(pid) FROM pg_stat_activity WHERE pid = %2 AND backend_start = %3;\n")
                           .arg(cancels ? QStringLiteral("pg_cancel_backend") : QStringLiteral("pg_terminate_backend"))
                           .arg(session.pid)
                           .arg(sqlLiteral(session.started)))
        .shownAs((cancels ? ClusterText::tr("cancel the query of session %1") : ClusterText::tr("terminate session %1"))
                     .arg(session.pid));
}

} // namespace howdah
