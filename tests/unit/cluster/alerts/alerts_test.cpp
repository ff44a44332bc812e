#include "core/facts/postgres/lsn.h"
#include "tests/unit/cluster/live_cluster.h"

#include <gtest/gtest.h>

namespace howdah::test::alerts_test {
namespace {

using Kind = AlertKind;
using Level = AlertLevel;

TEST(Alerts, AHealthyClusterHasNone)
{
    for (const Alert &alert : LiveCluster().alerts())
        ADD_FAILURE() << alert.what.toStdString();
}

TEST(Alerts, AServerThatGoesByOtherSettingsIsNamedWithItsValueAndTheFile)
{
    LiveCluster cluster;
    HostFacts &member = cluster.facts["pg2"];
    member.patroniConfig =
        QJsonObject{{"postgresql", QJsonObject{{"parameters", QJsonObject{{"work_mem", "64MB"}, {"jit", "off"}}}}}};
    member.settings = ServerSettings{};
    member.settings->inForce = {
        {"work_mem", {"1048576", {"integer", "kB"}, "configuration file", "/data/postgresql.auto.conf"}},
        {"jit", {"off", {"bool"}, "configuration file", "/data/postgresql.conf"}}};
    const auto alert = cluster.alert(Kind::Setting);
    ASSERT_TRUE(alert);
    EXPECT_EQ(alert->host, "pg2");
    EXPECT_TRUE(alert->what.contains("work_mem is set to 1GB instead of 64MB")) << alert->what.toStdString();
    EXPECT_TRUE(alert->cause.contains("/data/postgresql.auto.conf")) << alert->cause.toStdString();
    member.settings->inForce["work_mem"].value = "65536";
    EXPECT_FALSE(cluster.alert(Kind::Setting));
}

TEST(Alerts, ALineThatPostgresqlDoesNotTakeWouldKeepItFromStarting)
{
    LiveCluster cluster;
    cluster.facts["pg1"].settings = ServerSettings{{}, {{"/data/pg_hba.conf", 99, "invalid CIDR mask"}}};
    const auto alert = cluster.alert(Kind::ConfigFile);
    ASSERT_TRUE(alert);
    EXPECT_EQ(alert->level, Level::Problem);
    EXPECT_TRUE(alert->what.contains("line 99 of /data/pg_hba.conf")) << alert->what.toStdString();
}

TEST(Alerts, NothingIsSaidBeforeAnybodyWasAsked)
{
    LiveCluster cluster;
    cluster.facts.clear();
    EXPECT_TRUE(cluster.alerts().empty());
}

TEST(Alerts, WithNobodyReachedThereIsOneAlertAndNotOneForEachHost)
{
    LiveCluster cluster;
    for (const Host &host : cluster.project.hosts)
        cluster.lose(host.name);
    const std::vector<Alert> alerts = cluster.alerts();
    ASSERT_EQ(alerts.size(), 1U);
    EXPECT_EQ(alerts[0].kind, Kind::NobodyReached);
    EXPECT_EQ(alerts[0].level, Level::Problem);
}

TEST(Alerts, AHostWhoseAnswerCannotBeReadIsNotCalledUnreached)
{
    LiveCluster cluster;
    cluster.lose("pg3");
    cluster.failures["pg3"].kind = ErrorKind::Parse;
    EXPECT_TRUE(cluster.alert(Kind::HostNotReached)->what.contains("Could not read the status of pg3"));
}

TEST(Alerts, ALeaderThatKeepsSilentIsAProblemAndAReplicaIsNot)
{
    LiveCluster cluster;
    cluster.lose("pg3");
    EXPECT_EQ(cluster.alert(Kind::HostNotReached)->level, Level::Unknown);
    cluster = LiveCluster();
    cluster.lose("pg1"); // the others name it for as long as its lease lasts
    const auto alert = cluster.alert(Kind::HostNotReached);
    EXPECT_EQ(alert->level, Level::Problem);
    EXPECT_TRUE(alert->cause.contains("clients cannot write until a replica is promoted, within 40 s"))
        << alert->cause.toStdString();
    EXPECT_FALSE(cluster.alert(Kind::Balancer)) << "it is not to blame";
}

TEST(Alerts, TheOnlyWayInIsAProblemWhenItIsLost)
{
    LiveCluster cluster;
    cluster.lose("lb1");
    const auto alert = cluster.alert(Kind::HostNotReached);
    EXPECT_EQ(alert->level, Level::Problem);
    EXPECT_TRUE(alert->cause.contains("cannot connect")) << alert->cause.toStdString();
}

TEST(Alerts, WhereNothingWasMadeNothingHasFailed)
{
    LiveCluster cluster;
    for (HostFacts &host : cluster.facts) {
        HostFacts bare;
        bare.host = host.host;
        bare.clock = host.clock;
        bare.timeSynchronized = true;
        bare.units.insert("patroni_prod.service", UnitFact{});
        host = bare;
    }
    const std::vector<Alert> alerts = cluster.alerts();
    ASSERT_EQ(alerts.size(), 1U);
    EXPECT_EQ(alerts.front().kind, Kind::NotDeployed);
    EXPECT_EQ(alerts.front().level, Level::Notice);
    // A disk that is not mounted hides the data, and not the unit.
    cluster.facts["pg2"].units["patroni_prod.service"].load = "loaded";
    EXPECT_FALSE(cluster.alert(Kind::NotDeployed));
}

TEST(Alerts, NoLeaderSaysSinceWhen)
{
    LiveCluster cluster;
    cluster.leaderSeen = cluster.now.addSecs(-8);
    cluster.setList([](QJsonObject &member) {
        if (member["role"] == "leader")
            member = {};
    });
    const auto alert = cluster.alert(Kind::NoLeader);
    ASSERT_TRUE(alert);
    EXPECT_EQ(alert->since, cluster.leaderSeen);
    EXPECT_TRUE(alert->what.contains("11:59:52")) << alert->what.toStdString();
    EXPECT_FALSE(alert->next.isEmpty());
}

TEST(Alerts, ALostQuorumNamesItsVotersAndWhatItMeans)
{
    LiveCluster cluster;
    for (const char *name : {"pg2", "pg3"}) {
        cluster.facts[name].etcdHealth.reset();
        cluster.facts[name].etcd.reset();
    }
    cluster.facts["pg1"].etcdHealth = QJsonObject{{"health", "false"}};
    const auto alert = cluster.alert(Kind::QuorumLost);
    ASSERT_TRUE(alert);
    EXPECT_EQ(alert->level, Level::Problem);
    EXPECT_TRUE(alert->what.contains("1 of 3 members running, 2 required")) << alert->what.toStdString();
    EXPECT_TRUE(alert->cause.contains("read-only within")) << alert->cause.toStdString();
    EXPECT_TRUE(alert->next.contains("Start etcd on pg2, pg3,")) << "pg1 runs: " << alert->next.toStdString();
    EXPECT_FALSE(cluster.alert(Kind::QuorumWeak));
}

TEST(Alerts, VotersThatRunAndDoNotAgreeAreNotToldToBeStarted)
{
    LiveCluster cluster;
    for (const char *name : {"pg1", "pg2", "pg3"})
        cluster.facts[name].etcdHealth = QJsonObject{{"health", "false"}};
    const auto alert = cluster.alert(Kind::QuorumLost);
    ASSERT_TRUE(alert);
    EXPECT_EQ(alert->next, "Allow connections between the etcd members on TCP port 2380.");
}

TEST(Alerts, AVoteLessIsAWarning)
{
    LiveCluster cluster;
    cluster.facts["pg3"].etcdHealth = QJsonObject{{"health", "false"}};
    const auto alert = cluster.alert(Kind::QuorumWeak);
    ASSERT_TRUE(alert);
    EXPECT_EQ(alert->level, Level::Warning);
    EXPECT_TRUE(alert->what.contains("one more failure loses quorum"));
}

/// As etcd tells it: whoever is asked knows the alarms of all.
void raise(LiveCluster &cluster, const char *alarm)
{
    for (const char *name : {"pg1", "pg2", "pg3"})
        cluster.facts[name].etcd->errors = QStringList{alarm};
}

TEST(Alerts, AFullEtcdIsOneProblemOfTheClusterAndHasItsQuorum)
{
    LiveCluster cluster;
    raise(cluster, "memberID:2 alarm:NOSPACE ");
    const std::vector<Alert> alerts = cluster.alerts();
    ASSERT_EQ(alerts.size(), 1U);
    EXPECT_EQ(alerts[0].kind, Kind::EtcdAlarm);
    EXPECT_EQ(alerts[0].level, Level::Problem);
    EXPECT_EQ(alerts[0].host, "");
    EXPECT_TRUE(alerts[0].cause.contains("pg2")) << alerts[0].cause.toStdString();
    EXPECT_TRUE(alerts[0].next.contains("howdahctl recover"));
    EXPECT_FALSE(cluster.status().isHealthy());

    cluster.setList([](QJsonObject &member) { member["role"] = "replica"; });
    const auto alert = cluster.alert(Kind::NoLeader);
    ASSERT_TRUE(alert);
    EXPECT_TRUE(alert->cause.contains("out of space")) << alert->cause.toStdString();
    EXPECT_TRUE(alert->next.contains("recover")) << "waiting never helps";
}

TEST(Alerts, CorruptDataAreThoseOfTheVoterThatSaysSo)
{
    LiveCluster cluster;
    raise(cluster, "memberID:3 alarm:CORRUPT ");
    const std::vector<Alert> alerts = cluster.alerts();
    ASSERT_EQ(alerts.size(), 1U);
    EXPECT_EQ(alerts[0].host, "pg3");
}

TEST(Alerts, WithoutEtcdTheMembersAreNotCalledMissing)
{
    LiveCluster cluster;
    for (HostFacts &facts : cluster.facts)
        facts.patroniCluster.reset();
    cluster.facts["pg1"].patroni->insert("dcs_last_seen", cluster.now.toSecsSinceEpoch() - 20);
    const ClusterStatus status = cluster.status();
    EXPECT_TRUE(status.store.silent);
    EXPECT_EQ(status.leader, "pg1");
    EXPECT_FALSE(cluster.alert(Kind::MemberMissing));
    const auto alert = cluster.alert(Kind::StoreSilent);
    ASSERT_TRUE(alert);
    EXPECT_EQ(alert->level, Level::Problem);
    EXPECT_EQ(alert->since, cluster.now.addSecs(-20));
}

TEST(Alerts, FailsafeIsAWarning)
{
    LiveCluster cluster;
    for (HostFacts &facts : cluster.facts)
        facts.patroniCluster.reset();
    cluster.facts["pg1"].patroni->insert("failsafe_mode_is_active", true);
    const auto alert = cluster.alert(Kind::StoreSilent);
    ASSERT_TRUE(alert);
    EXPECT_EQ(alert->level, Level::Warning);
    EXPECT_TRUE(alert->what.contains("pg1 is running in failsafe mode"));
}

TEST(Alerts, AMemberThatAnswersAndIsNotListedIsAProblemOneThatDoesNotIsUnknown)
{
    LiveCluster cluster;
    cluster.setList([](QJsonObject &member) {
        if (member["name"] != "pg1")
            member = {};
    });
    cluster.lose("pg3");
    const std::vector<Alert> alerts = cluster.alerts();
    EXPECT_TRUE(std::any_of(alerts.begin(), alerts.end(), [](const Alert &alert) {
        return alert.kind == Kind::MemberMissing && alert.host == "pg2" && alert.level == Level::Problem;
    }));
    EXPECT_TRUE(std::any_of(alerts.begin(), alerts.end(), [](const Alert &alert) {
        return alert.kind == Kind::HostNotReached && alert.host == "pg3" && alert.level == Level::Unknown;
    }));
}

TEST(Alerts, TheLeadersOwnFigureOfLagCountsAndALongTransactionIsNamed)
{
    LiveCluster cluster;
    cluster.facts["pg1"].live->replication[1] = {"pg3", "streaming", "async", 0, 212LL << 20, 5000};
    cluster.facts["pg3"].live->oldest = OldestTransaction{31877, "reporting", 34 * 60};
    const auto alert = cluster.alert(Kind::Lag);
    ASSERT_TRUE(alert);
    EXPECT_TRUE(alert->what.contains("212 MiB"));
    EXPECT_TRUE(alert->cause.contains("PID 31877, user reporting")) << alert->cause.toStdString();
}

TEST(Alerts, AReplicaThatWaitsForTheLeadersNextWriteSaysSo)
{
    LiveCluster cluster;
    cluster.setList([](QJsonObject &member) {
        if (member["name"] == "pg3")
            member["state"] = "starting";
    });
    const auto written = [&](const char *position) {
        cluster.facts["pg1"].patroni->insert("xlog", QJsonObject{{"location", qint64(*lsnFrom(position))}});
    };
    const auto isIdle = [&](const char *end) {
        cluster.facts["pg3"].control["/data"].minRecoveryEnd = end;
        const auto alert = cluster.alert(Kind::MemberState);
        return alert && alert->cause.contains("pg_rewind") && alert->next.contains("Generate WAL on pg1");
    };
    written("0/F000000");
    EXPECT_TRUE(isIdle("0/F000028")) << "behind the header of a WAL file";
    EXPECT_FALSE(isIdle("0/F000000")) << "the end of a record: it is replayed in a moment";
    written("0/F004000");
    EXPECT_TRUE(isIdle("0/F004018")) << "behind the header of a page";
    EXPECT_FALSE(isIdle("0/F004028"));
    EXPECT_FALSE(isIdle("0/F002018")) << "more was written since";
}

TEST(Alerts, ABackupIsOverdueByTheSchedule)
{
    LiveCluster cluster;
    cluster.now = cluster.now.addDays(1); // Monday; the schedule wants one each night
    const auto alert = cluster.alert(Kind::BackupOverdue);
    EXPECT_FALSE(alert) << "half a day of slack: the one of this night may be running";
    cluster.now = cluster.now.addSecs(2 * 3600);
    const auto late = cluster.alert(Kind::BackupOverdue);
    ASSERT_TRUE(late);
    EXPECT_EQ(late->subject, "diff");
    EXPECT_TRUE(late->what.contains("2026-11-23 01:00")) << late->what.toStdString();
    cluster.now = cluster.now.addSecs(18 * 3600);
    EXPECT_TRUE(cluster.alert(Kind::BackupOverdue)) << "on the next morning it is missing still";
}

TEST(Alerts, ABackupOfDamagedPagesIsNoBackup)
{
    LiveCluster cluster;
    const auto change = [&](const std::function<void(QJsonObject &)> &how) {
        for (const char *host : {"pg1", "pg2", "pg3"}) {
            QJsonObject stanza = cluster.facts[host].backupInfo->first().toObject();
            how(stanza);
            cluster.facts[host].backupInfo = QJsonArray{stanza};
        }
    };
    EXPECT_FALSE(cluster.alert(Kind::BackupDamaged));
    change([](QJsonObject &stanza) {
        QJsonObject backup = stanza["backup"][0].toObject();
        backup["error"] = true;
        stanza["backup"] = QJsonArray{backup};
    });
    EXPECT_TRUE(cluster.alert(Kind::BackupDamaged));

    change([](QJsonObject &stanza) {
        QJsonObject intact = stanza["backup"][0].toObject();
        intact["error"] = false;
        stanza["backup"] = QJsonArray{intact, stanza["backup"][0].toObject(), intact};
    });
    EXPECT_FALSE(cluster.alert(Kind::BackupDamaged));
    cluster.project.backup.options["expire-auto"] = "n";
    EXPECT_TRUE(cluster.alert(Kind::BackupDamaged)) << "it blocks the expire command";

    change([](QJsonObject &stanza) {
        stanza["backup"] = QJsonArray();
        stanza["status"] = QJsonObject{{"code", 99}, {"message", "other"}};
    });
    EXPECT_TRUE(cluster.alert(Kind::RepositoryUnreadable));
    EXPECT_FALSE(cluster.alert(Kind::BackupMissing)) << "nobody knows what it holds";
}

TEST(Alerts, AScheduleThatCannotBeReadSaysNothing)
{
    LiveCluster cluster;
    cluster.project.backup.fullSchedule = "*-2/3-1..5 00:00";
    cluster.project.backup.differentialSchedule.clear();
    cluster.now = cluster.now.addDays(300);
    EXPECT_FALSE(cluster.alert(Kind::BackupOverdue));
}

TEST(Alerts, ARepositoryWithoutABackupIsAProblemOneThatWasNotReadIsNot)
{
    LiveCluster cluster;
    for (HostFacts &facts : cluster.facts)
        facts.backupInfo.reset();
    EXPECT_FALSE(cluster.alert(Kind::BackupMissing));
    cluster.facts["pg2"].backupFault = "no answer within 8 s";
    EXPECT_FALSE(cluster.alert(Kind::BackupMissing));
    EXPECT_EQ(cluster.alert(Kind::RepositoryUnreadable)->level, Level::Unknown);
    EXPECT_FALSE(cluster.status().repositoryRead);
    cluster.facts["pg1"].backupInfo = QJsonArray();
    EXPECT_TRUE(cluster.alert(Kind::BackupMissing));
}

TEST(Alerts, ClocksAndCertificates)
{
    LiveCluster cluster;
    cluster.facts["pg2"].clockSkew = -3100;
    cluster.facts["pg3"].files.insert("/etc/ca.pem", certificateUntil(cluster.now.addDays(6)));
    EXPECT_TRUE(cluster.alert(Kind::ClockSkew)->what.contains("3.10 s behind"));
    EXPECT_EQ(cluster.alert(Kind::CertificateEnds)->level, Level::Problem);
    cluster.facts["pg3"].files.insert("/etc/ca.pem", certificateUntil(cluster.now.addDays(60)));
    EXPECT_FALSE(cluster.alert(Kind::CertificateEnds));
}

TEST(Alerts, APauseBecomesAProblemAfterHalfAnHourAndKeepsItsTime)
{
    LiveCluster cluster;
    const std::vector<Alert> none;
    for (HostFacts &facts : cluster.facts) {
        if (facts.patroniCluster)
            facts.patroniCluster->insert("pause", true);
    }
    const std::vector<Alert> first = cluster.alerts(&none);
    ASSERT_EQ(first.size(), 1U);
    EXPECT_EQ(first[0].level, Level::Warning);
    EXPECT_FALSE(first[0].orEarlier);
    const QDateTime began = cluster.now;
    cluster.now = cluster.now.addSecs(31 * 60);
    const std::vector<Alert> later = cluster.alerts(&first);
    ASSERT_EQ(later.size(), 1U);
    EXPECT_EQ(later[0].since, began);
    EXPECT_EQ(later[0].level, Level::Problem);
}

TEST(Alerts, WhatWasSoAtTheFirstLookMayBeOlder)
{
    LiveCluster cluster;
    cluster.facts["pg2"].clockSkew = 900;
    EXPECT_TRUE(cluster.alerts().front().orEarlier);
}

TEST(Alerts, ADrainIsReportedOnlyWhenItOutlastsAPlannedOperation)
{
    LiveCluster cluster;
    for (const qint64 seconds : {60, 7200}) {
        for (ProxyFact &fact : *cluster.facts["lb1"].proxies) {
            if (fact.proxy == "replicas" && fact.server == "pg3") {
                fact.status = "DRAIN";
                fact.changed = seconds;
            }
        }
        EXPECT_EQ(cluster.alert(Kind::OutOfRotation).has_value(), seconds == 7200);
    }
}

TEST(Alerts, AHealthyReplicaOutOfRotationIsTold)
{
    LiveCluster cluster;
    for (ProxyFact &fact : *cluster.facts["lb1"].proxies) {
        if (fact.proxy == "replicas" && fact.server == "pg3") {
            fact.status = "DOWN";
            fact.check = "L4TOUT";
        }
    }
    const auto alert = cluster.alert(Kind::OutOfRotation);
    ASSERT_TRUE(alert);
    EXPECT_TRUE(alert->what.contains("lb1 routes no clients to pg3"));
    EXPECT_TRUE(alert->cause.contains("L4TOUT"));
    cluster.setList([](QJsonObject &member) { member.insert("tags", QJsonObject{{"noloadbalance", true}}); });
    EXPECT_FALSE(cluster.alert(Kind::OutOfRotation)) << "so ordered";
}

TEST(Alerts, ReadersThatAreLockedOutAreTold)
{
    LiveCluster cluster;
    for (ProxyFact &fact : *cluster.facts["lb1"].proxies) {
        if (fact.proxy == "replicas" && fact.server.startsWith("pg"))
            fact.status = "DOWN";
    }
    const auto alert = cluster.alert(Kind::Balancer);
    ASSERT_TRUE(alert);
    EXPECT_TRUE(alert->what.contains("port 5001 has no available backend")) << alert->what.toStdString();
    EXPECT_TRUE(alert->next.contains("port 5000"));
}

TEST(Alerts, ABalancerThatReachesNoLeaderIsAProblemAlthoughItRuns)
{
    LiveCluster cluster;
    for (ProxyFact &fact : *cluster.facts["lb1"].proxies) {
        if (fact.proxy == "primary" && fact.server == "pg1")
            fact.status = "DOWN";
    }
    EXPECT_TRUE(
        cluster.alert(Kind::Balancer)->what.contains("port 5000 has no available backend, although pg1 is the leader"));
    const HostFacts leader = cluster.facts.take("pg1");
    EXPECT_FALSE(cluster.alert(Kind::Balancer)) << "nobody knows whether pg1 leads";
    cluster.facts.insert("pg1", leader);
    cluster.facts["lb1"].proxies.reset();
    EXPECT_FALSE(cluster.alert(Kind::Balancer)) << "without statistics nothing is known of it";
}

} // namespace
} // namespace howdah::test::alerts_test
