#include "core/cluster/activity/activity.h"

#include "core/cluster/activity/top_queries.h"
#include "tests/unit/cluster/temporary_postgres.h"

#include <gtest/gtest.h>

namespace howdah::test::activity_test {
namespace {

ServerSession session(int pid, std::vector<int> waitsFor = {}, const char *state = "active")
{
    ServerSession made;
    made.pid = pid;
    made.state = state;
    made.waitsFor = std::move(waitsFor);
    return made;
}

std::string shapeOf(const Activity &activity)
{
    std::string shape;
    for (const Waiting &line : lockTree(activity))
        shape += std::string(static_cast<std::size_t>(line.depth), '.') + std::to_string(line.session->pid) + ' ';
    return shape;
}

TEST(LockTree, BlockersStandFirstAndEachSessionOnce)
{
    EXPECT_EQ(
        shapeOf({{}, {session(1), session(2, {3}), session(3, {5}), session(4, {3, 5}), session(5, {}, "idle")}, 0}),
        "5 .3 ..2 ..4 ");
    EXPECT_EQ(shapeOf({{}, {session(1), session(2)}, 0}), "");
}

TEST(ActivityWaits, NamesAPreparedTransactionAsTheBlocker)
{
    const Result<Activity> activity =
        parseActivity(R"({"sessions": [{"pid": 7, "waits": "Lock: relation", "waits_for": [0]}]})");
    ASSERT_TRUE(activity);
    EXPECT_EQ(activity->sessions.at(0).waits, "Lock: relation (held by a prepared transaction)");
}

TEST(LockTree, ARingAndAPreparedTransactionEnd)
{
    EXPECT_EQ(shapeOf({{}, {session(1, {2}), session(2, {1})}, 0}), "1 .2 ");
    EXPECT_EQ(shapeOf({{}, {session(1, {0}), session(2, {1})}, 0}), "1 .2 ");
}

TEST(Activity, IsReadWithoutPasswords)
{
    const Result<Activity> activity = parseActivity(R"({"states": {"active": 2, "idle": 40}, "busy": 3, "sessions": [
        {"pid": 7, "backend_start": "2026-12-24 10:00:00+00", "user": "app", "datname": "shop", "application_name": "till", "client": null,
         "state": "active", "waits": "Lock: transactionid", "transaction_seconds": 12, "state_seconds": 3, "held_back": 900,
         "query": "ALTER ROLE app\n  PASSWORD 'hunter2'", "waits_for": [9, 9], "progress": null}]})");
    ASSERT_TRUE(activity) << describe(activity.error()).toStdString();
    EXPECT_EQ(activity->states.value("idle"), 40);
    EXPECT_EQ(activity->leftOut, 2);
    ASSERT_EQ(activity->sessions.size(), 1U);
    const ServerSession &seen = activity->sessions[0];
    EXPECT_EQ(seen.waitsFor, std::vector<int>{9});
    EXPECT_EQ(seen.transactionSeconds, 12);
    EXPECT_FALSE(seen.query.contains("hunter2"));
    EXPECT_TRUE(seen.query.startsWith("ALTER ROLE app PASSWORD"));
    EXPECT_FALSE(parseActivity("psql: error: connection refused").has_value());
    EXPECT_TRUE(parseActivity(R"({"states": null, "busy": 0, "sessions": null})")->sessions.empty());
}

TEST(Activity, OnlyTheSessionThatWasSeenIsEnded)
{
    ServerSession seen = session(7);
    seen.started = "2026-12-24 10:00:00+00";
    const QByteArray cancels = endCommand(Project(), seen, SessionEnd::CancelQuery).input();
    EXPECT_TRUE(cancels.contains("pg_cancel_backend(pid)"));
    EXPECT_TRUE(cancels.contains("pid = 7 AND backend_start = '2026-12-24 10:00:00+00'"));
    EXPECT_TRUE(endCommand(Project(), seen, SessionEnd::EndSession).input().contains("pg_terminate_backend(pid)"));
}

TEST(Activity, TheOldestTransactionIsOneThatIsOpen)
{
    Activity activity{{}, {session(1), session(2), session(3)}, 0};
    EXPECT_EQ(oldestTransaction(activity), nullptr);
    activity.sessions[1].transactionSeconds = 90;
    activity.sessions[2].transactionSeconds = 0;
    EXPECT_EQ(oldestTransaction(activity), &activity.sessions[1]);
}

TEST(TopQueries, HaveTheirShareOfAllAndNoPasswords)
{
    const Result<TopQueries> top = parseTopQueries(R"({"known": 900, "milliseconds": 400, "queries": [
        {"user": "app", "datname": "shop", "calls": 4, "rows": 8, "milliseconds": 100, "query": "ALTER ROLE app PASSWORD 'hunter2'"}]})");
    ASSERT_TRUE(top);
    EXPECT_EQ(top->known, 900);
    EXPECT_EQ(top->queries.at(0).share, 0.25);
    EXPECT_EQ(top->queries.at(0).meanMilliseconds(), 25);
    EXPECT_FALSE(top->queries.at(0).query.contains("hunter2"));
}

TEST(TopQueries, OmitHowdahAndTheStackButNotTheSuperuser)
{
    TemporaryPostgres server("shared_preload_libraries = pg_stat_statements\npg_stat_statements.track_utility = off");
    server.sql(
        R"(CREATE EXTENSION pg_stat_statements; CREATE ROLE howdah_pooler;
        SELECT CASE WHEN pg_catalog.pg_is_in_recovery() THEN 0 ELSE 1 END;
        SELECT pg_catalog.pg_postmaster_start_time(), CASE WHEN pg_catalog.pg_is_in_recovery() THEN 0 ELSE 1 END;
        SELECT slot_name, slot_type, xmin, plugin FROM pg_catalog.pg_replication_slots WHERE NOT temporary;
        SELECT slot_name, slot_type, xmin FROM pg_replication_slots;
        SELECT pg_is_in_recovery(), now();
        SET ROLE howdah_pooler; SELECT current_date;)");
    Project project;
    project.packages.repository.binDir = TemporaryPostgres::binDir;
    EXPECT_EQ(server.run(activityCommand(project, false), {}, {})->status, 0);
    const Result<TopQueries> top = parseTopQueries(server.run(topQueriesCommand(project), {}, {})->out);
    ASSERT_TRUE(top) << describe(top.error()).toStdString();
    QStringList queries;
    for (const KnownQuery &query : top->queries)
        queries << query.query;
    queries.sort();
    EXPECT_EQ(queries.join('|').toStdString(),
              "SELECT pg_is_in_recovery(), now()|SELECT slot_name, slot_type, xmin FROM pg_replication_slots");
    EXPECT_EQ(top->known, 2);
}

TEST(TopQueries, ThatCannotBeReadAreNotNone)
{
    EXPECT_TRUE(parseTopQueries("not-loaded\n").error().hint.contains("restart"));
    EXPECT_TRUE(parseTopQueries("not-created\n").error().hint.contains("CREATE EXTENSION"));
    EXPECT_EQ(parseTopQueries("").error().kind, ErrorKind::Parse);
    EXPECT_TRUE(parseTopQueries(R"({"known": 0, "milliseconds": null, "queries": null})")->queries.empty());
}

} // namespace
} // namespace howdah::test::activity_test
