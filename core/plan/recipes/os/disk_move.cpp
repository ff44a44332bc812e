#include "core/plan/recipes/os/disk_move.h"

#include "core/base/amount.h"
#include "core/base/task_table.h"
#include "core/facts/host/fstab.h"
#include "core/plan/etcd_member_commands.h"
#include "core/plan/filesystem_id.h"
#include "core/plan/out_of_service.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/os/disk_recipe.h"
#include "core/plan/recipes/patroni/await_member.h"
#include "core/plan/recipes/pgbackrest/backup_host_recipe.h"
#include "core/plan/recipes/recipes.h"
#include "core/project/backup_host.h"
#include "core/project/layout/disk_layout.h"
#include "core/project/services.h"
#include "core/record/recorded_setting.h"
#include "core/resource/act.h"
#include "core/tools/host_script.h"

#include <algorithm>

namespace howdah {

namespace {

/// As the last deployment that has finished named it; "" = unknown.
QString deployedDevice(const std::optional<ClusterRecord> &record, const Host &host, const QString &mountPoint)
{
    const Host *recorded = record ? record->project.findHost(host.name) : nullptr;
    if (!record || recorded == nullptr)
        return {};
    QString device = recorded->devices.value(mountPoint);
    for (auto revision = record->revisions.rbegin(); revision != record->revisions.rend() && !revision->finished;
         ++revision) {
        const auto change =
            std::ranges::find(revision->settings, QStringLiteral("hosts[%1]").arg(host.name), &RecordedChange::key);
        const std::optional<PlacedSetting> before =
            change == revision->settings.end() || change->before.isEmpty() ? std::nullopt : settingBefore(*change);
        const YamlValue *devices = before ? before->value.find(QStringLiteral("devices")) : nullptr;
        if (const YamlValue *name = devices == nullptr ? nullptr : devices->find(mountPoint))
            device = name->text;
    }
    return device;
}

bool isDeviceEdited(const PlanContext &context, const Host &host, const QString &mountPoint)
{
    const QString deployed = deployedDevice(context.record, host, mountPoint);
    return !deployed.isEmpty() && deployed != host.devices.value(mountPoint);
}

bool hasEtcdData(const PlanContext &context, const Host &host, const DiskMove &move)
{
    const Mount *mount = mountOf(etcdDataParent(context.project), context.factsOf(host));
    return host.has(Role::Etcd) && mount != nullptr && mount->target == move.to.mountPoint;
}

/// Patroni's API can miss one survey, so PostgreSQL's answer counts too.
bool isServing(const HostFacts &facts)
{
    return saysRunning(facts) || facts.settings;
}

bool isPaused(const HostFacts &facts)
{
    return facts.patroni && facts.patroni->value(u"pause").toBool();
}

/// "" if the cluster accepts writes without this member.
Advice remedyForStoppedWrites(const PlanContext &context, const DiskMove &move, const HostFacts &facts)
{
    const Project &project = context.project;
    if (hasEtcdData(context, *project.findHost(facts.host), move) && project.withRole(Role::Etcd).size() < 3)
        return PlanText::tr("Or add etcd members first, so that there are three.");
    if (project.patroni.synchronousMode == SynchronousMode::Strict
        && std::ssize(project.withRole(Role::Postgres)) < project.patroni.synchronousNodeCount.value_or(1) + 2)
        return PlanText::tr("Or add a replica first, or turn off strict synchronous mode meanwhile.");
    return {};
}

std::optional<Error> refusalOfMove(const PlanContext &context, const HostFacts &facts, const DiskMove &move)
{
    const QString &mountPoint = move.to.mountPoint;
    if (context.initialized && context.project.withRole(Role::Postgres).size() < 2
        && context.project.findHost(facts.host)->has(Role::Postgres))
        return refusal(
            "unsupported-change",
            PlanText::tr(
                "cannot move %1 of %2 to another disk: it is the only member, and would be down for the whole copy")
                .arg(mountPoint, facts.host),
            PlanText::tr("Name the present device again, and enlarge it. Or add a replica first."));
    if (isPaused(facts))
        return refusal(
            "cluster-paused",
            PlanText::tr("cannot move %1 of %2: the cluster is paused, so Patroni would not stop PostgreSQL")
                .arg(mountPoint, facts.host),
            withCommand(PlanText::tr("Resume automatic failover first."), taskCommand(TaskId::Resume, "PROJECT")));
    if (const Advice remedy = remedyForStoppedWrites(context, move, facts); !remedy.isEmpty() && isServing(facts))
        return refusal(
            "unsupported-change",
            PlanText::tr("cannot move %1 of %2: writes would stop for the whole copy").arg(mountPoint, facts.host),
            joinAdvice({PlanText::tr("Name the present device again, and enlarge it."), remedy}));
    const Mount &mount = *facts.mountAt(mountPoint);
    const BlockDevice *device = facts.device(move.to.device);
    // A new file system needs a few percent for itself.
    if (const qint64 used = mount.size - mount.available;
        device != nullptr && device->size < move.from->size && used > device->size / 100 * 85)
        return refusal("disk-space",
                       PlanText::tr("cannot move %1 of %2 to %3: it holds %4, and the device has only %5")
                           .arg(mountPoint, facts.host, device->path, bytesText(used), bytesText(device->size)),
                       PlanText::tr("Choose a larger device, or free space first."));
    for (const Mount &below : facts.mounts) {
        if (below.target.startsWith(mountPoint + u'/'))
            return refusal(
                "disk-in-use",
                PlanText::tr("cannot move %1 of %2: another file system is mounted at %3")
                    .arg(mountPoint, facts.host, below.target),
                PlanText::tr("Name the present device again, and enlarge it. Or unmount the other file system first."));
    }
    return {};
}

Change moveChange(const PlanContext &context, const Host &host, const DiskMove &move)
{
    const Project &project = context.project;
    const MountedFilesystem &to = move.to;
    const BlockDevice *device = context.factsOf(host).device(to.device);
    QStringList arguments{to.mountPoint, to.type, move.from->uuid, to.uuid};
    for (const ServiceId id : {ServiceId::Patroni, ServiceId::MemberCheck, ServiceId::BackupServer}) {
        if (clusterService(id).runsOn(project, host))
            arguments << clusterService(id).units(project);
    }
    if (host.has(Role::Backup)) // each has the old file system mounted in its sandbox
        arguments << otherBackupServers(project, context.factsOf(host));
    Change change;
    change.restarts << (host.has(Role::Postgres) ? QStringLiteral("PostgreSQL") : QStringLiteral("pgBackRest"));
    if (hasEtcdData(context, host, move)) {
        arguments << context.platformOf(host).etcdUnit;
        change.restarts << QStringLiteral("etcd");
    }
    const QString target = device == nullptr ? to.device : device->path;
    change.summary = PlanText::tr("Move %1 from %2 to %3").arg(to.mountPoint, move.from->path, target);
    change.commands = {Command::script(hostScript("move_filesystem.sh"), arguments)
                           .detached(QStringLiteral("move-") + to.uuid)
                           .whileAdvancing()
                           .shownAs(PlanText::tr("stop the member, remount %1 read-only, cp -a it to %2, name that in "
                                                 "/etc/fstab, mount it, start the member")
                                        .arg(to.mountPoint, target))};
    change.losses = {{PlanText::tr("the service of %1 while %2 is copied from %3 to %4")
                          .arg(host.name, to.mountPoint, move.from->path, target),
                      {PlanText::tr("The old disk is left as it is, and is no longer mounted.")},
                      false}};
    if (device != nullptr && device->uuid == to.uuid)
        change.losses.front().facts
            << PlanText::tr("The copy that an earlier move has left on %1 is replaced.").arg(target);
    return change;
}

bool hasWorkingEtcd(const PlanContext &context, const Host &host)
{
    return !host.has(Role::Etcd) || context.factsOf(host).hasQuorum();
}

void addMoves(const PlanContext &context, const Host &host, StepBuilder &step)
{
    if (movesEtcd(context, host) && hasWorkingEtcd(context, host))
        step.add(
            Act::always(PlanText::tr("Check that all etcd members are healthy"), {awaitAllVoters(context.project)}));
    for (const DiskMove &move : diskMoves(context, host))
        step.addChange(moveChange(context, host, move));
}

} // namespace

std::vector<DiskMove> diskMoves(const PlanContext &context, const Host &host)
{
    const Project &project = context.project;
    const HostFacts &facts = context.factsOf(host);
    std::vector<DiskMove> moves;
    for (const QString &mountPoint : formattedMountPoints(project, host)) {
        MountedFilesystem wanted = wantedFilesystem(project, host, facts, mountPoint);
        const Mount *mount = facts.mountAt(mountPoint);
        const BlockDevice *mounted = mount == nullptr ? nullptr : facts.device(mount->source);
        const BlockDevice *named = facts.device(wanted.device);
        if (mounted == nullptr || mounted == named || mounted->uuid.compare(wanted.uuid, Qt::CaseInsensitive) != 0)
            continue;
        // A reboot can rename a device, so a name that nobody has edited counts only if it is a stable one, and exists.
        if (!isDeviceEdited(context, host, mountPoint) && (named == nullptr || named->path == wanted.device))
            continue;
        if (named != nullptr)
            wanted.uuid = nextFilesystemUuid(project, host, mountPoint, facts, *named);
        moves.push_back({mounted, wanted});
    }
    return moves;
}

bool movesEtcd(const PlanContext &context, const Host &host)
{
    return std::ranges::any_of(diskMoves(context, host),
                               [&](const DiskMove &move) { return hasEtcdData(context, host, move); });
}

std::vector<const Host *> inOrderOfRepair(const PlanContext &context)
{
    std::vector<const Host *> members = context.project.withRole(Role::Postgres);
    // If no member is running, the one with the newest data must start first.
    std::stable_partition(members.begin(), members.end(), [&](const Host *host) {
        return host == context.leader && !diskMoves(context, *host).empty();
    });
    std::stable_partition(members.begin(), members.end(), [&](const Host *host) {
        return movesEtcd(context, *host) && !hasWorkingEtcd(context, *host);
    });
    return members;
}

bool prepareDiskMoves(const PlanContext &context, const Host &host, StepBuilder &step)
{
    const HostFacts &facts = context.factsOf(host);
    const std::vector<DiskMove> moves = diskMoves(context, host);
    for (const DiskMove &move : moves) {
        if (const std::optional<Error> refused = refusalOfMove(context, facts, move))
            step.refuse(*refused);
        const Check format = move.to.checkFormat(facts);
        if (const auto *blocked = std::get_if<Blocked>(&format))
            step.refuse(blocked->error);
        else if (const auto *change = std::get_if<Change>(&format))
            step.addChange(*change);
    }
    const bool movesNow = !moves.empty() && !isServing(facts);
    if (movesNow)
        addMoves(context, host, step);
    return movesNow;
}

void planDiskMoves(const PlanContext &context, PlanBuilder &plan)
{
    std::vector<const Host *> members = context.project.withRole(Role::Postgres);
    std::stable_partition(members.begin(), members.end(), [&](const Host *host) { return host != context.leader; });
    QStringList before = plan.stepIds();
    for (const Host *host : members) {
        const auto isEdited = [&](const QString &mountPoint) { return isDeviceEdited(context, *host, mountPoint); };
        if (context.outOfService.contains(host->name)
            && std::ranges::any_of(context.project.disks.mountPoints, isEdited))
            plan.refuse(refusalOfOutOfService(host->name, PlanText::tr("the project names another disk for it")));
        if (!isServing(context.factsOf(*host)) || diskMoves(context, *host).empty())
            continue;
        StepBuilder step(stepId(*host, "move-disks"), context.factsOf(*host),
                         PlanText::tr("Move the member to its new disk"));
        step.needs(std::exchange(before, {step.id()}));
        addMoves(context, *host, step);
        if (movesEtcd(context, *host))
            step.follow(PlanText::tr("Wait until etcd on %1 is healthy and has quorum").arg(host->name),
                        awaitEtcd(context.project));
        step.add(
            Act::always(PlanText::tr("Wait for the member to catch up"),
                        {awaitMember(context, *host, MemberStart::Election, false), awaitCaughtUp(context, *host)}));
        plan.add(std::move(step));
    }
}

void protectClientsFromDiskMoves(const PlanContext &context, Plan &plan, const PlanOptions &options)
{
    QStringList moves;
    for (const Step &step : plan.steps) {
        if (step.id.endsWith(u"/move-disks"))
            moves << step.id;
    }
    for (const QString &id : options.evacuateBefore ? moves : QStringList())
        options.evacuateBefore(context, plan, id);
}

ClusterFacts withFormerDiskSizes(const Project &project, ClusterFacts after, const ClusterFacts &before)
{
    for (HostFacts &facts : after) {
        const HostFacts &former = hostIn(before, facts.host);
        for (Mount &mount : facts.mounts) {
            const Mount *was = former.mountAt(mount.target);
            const BlockDevice *formerDevice = was == nullptr ? nullptr : former.device(was->source);
            if (formerDevice == nullptr || !project.disks.mountPoints.contains(mount.target))
                continue;
            mount.size = was->size;
            mount.extent = 0;
            for (BlockDevice &device : facts.devices) {
                if (&device == facts.device(mount.source))
                    device.size = formerDevice->size;
            }
        }
    }
    return after;
}

} // namespace howdah
