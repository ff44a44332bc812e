#include "ui/wizard/backups/backups_meaning.h"

#include "ui/wizard/backups/backups_page.h"

namespace howdah::ui {

namespace {

std::vector<Meaning> withoutBackups()
{
    return {
        {BackupsPage::tr("No way back"),
         BackupsPage::tr("Replicas are no backup: a table that is dropped by mistake is gone on all hosts within a "
                         "second, and so are pages that a fault has damaged."),
         State::Warning},
    };
}

/// pgBackRest keeps everything between the oldest full backup that it keeps and now.
Meaning restorable(const BackupSettings &backup)
{
    const QString title = BackupsPage::tr("Restorable");
    if (backup.fullSchedule.isEmpty())
        return {
            title,
            BackupsPage::tr("To any moment after the first full backup, which Deploy makes. WAL is kept since then, "
                            "and its amount only grows."),
            State::Warning};
    return {title,
            BackupsPage::tr("To any second of the last %n days, once so many have passed.", nullptr, backup.retainDays),
            {}};
}

Meaning loss(const Project &project)
{
    const bool path = project.backup.type == RepositoryType::Posix;
    return {BackupsPage::tr("If all hosts are lost"),
            path ? BackupsPage::tr("What the shared directory holds is left. If it is in the same room, it may be lost "
                                   "with them.")
                 : BackupsPage::tr("The bucket has everything but about the last minute of WAL."),
            {}};
}

Meaning secrecy(const BackupSettings &backup)
{
    if (backup.encrypt)
        return {
            BackupsPage::tr("Who can read them"),
            BackupsPage::tr("Only who has the passphrase. Keep a copy of the secrets outside this computer: without "
                            "it no backup can be read, by nobody."),
            {}};
    return {BackupsPage::tr("Who can read them"),
            backup.type == RepositoryType::S3
                ? BackupsPage::tr("Whoever may read the bucket reads all data: the files are not encrypted.")
                : BackupsPage::tr("Whoever may read the directory reads all data: the files are not encrypted."),
            {}};
}

} // namespace

std::vector<Meaning> backupsMeanings(const Project &project)
{
    const BackupSettings &backup = project.backup;
    if (backup.type == RepositoryType::None)
        return withoutBackups();
    return {restorable(backup), loss(project), secrecy(backup)};
}

} // namespace howdah::ui
