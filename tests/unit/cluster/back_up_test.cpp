#include "core/cluster/back_up.h"

#include "tests/support/fake_transport.h"

#include <gtest/gtest.h>

namespace howdah::test::back_up_test {
namespace {

class BackUp : public testing::Test {
protected:
    BackUp()
    {
        project_.cluster = "demo";
        project_.backup.type = RepositoryType::Posix;
        project_.backup.path = "/srv/backups";
    }

    void repositoryAnswers(int status = 0, const QByteArray &complaint = {})
    {
        host_->expect(
            {.display = "pgbackrest repo-ls backup/demo", .as = "postgres", .err = complaint, .status = status});
    }

    Result<> make(const QString &type = "full")
    {
        FakeTransport transport(host_);
        return backUp(project_, type, transport, redactor_, [this](const QString &text) { notes_ << text; }, {});
    }

    Project project_;
    std::shared_ptr<FakeHost> host_ = std::make_shared<FakeHost>();
    QStringList notes_;
    Redactor redactor_{{{"key", Secret(QByteArray("fake-bucket-key"))}}};
};

TEST_F(BackUp, StartsTheUnitOfTheTimers)
{
    repositoryAnswers();
    host_->expect({.display = "systemctl start pgbackrest_demo@full.service"});
    EXPECT_TRUE(make());
}

TEST_F(BackUp, SaysWhatItWaitsFor)
{
    repositoryAnswers();
    host_->expect({.contains = "systemctl start", .out = R"(runs already: pgbackrest_demo@full.service
Starting pgbackrest_demo@diff.service - pgBackRest diff backup of cluster demo...
2026-12-27 11:14:27.301 P00   INFO: backup command begin 2.55.1: --compress-type=zst --stanza=demo --type=diff
2026-12-27 11:14:27.412 P00   WARN: no prior backup exists, diff backup has been changed to full
2026-12-27 11:14:27.413 P00   INFO: execute non-exclusive backup start: backup begins after the requested immediate checkpoint completes
2026-12-27 11:14:28.020 P00   INFO: backup start archive = 000000010000000000000005, lsn = 0/5000028
2026-12-27 11:14:28.020 P00   INFO: check archive for prior segment 000000010000000000000004
2026-12-27 11:14:38.734 P00   INFO: execute non-exclusive backup stop and wait for all WAL segments to archive
2026-12-27 11:14:39.551 P00   INFO: backup command end: completed successfully (12252ms)
2026-12-27 11:14:39.551 P00   INFO: expire command begin 2.55.1: --stanza=demo
)"});
    EXPECT_TRUE(make("diff"));
    EXPECT_EQ(notes_.join('\n').toStdString(), R"(asking /srv/backups
systemctl start pgbackrest_demo@diff.service
waiting for a backup that runs already: pgbackrest_demo@full.service
pgBackRest: no prior backup exists, diff backup has been changed to full
waiting for a checkpoint
copying the data, as soon as the WAL before them is archived
waiting until the backup's own WAL is archived
removing what is older than the retention allows)");
}

TEST_F(BackUp, MasksSecretsInHostOutput)
{
    repositoryAnswers(39, "ERROR: [039]: unknown key fake-bucket-key");
    EXPECT_EQ(make().error().evidence, "ERROR: [039]: unknown key •••••");

    repositoryAnswers();
    host_->expect({.contains = "systemctl start", .out = "P00   WARN: retry with fake-bucket-key\n", .status = 1});
    host_->expect({.contains = "InvocationID", .out = "ERROR: fake-bucket-key was refused"});
    EXPECT_EQ(make().error().evidence, "ERROR: ••••• was refused");
    EXPECT_EQ(notes_.last(), "pgBackRest: retry with •••••");
}

TEST_F(BackUp, NothingIsStartedWhereTheRepositoryRefuses)
{
    repositoryAnswers(49, "ERROR: [049]: timeout connecting to 's3.example.com:443'\n");
    const Result<> done = make();
    ASSERT_FALSE(done);
    EXPECT_EQ(done.error().evidence, "ERROR: [049]: timeout connecting to 's3.example.com:443'");
    EXPECT_EQ(host_->ran().size(), 1);
}

TEST_F(BackUp, NothingIsStartedWhereTheRepositoryHangs)
{
    for (const int status : {124, 137}) {
        repositoryAnswers(status);
        const Result<> done = make();
        ASSERT_FALSE(done);
        EXPECT_EQ(done.error().what.toStdString(), "no backup was begun: /srv/backups does not answer");
    }
}

TEST_F(BackUp, AUnitThatWasSkippedIsNoBackup)
{
    repositoryAnswers();
    host_->expect({.contains = "systemctl start", .status = 75});
    EXPECT_TRUE(make().error().what.startsWith("no backup was made"));
}

TEST_F(BackUp, AFailureShowsTheLastLinesOfThisRun)
{
    repositoryAnswers();
    host_->expect({.contains = "systemctl start", .status = 1});
    host_->expect({.contains = "_SYSTEMD_INVOCATION_ID", .out = "ERROR: [082]: WAL segment\n"});
    const Result<> done = make("diff");
    ASSERT_FALSE(done);
    EXPECT_EQ(done.error().kind, ErrorKind::RemoteExit);
    EXPECT_EQ(done.error().what.toStdString(), "the diff backup of demo to /srv/backups failed");
    EXPECT_EQ(done.error().evidence, "ERROR: [082]: WAL segment");
}

TEST_F(BackUp, AFailureNamesTheBucket)
{
    project_.backup.type = RepositoryType::S3;
    project_.backup.s3.bucket = "prod";
    project_.backup.s3.endpoint = "s3.example.com";
    repositoryAnswers();
    host_->expect({.contains = "systemctl start", .status = 1});
    host_->expect({.contains = "journalctl"});
    EXPECT_EQ(make().error().what.toStdString(), "the full backup of demo to bucket prod at s3.example.com:443 failed");
}

TEST_F(BackUp, WithoutARepositoryNobodyIsAsked)
{
    project_ = {};
    EXPECT_EQ(make().error().kind, ErrorKind::Usage);
}

} // namespace
} // namespace howdah::test::back_up_test
