#include "ui/monitor/topology/picture_services.h"

#include "core/cluster/alerts/alert_rules.h"
#include "core/project/repositories.h"
#include "ui/widgets/text.h"

#include <QCoreApplication>

#include <algorithm>

namespace howdah::ui {

namespace {

struct Words {
    Q_DECLARE_TR_FUNCTIONS(howdah::ui::ClusterPicture)
};

PortView portOf(const BalancedPort &port, bool known)
{
    PortView view;
    view.port = port.port;
    view.known = known;
    view.sessions = port.sessions;
    view.usesFallback = port.usesFallback;
    for (const BalancedServer &server : port.servers)
        view.servers.push_back({server.member, server.up, healthCheckText(server.check)});
    return view;
}

QString sessionsText(const PortView &port)
{
    return Words::tr("%n session(s)", nullptr, port.sessions);
}

} // namespace

QStringList PortView::up() const
{
    QStringList names;
    for (const ServerView &server : servers) {
        if (server.up)
            names << server.member;
    }
    return names;
}

QString primaryWords(const BalancerView &balancer, const QString &leader)
{
    if (balancer.state != State::Ok && !balancer.primary.known)
        return Words::tr("routing unknown");
    if (!balancer.primary.known)
        return leader.isEmpty() ? Words::tr("no leader") : Words::tr("routes to %1").arg(leader);
    const QStringList up = balancer.primary.up();
    if (up.isEmpty())
        return leader.isEmpty() ? Words::tr("no leader") : Words::tr("no route to leader %1").arg(leader);
    return Words::tr("routes to %1, %2").arg(up.join(QStringLiteral(", ")), sessionsText(balancer.primary));
}

QString replicaWords(const BalancerView &balancer)
{
    if (balancer.state != State::Ok && !balancer.replica.known)
        return Words::tr("routing unknown");
    if (balancer.replica.usesFallback)
        return Words::tr("falls back to the leader, %1").arg(sessionsText(balancer.replica));
    const QString serving = Words::tr("%1 of %2 replicas").arg(balancer.replicasServing).arg(balancer.replicas);
    return balancer.replica.known ? QStringLiteral("%1, %2").arg(serving, sessionsText(balancer.replica))
                                  : Words::tr("%1 available").arg(serving);
}

BalancerView balancerOf(const ClusterMonitor &monitor, const Host &host, const ClusterPicture &picture, qint64 now)
{
    const MonitoredHost &seen = monitor.host(host.name);
    const std::vector<BalancerStatus> &all = monitor.status().balancers;
    const auto found = std::find_if(all.begin(), all.end(),
                                    [&](const BalancerStatus &balancer) { return balancer.host == host.name; });
    const BalancerStatus status = found == all.end() ? BalancerStatus() : *found;
    BalancerView view;
    view.name = host.name;
    view.address = host.address;
    view.age = ageOf(seen, now);
    view.primary.port = monitor.project().haproxy.primaryPort;
    view.replica.port = monitor.project().haproxy.replicaPort;
    for (const MemberView &member : picture.members) {
        if (member.leads || member.ledLast)
            continue;
        ++view.replicas;
        view.replicasServing += member.listed && member.runs ? 1 : 0;
    }
    if (picture.isLeaderUnknown) // one of them is the leader
        view.replicas = std::clamp(static_cast<int>(picture.members.size()) - 1, 0, view.replicas);
    if (!status.reached || view.age.state == State::Unknown) {
        view.stateText = seen.error || seen.facts ? Words::tr("unreachable") : Words::tr("not checked yet");
        return view;
    }
    view.state = status.runs ? State::Ok : State::Problem;
    if (!status.runs)
        view.stateText = status.listens ? Words::tr("HAProxy is %1").arg(status.unitState)
                                        : Words::tr("not listening on port %1").arg(view.primary.port);
    if (status.runs && status.hasStatistics) {
        view.primary = portOf(status.primary, true);
        view.replica = portOf(status.replicas, true);
        // After a failover, HAProxy needs several checks to take the new leader out.
        view.replicasServing = static_cast<int>(std::ranges::count_if(view.replica.up(), [&](const QString &name) {
            const MemberView *member = picture.member(name);
            return member != nullptr && !member->leads && (member->listed || picture.isLeaderUnknown);
        }));
        view.replicas = std::max(view.replicas, view.replicasServing); // a demoted leader is one too
    }
    return view;
}

QString whyOutOfRotation(const std::vector<BalancerView> &balancers, const MemberView &member)
{
    if (member.leads || !member.listed)
        return {};
    for (const BalancerView &balancer : balancers) {
        for (const ServerView &server : balancer.replica.servers) {
            if (server.member == member.name && !server.up)
                return server.check.isEmpty() ? Words::tr("marked down by the load balancer") : server.check;
        }
    }
    return {};
}

namespace {

QString wordFor(const EtcdVoterStatus &voter)
{
    if (voter.noSpace)
        return Words::tr("out of space");
    if (voter.corrupt)
        return Words::tr("corrupt");
    if (voter.healthy)
        return voter.leads ? Words::tr("leader") : Words::tr("follower");
    return voter.answers ? Words::tr("running, no quorum") : Words::tr("no response");
}

EtcdVoter voterOf(const EtcdVoterStatus &status, const MonitoredHost &seen, qint64 now)
{
    EtcdVoter voter{status.host, State::Unknown, Words::tr("unreachable")};
    if (!seen.facts && !seen.error)
        voter.text = Words::tr("not checked yet");
    if (status.reached && ageOf(seen, now).state != State::Unknown) {
        const bool full = status.noSpace || status.corrupt;
        voter.state = status.healthy && !full ? State::Ok : State::Problem;
        voter.text = wordFor(status);
    }
    return voter;
}

} // namespace

EtcdView etcdOf(const ClusterMonitor &monitor, qint64 now)
{
    EtcdView view;
    const EtcdStatus &etcd = monitor.status().etcd;
    int known = 0;
    int healthy = 0;
    for (const EtcdVoterStatus &status : etcd.voters) {
        const MonitoredHost &seen = monitor.host(status.host);
        const EtcdVoter voter = voterOf(status, seen, now);
        known += voter.state == State::Unknown ? 0 : 1;
        healthy += voter.state != State::Unknown && status.healthy ? 1 : 0;
        view.voters.push_back(voter);
    }
    const int all = static_cast<int>(view.voters.size());
    if (all == 0)
        return view;
    const int needed = etcd.needed();
    view.sentence = Words::tr("%1 of %2 healthy, quorum is %3:").arg(healthy).arg(all).arg(needed);
    if (known == 0) {
        view.sentence = Words::tr("%1 members, quorum is %2:").arg(all).arg(needed);
        view.verdict = Words::tr("status unknown");
        return view;
    }
    if (healthy > 0 && healthy < needed && known < all) {
        view.state = State::Warning;
        view.verdict = Words::tr("has quorum; other members are unreachable from this computer");
        return view;
    }
    const bool isWaiting = std::ranges::any_of(etcd.voters, [&](const EtcdVoterStatus &voter) {
        return !voter.reached && !witnessesOf(monitor.facts(), voter.host).confirmLoss();
    });
    if (isWaiting && (healthy > 0 || !etcd.isQuorumKnown()) && etcd.alarms.isEmpty()) {
        view.verdict =
            healthy > 0 ? Words::tr("has quorum; not every member was checked") : Words::tr("status unknown");
        return view;
    }
    const int spare = healthy - needed;
    view.state = spare < 0 ? State::Problem : healthy < all ? State::Warning : State::Ok;
    view.verdict = spare < 0    ? Words::tr("Patroni cannot elect a leader")
                   : spare == 0 ? Words::tr("one more failure loses quorum")
                                : Words::tr("tolerates %n failure(s)", nullptr, spare);
    if (spare < 0)
        view.meaning = monitor.status().store.failsafe || monitor.status().failsafeMode
                           ? Words::tr("In failsafe mode, the leader keeps its role while it can reach every member. "
                                       "Failover is not possible. Start etcd on the hosts where it is down.")
                           : Words::tr("The leader becomes read-only within %1 s. Start etcd on the hosts "
                                       "where it is down; no other action is needed.")
                                 .arg(monitor.status().patroni.ttl);
    if (!etcd.alarms.isEmpty())
        view.state = State::Problem;
    if (etcd.isFull() && spare >= 0) {
        view.verdict = Words::tr("rejects writes");
        view.meaning =
            Words::tr("etcd is out of space, so failover is not possible. Use Cluster > Recover… to free space.");
    }
    if (!etcd.version().isEmpty())
        view.size = QStringLiteral("%1 · %2").arg(etcd.version(), sizeText(etcd.size()));
    return view;
}

RepositoryView repositoryOf(const ClusterMonitor &monitor, qint64 now)
{
    const Project &project = monitor.project();
    RepositoryView view;
    view.exists = project.backup.type != RepositoryType::None;
    if (!view.exists)
        return view;
    const BackupSettings &backup = project.backup;
    const auto kindOf = [](const RepositorySettings &repository) {
        return repository.type == RepositoryType::Posix  ? Words::tr("Directory")
               : repository.type == RepositoryType::Host ? repository.host.name
                                                         : storeAddress(repository).protocol;
    };
    view.kind = kindOf(backup);
    if (backup.second.type != RepositoryType::None)
        view.kind += QStringLiteral(" + ") + kindOf(backup.second);
    view.place = (backup.type == RepositoryType::S3      ? backup.s3.bucket
                  : backup.type == RepositoryType::Azure ? backup.azure.container
                  : backup.type == RepositoryType::Sftp  ? backup.sftp.host + QLatin1Char(':')
                                                         : QString())
                 + backup.path;
    const ClusterStatus &status = monitor.status();
    for (const Repository &repository : repositoriesOf(project)) {
        if (repository.type == RepositoryType::Host && view.host.isEmpty())
            view.host = repository.host.name;
    }
    if (const auto disk = std::ranges::find(status.backupDisks, 1, &BackupDisk::repository);
        disk != status.backupDisks.end())
        view.place = Words::tr("%1, %2 free").arg(backup.path, sizeText(disk->available));
    if (!view.host.isEmpty() && (monitor.host(view.host).isLost() || status.isOutOfService(view.host))) {
        view.state = State::Problem;
        view.problem = status.isOutOfService(view.host) ? Words::tr("%1 is out of service").arg(view.host)
                                                        : Words::tr("%1 is unreachable").arg(view.host);
        return view;
    }
    const bool asked = std::any_of(project.hosts.begin(), project.hosts.end(), [&](const Host &host) {
        const MonitoredHost &seen = monitor.host(host.name);
        return seen.facts && !seen.isLost() && (seen.facts->backupInfo || seen.facts->secondBackupInfo);
    });
    if (!asked) {
        view.lastBackup = Words::tr("status unavailable");
        return view;
    }
    view.state = State::Ok;
    if (status.site && status.site->role == SiteRole::Standby) {
        view.lastBackup = Words::tr("used after a promotion");
        view.receivesWal = false;
        return view;
    }
    if (status.backups.empty()) {
        view.state = State::Warning;
        view.problem = Words::tr("no backup yet");
    } else {
        const BackupStatus &last = status.backups.back();
        const QDateTime when = QDateTime::fromSecsSinceEpoch(last.stopped);
        view.lastBackup = Words::tr("last: %1, %2").arg(last.type, QLocale().toString(when, u"d MMM HH:mm"));
        view.lastBackupAge = Words::tr("%1 ago").arg(durationText(std::max<qint64>(0, now - last.stopped * 1000)));
    }
    for (const Host &host : project.hosts) {
        const MonitoredHost &seen = monitor.host(host.name);
        if (!seen.facts || !seen.facts->live || seen.facts->live->inRecovery || seen.facts->live->failedWal.isEmpty())
            continue;
        view.state = State::Problem;
        view.problem = Words::tr("WAL archiving fails");
    }
    return view;
}

std::optional<OtherSiteView> otherSiteOf(const ClusterMonitor &monitor)
{
    const std::optional<SiteStatus> &site = monitor.status().site;
    if (!site)
        return std::nullopt;
    const QString title = site->role == SiteRole::Primary   ? Words::tr("Standby site %1")
                          : site->role == SiteRole::Standby ? Words::tr("Primary site %1")
                                                            : Words::tr("Other site %1");
    const bool isLagging = site->lagSeconds.value_or(0) >= monitor.project().thresholds.siteLagSeconds;
    OtherSiteView view{!site->isReported                           ? State::Unknown
                       : site->conditions.contains(u"two-writers") ? State::Problem
                       : !site->conditions.isEmpty() || isLagging  ? State::Warning
                                                                   : State::Ok,
                       title.arg(site->peer),
                       siteLinkText(*site),
                       {}};
    for (const Host &host : monitor.project().peerSite.hosts) {
        const MemberState state = site->peerMembers.value(host.name);
        if (host.name == site->peerLeader)
            view.members.push_back(leaderChip(host.name));
        else if (host.has(Role::Postgres))
            view.members.push_back(state.acceptsConnections() ? replicaChip(host.name)
                                                              : stateChip(State::Unknown, host.name));
    }
    return view;
}

} // namespace howdah::ui
