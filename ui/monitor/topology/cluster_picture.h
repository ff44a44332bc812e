#pragma once

#include "core/cluster/alerts/alerts.h"
#include "core/cluster/status/cluster_operation.h"
#include "ui/document/cluster_monitor.h"
#include "ui/monitor/alerts/leader_news.h"
#include "ui/widgets/chip.h"

#include <vector>

namespace howdah::ui {

/// What kind of a line leads from one thing to another.
enum class EdgeKind { Clients, Synchronous, Asynchronous, Archive, OutOfRotation, Unknown };

struct DiskUse {
    QString mount;
    qint64 size = 0;
    double used = 0; ///< 0 to 1
    State state = State::Ok;
    bool operator==(const DiskUse &) const = default;
};

/// How old a sample is, in words, and whether that is too old.
struct Age {
    QString text;                 ///< "2 s old", "last seen 14:51:07", "never seen"
    State state = State::Unknown; ///< Ok, Warning (late), Unknown (lost)
    bool isStale = true;          ///< late, lost, or partly from an older sample
    /// "sample 12 s old", "last seen 14:51:07"; "" while the data is current.
    [[nodiscard]] QString warning() const;
    bool operator==(const Age &) const = default;
};

struct MemberView {
    QString name;
    QString address;
    State state = State::Unknown;
    QString reason; ///< one sentence; "" when nothing is wrong
    Chip chip;
    bool leads = false;
    bool ledLast = false; ///< and nobody leads now
    bool synchronous = false;
    bool listed = false;  ///< by Patroni, whoever answered
    bool reached = false; ///< by this computer
    bool inProject = true;
    bool patroniSilent = false; ///< its host answers and Patroni lists it, but its own Patroni does not answer
    bool isRoleUnknown = false; ///< it is not the leader, and its server has not confirmed that it is a replica
    bool runs = false;
    QString stateText; ///< "streaming", "start failed", "not reached"
    int timeline = 0;
    std::optional<qint64> position; ///< WAL written or replayed, of its last sample
    std::optional<qint64> lag;
    std::optional<qint64> ahead;      ///< bytes of WAL that its leader does not have
    bool cutOff = false;              ///< it says that it streams, and nobody serves it
    bool takesWrites = false;         ///< although another leads
    std::optional<qint64> lagTime;    ///< milliseconds from the leader's write to its replay
    std::optional<qint64> receiveLag; ///< bytes that it has not made durable, as the leader sees it
    std::optional<int> sessions;      ///< of clients
    int waitingSessions = 0;          ///< of those, for a lock
    bool lagOverLimit = false;
    bool pendingRestart = false;
    QDateTime restartsAt;
    std::vector<DiskUse> disks;
    Age age;
    EdgeKind edge = EdgeKind::Unknown; ///< from the leader to here
    QString outOfRotation; ///< why a load balancer sends it no readers, in words; "" = it does, or that is not known
    bool operator==(const MemberView &) const = default;
};

/// A member behind a port, as the load balancer sees it.
struct ServerView {
    QString member;
    bool up = false;
    QString check; ///< of its last health check
    bool operator==(const ServerView &) const = default;
};

struct PortView {
    int port = 0;
    bool known = false; ///< were the load balancer's own figures read?
    int sessions = 0;   ///< of clients
    std::vector<ServerView> servers;
    bool usesFallback = false; ///< new clients reach the leader
    [[nodiscard]] QStringList up() const;
    bool operator==(const PortView &) const = default;
};

/// One PgBouncer of a load balancer, or its part in the virtual IP.
struct EndpointView {
    QString name; ///< the port or the address
    State state = State::Unknown;
    QString text;   ///< short, with the most important part first
    QString detail; ///< complete
    bool operator==(const EndpointView &) const = default;
};

struct BalancerView {
    QString name;
    QString address;
    State state = State::Unknown;
    QString stateText;
    Age age;
    PortView primary;
    PortView replica;
    int replicasServing = 0; ///< HAProxy's count, else by Patroni's own health, which HAProxy asks
    int replicas = 0;
    std::vector<EndpointView> poolers; ///< read/write, then read-only; empty without a pooler
    std::optional<EndpointView> virtualIp;
    /// `state` is that of HAProxy; this includes the poolers and the virtual IP.
    [[nodiscard]] State overallState() const;
    bool operator==(const BalancerView &) const = default;
};

/// What the port leads to, in words: "goes to pg1, 84 sessions".
[[nodiscard]] QString primaryWords(const BalancerView &balancer, const QString &leader);
[[nodiscard]] QString replicaWords(const BalancerView &balancer);

struct EtcdVoter {
    QString name;
    State state = State::Unknown;
    QString text;
    bool operator==(const EtcdVoter &) const = default;
};

struct EtcdView {
    std::vector<EtcdVoter> voters;
    State state = State::Unknown;
    QString sentence; ///< "3 of 3 vote, 2 are needed:"
    QString verdict;  ///< "survives 1 failure"
    QString meaning;  ///< what a lost quorum means; "" = there is one
    QString size;     ///< "etcd 3.5.16 · 38 MiB"
    bool operator==(const EtcdView &) const = default;
};

struct RepositoryView {
    bool exists = false;
    State state = State::Unknown;
    QString kind; ///< "S3", "Directory"
    QString place;
    QString lastBackup; ///< "last backup: diff, 01:06"
    QString lastBackupAge;
    QString problem;
    bool receivesWal = true; ///< false at a standby site
    QString host{};          ///< the backup host, which a click selects
    bool operator==(const RepositoryView &) const = default;
};

/// The other of two sites, as this site's members see it.
struct OtherSiteView {
    State state = State::Unknown;
    QString title; ///< "Standby site west"
    QString link;  ///< "lag 2 s"
    std::vector<Chip> members;
    bool operator==(const OtherSiteView &) const = default;
};

/// Something to tell the DBA.
struct MonitorFinding {
    State state = State::Warning;
    QString text;
    bool resumable = false; ///< caused by the pause: resuming is the way out
    Alert alert{};          ///< what it comes from, with the cause of its group
    std::vector<Alert> consequences{};
};

/// The cluster as it is shown: the design, filled with what was seen, at one moment.
struct ClusterPicture {
    std::vector<MemberView> members; ///< in the project's order, then those that only Patroni lists
    std::vector<BalancerView> balancers;
    EtcdView etcd;
    RepositoryView repository;
    std::optional<OtherSiteView> otherSite;
    QString leader;
    bool isLeaderUnknown = false;
    bool paused = false;
    bool nobodyReached = false;           ///< each host failed
    bool waiting = false;                 ///< no host has answered or failed yet
    bool undeployed = false;              ///< its hosts have nothing of it
    std::vector<MonitorFinding> findings; ///< worst first
    QString whatIf;                       ///< of the leader
    QString lockWait; ///< what Patroni is waiting for while the leader does not answer; "" = it answers
    bool decommissioned = false;
    std::optional<ClusterOperation> operation;
    LeaderNews news;
    QString headline; ///< the operation or the failover that explains the findings; "" = none

    /// Of that member; "" = of the whole cluster.
    [[nodiscard]] bool expectsOutage(const QString &name = {}) const
    {
        return operation && operation->canInterrupt(name);
    }
    [[nodiscard]] State state() const;     ///< of the worst finding, else Ok
    [[nodiscard]] QString verdict() const; ///< a few words beside the name of the cluster
    [[nodiscard]] const MemberView *member(const QString &name) const;
};

/// Pure. `now` in milliseconds since the epoch.
[[nodiscard]] ClusterPicture pictureOf(const ClusterMonitor &monitor, qint64 now);
/// Of a cluster that this computer has never seen running: hosts that do not answer need be no outage.
void doubtDeployment(ClusterPicture &picture);

/// The whole of a member in one sentence: for screen readers and tooltips.
[[nodiscard]] QString sentenceOf(const MemberView &member);
[[nodiscard]] QString waitingText(const MemberView &member);
[[nodiscard]] QString lagText(const MemberView &member);
/// What is lost if `next` replaces the former leader, which is null if it is unknown.
[[nodiscard]] QString promotionLossText(const MemberView *old, const MemberView &next);
[[nodiscard]] Age ageOf(const MonitoredHost &host, qint64 now);

} // namespace howdah::ui
