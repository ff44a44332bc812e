#include "core/cluster/alerts/alert_rules.h"

#include "core/base/amount.h"
#include "core/cluster/status/backup_disk.h"
#include "core/facts/host/upstream_version.h"
#include "core/project/backup_host.h"

namespace howdah {

namespace {

void addBackupSpace(const BackupDisk &disk, std::vector<Alert> &found)
{
    if (disk.needed <= disk.available)
        return;
    found.push_back(
        alertOn(disk.host, AlertKind::BackupSpace, AlertLevel::Warning,
                disk.daysLeft ? AlertText::tr("The backup disk of %1 will be full within about %2.")
                                    .arg(disk.host, spanText((*disk.daysLeft + 1) * qint64{86'400}))
                              : AlertText::tr("The next full backup will not fit on %1.").arg(disk.host),
                backupDiskText(disk),
                byDeploying(AlertText::tr(
                    "Enlarge the disk or lower the retention, and deploy. Do not delete files in the repository."))));
    found.back().subject = QString::number(disk.repository);
}

void addBackupVersion(const AlertInput &input, const Host &backupHost, std::vector<Alert> &found)
{
    const auto versionOn = [&](const QString &host) {
        return upstreamVersion(hostIn(input.facts, host).installed.value(QStringLiteral("pgbackrest"))).normalized();
    };
    const QVersionNumber own = versionOn(backupHost.name);
    for (const Host *member : input.project.withRole(Role::Postgres)) {
        const QVersionNumber other = versionOn(member->name);
        if (!own.isNull() && !other.isNull() && own != other)
            found.push_back(alertOn(
                member->name, AlertKind::BackupVersion,
                member->name == input.status.leader ? AlertLevel::Problem : AlertLevel::Warning,
                AlertText::tr("%1 has pgBackRest %2, but the backup host %3 has %4.")
                    .arg(member->name, other.toString(), backupHost.name, own.toString()),
                AlertText::tr(
                    "pgBackRest works only between equal versions, so this member can neither archive nor restore"),
                withCommand(AlertText::tr("Update the remaining hosts."), taskCommand(TaskId::Update, "PROJECT"))));
    }
}

} // namespace

void addBackupHostAlerts(const AlertInput &input, std::vector<Alert> &found)
{
    for (const Host &host : input.project.hosts) {
        if (isBackupHost(input.project, host))
            addBackupVersion(input, host, found);
    }
    for (const BackupDisk &disk : input.status.backupDisks)
        addBackupSpace(disk, found);
}

} // namespace howdah
