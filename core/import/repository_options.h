#pragma once

#include "core/import/gathered.h"

namespace howdah::importing {

/// The repository of pgBackRest by its own options, without the number: "type", "s3-bucket", "retention-full". Underscores are as good as dashes.
/// A project has one repository, so the options of a second one stay unmarked.
void takeRepository(const ForeignOptions &options, Gathered &gathered);

/// A pgbackrest.conf, or the template that a playbook makes one of, as a map of sections.
[[nodiscard]] YamlValue parseRepositoryFile(const QByteArray &text);
void takeRepositoryFile(const YamlValue &sections, Gathered &gathered);

/// Once the hosts are known: gives the repository host its role, and adds it if it is none of them.
void addBackupHost(Gathered &gathered);

/// Where neither Patroni nor the playbook says where backups go.
void noteMissingBackups(Gathered &gathered);

struct CronJob {
    QStringList fields;
    QString command;
    ForeignText source; ///< is marked if the job becomes a schedule
};

/// The first job for each type of backup replaces the default schedules.
void takeBackupJobs(const std::vector<CronJob> &jobs, Gathered &gathered);

} // namespace howdah::importing
