#include "core/base/task_table.h"
#include "core/facts/host/fstab.h"
#include "core/facts/postgres/patroni_file.h"
#include "core/plan/filesystem_id.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/pgbackrest/configured_repository.h"
#include "core/plan/recipes/recipes.h"
#include "core/plan/restore/start_from_backup.h"

#include <algorithm>

namespace howdah {

namespace {

/// Patroni would wait for ever for the leader of a cluster that etcd remembers and nobody holds.
bool remembersCluster(const PlanContext &context, const Host &voter)
{
    const std::optional<PatroniKeys> &keys = context.factsOf(voter).patroniKeys;
    return keys && !keys->initialize.isEmpty();
}

/// A new cluster would take their place in the repository, and its secrets that of their passphrase.
bool knowsBackups(const PlanContext &context, const Host &member)
{
    const auto hasAny = [&](int repository) {
        return !stanzaOf(context.project, context.factsOf(member), repository)[QLatin1String("backup")]
                    .toArray()
                    .isEmpty();
    };
    return hasAny(1) || hasAny(2);
}

/// A cluster that runs is not lost: its data are elsewhere than the project has them.
bool refuseToDoubleRunningCluster(const PlanContext &context, PlanBuilder &plan)
{
    for (const Host *member : context.project.withRole(Role::Postgres)) {
        const HostFacts &facts = context.factsOf(*member);
        if (!saysRunning(facts))
            continue;
        const FileFact &file = facts.file(context.paths.patroniConfig());
        const QString there = file.content ? dataDirectoryIn(file.content->reveal()) : QString();
        const QString usual = QStringLiteral("/data_") + context.project.cluster;
        plan.refuse(refusal(
            "unsupported-change",
            PlanText::tr("cluster %1 is running on %2, but its data directory is not %3")
                .arg(context.project.cluster, member->name, context.dataDirectory(*member)),
            there.endsWith(usual) ? PlanText::tr("set postgres.data_parent to %1").arg(there.chopped(usual.size()))
            : there.isEmpty()     ? PlanText::tr("set postgres.data_parent to the parent of the data directory; see "
                                                     "Patroni's configuration file on %1")
                                    .arg(member->name)
                              : PlanText::tr("the data directory is %1, which Howdah did not create: Howdah can "
                                             "monitor and operate this cluster, but cannot deploy to it")
                                    .arg(there)));
        return true;
    }
    return false;
}

/// Whether the plan formats a new disk for the mount point, or refuses to: the filesystem that Howdah made for it is on no device.
bool isFilesystemGone(const PlanContext &context, const Host &member, const QString &mountPoint)
{
    const DiskSettings &disks = context.project.disks;
    const std::vector<BlockDevice> &devices = context.factsOf(member).devices;
    const QString uuid = filesystemUuid(context.project, member, mountPoint, context.factsOf(member));
    return disks.mode == DiskMode::FormatAndMount && disks.mountPoints.contains(mountPoint)
           && std::none_of(devices.begin(), devices.end(), [&](const BlockDevice &device) {
                  return device.uuid.compare(uuid, Qt::CaseInsensitive) == 0;
              });
}

/// Without a leader, the plan decides from the members' data which one starts first, and whether the cluster is new. It would take a member
/// whose disk is not mounted for an empty one.
bool refuseUnmountedData(const PlanContext &context, PlanBuilder &plan)
{
    if (std::any_of(context.facts.begin(), context.facts.end(), [](const HostFacts &host) { return saysLeader(host); }))
        return false;
    bool isRefused = false;
    for (const Host *member : context.project.withRole(Role::Postgres)) {
        const HostFacts &facts = context.factsOf(*member);
        const QString data = context.dataDirectory(*member);
        const QString mountPoint = unmountedFstabEntry(data, facts);
        const bool wasDeployed = facts.file(context.paths.patroniConfig()).kind == FileKind::File;
        if (mountPoint.isEmpty() || !wasDeployed || facts.control.contains(data)
            || isFilesystemGone(context, *member, mountPoint))
            continue;
        plan.refuse(refusal(
            "disk-not-mounted",
            PlanText::tr("the cluster has no leader, and %1 is not mounted on %2, which may have the newest data")
                .arg(mountPoint, member->name),
            advise(PlanText::tr("On %1, run: sudo mount %2. Then run %3, and deploy again."),
                   {member->name, mountPoint, taskCommand(TaskId::Recover, "PROJECT")})));
        isRefused = true;
    }
    return isRefused;
}

/// Of at most two clauses, each of which could stand alone.
QString oneOrBoth(const QStringList &clauses)
{
    return clauses.size() < 2 ? clauses.value(0) : PlanText::tr("%1, and %2").arg(clauses.at(0), clauses.at(1));
}

QString howToForget(const PlanContext &context, const Host &voter)
{
    const QString &cluster = context.project.cluster;
    for (const Host *member : context.project.withRole(Role::Postgres)) {
        if (context.factsOf(*member).file(QLatin1String(ClusterPaths::pc)).kind == FileKind::File)
            return PlanText::tr("remove the old cluster from etcd (run pc remove %1 on %2)").arg(cluster, member->name);
    }
    return PlanText::tr("delete the etcd keys under /service/%1/ on %2 (use etcdctl's del --prefix command)")
        .arg(cluster, voter.name);
}

} // namespace

void refuseToReplaceLostCluster(const PlanContext &context, PlanBuilder &plan)
{
    const std::vector<const Host *> members = context.project.withRole(Role::Postgres);
    const std::vector<const Host *> voters = context.project.withRole(Role::Etcd);
    if (members.empty() || refuseUnmountedData(context, plan) || !hasNoData(context)
        || refuseToDoubleRunningCluster(context, plan))
        return;

    const auto voter =
        std::find_if(voters.begin(), voters.end(), [&](const Host *host) { return remembersCluster(context, *host); });
    // Where they are wanted back, the repository is no reason to stop.
    const auto witness = std::find_if(members.begin(), members.end(), [&](const Host *host) {
        return !startsFromBackup(context) && knowsBackups(context, *host);
    });
    QStringList remains;
    QStringList toBeginAnew;
    if (voter != voters.end()) {
        remains << PlanText::tr("the cluster is still registered in etcd (system identifier %1, reported by %2)")
                       .arg(context.factsOf(**voter).patroniKeys->initialize, (*voter)->name);
        toBeginAnew << howToForget(context, **voter);
    }
    if (witness != members.end())
        remains
            << PlanText::tr("the repository contains backups of the cluster (reported by %1)").arg((*witness)->name);
    if (remains.isEmpty())
        return;
    if (context.project.backup.type != RepositoryType::None)
        toBeginAnew << PlanText::tr("set a different backup.path to keep the old backups");
    const QString ways = (witness != members.end()
                              ? PlanText::tr("if the data still exists, put it back in %1 (check for an unmounted disk "
                                             "or a moved directory). Otherwise set backup.start_from_backup to restore "
                                             "the latest backup. To start with an empty cluster instead, %2")
                              : PlanText::tr("if the data still exists, put it back in %1 (check for an unmounted disk "
                                             "or a moved directory). To start with an empty cluster instead, %2"))
                             .arg(context.dataDirectory(*members.front()), oneOrBoth(toBeginAnew));
    plan.refuse(
        refusal("data-missing",
                PlanText::tr("no member has a data directory for cluster %1, but %2")
                    .arg(context.project.cluster, oneOrBoth(remains)),
                startsFromBackup(context)
                    ? PlanText::tr("before the latest backup can be restored, %1").arg(howToForget(context, **voter))
                    : ways));
}

} // namespace howdah
