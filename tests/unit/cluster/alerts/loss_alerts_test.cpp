#include "core/base/task_table.h"
#include "core/base/text_only.h"
#include "core/cluster/alerts/alert_groups.h"
#include "core/cluster/alerts/nagios_line.h"
#include "core/cluster/incident/incidents.h"
#include "core/project/availability/member_check_names.h"
#include "tests/unit/cluster/live_cluster.h"

#include <gtest/gtest.h>

#include <QJsonArray>
#include <QJsonDocument>

namespace howdah::test::loss_alerts_test {
namespace {

class LossAlerts : public testing::Test {
protected:
    static QJsonObject record(const char *state, const char *id = "9-2-4096")
    {
        const QJsonArray transactions{QJsonObject{{"xid", 7}, {"time", "2026-11-22T11:00:00Z"}}};
        return {{"id", id},  {"state", state},  {"timeline", 2},    {"fork", 4096},
                {"lost", 3}, {"member", "pg3"}, {"at", 1795345260}, {"transactions", transactions}};
    }
    void report(const QString &host, QJsonObject state)
    {
        cluster_.facts[host].clock = cluster_.now.toMSecsSinceEpoch();
        state.insert("time", cluster_.now.toSecsSinceEpoch());
        state.insert("faults", QJsonArray());
        cluster_.facts[host].files[MemberCheckNames{cluster_.project.cluster}.stateFile()].content =
            Secret(QJsonDocument(state).toJson());
    }
    void reportRecord(const QString &host, const QJsonObject &one)
    {
        report(host, {{"loss_records", QJsonArray{one}}});
    }
    [[nodiscard]] std::vector<Incident> incidents() const
    {
        return incidentsOf({cluster_.project.cluster, cluster_.facts, history_, {}, {}});
    }
    [[nodiscard]] bool isClusterHealthy() const { return isHealthy(cluster_.status(), cluster_.alerts()); }

    LiveCluster cluster_;
    QJsonArray history_{QJsonValue(QJsonArray{2, 4096, "no recovery target specified", "2026-11-22T11:00:30Z", "pg1"})};
};

TEST_F(LossAlerts, AnOpenLossIsOneProblemWithoutTheFormerLeadersReport)
{
    ASSERT_TRUE(isClusterHealthy());
    reportRecord("pg1", record("open"));
    reportRecord("pg2", record("open"));
    EXPECT_FALSE(isClusterHealthy());
    const std::vector<Alert> alerts = cluster_.alerts();
    EXPECT_EQ(std::ranges::count(alerts, AlertKind::CommitsLost, &Alert::kind), 1);
    EXPECT_EQ(toJson(alerts).first()[u"kind"], "commits-lost");
    EXPECT_EQ(textOnly(commandFor(alerts.front())), "howdahctl history PROJECT --acknowledge");
    const ClusterStatus status = cluster_.status();
    EXPECT_EQ(nagiosResult({cluster_.project, status, cluster_.facts, {}, cluster_.now}, alerts).state,
              NagiosState::Critical);

    EXPECT_EQ(unacknowledgedLosses(incidents(), {acknowledgmentOf(incidents().at(0), cluster_.now)}).size(), 1U);
    history_ = {};
    EXPECT_EQ(unacknowledgedLosses(incidents(), {}).size(), 1U);
}

TEST_F(LossAlerts, AnAcknowledgmentOverrulesTheMembersThatHaveNotReadIt)
{
    reportRecord("pg1", record("open"));
    reportRecord("pg2", record("acknowledged"));
    reportRecord("pg3", record("open"));
    EXPECT_TRUE(isClusterHealthy());
    EXPECT_TRUE(unacknowledgedLosses(incidents(), {}).empty());
    EXPECT_EQ(incidents().at(0).loss.value().count, 3);
}

TEST_F(LossAlerts, CommitsThatNoClientSawSucceedAreNoProblem)
{
    const QJsonArray reports{record("")};
    report("pg3", {{"losses", reports}, {"loss_records", QJsonArray()}});
    EXPECT_TRUE(unacknowledgedLosses(incidents(), {}).empty()) << "not judged yet";
    reportRecord("pg1", record("unconfirmed"));
    EXPECT_TRUE(isClusterHealthy());
    EXPECT_TRUE(unacknowledgedLosses(incidents(), {}).empty());
    EXPECT_EQ(toJson(incidents().at(0).loss.value())["unconfirmed"], true);
}

TEST_F(LossAlerts, ARecordWhoseIdIsNoFileNameIsIgnored)
{
    reportRecord("pg1", record("open", "9-2-4096/../state.json"));
    EXPECT_TRUE(openLosses(cluster_.project.cluster, cluster_.facts).empty());
}

} // namespace
} // namespace howdah::test::loss_alerts_test
