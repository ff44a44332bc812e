#include "core/workflow/backup/backup_workflow.h"

#include "core/workflow/backup/backup_commands.h"
#include "tests/support/local_script.h"
#include "tests/unit/workflow/fake_cluster.h"

#include <gmock/gmock.h>

#include <QRegularExpression>

namespace howdah::test::backup_workflow_test {
namespace {

using testing::HasSubstr;

class Backup : public testing::Test, protected FakeCluster {
protected:
    void repositoryAnswers(int status = 0, const QByteArray &err = {})
    {
        host("pg1").expect(
            {.display = "pgbackrest --repo=1 repo-ls backup/demo", .as = "postgres", .err = err, .status = status});
    }

    void backupFails(const CommandOutput &output, const QByteArray &journal = {})
    {
        repositoryAnswers();
        host("pg1").expect(
            {.contains = "systemctl start", .out = output.out, .err = output.err, .status = output.status});
        host("pg1").expect(
            {.matches = [](const Command &command) { return command.fullText().contains("_SYSTEMD_INVOCATION_ID"); },
             .out = journal});
    }

    Outcome backUp(const QString &type = "full")
    {
        BackupWorkflow workflow(type);
        return run(workflow);
    }

    [[nodiscard]] QStringList progress() const
    {
        return events.lines(LogLevel::Wait).replaceInStrings(QRegularExpression(R"( \(\d+ s\)$)"), "");
    }

    const ClusterState withNewBackup_{.backups = {"20261122-020000F", "20261123-101500F"}};
};

TEST_F(Backup, StartsTheUnitOfTheTimersAndLocksNoHost)
{
    repositoryAnswers();
    host("pg1").expect(
        {.display = "systemctl start pgbackrest_demo@full.service", .answer = thenShow({withNewBackup_})});
    EXPECT_EQ(backUp().summary, "backed up: 20261123-101500F");
    EXPECT_FALSE(trace().contains("pg1: lock"));
}

TEST_F(Backup, FailsIfTheRepositoryListsNoNewBackup)
{
    repositoryAnswers();
    host("pg1").expect({.contains = "systemctl start"});
    EXPECT_EQ(errorKindOf(backUp()), ErrorKind::NotConverged);
}

TEST_F(Backup, ReportsWhatItWaitsFor)
{
    const QByteArray output = R"(howdah-backup-runs pgbackrest_demo@full.service
Starting pgbackrest_demo@diff.service - pgBackRest diff backup of cluster demo...
2026-12-27 11:14:27.301 P00   INFO: backup command begin 2.55.1: --compress-type=zst --stanza=demo --type=diff
2026-12-27 11:14:27.412 P00   WARN: no prior backup exists, diff backup has been changed to full
2026-12-27 11:14:27.413 P00   INFO: execute non-exclusive backup start: backup begins after the requested immediate checkpoint completes
2026-12-27 11:14:28.020 P00   INFO: backup start archive = 000000010000000000000005, lsn = 0/5000028
2026-12-27 11:14:28.020 P00   INFO: check archive for prior segment 000000010000000000000004
2026-12-27 11:14:38.734 P00   INFO: execute non-exclusive backup stop and wait for all WAL segments to archive
2026-12-27 11:14:39.551 P00   INFO: backup command end: completed successfully (12252ms)
2026-12-27 11:14:39.551 P00   INFO: expire command begin 2.55.1: --stanza=demo
)";
    repositoryAnswers();
    host("pg1").expect({.contains = "@diff.service", .answer = thenShow({withNewBackup_}, {0, output, {}})});
    EXPECT_EQ(errorOf(backUp("diff")), "");
    EXPECT_EQ(progress().join('\n').toStdString(),
              R"(waiting for a backup that is already running: pgbackrest_demo@full.service
pgBackRest: no prior backup exists, diff backup has been changed to full
waiting for a checkpoint
copying the data files, once the preceding WAL is archived
waiting until the backup's own WAL is archived
expiring old backups)");
}

TEST_F(Backup, MasksSecretsInHostOutput)
{
    const QByteArray secret = storedSecret;
    repositoryAnswers(39, "ERROR: [039]: unknown key " + secret);
    EXPECT_THAT(errorOf(backUp()), HasSubstr("ERROR: [039]: unknown key •••••"));

    backupFails({1, "P00   WARN: retry with " + secret + '\n', {}}, "ERROR: " + secret + " was refused");
    EXPECT_THAT(errorOf(backUp()), HasSubstr("ERROR: ••••• was refused"));
    EXPECT_EQ(progress(), QStringList{"pgBackRest: retry with •••••"});
}

TEST_F(Backup, DoesNotStartIfTheRepositoryRefuses)
{
    repositoryAnswers(49, "ERROR: [049]: timeout connecting to 's3.example.com:443'\n");
    EXPECT_THAT(errorOf(backUp()), HasSubstr("ERROR: [049]: timeout connecting to 's3.example.com:443'"));
    EXPECT_EQ(host("pg1").ran().size(), 1);
}

TEST_F(Backup, DoesNotStartIfTheRepositoryHangs)
{
    for (const QByteArray status : {"124", "137"}) {
        const QTemporaryDir programs;
        writeProgram(programs.path(), "timeout", "exit " + status + '\n');
        writeProgram(programs.path(), "pgbackrest", "exit " + status + '\n');
        const ScriptRun listed = runHere(listRepository(project, 1), {}, programs.path());
        repositoryAnswers(listed.status, listed.err);
        EXPECT_THAT(errorOf(backUp()),
                    testing::ContainsRegex("/srv/backups.*is not responding, so no backup was started"));
    }
}

TEST_F(Backup, AUnitThatWasSkippedIsNoBackup)
{
    const QTemporaryDir programs;
    writeProgram(programs.path(), "systemctl", "case $* in *Result*) echo exec-condition ;; esac\n");
    writeProgram(programs.path(), "journalctl", "exit 0\n");
    const ScriptRun started = runHere(startBackup(project, "full", 1), {}, programs.path());
    backupFails({started.status, started.out, started.err});
    EXPECT_THAT(errorOf(backUp()), HasSubstr("no backup was taken"));
}

TEST_F(Backup, AFailureShowsTheLastLinesOfThisRun)
{
    backupFails({1, {}, {}}, "ERROR: [082]: WAL segment\n");
    const Outcome outcome = backUp("diff");
    EXPECT_EQ(errorKindOf(outcome), ErrorKind::RemoteExit);
    EXPECT_THAT(errorOf(outcome), HasSubstr("the diff backup of demo to /srv/backups failed"));
    EXPECT_THAT(errorOf(outcome), HasSubstr("ERROR: [082]: WAL segment"));
}

TEST_F(Backup, AFailureNamesTheBucket)
{
    project.backup.type = RepositoryType::S3;
    project.backup.s3.bucket = "prod";
    project.backup.s3.endpoint = "s3.example.com";
    backupFails({1, {}, {}});
    EXPECT_THAT(errorOf(backUp()), HasSubstr("the full backup of demo to bucket prod at s3.example.com:443 failed"));
}

TEST_F(Backup, NeedsARepository)
{
    project.backup.type = RepositoryType::None;
    EXPECT_EQ(errorKindOf(backUp()), ErrorKind::Usage);
}

TEST_F(Backup, IsRefusedIfTheLeaderIsNotInTheProject)
{
    Snapshot snapshot{project, {}, factsOf({}), {}, {}};
    snapshot.project.hosts.erase(snapshot.project.hosts.begin());
    snapshot.facts.remove("pg1");
    EXPECT_EQ(BackupWorkflow("full").plan(snapshot).blocked.at(0).code, "member-not-in-project");
}

TEST_F(Backup, NeedsALeader)
{
    show({{.leader = {}}});
    EXPECT_EQ(errorKindOf(backUp()), ErrorKind::Connect);
}

} // namespace
} // namespace howdah::test::backup_workflow_test
