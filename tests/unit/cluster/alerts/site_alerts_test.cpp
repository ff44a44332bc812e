#include "core/project/availability/member_check_names.h"
#include "tests/support/promised_fields.h"
#include "tests/unit/cluster/live_cluster.h"

#include <gtest/gtest.h>

#include <QJsonDocument>

namespace howdah::test::site_alerts_test {
namespace {

class SiteAlerts : public testing::Test, protected LiveCluster {
protected:
    SiteAlerts() { project.peerSite.cluster = "west"; }

    void report(const QJsonObject &site, const QJsonObject &config = {})
    {
        for (const char *name : {"pg1", "pg2", "pg3"}) {
            HostFacts &host = facts[name];
            host.clock = now.toMSecsSinceEpoch();
            host.patroniConfig = config;
            const QJsonDocument state(QJsonObject{{"time", now.toSecsSinceEpoch()}, {"site", site}});
            host.files.insert(MemberCheckNames{project.cluster}.stateFile(),
                              {.kind = FileKind::File, .content = Secret(state.toJson())});
        }
    }
    static QJsonObject condition(const char *name) { return {{"conditions", QJsonArray{name}}}; }

    const QJsonObject standby_{{"standby_cluster", QJsonObject{{"host", "10.9.0.14"}}}};
};

TEST_F(SiteAlerts, TwoWritersAreAProblem)
{
    report({{"lag_seconds", 0}, {"peer_role", "standby"}, {"peer_leader", "pg4"}});
    EXPECT_TRUE(isHealthy(status(), alerts()));
    const QJsonObject calm = toJson(status().site.value());
    report(condition("two-writers"));
    EXPECT_TRUE(alert(AlertKind::SiteTwoWriters));
    EXPECT_FALSE(isHealthy(status(), alerts()));
    expectPromised("site.txt", {calm, toJson(SiteStatus())});
}

TEST_F(SiteAlerts, TheLagHasAThreshold)
{
    report({{"lag_seconds", 59}});
    EXPECT_FALSE(alert(AlertKind::SiteLag));
    report({{"lag_seconds", 60}});
    EXPECT_TRUE(alert(AlertKind::SiteLag));
}

TEST_F(SiteAlerts, ALostStandbyWarnsAndALostPrimaryIsAProblem)
{
    report(condition("disconnected"));
    EXPECT_EQ(alert(AlertKind::SiteDisconnected).value().level, AlertLevel::Warning);
    report(condition("disconnected"), standby_);
    EXPECT_EQ(alert(AlertKind::SiteDisconnected).value().level, AlertLevel::Problem);
}

TEST_F(SiteAlerts, AStandbySiteNeedsNoBackups)
{
    now = now.addDays(30);
    report({{"lag_seconds", 0}});
    EXPECT_TRUE(alert(AlertKind::BackupOverdue));
    report({{"lag_seconds", 0}}, standby_);
    EXPECT_FALSE(alert(AlertKind::BackupOverdue));
}

TEST_F(SiteAlerts, ASiteThatWaitsForConfirmationGetsNoAdviceToFailOver)
{
    setList([](QJsonObject &member) { member["role"] = "replica"; });
    facts["pg1"].patroni.value().insert("role", "replica");
    report({{"lag_seconds", 0}});
    EXPECT_TRUE(alert(AlertKind::NoLeader));
    report(condition("unconfirmed"));
    EXPECT_FALSE(alert(AlertKind::NoLeader));
    EXPECT_TRUE(alert(AlertKind::SiteUnconfirmed));
    report(condition("detached"), {{"howdah_site", QJsonObject{{"detached", "fenced"}}}});
    EXPECT_FALSE(alert(AlertKind::NoLeader));
    EXPECT_TRUE(alert(AlertKind::SiteDetached));
}

} // namespace
} // namespace howdah::test::site_alerts_test
