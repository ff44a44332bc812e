#include "core/cluster/alerts/alert_groups.h"
#include "core/facts/live/link_parser.h"
#include "tests/support/promised_fields.h"
#include "tests/unit/cluster/faults.h"

#include <gtest/gtest.h>

namespace howdah::test::alert_groups_test {
namespace {

class AlertGroups : public testing::Test {
protected:
    [[nodiscard]] QJsonArray json() const
    {
        const std::vector<Alert> alerts = cluster_.alerts();
        return toJson(groupsOf(alerts, cluster_.status()), alerts);
    }

    /// "KIND COMPONENT HOSTS" of each group.
    [[nodiscard]] std::string groups() const
    {
        QStringList all;
        for (const QJsonValue group : json()) {
            const Alert first = cluster_.alerts().at(static_cast<std::size_t>(group["alerts"][0].toInt()));
            all << (QStringList{name(first.kind), group["component"].toString()}
                    + group["hosts"].toVariant().toStringList())
                       .join(' ');
        }
        return all.join("; ").toStdString();
    }

    FaultyCluster cluster_;
};

TEST_F(AlertGroups, AHealthyClusterHasNone)
{
    EXPECT_EQ(groups(), "");
}

TEST_F(AlertGroups, ADeadLeaderIsOneProblem)
{
    cluster_.powerOff("pg1");
    EXPECT_EQ(groups(), "host-not-reached host pg1");
    EXPECT_EQ(json().at(0)["level"], "problem");
    EXPECT_EQ(json().at(0)["consequences"].toArray().size() + 1, std::ssize(cluster_.alerts()));
    const QJsonValue dead = json().at(0);
    cluster_ = {};
    cluster_.stopEtcd("pg2");
    expectPromised("alert-groups.txt", {dead, json().at(0)});
}

TEST_F(AlertGroups, AHostThatOnlyThisComputerCannotReachIsNotBlamed)
{
    cluster_.lose("pg1");
    EXPECT_EQ(groups(), "host-not-reached unknown");
    EXPECT_EQ(json().at(0)["level"], "unknown");
}

TEST_F(AlertGroups, APartitionIsNamedAndAnImpossibleElectionHasItsOwnAdvice)
{
    for (const char *member : {"pg2", "pg3"})
        cluster_.facts[member].patroniConfig->insert("synchronous_mode", true);
    cluster_.split("pg1", 35);
    EXPECT_EQ(groups(), "network network pg1");
    EXPECT_TRUE(cluster_.alert(AlertKind::NoLeader).value().isWaiting);

    cluster_.takeOut("pg1", 130);
    EXPECT_EQ(groups(), "network network pg1; no-leader unknown");
    EXPECT_EQ(json().at(1)["command"], "howdahctl failover PROJECT MEMBER");
}

TEST_F(AlertGroups, WaitingEndsWithoutALoadBalancerToo)
{
    cluster_.facts["lb1"].proxies.reset();
    const std::vector<Alert> healthy = cluster_.alerts();
    cluster_.setList([](QJsonObject &member) {
        member["state"] = member["name"] == "pg3" ? "starting" : member["state"].toString();
    });
    EXPECT_FALSE(cluster_.alerts().at(0).isWaiting) << "its start is unknown";
    const std::vector<Alert> begun = cluster_.alerts(&healthy);
    EXPECT_TRUE(begun.at(0).isWaiting && commandFor(begun.at(0)).isEmpty());
    cluster_.now = cluster_.now.addSecs(120);
    EXPECT_EQ(commandFor(cluster_.alerts(&begun).at(0)), "howdahctl logs PROJECT pg3");
}

TEST_F(AlertGroups, ABlockedPortNamesTheHostThatAllPathsShare)
{
    cluster_.block("pg1", "pg3", "patroni");
    EXPECT_EQ(groups(), "network network");
    cluster_.block("pg2", "pg3", "patroni");
    cluster_.takeOut("pg3");
    EXPECT_EQ(groups(), "network network pg3");
}

TEST_F(AlertGroups, PacketLossNeedsSeveralLinks)
{
    cluster_.block("pg1", "pg3", "etcd", LinkFact::Result::Lossy);
    EXPECT_EQ(groups(), "");
    cluster_.block("pg3", {}, "postgres", LinkFact::Result::Lossy);
    EXPECT_EQ(groups(), "network network pg3");
}

TEST_F(AlertGroups, AServiceThatHangsIsNotAFaultOfTheNetwork)
{
    cluster_.hangPatroni("pg3");
    EXPECT_EQ(groups(), "member-missing patroni pg3");
    cluster_ = {};
    cluster_.hangDisk("pg1");
    EXPECT_EQ(groups(), "commits-stalled disk pg1");
    cluster_ = {};
    cluster_.facts["lb1"].proxies.reset();
    cluster_.facts["lb1"].isProxySilent = true;
    EXPECT_EQ(groups(), "balancer haproxy lb1");
}

TEST_F(AlertGroups, TwoCausesStayApart)
{
    cluster_.powerOff("pg3");
    cluster_.stopEtcd("pg2");
    cluster_.facts["pg1"].etcdHealth = QJsonObject{{"health", "false"}};
    EXPECT_EQ(groups(), "quorum-lost etcd pg2 pg3; host-not-reached host pg3");
}

TEST_F(AlertGroups, TheSameAlertOnThreeMembersIsOneGroup)
{
    cluster_.setList([](QJsonObject &member) { member["pending_restart"] = true; });
    ASSERT_EQ(json().size(), 1);
    EXPECT_EQ(json().at(0)["alerts"].toArray().size(), 3);
}

TEST(Links, LinesOfAnotherFormAreSkipped)
{
    const std::vector<LinkFact> links = parseLinks("pg2 etcd 2379 silent\npg2 open\n\n \npg3 patroni 8008 odd\n");
    ASSERT_EQ(links.size(), 1U);
    EXPECT_TRUE(links[0].host == "pg2" && links[0].port == 2379 && links[0].result == LinkFact::Result::Silent);
}

} // namespace
} // namespace howdah::test::alert_groups_test
