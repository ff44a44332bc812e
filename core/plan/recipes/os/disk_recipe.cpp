#include "core/plan/recipes/os/disk_recipe.h"

#include "core/base/amount.h"
#include "core/plan/filesystem_id.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/os/disk_move.h"
#include "core/plan/recipes/packages/required_versions.h"
#include "core/plan/recipes/recipes.h"
#include "core/project/backup_host.h"
#include "core/project/layout/disk_layout.h"
#include "core/resource/act.h"
#include "core/resource/directory.h"
#include "core/tools/host_script.h"

#include <algorithm>

namespace howdah {

namespace {

bool mayWipe(const Project &project, const Host &host, const HostFacts &facts, const QString &device)
{
    const BlockDevice *found = facts.device(device);
    return found != nullptr && project.disks.mayWipe(host.name, found->stableId);
}

std::vector<Note> instanceStorageNotes(const HostFacts &facts, const QString &device, const QString &mountPoint)
{
    const BlockDevice *found = facts.device(device);
    if (found == nullptr || !found->isInstanceStorage())
        return {};
    return {{PlanText::tr("puts %1 of %2 on instance storage (%3, %4), which is erased when the instance stops")
                 .arg(mountPoint, facts.host, found->path, found->model),
             PlanText::tr("use a persistent volume, unless the member may lose its data whenever it stops")}};
}

void addOwnership(StepBuilder &step, const HostFacts &facts, const QString &mountPoint)
{
    if (facts.mountAt(mountPoint) == nullptr) {
        step.refuse(refusal("disk-not-mounted",
                            PlanText::tr("nothing is mounted at %1 on %2").arg(mountPoint, facts.host),
                            PlanText::tr("mount a file system there, set disks.mode to format and specify a blank "
                                         "device, or set disks.mode to none")));
        return;
    }
    if (step.add(Directory{mountPoint, QStringLiteral("postgres"), QStringLiteral("postgres"), 0755}))
        step.note(instanceStorageNotes(facts, facts.mountAt(mountPoint)->source, mountPoint));
}

/// A file system can leave the last few megabytes of its device unused.
void addGrowth(StepBuilder &step, const HostFacts &facts, const QString &mountPoint)
{
    constexpr qint64 smallestGrowth = 128LL << 20;
    const Mount *mount = facts.mountAt(mountPoint);
    const BlockDevice *device = mount == nullptr ? nullptr : facts.device(mount->source);
    if (device == nullptr || mount->extent == 0 || device->size - mount->extent < smallestGrowth)
        return;
    const QStringList grow = mount->type == u"xfs" ? QStringList{QStringLiteral("xfs_growfs"), mountPoint}
                                                   : QStringList{QStringLiteral("resize2fs"), mount->source};
    step.add(Act::always(
        PlanText::tr("Grow %1 from %2 to %3").arg(mountPoint, bytesText(mount->extent), bytesText(device->size)),
        {Command::program(grow).within(std::chrono::hours(1))}));
}

void addMounts(const PlanContext &context, const Host &host, HostFacts &facts, StepBuilder &step)
{
    const std::vector<DiskMove> moves = diskMoves(context, host);
    QMap<QString, QString> used; // two names may be of one device, which only the facts know
    for (const QString &mountPoint : formattedMountPoints(context.project, host)) {
        const QString device = host.devices.value(mountPoint);
        if (const BlockDevice *found = facts.device(device); found != nullptr) {
            if (used.contains(found->path))
                step.refuse(refusal("invalid-setting",
                                    PlanText::tr("%1 and %2 on %3 are both assigned to device %4")
                                        .arg(used.value(found->path), mountPoint, host.name, found->path),
                                    PlanText::tr("specify a different device for one of the mount points")));
            used.insert(found->path, mountPoint);
        }
        if (isFilesystemAmbiguous(context.project, host, mountPoint, facts))
            step.refuse(
                refusal("disk-missing",
                        PlanText::tr("cannot mount %1 on %2: after a move, several disks have a copy of it")
                            .arg(mountPoint, host.name),
                        PlanText::tr("Name the current one by its link in /dev/disk/by-id, or detach the others.")));
        MountedFilesystem wanted = wantedFilesystem(context.project, host, facts, mountPoint);
        const auto move = std::ranges::find(moves, mountPoint, [](const DiskMove &one) { return one.to.mountPoint; });
        if (move == moves.end())
            addGrowth(step, facts, mountPoint);
        else
            wanted.device = move->from->path;
        if (step.add(wanted))
            step.note(instanceStorageNotes(facts, device, mountPoint));
        wanted.addToFstab(facts);
    }
}

void addLabel(StepBuilder &step, const PlanContext &context, const Host &host)
{
    const HostFacts &facts = context.factsOf(host);
    if (!facts.selinux)
        return;
    QStringList directories = externalDirectories(context.project);
    if (facts.unit(context.paths.patroniUnit()).active == QLatin1String("active"))
        directories.removeIf([&](const QString &path) { return facts.file(path).kind != FileKind::Absent; });
    else
        directories << context.dataDirectory(host);
    for (const QString &mountPoint : context.project.disks.mountPoints) {
        if (std::ranges::any_of(directories,
                                [&](const QString &path) { return path.startsWith(mountPoint + QLatin1Char('/')); }))
            step.add(Act::always(
                PlanText::tr("Set the SELinux label of %1 for PostgreSQL if it has none").arg(mountPoint),
                {Command::script(hostScript("label_mount_point.sh"), {mountPoint})
                     .within(std::chrono::minutes(30))
                     .shownAs(QStringLiteral(
                                  "semanage fcontext -a -t postgresql_db_t '%1(/.*)?'\nchcon -R -t postgresql_db_t %1")
                                  .arg(mountPoint))}));
    }
}

} // namespace

MountedFilesystem wantedFilesystem(const Project &project, const Host &host, const HostFacts &facts,
                                   const QString &mountPoint)
{
    const QString device = host.devices.value(mountPoint);
    return {device,
            mountPoint,
            project.disks.filesystem == Filesystem::Xfs ? QStringLiteral("xfs") : QStringLiteral("ext4"),
            filesystemUuid(project, host, mountPoint, facts),
            mayWipe(project, host, facts, device),
            host.has(Role::Postgres) ? QStringLiteral("postgres") : QStringLiteral("root")};
}

void planDisks(const PlanContext &context, PlanBuilder &plan)
{
    const Project &project = context.project;
    for (const Host *host : project.withRole(Role::Backup)) {
        HostFacts facts = context.factsOf(*host);
        StepBuilder step(stepId(*host, "disks"), facts, PlanText::tr("Prepare disks"));
        step.needs(QStringList{stepId(*host, "packages")} + versionSteps(context));
        addMounts(context, *host, facts, step);
        prepareDiskMoves(context, *host, step);
        plan.add(std::move(step));
    }
    if (project.disks.mode == DiskMode::None)
        return;
    QStringList moved;
    for (const Host *host : inOrderOfRepair(context)) {
        HostFacts facts = context.factsOf(*host); // each line of fstab comes to those that were added before
        StepBuilder step(stepId(*host, "disks"), facts, PlanText::tr("Prepare disks"));
        step.needs(QStringList{stepId(*host, "packages")} + versionSteps(context));
        if (project.disks.mode == DiskMode::FormatAndMount)
            addMounts(context, *host, facts, step);
        for (const QString &mountPoint :
             project.disks.mode == DiskMode::OwnershipOnly ? project.disks.mountPoints : QStringList()) {
            addOwnership(step, facts, mountPoint);
            addGrowth(step, facts, mountPoint);
        }
        if (prepareDiskMoves(context, *host, step))
            step.needs(std::exchange(moved, {step.id()}));
        addLabel(step, context, *host);
        plan.add(std::move(step));
    }
}

} // namespace howdah
