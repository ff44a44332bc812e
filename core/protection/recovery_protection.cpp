// What a recovery requires: backups that restore and cannot be deleted, and the recovery kit.

#include "core/project/layout/restore_test_names.h"
#include "core/project/repositories.h"
#include "core/protection/protection_rules.h"

#include <algorithm>

namespace howdah::protection {

namespace {

constexpr int unscheduledTestDays = 31; ///< for which a restore test counts without a schedule
constexpr int deletionResultDays = 90;  ///< for which the test of a bucket counts

QString dayText(const QDateTime &moment)
{
    return moment.toLocalTime().date().toString(Qt::ISODate);
}

Assessment withoutRepository(const QString &text)
{
    return notMet(
        text, editSetting(ProtectionText::tr("Choose a repository in backup.type."), QStringLiteral("backup.type")));
}

Advice forRepository(const QString &sentence, TaskId task, int number)
{
    return withCommand(sentence, taskCommand(task, number == 2 ? "PROJECT --repo 2" : "PROJECT"));
}

/// Names the repository if the project has two.
Assessment inRepository(const Project &project, int number, Assessment assessment)
{
    if (repositoriesOf(project).size() > 1)
        assessment.text = ProtectionText::tr("Repository %1: %2").arg(QString::number(number), assessment.text);
    return assessment;
}

/// Absent if the alert does not affect what can be restored.
std::optional<Assessment> backupFault(const Project &project, const Alert &alert)
{
    if (alert.level > AlertLevel::Warning || alert.subject == RestoreTestNames(project).timer())
        return std::nullopt;
    switch (alert.kind) {
    case AlertKind::Archiving:
    case AlertKind::ArchiveGap:
    case AlertKind::ArchiveTimeline:
        return notMet(ProtectionText::tr("The WAL archive is incomplete."), resolveAlerts());
    case AlertKind::BackupDamaged:
    case AlertKind::BackupIncomplete:
        return notMet(ProtectionText::tr("A backup is damaged or incomplete."), resolveAlerts());
    case AlertKind::BackupTimer:
    case AlertKind::RepositoryUnreadable:
        return notMet(ProtectionText::tr("A member cannot take backups."), resolveAlerts());
    case AlertKind::BackupOverdue:
    case AlertKind::BackupFailed:
        return notMet(ProtectionText::tr("A scheduled backup is missing."),
                      forRepository(ProtectionText::tr("Take a backup."), TaskId::Backup,
                                    alert.subject.startsWith(u"repo2") ? 2 : 1));
    default: return std::nullopt;
    }
}

std::optional<Assessment> missingBackups(const ClusterStatus &status, int number)
{
    if (!status.repository(number).read)
        return unknown(ProtectionText::tr("The list of backups has not been read."),
                       withCommand(ProtectionText::tr("Test the access to the repository."),
                                   taskCommand(TaskId::Check, "PROJECT")));
    if (std::ranges::count(status.backups, number, &BackupStatus::repository) == 0)
        return notMet(ProtectionText::tr("The repository has no backup of this cluster."),
                      forRepository(ProtectionText::tr("Take a backup."), TaskId::Backup, number));
    return std::nullopt;
}

Advice scheduleRestoreTests()
{
    return editSetting(ProtectionText::tr("Set backup.test.schedule."), QStringLiteral("backup.test.schedule"));
}

Assessment assessTestOf(const ProtectionInput &input, const RestoreTestStatus &test)
{
    const Advice runTest = forRepository(ProtectionText::tr("Test a restore now."), TaskId::Verify, test.repository);
    if (test.last && test.last->result == RestoreTestResult::Failed)
        return notMet(ProtectionText::tr("The last restore test did not pass."), runTest);
    if (!test.lastPassed)
        return input.status->unreachable.isEmpty()
                   ? notMet(ProtectionText::tr("No restore test has passed yet."), runTest)
                   : unknown(ProtectionText::tr("No host that responded has a passed restore test."), runTest);
    const QDateTime &passed = test.lastPassed->finished;
    const bool isMissed = std::ranges::any_of(input.alerts, [&](const Alert &alert) {
        return (alert.kind == AlertKind::RestoreTestOverdue || alert.kind == AlertKind::RestoreTestSkipped)
               && alert.subject == QStringLiteral("repo%1").arg(test.repository);
    });
    if (isMissed || (!test.scheduledSince.isValid() && passed.daysTo(input.now) > unscheduledTestDays))
        return notMet(ProtectionText::tr("No restore test has passed since %1.").arg(dayText(passed)),
                      input.project.backup.test.schedule.isEmpty() ? scheduleRestoreTests() : runTest);
    return met(ProtectionText::tr("A restore test passed on %1.").arg(dayText(passed)));
}

Assessment assessDeletionIn(const ProtectionInput &input, const Repository &repository)
{
    using enum DeletionResult::Verdict;
    const QString type = repository.key("type");
    if (!usesHttps(repository))
        return notMet(ProtectionText::tr("A compromised member can delete all backups."),
                      editSetting(ProtectionText::tr("Use an S3 bucket with versioning as one of the repositories."),
                                  QStringLiteral("backup.second.type")));
    const DeletionResult result = input.local.deletion.value(repository.number);
    const bool isTestable = repository.type == RepositoryType::S3 && repository.s3.credentials == S3Credentials::Keys;
    if (!isTestable || result.verdict == Unverifiable)
        return unknown(ProtectionText::tr("Howdah cannot test whether a member can delete the backups."),
                       withCommand(ProtectionText::tr("Verify it yourself."),
                                   taskCommand(TaskId::Manual, "%1", QStringLiteral("production#backup-deletion"))));
    const auto thenTest = [&](const QString &sentence) { return editSetting(sentence, type, TaskId::Check); };
    if (result.verdict == Unversioned)
        return notMet(
            ProtectionText::tr("The bucket keeps no versions, so a compromised member can delete all backups."),
            thenTest(ProtectionText::tr("Enable versioning, and test the bucket again.")));
    if (result.verdict == KeyDeletes)
        return notMet(ProtectionText::tr("The members’ key can delete all versions of the backups."),
                      thenTest(ProtectionText::tr("Revoke s3:DeleteObjectVersion, and test the bucket again.")));
    if (result.verdict != Protected || result.tested.daysTo(input.now) > deletionResultDays)
        return unknown(ProtectionText::tr("The bucket has not been tested recently on this computer."),
                       thenTest(ProtectionText::tr("Test the bucket.")));
    return met(
        ProtectionText::tr("The members’ key cannot delete versions (tested on %1).").arg(dayText(result.tested)));
}

} // namespace

Assessment assessBackups(const ProtectionInput &input)
{
    const Project &project = input.project;
    if (project.backup.type == RepositoryType::None)
        return withoutRepository(ProtectionText::tr("The cluster is not backed up."));
    for (const Repository &repository : repositoriesOf(project)) {
        if (std::ranges::all_of(repository.schedules(), [](const auto &each) { return each.second.isEmpty(); }))
            return inRepository(project, repository.number,
                                notMet(ProtectionText::tr("No backups are scheduled."),
                                       editSetting(ProtectionText::tr("Set %1.").arg(repository.key("full_schedule")),
                                                   repository.key("full_schedule"))));
    }
    if (input.status == nullptr)
        return met(ProtectionText::tr("Backups and WAL archiving are configured."));
    if (isStandbySite(input))
        return met(ProtectionText::tr("Backups are configured, and begin when this site is promoted."));
    const ClusterStatus &status = *input.status;
    for (const Repository &repository : repositoriesOf(project)) {
        if (const std::optional<Assessment> missing = missingBackups(status, repository.number))
            return inRepository(project, repository.number, *missing);
    }
    for (const Alert &alert : input.alerts) {
        if (const std::optional<Assessment> fault = backupFault(project, alert))
            return *fault;
    }
    // Only the leader knows whether archiving works.
    if (status.leader.isEmpty())
        return withoutLeader(status);
    if (status.unreachable.contains(status.leader))
        return unknown(ProtectionText::tr("Cannot be checked without a response from %1.").arg(status.leader),
                       resolveAlerts());
    return met(ProtectionText::tr("The last backup finished on %1, and WAL is archived.")
                   .arg(dayText(QDateTime::fromSecsSinceEpoch(status.backups.back().stopped))));
}

Assessment assessRestoreTest(const ProtectionInput &input)
{
    const Project &project = input.project;
    if (project.backup.type == RepositoryType::None)
        return withoutRepository(ProtectionText::tr("There are no backups to test."));
    if (input.status == nullptr || isStandbySite(input))
        return project.backup.test.schedule.isEmpty()
                   ? notMet(ProtectionText::tr("No restore test is scheduled."), scheduleRestoreTests())
                   : met(ProtectionText::tr("A restore test is scheduled."));
    Assessment result;
    for (const Repository &repository : repositoriesOf(project)) {
        const std::vector<RestoreTestStatus> &tests = input.status->restoreTests;
        const auto test = std::ranges::find(tests, repository.number, &RestoreTestStatus::repository);
        result = assessTestOf(input, test != tests.end() ? *test : RestoreTestStatus{repository.number, {}, {}, {}});
        if (result.state != ProtectionState::Met)
            return inRepository(project, repository.number, result);
    }
    return result;
}

/// One protected repository is enough.
Assessment assessBackupDeletion(const ProtectionInput &input)
{
    std::optional<Assessment> best;
    for (const Repository &repository : repositoriesOf(input.project)) {
        Assessment found = inRepository(input.project, repository.number, assessDeletionIn(input, repository));
        if (found.state == ProtectionState::Met)
            return found;
        // A bucket is closer to being protected than a directory.
        if (!best || (best->state == ProtectionState::NotMet && usesHttps(repository)))
            best = found;
    }
    return best.value_or(withoutRepository(ProtectionText::tr("There are no backups to protect.")));
}

Assessment assessRecoveryKit(const ProtectionInput &input)
{
    const KitStatus &kit = input.local.kit;
    if (kit.isCurrent())
        return met(describe(kit));
    const Advice save = withCommand(ProtectionText::tr("Save a kit, and store it away from this computer."),
                                    taskCommand(TaskId::SaveKit, "PROJECT FILE"));
    return kit.saved.isValid() && !kit.isComparable ? unknown(describe(kit), save) : notMet(describe(kit), save);
}

} // namespace howdah::protection
