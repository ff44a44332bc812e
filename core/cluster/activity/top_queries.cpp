#include "core/cluster/activity/top_queries.h"

#include "core/base/redactor.h"
#include "core/cluster/ask_server.h"
#include "core/cluster/cluster_text.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace howdah {

namespace {

// An extension that came along through pg_upgrade may still have the columns of PostgreSQL 12.
// The sessions of Howdah and pgBackRest are not tracked. The others of the stack cannot be configured so. Patroni shares the role postgres with
// the DBA, so its statements are recognized by their text. The roles of the deployment check and the drill are dropped afterwards.
constexpr auto topQueriesSql = R"sql(
SELECT count(*) > 0 AS found, min(extnamespace::regnamespace::text) AS home,
    min(CASE WHEN extversion ~ '^1[.][0-7]$' THEN 'total_time' ELSE 'total_exec_time' END) AS spent
FROM pg_extension WHERE extname = 'pg_stat_statements' \gset
\if :found
WITH known AS MATERIALIZED (
    SELECT concat_ws('.', dbid, userid, queryid) AS id, userid, dbid, calls, rows, :spent AS milliseconds, left(query, 1000) AS query FROM :home.pg_stat_statements
    WHERE CASE WHEN dbid <> (SELECT oid FROM pg_database WHERE datname = 'postgres') THEN true
        WHEN pg_get_userbyid(userid) IN ('howdah_pooler', 'rewinder') OR NOT EXISTS (SELECT FROM pg_roles WHERE oid = userid) THEN false
        ELSE left(coalesce(query, ''), 300) !~ ('^(' || array_to_string(ARRAY[
            'SELECT (pg_catalog[.]pg_postmaster_start_time[(][)], )?CASE WHEN pg_catalog[.]pg_is_in_recovery[(]',
            'SELECT (NOT )?pg_catalog[.](pg_is_in_recovery|pg_conf_load_time|pg_postmaster_start_time|pg_replication_slot_advance|pg_create_[a-z]*_replication_slot)[(]',
            'SELECT slot_name, (slot_type, (xmin|datname, plugin, catalog_xmin)|catalog_xmin).*pg_catalog[.]',
            'WITH slots AS [(]SELECT slot_name, active FROM pg_catalog[.]',
            'SELECT name, (setting, unit, vartype, context, sourcefile FROM pg_catalog[.]|pg_catalog[.]current_setting[(]name[)])',
            'DO [$][$]\sBEGIN\s+SET local synchronous_commit = ''local'';\s+(GRANT EXECUTE ON function pg_catalog[.]|PERFORM [*] FROM pg_catalog[.])',
            'SET (log_statement|log_min_duration_statement|log_min_error_statement) TO |SET pg_stat_statements[.]track_utility to ',
            '(RE)?SET pgaudit[.]log( TO |$)',
            '(CHECKPOINT|SET statement_timeout = (0|[$]1))$',
            'SELECT FROM pg_catalog[.]txid_current[(]|SELECT [$]1 / count[(][*][)] FROM pg_catalog[.]pg_stat_replication',
            'SELECT coalesce[(]max[(]rolname::text[)], [$]',
            'SELECT [$]1 [|][|] host[(]inet_server_addr|SELECT pg_last_wal_replay_lsn[(][)] >= [$]1::pg_lsn, host[(]',
            '(WITH i AS [(])?INSERT INTO howdah_drill[.]'], '|') || ')') END
)
SELECT json_build_object('known', count(*), 'milliseconds', sum(milliseconds), 'queries', (SELECT json_agg(one) FROM (
    SELECT id, pg_get_userbyid(userid) AS "user", datname, calls, rows, milliseconds, query
    FROM known LEFT JOIN pg_database ON oid = dbid ORDER BY milliseconds DESC LIMIT :most) AS one))
FROM known;
\endif
)sql";

} // namespace

Command topQueriesCommand(const Project &project, int limit)
{
    return serverScript(project, "top_queries.sh",
                        QStringLiteral("\\set most %1").arg(limit) + QLatin1String(topQueriesSql))
        .shownAs(ClusterText::tr("read pg_stat_statements"));
}

Result<TopQueries> parseTopQueries(const QByteArray &output)
{
    const QByteArray answer = output.trimmed();
    if (answer == "not-loaded")
        return fail(
            refusal("dependency-missing", ClusterText::tr("pg_stat_statements is not loaded on this server"),
                    ClusterText::tr("set postgres.pg_stat_statements to true and deploy, which restarts the members")));
    if (answer == "not-created")
        return fail(
            refusal("dependency-missing",
                    ClusterText::tr("Extension pg_stat_statements is not installed in the postgres database or in the "
                                    "other most active databases"),
                    ClusterText::tr("run CREATE EXTENSION pg_stat_statements in the postgres database on the leader")));
    const QJsonDocument document = QJsonDocument::fromJson(answer);
    if (!document[QLatin1String("known")].isDouble())
        return fail(ErrorKind::Parse, ClusterText::tr("Could not parse the result of the pg_stat_statements query"), {},
                    Redactor().redact(QString::fromUtf8(answer)).left(200));
    TopQueries top;
    top.known = document[QLatin1String("known")].toInt();
    const double all = document[QLatin1String("milliseconds")].toDouble();
    for (const QJsonValue row : document[QLatin1String("queries")].toArray()) {
        const double spent = row[QLatin1String("milliseconds")].toDouble();
        top.queries.push_back({row[QLatin1String("user")].toString(), row[QLatin1String("datname")].toString(),
                               Redactor().redact(row[QLatin1String("query")].toString()).simplified(),
                               row[QLatin1String("calls")].toInteger(), row[QLatin1String("rows")].toInteger(), spent,
                               all > 0 ? spent / all : 0, row[QLatin1String("id")].toString()});
    }
    return top;
}

QJsonObject toJson(const QString &member, const TopQueries &top)
{
    QJsonArray queries;
    for (const KnownQuery &query : top.queries) {
        QJsonObject one{{QStringLiteral("user"), query.user},   {QStringLiteral("database"), query.database},
                        {QStringLiteral("query"), query.query}, {QStringLiteral("calls"), query.calls},
                        {QStringLiteral("rows"), query.rows},   {QStringLiteral("milliseconds"), query.milliseconds},
                        {QStringLiteral("share"), query.share}};
        if (top.comparedSeconds > 0) {
            one.remove(u"rows");
            one.insert(u"calls_before", query.callsBefore);
            one.insert(u"milliseconds_before", query.millisecondsBefore);
        }
        queries.append(one);
    }
    return {
        {QStringLiteral("member"), member}, {QStringLiteral("known"), top.known}, {QStringLiteral("queries"), queries}};
}

} // namespace howdah
