// With some facts unread or stale, Howdah may say less, or say what it could not read, but makes no new claim.

#include "core/cluster/journal/state_log.h"
#include "core/cluster/status/member_detail.h"
#include "core/cluster/status/member_list.h"
#include "tests/unit/cluster/faults.h"

#include <gtest/gtest.h>

#include <QRandomGenerator>

#include <algorithm>

namespace howdah::test::unread_facts_test {
namespace {

using Fault = void (*)(FaultyCluster &);
const std::vector<Fault> faults{[](FaultyCluster &) {},
                                [](FaultyCluster &cluster) { cluster.powerOff("pg1"); },
                                [](FaultyCluster &cluster) { cluster.powerOff("pg3"); },
                                [](FaultyCluster &cluster) { cluster.split("pg1"); },
                                [](FaultyCluster &cluster) { cluster.split("pg2"); },
                                [](FaultyCluster &cluster) { cluster.stopEtcd("pg2"); },
                                [](FaultyCluster &cluster) { cluster.loseQuorum(); },
                                [](FaultyCluster &cluster) { cluster.hangPatroni("pg3"); },
                                [](FaultyCluster &cluster) { cluster.hangDisk("pg1"); },
                                [](FaultyCluster &cluster) { cluster.block({}, "pg2", "postgres"); }};

/// The parts that a poll can leave out.
const QMap<QString, void (*)(HostFacts &)> parts{
    {"config", [](HostFacts &host) { host.patroniConfig.reset(); }},
    {"backups", [](HostFacts &host) { host.backupInfo.reset(); }},
    {"server", [](HostFacts &host) { host.live.reset(), host.loginFault.reset(); }},
    {"proxies", [](HostFacts &host) { host.proxies.reset(); }},
    {"mounts", [](HostFacts &host) { host.mounts.clear(); }},
    {"files", [](HostFacts &host) { host.files.clear(); }},
    {"links", [](HostFacts &host) { host.links.clear(); }},
    {"etcd status", [](HostFacts &host) { host.etcd.reset(); }}};

/// Returns what it has done.
QString hideFacts(FaultyCluster &cluster, QRandomGenerator &random)
{
    QStringList done;
    for (const QString &host : cluster.facts.keys()) {
        const QString what =
            (QStringList{"", "", "", "lost", "lost", "not asked", "stale"} + parts.keys()).at(random.bounded(15));
        if (what == "lost")
            cluster.lose(host);
        else if (what == "not asked")
            cluster.facts.remove(host);
        else if (what == "stale")
            (cluster.facts[host] = FaultyCluster().facts[host]).clock -= 60'000;
        else if (!what.isEmpty())
            parts[what](cluster.facts[host]);
        done << host + ": " + what;
    }
    const bool hasCurrent = std::ranges::any_of(
        cluster.facts, [&](const HostFacts &host) { return host.clock == cluster.now.toMSecsSinceEpoch(); });
    for (const QString &host : hasCurrent ? staleHosts(cluster.facts) : cluster.facts.keys())
        cluster.lose(host);
    return done.join(", ");
}

/// Whether the complete facts bear the alert out.
bool isTrue(const Alert &alert, const FaultyCluster &whole, const FaultyCluster &partial)
{
    const ClusterStatus status = whole.status();
    const auto isRead = [&](const QString &host) { return partial.facts.contains(host); };
    switch (alert.kind) {
    case AlertKind::NobodyReached:
    case AlertKind::HostNotReached: return true;
    case AlertKind::QuorumLost: // of the hosts that were read
        return std::ranges::none_of(status.etcd.voters,
                                    [&](const EtcdVoterStatus &voter) { return voter.healthy && isRead(voter.host); })
               && (status.etcd.spare() < 0 || !partial.status().etcd.isQuorumKnown());
    case AlertKind::StoreSilent:
        return status.store.silent
               || (partial.status().isListUnread && std::ranges::none_of(whole.facts, [&](const HostFacts &host) {
                       return host.patroniCluster && isRead(host.host);
                   }));
    case AlertKind::Network: return whole.alert(alert.kind).has_value() || !whole.failures.isEmpty();
    case AlertKind::QuorumWeak:
        return std::ranges::all_of(alert.failed.value_or(QStringList()), [&](const QString &host) {
            return !std::ranges::find(status.etcd.voters, host, &EtcdVoterStatus::host)->healthy;
        });
    default:
        return std::ranges::any_of(
            whole.alerts(), [&](const Alert &known) { return isSame(alert, known) && known.level <= alert.level; });
    }
}

class UnreadFacts : public testing::TestWithParam<int> {};

TEST_P(UnreadFacts, LeadToNoNewClaim)
{
    FaultyCluster whole;
    faults.at(static_cast<std::size_t>(GetParam()))(whole);
    const ClusterStatus known = whole.status();
    for (quint32 seed = 0; seed < 300 && !HasFailure(); ++seed) {
        QRandomGenerator random(seed);
        FaultyCluster partial = whole;
        SCOPED_TRACE(hideFacts(partial, random).toStdString());
        for (const Alert &alert : partial.alerts())
            EXPECT_TRUE(alert.level == AlertLevel::Unknown || isTrue(alert, whole, partial))
                << alert.what.toStdString();
        const ClusterStatus status = partial.status();
        EXPECT_TRUE(status.isLeaderUnknown() || status.leader == known.leader);
        StateLog log;
        EXPECT_TRUE(log.update(known, whole.now).empty());
        for (const JournalEntry &entry : log.update(status, whole.now)) {
            // A member that cannot read the list reports its own state, in other words.
            EXPECT_TRUE(status.store.silent && partial.facts.contains(entry.host)) << entry.what.toStdString();
        }
    }
}

INSTANTIATE_TEST_SUITE_P(Fault, UnreadFacts, testing::Range(0, static_cast<int>(faults.size())));

TEST(UnreadFacts, ALostConnectionOfThisComputerIsNoEvent)
{
    FaultyCluster cluster;
    const ClusterStatus healthy = cluster.status();
    StateLog log;
    for (const ClusterStatus &status : {healthy, clusterStatus(cluster.project, {}), healthy})
        EXPECT_TRUE(log.update(status, cluster.now).empty());
    cluster.powerOff("pg1");
    EXPECT_EQ(log.update(cluster.status(), cluster.now).size(), 4U);
}

TEST(UnreadFacts, TheRootFilesystemDoesNotStandInForAMissingDisk)
{
    FaultyCluster cluster;
    cluster.project.disks.mode = DiskMode::FormatAndMount;
    cluster.project.disks.mountPoints = QStringList{"/data"};
    EXPECT_TRUE(dataMounts(cluster.project, cluster.facts["pg1"]).empty());
    cluster.facts["pg1"].mounts.push_back({"/dev/vdb", "/data", "xfs", "rw", 100, 90});
    EXPECT_EQ(dataMounts(cluster.project, cluster.facts["pg1"]).size(), 1U);
}

} // namespace
} // namespace howdah::test::unread_facts_test
