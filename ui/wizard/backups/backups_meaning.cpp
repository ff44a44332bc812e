#include "ui/wizard/backups/backups_meaning.h"

#include "ui/wizard/backups/backups_page.h"

namespace howdah::ui {

namespace {

std::vector<Meaning> withoutBackups()
{
    return {
        {BackupsPage::tr("No recovery"),
         BackupsPage::tr("Replicas are not backups: an accidentally dropped table or corrupted data is replicated to "
                         "all hosts within a second."),
         State::Warning},
    };
}

/// pgBackRest keeps everything between the oldest full backup that it keeps and now.
Meaning restorable(const BackupSettings &backup)
{
    const QString title = BackupsPage::tr("Restorable");
    if (backup.fullSchedule.isEmpty())
        return {title,
                BackupsPage::tr("Any time since the first full backup, taken during deployment. Archived WAL never "
                                "expires and keeps growing."),
                State::Warning};
    return {
        title,
        BackupsPage::tr("Any time in the last %n day(s), but not before the first backup.", nullptr, backup.retainDays),
        {}};
}

Meaning loss(const Project &project)
{
    if (project.backup.type == RepositoryType::Host)
        return {BackupsPage::tr("If all members are lost"),
                BackupsPage::tr("The backup host has all data except about the last minute of WAL. If it is at the "
                                "same site, it may be lost too."),
                {},
                true};
    const bool path = project.backup.type == RepositoryType::Posix;
    return {BackupsPage::tr("If all hosts are lost"),
            path ? BackupsPage::tr("Only the shared directory remains. If it is at the same site, it may be lost too.")
            : project.backup.type != RepositoryType::S3
                ? BackupsPage::tr("The repository has all data except about the last minute of WAL.")
                : BackupsPage::tr("The bucket has all data except about the last minute of WAL."),
            {},
            path};
}

Meaning secrecy(const BackupSettings &backup)
{
    if (backup.encrypt)
        return {
            BackupsPage::tr("Access to backups"),
            BackupsPage::tr(
                "Backups cannot be restored without the passphrase. Keep a copy of the secrets outside this computer."),
            {},
            true};
    return {BackupsPage::tr("Access to backups"),
            backup.type == RepositoryType::S3
                ? BackupsPage::tr("Backups are not encrypted: anyone who can read the bucket can read all data.")
                : BackupsPage::tr("Backups are not encrypted: anyone who can read the directory can read all data."),
            {}};
}

} // namespace

std::vector<Meaning> backupsMeanings(const Project &project)
{
    const BackupSettings &backup = project.backup;
    if (backup.type == RepositoryType::None)
        return withoutBackups();
    std::vector<Meaning> meanings{restorable(backup), loss(project), secrecy(backup)};
    if (backup.second.type != RepositoryType::None)
        meanings.push_back({BackupsPage::tr("Two repositories"),
                            BackupsPage::tr("Either one is enough for a restore. While one is down, WAL accumulates on "
                                            "the leader."),
                            {}});
    return meanings;
}

} // namespace howdah::ui
