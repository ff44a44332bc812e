#include "core/preflight/fact_checks.h"

#include "core/preflight/mount_lookup.h"
#include "core/preflight/preflight_text.h"
#include "core/project/repositories.h"

namespace howdah {

namespace {

void checkRepositoryDirectory(const PreflightInput &input, const Repository &backup, PreflightItems &items)
{
    for (const Host *host : input.project.withRole(Role::Postgres)) {
        const auto facts = input.facts.constFind(host->name);
        if (facts == input.facts.constEnd())
            continue;
        const FileFact &directory = facts->file(backup.path);
        const Mount *mount = mountHolding(*facts, backup.path);
        // That something else than a directory is there, the planner refuses.
        if (directory.kind != FileKind::Directory && directory.kind != FileKind::Absent)
            continue;
        if (mount == nullptr)
            items.notChecked(host->name, "backup-path",
                             PreflightText::tr("could not determine which file system contains %1").arg(backup.path));
        else if (mount->options.split(QLatin1Char(',')).contains(QStringLiteral("ro")))
            items.problem(host->name, "backup-path",
                          PreflightText::tr("%1 is on %2, which is mounted read-only").arg(backup.path, mount->target),
                          PreflightText::tr("mount the file system read-write on every PostgreSQL host"));
        else if (!isShared(*mount))
            items.warning(host->name, "backup-path",
                          PreflightText::tr("%1 is on the local file system %2 (%3): other members cannot read backups "
                                            "taken here, and losing the host loses its backups")
                              .arg(backup.path, mount->target, mount->type),
                          PreflightText::tr(
                              "mount the same network file system at that path on every PostgreSQL host, or use S3"));
        else
            items.ok(
                host->name, "backup-path",
                directory.kind == FileKind::Absent
                    ? PreflightText::tr("%1 will be created on %2 (%3)").arg(backup.path, mount->target, mount->type)
                    : PreflightText::tr("%1 exists on %2 (%3)").arg(backup.path, mount->target, mount->type));
    }
}

} // namespace

void fact_check::backupPath(const PreflightInput &input, PreflightItems &items)
{
    for (const Repository &repository : repositoriesOf(input.project)) {
        if (repository.type == RepositoryType::Posix)
            checkRepositoryDirectory(input, repository, items);
    }
}

} // namespace howdah
