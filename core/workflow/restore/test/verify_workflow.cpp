#include "core/workflow/restore/test/verify_workflow.h"

#include "core/base/task_table.h"
#include "core/cluster/status/restore_tests.h"
#include "core/plan/context.h"
#include "core/plan/restore/restore_test_files.h"
#include "core/project/repositories.h"
#include "core/project/validation.h"
#include "core/tools/host_script.h"
#include "core/workflow/workflow_text.h"

#include <algorithm>

namespace howdah {

namespace {

QString restoreTestProgress(const QString &line)
{
    const QStringList words = line.split(QLatin1Char(' '));
    if (words.first() != QLatin1String("howdah-test-phase"))
        return {};
    const QMap<QString, QString> phases{
        {QStringLiteral("restore"),
         WorkflowText::tr("restoring backup %1 from repository %2").arg(words.value(3), words.value(2))},
        {QStringLiteral("replay"), WorkflowText::tr("replaying WAL")},
        {QStringLiteral("amcheck"), WorkflowText::tr("checking tables and indexes with pg_amcheck")},
        {QStringLiteral("sql"), WorkflowText::tr("running the SQL in backup.test.sql")},
        {QStringLiteral("checksums"), WorkflowText::tr("checking pages with pg_checksums")},
        {QStringLiteral("repository"),
         WorkflowText::tr("not enough disk space for a restore; running only pgbackrest verify")},
        {QStringLiteral("cleanup"), WorkflowText::tr("removing the restored data")}};
    return phases.value(words.value(1));
}

/// Only an estimate, for the choice of a member. The test measures each filesystem itself.
bool mayHoldTestRestore(const MemberStatus &member, const ClusterStatus &status)
{
    const qint64 size = status.backups.empty() ? 0 : status.backups.back().databaseSize;
    const qint64 free = member.freeBesideData.value_or(0);
    return free - size > (free + member.diskUsed.value_or(0)) / 10;
}

std::optional<Error> refusalOfTestSettings(const Project &project)
{
    for (const Finding &finding : validate(project)) {
        if (finding.severity == Severity::Problem && finding.field.startsWith(QLatin1String("backup.test.")))
            return Error{ErrorKind::Usage, finding.field + QStringLiteral(": ") + finding.text, finding.hint, {}};
    }
    return refusalOfForeign(project);
}

std::vector<RestoreTestStatus> printedTestRecords(const RunReport &report)
{
    const QByteArray marker = "howdah-test-record ";
    std::vector<RestoreTestStatus> records;
    for (const Result<CommandOutput> &output : report.outputs) {
        for (const QByteArray &line : output.value_or(CommandOutput()).out.split('\n')) {
            RestoreTestStatus record = parseRestoreTestRecord(line.mid(marker.size()));
            if (line.startsWith(marker) && record.last)
                records.push_back(std::move(record));
        }
    }
    return records;
}

QString testResultLine(int repository, const RestoreTestRun &run)
{
    const QString number = QString::number(repository);
    if (run.result == RestoreTestResult::Passed)
        return WorkflowText::tr("the restore test of repository %1 passed: %2").arg(number, restoreTestSummary(run));
    return (run.result == RestoreTestResult::Failed
                ? WorkflowText::tr("the restore test of repository %1 failed on %2: %3")
                : WorkflowText::tr("the restore test of repository %1 was skipped on %2: %3"))
        .arg(number, run.host, restoreTestCause(run));
}

} // namespace

/// A test can take hours, and must not prevent a failover or a restore meanwhile.
WorkflowInfo VerifyWorkflow::info(const Project &) const
{
    return {.name = QStringLiteral("verify"), .task = {}, .locks = WorkflowInfo::Locks::None, .isRestore = true};
}

Result<Survey> VerifyWorkflow::survey(ClusterSession &session, const std::stop_token &stop) const
{
    return requireAnyHost(session.project(), session.survey({.live = true}, stop));
}

std::vector<int> VerifyWorkflow::repositories(const Project &project) const
{
    std::vector<int> numbers;
    for (const Repository &repository : repositoriesOf(project)) {
        if (repository_ == 0 || repository_ == repository.number)
            numbers.push_back(repository.number);
    }
    return numbers;
}

Result<MemberStatus> VerifyWorkflow::chooseMember(const Snapshot &snapshot) const
{
    const Project &project = snapshot.project;
    const QString wanted = host_.isEmpty() ? project.backup.test.host : host_;
    if (const Host *host = project.findHost(wanted);
        !wanted.isEmpty() && (host == nullptr || !host->has(Role::Postgres)))
        return fail(ErrorKind::Usage, WorkflowText::tr("%1 is not a PostgreSQL host of the project").arg(wanted),
                    WorkflowText::tr("Name a host that has the role postgres."));
    if (snapshot.failures.contains(wanted))
        return fail(snapshot.failures.value(wanted));
    const ClusterStatus status = clusterStatus(project, snapshot.facts);
    std::vector<MemberStatus> members = status.members;
    std::erase_if(members, [&](const MemberStatus &member) {
        return member.dataDirectory.isEmpty() || (!wanted.isEmpty() && member.name != wanted);
    });
    if (members.empty())
        return fail(refusal("host-unreadable",
                            WorkflowText::tr("cannot run a restore test: no data directory was found on %1")
                                .arg(wanted.isEmpty() ? WorkflowText::tr("any reachable member") : wanted),
                            advise(WorkflowText::tr("Check the members with %1."), {taskCommand(TaskId::Status)})));
    const auto rank = [&](const MemberStatus &member) {
        return std::tuple(!project.backup.test.directory.isEmpty() || mayHoldTestRestore(member, status),
                          member.name != status.leader, member.freeBesideData.value_or(0));
    };
    return *std::max_element(members.begin(), members.end(),
                             [&](const MemberStatus &a, const MemberStatus &b) { return rank(a) < rank(b); });
}

Plan VerifyWorkflow::plan(const Snapshot &snapshot) const
{
    const Project &project = snapshot.project;
    const auto noRepository = [](const QString &what) {
        return Plan{{}, {Error{ErrorKind::Usage, what, {}, {}, QStringLiteral("no-repository")}}};
    };
    if (project.backup.type == RepositoryType::None)
        return noRepository(WorkflowText::tr("%1 has no backup repository").arg(project.cluster));
    if (repositories(project).empty())
        return noRepository(WorkflowText::tr("%1 has no second repository").arg(project.cluster));
    if (const std::optional<Error> error = refusalOfTestSettings(project))
        return {{}, {*error}};
    if (const QString busy = runningRestoreTest(project, snapshot.facts); !busy.isEmpty())
        return {
            {},
            {refusal("operation-pending", WorkflowText::tr("a restore test is already running on %1").arg(busy),
                     advise(WorkflowText::tr("Wait for its result, which %1 shows."), {taskCommand(TaskId::Status)}))}};
    const Result<MemberStatus> member = chooseMember(snapshot);
    if (!member)
        return {{}, {member.error()}};

    const RestoreTestNames names(project);
    const QString unit = names.service(RestoreTestNames::manual);
    QStringList arguments{unit, names.cleanupService(RestoreTestNames::manual)};
    for (const int number : repositories(project))
        arguments << names.record(number);
    const Command install = writeFilesCommand(
        restoreTestFiles(project, {RestoreTestNames::manual, member->name, member->dataDirectory, repository_}));
    const Command start = Command::script(hostScript("start_restore_test.sh"), arguments)
                              .within(noTimeLimit)
                              .shownAs(QStringLiteral("systemctl start ") + unit);
    Change test{WorkflowText::tr("Restore the newest backup and check the data"), {}, {install, start}, {}, {}};
    test.progress = restoreTestProgress;

    Plan plan;
    // The time that is left is estimated by the step's id, and a deployment's "restore-test" only writes the timer.
    appendStep(plan, member->name, QStringLiteral("test-restore"), WorkflowText::tr("Restore test"))
        .changes.push_back(test);
    return plan;
}

OperationForecast VerifyWorkflow::forecast(const Snapshot &snapshot, const Plan &plan) const
{
    OperationForecast forecast{WorkflowText::tr("Restore test of %1").arg(snapshot.project.cluster), {}};
    if (!plan.blocked.empty())
        forecast.refused = plan.blocked.front();
    if (plan.steps.empty())
        return forecast;
    forecast.effects = QStringList{
        WorkflowText::tr("The newest backup is restored into a temporary directory on %1, checked, and removed. The "
                         "cluster and the repository are not changed.")
            .arg(plan.steps.front().host),
        WorkflowText::tr("Without enough disk space, only the repository's checksums are verified."),
        WorkflowText::tr("The test runs at low priority, and continues on the host if you stop waiting for it.")};
    return forecast;
}

Result<> VerifyWorkflow::confirm(const Prepared &, const Prepared &) const
{
    return {};
}

Outcome VerifyWorkflow::verify(const Prepared &prepared, const RunReport &report, ClusterSession &,
                               const std::stop_token &)
{
    results_ = printedTestRecords(report);
    const Redactor redactor(prepared.inputs.secrets);
    Outcome outcome;
    for (RestoreTestStatus &record : results_) {
        RestoreTestRun &run = *record.last;
        run.detail = redactor.redact(run.detail);
        const QString line = testResultLine(record.repository, run);
        const bool failed = run.result == RestoreTestResult::Failed;
        const bool isWorst = run.result != RestoreTestResult::Passed
                             && (!outcome.error || (failed && outcome.error->kind == ErrorKind::NotConverged));
        if (isWorst)
            outcome.error = Error{failed ? ErrorKind::RemoteExit : ErrorKind::NotConverged, line,
                                  restoreTestAdvice(run), run.detail};
        outcome.details << line;
    }
    if (!outcome.error && results_.size() != repositories(prepared.project).size())
        outcome.error = failureOf(report).value_or(Error{ErrorKind::RemoteExit,
                                                         WorkflowText::tr("the restore test recorded no result"),
                                                         WorkflowText::tr("Run the restore test again."),
                                                         {}});
    if (outcome.error)
        outcome.details.removeAll(outcome.error->what);
    else
        outcome.summary = outcome.details.takeFirst();
    return outcome;
}

} // namespace howdah
