#include "core/cluster/status/promotion_rule.h"

#include "core/cluster/alerts/what_if.h"
#include "tests/support/source_path.h"
#include "tests/unit/cluster/live_cluster.h"

#include <gtest/gtest.h>

#include <QFile>
#include <QJsonDocument>

namespace howdah::test::promotion_rule_test {
namespace {

QJsonArray promotionCases()
{
    QFile file(sourcePath() + "/tests/cases/promotion/cases.json");
    EXPECT_TRUE(file.open(QIODevice::ReadOnly));
    return QJsonDocument::fromJson(file.readAll()).array();
}

QJsonObject promotionCase(const QString &name)
{
    for (const QJsonValue one : promotionCases()) {
        if (one["name"] == name)
            return one.toObject();
    }
    ADD_FAILURE() << name.toStdString();
    return {};
}

LiveCluster clusterOf(const QJsonObject &one)
{
    LiveCluster cluster;
    const QJsonObject config = one["config"].toObject();
    const QStringList standbys = one["standbys"].toVariant().toStringList();
    cluster.setList([&](QJsonObject &member) {
        const QString name = member["name"].toString();
        if (name == "pg1") {
            member["role"] = config.contains("standby_cluster") ? "standby_leader" : "leader";
            return;
        }
        member["state"] = "running";
        if (standbys.contains(name))
            member["role"] = config["synchronous_mode"] == "quorum" ? "quorum_standby" : "sync_standby";
        const QJsonObject changes = one[name].toObject();
        for (const QString &key : changes.keys())
            member[key] = changes[key];
    });
    for (const char *name : {"pg1", "pg2", "pg3"}) {
        HostFacts &host = cluster.facts[name];
        host.live.reset();
        host.patroniConfig = config;
        QJsonObject own = host.patroni.value_or(QJsonObject());
        const QJsonObject changes = one[name].toObject();
        for (const QString &key : changes.keys())
            own[key] = changes[key];
        host.patroni = own;
        if (!changes["responds"].toBool(true))
            host.patroni = host.patroniCluster = host.patroniConfig = std::nullopt;
    }
    return cluster;
}

/// The lock and the member's key have expired.
void loseLeader(LiveCluster &cluster, const QJsonObject &one)
{
    cluster.lose("pg1");
    for (HostFacts &host : cluster.facts) {
        if (host.patroniCluster) {
            QJsonArray members = host.patroniCluster->value("members").toArray();
            if (members.first()["name"] == "pg1")
                members.removeFirst();
            host.patroniCluster->insert("members", members);
        }
        PatroniKeys keys;
        keys.configured = true;
        if (one.contains("standbys") && !one["config"].toObject().contains("standby_cluster"))
            keys.sync = {"pg1", one["standbys"].toVariant().toStringList(), one["quorum"].toInt()};
        host.patroniKeys = keys;
    }
}

QStringList electableIn(const std::vector<CandidateVerdict> &verdicts)
{
    QStringList names;
    for (const CandidateVerdict &verdict : verdicts) {
        if (verdict.can())
            names << verdict.member;
    }
    names.sort();
    return names;
}

TEST(PromotionRule, AgreesWithTheTableBeforeAndAfterTheLeaderIsLost)
{
    ASSERT_GT(promotionCases().size(), 20);
    for (const QJsonValue one : promotionCases()) {
        SCOPED_TRACE(one["name"].toString().toStdString());
        LiveCluster cluster = clusterOf(one.toObject());
        const std::vector<CandidateVerdict> before = candidateVerdicts(cluster.status(), "pg1");
        EXPECT_EQ(electableIn(before), one["electable"].toVariant().toStringList());
        EXPECT_EQ(awaitedByElection(before), one["awaited"].toVariant().toStringList());
        loseLeader(cluster, one.toObject());
        EXPECT_EQ(electableIn(candidateVerdicts(cluster.status(), {})), electableIn(before));
    }
}

TEST(PromotionRule, ABlockedElectionNamesTheMembersThatItWaitsFor)
{
    for (const auto &[name, awaited] :
         QList<std::pair<QString, QStringList>>{{"quorum commit needs the other standby", {"pg1", "pg3"}},
                                                {"the leader is alone", {"pg1"}},
                                                {"quorum commit", {}}}) {
        LiveCluster cluster = clusterOf(promotionCase(name));
        loseLeader(cluster, promotionCase(name));
        EXPECT_EQ(awaitedByElection(candidateVerdicts(cluster.status(), {})), awaited);
        const Alert alert = cluster.alert(AlertKind::NoLeader).value_or(Alert());
        EXPECT_EQ(alert.hasOwnCause, !awaited.isEmpty());
        for (const QString &member : awaited)
            EXPECT_TRUE(alert.cause.contains(member)) << alert.cause.toStdString();
    }
}

TEST(PromotionRule, ASwitchoverTakesAnyReplicaThatCanBecomeSynchronous)
{
    const ClusterStatus plain = clusterOf(promotionCase("only the synchronous standby")).status();
    const std::vector<CandidateVerdict> verdicts = candidateVerdicts(plain, "pg1", Promotion::Switchover);
    EXPECT_EQ(electableIn(verdicts), QStringList({"pg2", "pg3"}));
    EXPECT_EQ(verdicts.front().member, "pg3");
    const ClusterStatus tagged = clusterOf(promotionCase("strict mode elects the same member")).status();
    EXPECT_EQ(candidateVerdicts(tagged, "pg1", Promotion::Switchover).back().obstacle, PromotionObstacle::NoSync);
}

TEST(PromotionRule, AReplicaThatIsTaggedNosyncDoesNotKeepAStrictClusterWritable)
{
    const LiveCluster cluster = clusterOf(promotionCase("strict mode elects the same member"));
    EXPECT_TRUE(stopsWrites(cluster.status(), "pg2"));
    EXPECT_FALSE(stopsWrites(cluster.status(), "pg3"));
    EXPECT_FALSE(ifHostDies(cluster.project, cluster.status(), "pg1").serviceGoesOn);
}

TEST(PromotionRule, ALeaderThatContinuesAloneIsAProblem)
{
    const auto alertIn = [](const char *name) {
        return clusterOf(promotionCase(name)).alert(AlertKind::NoSynchronousStandby);
    };
    EXPECT_EQ(alertIn("the leader is alone").value_or(Alert{.level = AlertLevel::Notice}).level, AlertLevel::Problem);
    for (const char *name : {"asynchronous", "the only quorum standby", "a standby site ignores the mode"})
        EXPECT_FALSE(alertIn(name)) << name;
}

} // namespace
} // namespace howdah::test::promotion_rule_test
