#include "ui/monitor/scaling/scaling_checks.h"

#include "core/platform/platform.h"
#include "ui/monitor/scaling/scaling_text.h"

#include <algorithm>

namespace howdah::ui {

namespace {

std::optional<ScalingBlocker> leaderBlocker(const Project &project, const ClusterStatus &status,
                                            const QString &replaced)
{
    if (status.leader.isEmpty())
        return ScalingBlocker{ScalingText::tr("The cluster has no leader"),
                              ScalingText::tr("A new host can only join a running cluster. Wait for the failover, or "
                                              "use Cluster > Failover or Cluster > Recover.")};
    if (status.leader != replaced)
        return std::nullopt;
    if (project.withRole(Role::Postgres).size() == 1)
        return ScalingBlocker{ScalingText::tr("%1 is the only PostgreSQL host").arg(replaced),
                              ScalingText::tr("Add a replica, switch over to it, and then replace %1.").arg(replaced)};
    if (status.unreachable.contains(replaced))
        return ScalingBlocker{ScalingText::tr("%1 is unreachable, but still holds the leader lock").arg(replaced),
                              ScalingText::tr("Wait until Patroni has promoted another member. If the cluster is "
                                              "paused, use Cluster > Failover.")};
    return ScalingBlocker{ScalingText::tr("%1 is the leader").arg(replaced),
                          ScalingText::tr("Switch over to another member, and then replace %1.").arg(replaced), true};
}

/// The old member is removed before the new one is added, so the others alone must form a majority.
std::optional<ScalingBlocker> etcdBlocker(const Project &project, const ClusterStatus &status, const Host &old)
{
    if (!old.has(Role::Etcd))
        return std::nullopt;
    if (project.withRole(Role::Etcd).size() < 3)
        return ScalingBlocker{
            ScalingText::tr("etcd cannot run without %1").arg(old.name),
            ScalingText::tr("Assign the etcd role to three hosts in Set up > Hosts and deploy. Then replace %1.")
                .arg(old.name)};
    const auto others = std::ranges::count_if(
        status.etcd.voters, [&](const EtcdVoterStatus &member) { return member.healthy && member.host != old.name; });
    if (others >= status.etcd.needed())
        return std::nullopt;
    return ScalingBlocker{
        ScalingText::tr("etcd would have no quorum without %1").arg(old.name),
        ScalingText::tr("Start the other etcd members first. If they are lost, use Cluster > Recover.")};
}

/// The planner refuses a project that lacks a member which Patroni lists, and only a reachable one can be stopped.
std::optional<ScalingBlocker> memberBlocker(const ClusterStatus &status, const Host &old)
{
    const auto member = std::ranges::find(status.members, old.name, &MemberStatus::name);
    if (member == status.members.end() || !member->isListed() || !status.unreachable.contains(old.name))
        return std::nullopt;
    return ScalingBlocker{
        ScalingText::tr("Patroni still lists %1 as a member").arg(old.name),
        ScalingText::tr("If %1 is still running, restore SSH access to it or power it off.").arg(old.name)
            + QLatin1Char(' ')
            + ScalingText::tr("This message disappears within %1 s after Patroni stops on that host.")
                  .arg(status.patroni.ttl)};
}

} // namespace

std::optional<ScalingBlocker> scalingBlocker(const Project &project, const ClusterStatus &status,
                                             const QString &replaced)
{
    if (std::optional<ScalingBlocker> blocker = leaderBlocker(project, status, replaced))
        return blocker;
    const Host *old = replaced.isEmpty() ? nullptr : project.findHost(replaced);
    if (status.paused && (old == nullptr || old->has(Role::Postgres)))
        return ScalingBlocker{
            ScalingText::tr("The cluster is paused"),
            ScalingText::tr("Patroni does not create replicas while it is paused. Use Cluster > Resume first.")};
    if (old == nullptr)
        return std::nullopt;
    if (std::optional<ScalingBlocker> blocker = etcdBlocker(project, status, *old))
        return blocker;
    return memberBlocker(status, *old);
}

QStringList scalingNotes(const Project &project, const ClusterStatus &status, const QString &replaced)
{
    QStringList notes;
    if (const Host *old = replaced.isEmpty() ? nullptr : project.findHost(replaced)) {
        notes << (status.unreachable.contains(replaced)
                      ? ScalingText::tr(
                          "The new host gets the roles of %1. Howdah removes %1 from the project and deletes "
                          "nothing on it. Shut it down after the deployment.")
                      : ScalingText::tr("The new host gets the roles of %1. Once it is deployed, Howdah offers to "
                                        "remove %1; the data there stays."))
                     .arg(replaced);
        if (old->has(Role::Haproxy))
            notes << ScalingText::tr("Connections through %1 stop working during the deployment. Point clients, or "
                                     "their DNS name, to the new address.")
                         .arg(replaced);
    } else {
        notes << ScalingText::tr("The new host copies the cluster's data and becomes a streaming replica. It does not "
                                 "become an etcd member.");
    }
    QStringList unreachable = status.unreachable;
    unreachable.removeIf([&](const QString &name) { return name == replaced || project.findHost(name) == nullptr; });
    if (!unreachable.isEmpty())
        notes << ScalingText::tr("Unreachable: %1. A deployment requires every host of the project to be reachable.")
                     .arg(unreachable.join(QStringLiteral(", ")));
    return notes;
}

QString hostToReplace(const Project &project, const ClusterStatus &status, const QString &selected)
{
    if (status.unreachable.contains(selected))
        return selected;
    QString replica;
    for (const Host &host : project.hosts) {
        if (status.unreachable.contains(host.name))
            return host.name;
        if (host.has(Role::Postgres) && host.name != status.leader)
            replica = host.name;
    }
    return project.findHost(selected) != nullptr ? selected : replica;
}

std::optional<Error> unsuitableHost(const Project &project, const Host &host, const HostFacts &facts)
{
    if (const Result<Platform> platform = platformFor(project, facts.os); !platform)
        return platform.error();
    if (project.disks.mode != DiskMode::OwnershipOnly || !host.has(Role::Postgres))
        return std::nullopt;
    for (const QString &point : project.disks.mountPoints) {
        if (facts.mountAt(point) == nullptr)
            return Error{ErrorKind::Blocked,
                         ScalingText::tr("Nothing is mounted at %1 on %2").arg(point, host.name),
                         ScalingText::tr("Mount a file system at that path, and check the host again."),
                         {}};
    }
    return std::nullopt;
}

} // namespace howdah::ui
