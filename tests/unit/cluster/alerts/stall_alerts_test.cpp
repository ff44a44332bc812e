#include "core/base/task_table.h"
#include "core/cluster/operation/leader_stop.h"
#include "core/project/availability/member_check_names.h"
#include "tests/unit/cluster/live_cluster.h"

#include <gtest/gtest.h>

#include <QJsonArray>
#include <QJsonDocument>

namespace howdah::test::stall_alerts_test {
namespace {

class StallAlerts : public testing::Test {
protected:
    void report(const QString &host, const char *fields, int age = 0)
    {
        QJsonObject json = QJsonDocument::fromJson(fields).object();
        cluster_.facts[host].clock = cluster_.now.toMSecsSinceEpoch();
        json.insert("time", cluster_.facts[host].clock / 1000 - age);
        json.insert("faults", json.value("faults").toArray());
        const MemberCheckNames names{cluster_.project.cluster};
        cluster_.facts[host].units[names.unit()].load = "loaded";
        cluster_.facts[host].files[names.stateFile()].content = Secret(QJsonDocument(json).toJson());
    }

    [[nodiscard]] std::string alerts() const
    {
        QStringList found;
        for (const Alert &alert : cluster_.alerts())
            found << name(alert.kind) << name(alert.level) << alert.host;
        return found.join(' ').toStdString();
    }

    LiveCluster cluster_;
};

TEST_F(StallAlerts, ALeaderThatCannotCommitIsNotHealthy)
{
    report("pg1", "{}");
    EXPECT_TRUE(cluster_.status().isHealthy());
    EXPECT_EQ(alerts(), "");
    report("pg1", R"({"faults": [{"kind": "disk", "detail": "/data/pg_wal"}, {"kind": "wal"}]})");
    EXPECT_FALSE(cluster_.status().isHealthy());
    ASSERT_EQ(alerts(), "commits-stalled problem pg1");
    EXPECT_TRUE(cluster_.alerts().front().cause.contains("/data/pg_wal"));
}

TEST_F(StallAlerts, AFailedDiskIsNamedInsteadOfTheStateThatItCauses)
{
    cluster_.setList([](QJsonObject &member) {
        member["state"] = member["name"] == "pg2" ? "creating replica" : member["state"].toString();
    });
    cluster_.facts["pg2"].patroni->insert("state", "creating replica");
    report("pg2", R"({"faults": [{"kind": "disk", "detail": "/data1", "error": "Input/output error"}]})");
    EXPECT_FALSE(cluster_.alert(AlertKind::MemberState));
    EXPECT_TRUE(cluster_.alert(AlertKind::DiskFailed).value().what.contains("/data1"));
}

TEST_F(StallAlerts, APromotionThatWaitsForTheRepositoryOffersAFailover)
{
    report("pg2", R"({"faults": [{"kind": "promotion"}], "awaits_archive": true})");
    const Alert alert = cluster_.alert(AlertKind::PromotionStalled).value_or(Alert());
    EXPECT_EQ(alert.component, FailedPart::Repository);
    ASSERT_EQ(alert.next.tasks.size(), 1U);
    EXPECT_EQ(alert.next.tasks.front().id, TaskId::Failover);
}

TEST_F(StallAlerts, OfOtherMembers)
{
    report("pg2", R"({"faults": [{"kind": "promotion"}]})");
    report("pg3", R"({"faults": [{"kind": "server"}]})");
    EXPECT_EQ(alerts(), "promotion-stalled problem pg2 member-stalled problem pg3");
    report("pg2", R"({"faults": [{"kind": "disk"}], "fence": {"at": 1, "kind": "disk", "active": true}})");
    report("pg3", R"({"fence": {"at": 1, "active": false}, "backlog": {"files": 3, "since": 1}})");
    EXPECT_EQ(alerts(), "member-fenced problem pg2 wal-backlog problem pg3");
    report("pg3", R"({"wal_command_fails": true})");
    EXPECT_EQ(alerts(), "member-fenced problem pg2 wal-command warning pg3");
}

TEST_F(StallAlerts, AMemberThatWouldNotStartIsAProblemAndEndsTheAdviceToRestart)
{
    cluster_.setList([](QJsonObject &member) { member["pending_restart"] = true; });
    report("pg2", R"({"start_failures": [{"program": "PostgreSQL", "message": "no pages", "source": "system",
                                          "name": "huge_pages", "value": "on", "started": "try"}]})");
    const Alert alert = cluster_.alerts().front();
    EXPECT_EQ(name(alert.kind) + ' ' + name(alert.level) + ' ' + alert.host, "would-not-start problem pg2");
    EXPECT_TRUE(alert.what.contains("huge_pages = 'on'") && alert.next.contains("'try'"));
    ASSERT_EQ(alert.next.tasks.size(), 1U);
    EXPECT_EQ(alert.next.tasks.front().id, TaskId::Recover);
    const std::vector<Alert> all = cluster_.alerts();
    for (const Alert &other : all)
        EXPECT_EQ(other.isDeferred, other.kind == AlertKind::PendingRestart) << other.what.toStdString();
}

TEST_F(StallAlerts, AnOldReportIsUnknown)
{
    report("pg1", "{}", 120);
    EXPECT_EQ(alerts(), "member-check unknown pg1");
    cluster_.facts["pg1"].units[MemberCheckNames{cluster_.project.cluster}.unit()].load = "not-found";
    EXPECT_EQ(alerts(), "member-check notice pg1");
}

TEST_F(StallAlerts, APreviewNamesTheLogicalConsumers)
{
    EXPECT_TRUE(leaderStopDelays(cluster_.project, cluster_.facts).isEmpty());
    report("pg1", R"({"consumers": ["debezium"]})");
    EXPECT_EQ(leaderStopDelays(cluster_.project, cluster_.facts).filter("debezium").size(), 1);
}

} // namespace
} // namespace howdah::test::stall_alerts_test
