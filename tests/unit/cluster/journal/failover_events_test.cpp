#include "core/cluster/journal/failover_loss.h"
#include "core/cluster/journal/problem_log.h"
#include "core/project/availability/member_check_names.h"
#include "tests/support/promised_fields.h"
#include "tests/unit/cluster/live_cluster.h"

#include <gtest/gtest.h>

#include <QJsonArray>

namespace howdah::test::failover_events_test {
namespace {

std::optional<FailoverLoss> lossWith(const char *report, const char *reason = "no recovery target specified")
{
    ClusterFacts facts;
    facts["pg1"].files[MemberCheckNames{"demo"}.lossesFile()].content = Secret('[' + QByteArray(report) + ']');
    return lossAt({2, 4096, reason, {}, "pg2", 3}, "demo", facts);
}

TEST(FailoverLoss, IsKnownOnlyFromAWholeReportOfThatFork)
{
    EXPECT_EQ(lossWith(R"({"timeline": 2, "fork": 4096, "lost": 0})").value().unknown, "");
    EXPECT_EQ(lossWith(R"({"timeline": 2, "fork": 8192, "lost": 0})").value().unknown, "no-report");
    EXPECT_EQ(lossWith(R"({"timeline": 2, "fork": 4096})").value().unknown, "incomplete");
    EXPECT_EQ(lossWith(R"({"timeline": 2, "fork": 4096, "lost": 3})").value().unknown, "incomplete");
    EXPECT_EQ(lossWith(R"({"timeline": 2, "fork": 4096, "lost": 0, "unknown": "space"})").value().unknown, "space");
    EXPECT_FALSE(lossWith("", "before 2026-11-22 11:00:00+00"));
}

TEST(FailoverLoss, IsUnknownIfATimelineWasAbandoned)
{
    ClusterFacts facts;
    facts["pg1"].files[MemberCheckNames{"demo"}.lossesFile()].content =
        Secret(QByteArray(R"([{"timeline": 1, "fork": 8, "lost": 0}, {"timeline": 3, "fork": 8, "lost": 0}])"));
    const auto ended = [](int timeline) { return QJsonArray{timeline, 8, "no recovery target specified"}; };
    const std::vector<TimelineEnd> ends = timelineEnds({ended(1), ended(3)});
    EXPECT_EQ(lossAt(ends.at(0), "demo", facts).value().unknown, "skipped-timeline");
    for (const auto &[current, unknown] :
         {std::pair{0, "no-report"}, std::pair{4, ""}, std::pair{5, "skipped-timeline"}}) {
        facts["pg1"].patroniCluster = QJsonObject{{"members", QJsonArray{QJsonObject{{"timeline", current}}}}};
        EXPECT_EQ(lossAt(ends.at(1), "demo", facts).value().unknown, unknown);
    }
}

TEST(Promises, OfWhatAFailoverHasLost)
{
    const FailoverLoss loss = lossWith(R"({"timeline": 2, "fork": 4096, "lost": 1, "tables": ["app: public.orders"],
        "transactions": [{"xid": 740, "time": "2026-11-22T11:00:00.250Z", "tables": ["app: public.orders"]}]})")
                                  .value();
    EXPECT_TRUE(lossDetail(loss).contains("public.orders"));
    EXPECT_EQ(toJson(loss).value("transactions")[0]["committed"], "2026-11-22T11:00:00.250Z");
    expectPromised("losses.txt", {toJson(loss), toJson(lossWith("").value())});
}

class ProblemEvents : public testing::Test {
protected:
    ProblemEvents() { poll(0, {}); }

    /// The events of the journal so far.
    std::vector<ClusterEvent> poll(int second, const std::vector<Alert> &alerts)
    {
        for (const JournalEntry &entry : log_.update(alerts, cluster_.facts, cluster_.now.addSecs(second)).entries)
            sources_.journal.push_back(entry);
        return eventsOf(sources_, cluster_.now);
    }

    LiveCluster cluster_;
    ProblemLog log_;
    EventSources sources_;
    const Alert ahead_{AlertKind::Ahead, AlertLevel::Problem, "pg2", "pg2", "pg2 has diverged", {}, {}, {}, false};
};

TEST_F(ProblemEvents, NeedASecondSample)
{
    for (const int second : {2, 20, 40}) {
        poll(second, {ahead_});
        poll(second + 6, {ahead_});
        EXPECT_TRUE(poll(second + 8, {}).empty());
    }
}

TEST_F(ProblemEvents, AreResolvedWhenTheirHostShowsTheEnd)
{
    poll(2, {ahead_});
    ASSERT_EQ(poll(14, {ahead_}).size(), 1U);
    const HostFacts host = cluster_.facts.take("pg2");
    EXPECT_TRUE(poll(20, {}).at(0).bad);
    cluster_.facts.insert("pg2", host);
    const std::vector<ClusterEvent> events = poll(30, {});
    ASSERT_EQ(events.size(), 1U);
    EXPECT_FALSE(events[0].bad);
    EXPECT_EQ(events[0].from.secsTo(events[0].to), 28);
}

} // namespace
} // namespace howdah::test::failover_events_test
