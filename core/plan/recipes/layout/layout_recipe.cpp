#include "core/plan/recipes/layout/layout_recipe.h"

#include "core/facts/host/fstab.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/adoption/take_over.h"
#include "core/plan/restore/clone_recipe.h"
#include "core/plan/restore/start_from_backup.h"
#include "core/project/layout/disk_layout.h"
#include "core/resource/act.h"
#include "core/resource/directory.h"
#include "core/tools/host_script.h"

#include <QRegularExpression>

#include <algorithm>

namespace howdah {

namespace {

QString parentOfDirectory(const QString &directory)
{
    return directory.section(QLatin1Char('/'), 0, -2);
}

QString mountsDropIn(const Project &project)
{
    return ClusterPaths::unitFile(ClusterPaths(project.cluster).patroniUnit())
           + QStringLiteral(".d/howdah-mounts.conf");
}

/// Also of a server that is not adopted yet; null = the host has no data.
const ControlData *memberData(const PlanContext &context, const Host &host)
{
    const QMap<QString, ControlData> &control = context.factsOf(host).control;
    const auto found = control.constFind(context.dataDirectory(host));
    return found == control.constEnd() ? oldDataOf(context, host) : &*found;
}

std::vector<DataLink> undeclaredLinks(const PlanContext &context, const Host &host)
{
    const ControlData *data = memberData(context, host);
    std::vector<DataLink> links = data == nullptr ? std::vector<DataLink>() : data->links;
    const QStringList declared = externalDirectories(context.project);
    std::erase_if(links, [&](const DataLink &link) {
        return !link.target.startsWith(QLatin1Char('/')) || declared.contains(link.target);
    });
    return links;
}

bool isMountedByDeployment(const Project &project, const QString &mountPoint)
{
    return project.disks.mode == DiskMode::FormatAndMount && project.disks.mountPoints.contains(mountPoint);
}

/// The mount point that the host lacks for a directory of the leader; "" = none.
QString missingMount(const PlanContext &context, const Host &host, const DataLink &link)
{
    const HostFacts &facts = context.factsOf(host);
    QString missing = unmountedFstabEntry(link.target, facts);
    const Mount *leaders = mountOf(link.resolved, context.factsOf(*context.leader));
    if (missing.isEmpty() && leaders != nullptr && facts.mountAt(leaders->target) == nullptr)
        missing = leaders->target;
    return isMountedByDeployment(context.project, missing) ? QString() : missing;
}

/// PostgreSQL starts without the files of a tablespace, and such a member could be promoted.
void refuseLostDirectories(const PlanContext &context, const Host &host, StepBuilder &step)
{
    const ControlData *data = memberData(context, host);
    // While a replica is being created, pg_control is missing and its directories may still be empty.
    if (data == nullptr || data->systemIdentifier.isEmpty())
        return;
    for (const DataLink &link : data->links) {
        if (!link.present && !mayBeIncomplete(context, host))
            step.refuse(refusal("disk-missing",
                                PlanText::tr("%1 on %2 links to %3, which is missing, empty or unreadable")
                                    .arg(link.name, host.name, link.target),
                                PlanText::tr("mount the disk of that directory. If the disk is lost, stop %1 on that "
                                             "host, run mv %2 %2.old, and deploy again to reinitialize the member")
                                    .arg(context.paths.patroniUnit(), context.dataDirectory(host))));
    }
}

/// initdb and CREATE TABLESPACE need empty directories. A replica renames such leftovers itself (templates/replica-layout).
void refuseLeftovers(const PlanContext &context, const Host &host, const QString &directory, StepBuilder &step)
{
    const HostFacts &facts = context.factsOf(host);
    const FileFact &found = facts.file(directory);
    if (&host == context.leader && hasNoData(context) && !startsFromBackup(context) && found.kind == FileKind::Directory
        && !found.empty)
        step.refuse(refusal("path-conflict",
                            PlanText::tr("%1 on %2 is not empty, but belongs to no data directory of this cluster")
                                .arg(directory, host.name),
                            PlanText::tr("inspect the directory, then move it aside: mv %1 %1.old").arg(directory)));
}

void addDeclaredDirectories(const PlanContext &context, const Host &host, StepBuilder &step)
{
    const Project &project = context.project;
    const QString postgres = QStringLiteral("postgres");
    QStringList prepared{context.platformOf(host).postgresHome};
    if (project.disks.mode != DiskMode::None)
        prepared += project.disks.mountPoints;
    for (const QString &directory : externalDirectories(project)) {
        const QString unmounted = unmountedFstabEntry(directory, context.factsOf(host));
        if (!unmounted.isEmpty() && !isMountedByDeployment(project, unmounted))
            step.refuse(refusal(
                "disk-not-mounted",
                PlanText::tr("%1 belongs on %2, which is not mounted on %3").arg(directory, unmounted, host.name),
                PlanText::tr("on %1, run: sudo mount %2").arg(host.name, unmounted)));
        refuseLeftovers(context, host, directory, step);
        // postgres owns the parent, because Patroni and a restore rename the directory.
        if (const QString parent = parentOfDirectory(directory); !prepared.contains(parent)) {
            step.add(Directory{parent, postgres, postgres, 0755});
            prepared << parent;
        }
        // PostgreSQL sets the mode of a directory that it uses to that of its data directory, which may allow group access.
        const FileFact &found = context.factsOf(host).file(directory);
        const bool changes =
            step.add(Directory{directory, postgres, postgres, found.mode == 0750 ? 0750 : 0700, postgres});
        if (changes && directory == walDirectory(project) && memberData(context, host) != nullptr)
            step.note({{PlanText::tr("does not move the WAL of %1 to %2").arg(host.name, directory),
                        PlanText::tr("after the deployment, reinitialize each replica in turn, switch over, and "
                                     "reinitialize the former leader")}});
    }
}

void addLeadersDirectories(const PlanContext &context, const Host &host, StepBuilder &step)
{
    for (const DataLink &link : undeclaredLinks(context, *context.leader)) {
        if (link.isWal() && !context.project.postgres.walParent.isEmpty())
            continue;
        // postgres chooses the target, and must not get a directory where only root could create one.
        if (!link.isOfPostgres || link.target.split(u'/').contains(u".."))
            step.refuse(refusal("path-conflict",
                                PlanText::tr("cannot create %1 on %2: on the leader, %3 links to it, but it does not "
                                             "belong to postgres, or its path contains \"..\"")
                                    .arg(link.target, host.name, link.name),
                                PlanText::tr("check the link on %1; if it is correct, give the directory to postgres, "
                                             "and use its plain path in the link")
                                    .arg(context.leader->name)));
        const QString missing = missingMount(context, host, link);
        if (link.isWal() && !missing.isEmpty())
            step.refuse(refusal("disk-not-mounted",
                                PlanText::tr("the leader %1 stores its WAL in %2, but %3 is not mounted on %4")
                                    .arg(context.leader->name, link.target, missing, host.name),
                                PlanText::tr("mount a disk at %1, or set postgres.wal_parent").arg(missing)));
        const QString walLink = link.isWal() ? context.dataDirectory(host) + QStringLiteral(".wal-link") : QString();
        step.add(Act::always(
            PlanText::tr("Create %1, as on the leader").arg(link.target),
            {Command::script(hostScript("create_linked_directory.sh"), {link.target, missing, walLink})
                 .shownAs(QStringLiteral("install -d -o postgres -g postgres -m 0700 ") + shellQuoted(link.target))}));
    }
}

/// The lines that require_mounts.sh writes for this member.
QStringList wantedMountLines(const PlanContext &context, const Host &host)
{
    static const QRegularExpression plain(QStringLiteral(R"(\A/[A-Za-z0-9/._@+ -]*\z)"));
    QStringList lines;
    for (const DataLink &link : undeclaredLinks(context, host)) {
        if (plain.match(link.target).hasMatch())
            lines << QStringLiteral("RequiresMountsFor=\"%1\"").arg(link.target);
    }
    lines.sort();
    return lines;
}

/// The script reads the links on the host, because the plan does not know those of data that is yet to be restored.
void planRequiredMounts(const PlanContext &context, const Host &host, PlanBuilder &plan)
{
    const HostFacts &facts = context.factsOf(host);
    const QString dropIn = mountsDropIn(context.project);
    QStringList present = QString::fromUtf8(facts.file(dropIn).content.value_or(Secret()).reveal())
                              .split(QLatin1Char('\n'))
                              .filter(QStringLiteral("RequiresMountsFor="));
    present.sort();
    const bool isRestored = startsFromBackup(context) || clonesSource(context);
    const bool isDone = memberData(context, host) != nullptr
                            ? present == wantedMountLines(context, host)
                            : !isRestored && present.isEmpty() && undeclaredLinks(context, *context.leader).empty();
    if (isDone)
        return;
    StepBuilder step(stepId(host, "mounts"), facts, PlanText::tr("Require the disks of WAL and tablespaces"));
    step.needs(stepId(host, "patroni"));
    step.add(Act::always(
        PlanText::tr("Make %1 require the disks that the data directory links to").arg(context.paths.patroniUnit()),
        {Command::script(hostScript("require_mounts.sh"),
                         QStringList{context.dataDirectory(host), dropIn} + externalDirectories(context.project))
             .shownAs(
                 PlanText::tr("write RequiresMountsFor to %1 for each link; systemctl daemon-reload").arg(dropIn))}));
    plan.add(std::move(step));
}

} // namespace

void askForLayout(const Project &project, FactRequest &request)
{
    for (const QString &directory : externalDirectories(project))
        request.directories << parentOfDirectory(directory) << directory;
    request.files << QLatin1String(replicaLayoutPath) << mountsDropIn(project);
}

void planLayout(const PlanContext &context, PlanBuilder &plan)
{
    if (context.leader == nullptr)
        return;
    for (const Host *host : context.project.withRole(Role::Postgres)) {
        StepBuilder step(stepId(*host, "layout"), context.factsOf(*host),
                         PlanText::tr("Create the WAL and tablespace directories"));
        step.needs({stepId(*host, "packages"), stepId(*host, "disks")});
        refuseLostDirectories(context, *host, step);
        addDeclaredDirectories(context, *host, step);
        if (memberData(context, *host) == nullptr)
            addLeadersDirectories(context, *host, step);
        plan.add(std::move(step));
        planRequiredMounts(context, *host, plan);
    }
}

bool createsDirectory(const PlanContext &context, const Host &host, const QString &directory)
{
    const std::vector<DataLink> links = undeclaredLinks(context, *context.leader);
    return externalDirectories(context.project).contains(directory)
           || std::ranges::any_of(links, [&](const DataLink &link) {
                  return link.target == directory && missingMount(context, host, link).isEmpty();
              });
}

QString withLayoutEnvironment(const Project &project, const QString &command)
{
    QStringList tablespaces;
    for (const TablespaceLocation &tablespace : declaredTablespaces(project))
        tablespaces << tablespace.directory;
    if (externalDirectories(project).isEmpty())
        return command;
    return QStringLiteral("env HOWDAH_WAL=%1 HOWDAH_TABLESPACES=%2 %3")
        .arg(walDirectory(project), tablespaces.join(QLatin1Char(':')), command);
}

} // namespace howdah
