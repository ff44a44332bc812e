// What the cluster should have, and the member check or a query has found missing or broken.

#include "core/base/moment.h"
#include "core/base/task_table.h"
#include "core/cluster/alerts/alert_rules.h"
#include "core/cluster/status/member_report.h"
#include "core/project/repositories.h"

#include <algorithm>

namespace howdah {

namespace {

/// Every member reports a role that the servers reject, so there is one alert for each role and error.
void addLoginFailure(const QString &member, const LoginFailure &failure, std::vector<Alert> &found)
{
    const QString subject = failure.role + u'/' + failure.error;
    if (std::ranges::any_of(
            found, [&](const Alert &alert) { return alert.kind == AlertKind::LoginFails && alert.subject == subject; }))
        return;
    const QString what = failure.role == u"rewinder"
                             ? AlertText::tr("%1 cannot work as %2 on %3, so a former leader could not rejoin.")
                             : AlertText::tr("%1 cannot connect as %2 to %3, so a replica could not resume streaming.");
    found.push_back(alertOn(member, AlertKind::LoginFails, AlertLevel::Problem,
                            what.arg(member, failure.role, failure.member), failure.error,
                            byDeploying(AlertText::tr("Deploy to restore the role's password, privileges and access "
                                                      "rules, unless the error names a limit or the network."))));
    found.back().dependsOn = QStringList{failure.member};
    found.back().subject = subject;
}

void addFailedBackup(const AlertInput &input, const QString &member, const FailedBackup &failed,
                     std::vector<Alert> &found)
{
    const bool isReplaced = std::ranges::any_of(input.status.backups, [&](const BackupStatus &backup) {
        return backup.repository == failed.repository && backup.stopped > failed.time.toSecsSinceEpoch()
               && (backup.type == u"full" || failed.type != u"full");
    });
    if (isReplaced || repositoryOf(input.project, failed.repository).type == RepositoryType::None)
        return;
    const QString arguments = QStringLiteral("PROJECT --type %1 --repo %2").arg(failed.type).arg(failed.repository);
    Alert alert = alertOn(
        member, AlertKind::BackupFailed, AlertLevel::Warning,
        AlertText::tr("Backups: the %1 backup on %2 failed at %3.").arg(failed.type, member, momentText(failed.time)),
        failed.error,
        withCommand(AlertText::tr("Correct the cause, and repeat the backup."),
                    taskCommand(TaskId::Backup, arguments)));
    alert.subject = member + u'/' + failed.type;
    alert.since = failed.time;
    addForRepository(input.project, failed.repository, {alert}, found);
}

/// Only a notice, because the database may have been added to the project a moment ago.
void addMissingDatabases(const AlertInput &input, std::vector<Alert> &found)
{
    const std::optional<MemberFacts> &leader = hostIn(input.facts, input.status.leader).member;
    for (const Database &database : input.project.postgres.databases) {
        if (!leader || leader->databases.isEmpty() || leader->databases.contains(database.name))
            continue;
        found.push_back(alertOn(
            {}, AlertKind::DatabaseMissing, AlertLevel::Notice,
            AlertText::tr("Database %1 is in the project, but not in the cluster.").arg(database.name), {},
            AlertText::tr(
                "If it was renamed or dropped, correct the project; otherwise a deployment creates it empty.")));
        found.back().subject = database.name;
    }
}

} // namespace

void addProtectionAlerts(const AlertSight &sight, std::vector<Alert> &found)
{
    const AlertInput &input = sight.input;
    addMissingDatabases(input, found);
    for (const MemberStatus &member : input.status.members) {
        const MemberReport report = memberReport(input.project.cluster, hostIn(input.facts, member.name));
        for (const LoginFailure &failure : report.loginFailures)
            addLoginFailure(member.name, failure, found);
        for (const FailedBackup &failed : report.failedBackups)
            addFailedBackup(input, member.name, failed, found);
        for (const QString &slot : report.missingSlots) {
            found.push_back(alertOn(
                member.name, AlertKind::SlotMissing, AlertLevel::Warning,
                AlertText::tr("%1 lacks the declared replication slot %2.").arg(member.name, slot),
                member.name == input.status.leader
                    ? AlertText::tr("Patroni cannot create it, so its consumer cannot connect")
                    : AlertText::tr("Patroni has not copied it, so its consumer would lose changes after a failover"),
                AlertText::tr("Check Patroni's log on the leader and on %1; the slot's database and plugin must exist, "
                              "and max_replication_slots must have room.")
                    .arg(member.name)));
            found.back().subject = member.name + u'/' + slot;
        }
    }
}

} // namespace howdah
