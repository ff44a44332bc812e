#include "core/history/query_comparison.h"
#include "core/history/stored_readings.h"

#include <gtest/gtest.h>

#include <QJsonDocument>

namespace howdah::test::prometheus_history_test {
namespace {

QJsonArray seriesOf(const char *json)
{
    return QJsonDocument::fromJson(json).array();
}

TEST(StoredReadings, CoverTheNightAndKeepWhatOnlyThisComputerSaw)
{
    const MemberReadings stored = readingsOfSeries(seriesOf(R"([
        {"metric": {"host": "pg1", "figure": "0"}, "values": [[120, "5"], [180, "7"], [240, "NaN"]]},
        {"metric": {"host": "pg1", "figure": "99"}, "values": [[120, "1"]]}])"),
                                                   60);
    std::vector<Reading> own{{30}, {170}, {400}};
    for (Reading &reading : own) {
        reading[Figure::Transactions] = 1;
        reading[Figure::Sessions] = 2;
    }
    const std::vector<Reading> both = combined(stored.value("pg1"), own, 60);
    EXPECT_EQ(stretchesOf(both, Figure::Transactions, 60),
              (std::vector<Stretch>{{{30, 1}, {119, 5}, {179, 7}}, {{400, 1}}}));
    EXPECT_EQ(stretchesOf(both, Figure::Sessions, 60), (std::vector<Stretch>{{{30, 2}}, {{179, 2}}, {{400, 2}}}));
}

TEST(QueryComparison, PutsTheQueryThatBecameSlowFirst)
{
    TopQueries known;
    for (const char *id : {"steady", "slower", "idle"})
        known.queries.push_back({.user = "app", .database = "app", .query = id, .calls = 9000, .id = id});
    QJsonArray series;
    const auto add = [&](const char *id, const char *figure, const char *value) {
        series << QJsonObject{{"metric", QJsonObject{{"statement", id}, {"figure", figure}}},
                              {"value", QJsonArray{0, value}}};
    };
    for (const char *id : {"steady", "slower", "routine"}) {
        add(id, "calls", "100.2");
        add(id, "calls-before", "99.8");
    }
    add("steady", "seconds", "30");
    add("steady", "seconds-before", "30");
    add("slower", "seconds", "10");
    add("slower", "seconds-before", "0.1");
    const TopQueries compared = comparisonOfSeries(series, known, 3600);
    ASSERT_EQ(compared.queries.size(), 2U);
    EXPECT_EQ(compared.queries[0].query, "slower");
    EXPECT_DOUBLE_EQ(compared.queries[0].meanBefore(), 1);
    EXPECT_DOUBLE_EQ(compared.queries[0].meanMilliseconds(), 100);
    EXPECT_DOUBLE_EQ(compared.queries[0].share, 0.25);
}

} // namespace
} // namespace howdah::test::prometheus_history_test
