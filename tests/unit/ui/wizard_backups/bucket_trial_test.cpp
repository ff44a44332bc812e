#include "ui/wizard/backups/bucket_trial.h"

#include "core/project/aws_s3.h"
#include "core/project/required_secrets.h"
#include "tests/support/ui/samples.h"
#include "tests/unit/ui/wizard_backups/recorded_host.h"
#include "ui/wizard/backups/bucket_card.h"

#include <gtest/gtest.h>

#include <QLabel>
#include <QLineEdit>
#include <QSignalSpy>
#include <QTest>
#include <QTimer>

#include <condition_variable>
#include <mutex>

namespace howdah::test {
namespace {

using ui::BucketCard;

std::unique_ptr<ui::Workspace> answering(const QByteArray &answer)
{
    ui::Access access;
    access.connect = [answer](const HostAddress &, std::stop_token) -> Result<std::unique_ptr<Transport>> {
        return std::make_unique<RecordedHost>(answer);
    };
    auto workspace = std::make_unique<ui::Workspace>(access);
    workspace->document.reset(sampleProject(), {});
    workspace->vault.set(QLatin1String(secret_name::s3Key), Secret(QByteArray("AKIAEXAMPLE")));
    workspace->vault.set(QLatin1String(secret_name::s3KeySecret), Secret(QByteArray("example")));
    return workspace;
}

bool says(const QWidget &card, const QString &text)
{
    for (const QLabel *label : card.findChildren<QLabel *>()) {
        if (label->text().contains(text))
            return true;
    }
    return false;
}

QByteArray refusal(const QByteArray &code)
{
    return "HTTP/1.1 403 Forbidden\r\nContent-Type: application/xml\r\n\r\n<Error><Code>" + code
           + "</Code><Message>no</Message></Error>";
}

struct Tried {
    std::unique_ptr<ui::Workspace> workspace;
    BucketCard card;

    explicit Tried(const QByteArray &answer) : workspace(answering(answer)), card(*workspace)
    {
        card.trial().start();
        EXPECT_TRUE(waitUntil([&] { return card.trial().result().has_value(); }));
    }
};

TEST(BucketTrial, ASkewedClockIsNamed)
{
    const Tried tried(refusal("RequestTimeTooSkewed"));
    EXPECT_TRUE(says(tried.card, "The backup repository test failed on pg1."));
    EXPECT_TRUE(says(tried.card, "clock"));
}

TEST(BucketTrial, AWrongKeyIsNamed)
{
    const Tried tried(refusal("InvalidAccessKeyId"));
    EXPECT_TRUE(says(tried.card, "key"));
    EXPECT_EQ(tried.workspace->vault.secrets().size(), 2);
}

TEST(BucketTrial, ADeadServerIsNoAnswer)
{
    Tried tried({});
    EXPECT_FALSE(says(tried.card, "The repository works"));
    EXPECT_FALSE(tried.card.trial().result()->items.empty());
}

TEST(BucketTrial, WhatTheHostSaidIsKept)
{
    const Tried tried(refusal("NoSuchBucket"));
    ASSERT_NE(tried.workspace->knowledge.facts("pg1"), nullptr);
    EXPECT_EQ(tried.workspace->knowledge.facts("pg1")->hostname, "pg2"); // the recorded host's own name
}

TEST(BucketTrial, WithoutADatabaseHostThereIsNoneToTestFrom)
{
    const auto workspace = workspaceFor(newProject());
    BucketCard card(*workspace);
    card.trial().start();
    EXPECT_FALSE(card.trial().isRunning());
    EXPECT_TRUE(says(card, "Add a PostgreSQL host"));
}

TEST(BucketTrial, ACorrectedSecretClearsTheFailureAndRepeatsTheTest)
{
    Tried tried(refusal("SignatureDoesNotMatch"));
    const BackupSettings &backup = tried.workspace->document.project().backup;
    ASSERT_TRUE(tried.workspace->knowledge.isRefused(backup));
    tried.workspace->vault.set(QLatin1String(secret_name::s3KeySecret), Secret(QByteArray("corrected")));
    EXPECT_FALSE(tried.workspace->knowledge.isRefused(backup));
    EXPECT_FALSE(says(tried.card, "repository test failed"));
    EXPECT_TRUE(waitUntil([&] { return tried.card.trial().result().has_value(); }));
    EXPECT_FALSE(tried.card.trial().willRepeat());
}

TEST(BucketTrial, TheStoredResultIsDroppedWhenASecretOrAnInputChanges)
{
    Tried tried(refusal("SignatureDoesNotMatch"));
    ui::Workspace &workspace = *tried.workspace;
    workspace.document.edit("Port", {}, [](Project &project) { project.postgres.port = 5433; });
    ASSERT_FALSE(workspace.bucketTest().items.empty());
    workspace.vault.set(QLatin1String(secret_name::s3KeySecret), Secret(QByteArray("corrected")));
    EXPECT_FALSE(workspace.bucketTest().when.isValid());
    ASSERT_TRUE(waitUntil([&] { return workspace.bucketTest().when.isValid(); }));
    workspace.document.edit("Bucket", {}, [](Project &project) { project.backup.s3.bucket = "other"; });
    EXPECT_FALSE(workspace.bucketTest().when.isValid());
}

TEST(BucketTrial, AnotherProjectIsNotTestedUnasked)
{
    Tried tried(refusal("SignatureDoesNotMatch"));
    Project other = sampleProject();
    other.id = newProject().id;
    tried.workspace->document.reset(other, {});
    EXPECT_FALSE(tried.card.trial().result() || tried.card.trial().willRepeat());
}

TEST(BucketTrial, AnotherProviderIsNotTestedUnasked)
{
    Tried tried(refusal("SignatureDoesNotMatch"));
    tried.workspace->document.edit("Provider", {}, [](Project &project) {
        S3Settings &s3 = project.backup.s3;
        if (isAwsS3(s3))
            s3.endpoint = "s3.example.net";
        else
            s3 = asAwsS3(s3);
    });
    EXPECT_FALSE(tried.card.trial().result() || tried.card.trial().willRepeat());
}

TEST(BucketTrial, IsNotRepeatedInReadOnlyMode)
{
    Tried tried(refusal("SignatureDoesNotMatch"));
    tried.workspace->vault.set(QLatin1String(secret_name::s3KeySecret), Secret(QByteArray("corrected")));
    tried.workspace->setReadOnly(true);
    ASSERT_TRUE(waitUntil([&] { return !tried.card.trial().willRepeat(); }));
    EXPECT_FALSE(tried.card.trial().isRunning() || tried.card.trial().result());
}

/// Returns once the trial has decided whether to repeat the test.
void awaitDecision(const ui::BucketTrial &trial)
{
    const QSignalSpy due(trial.findChild<QTimer *>(), &QTimer::timeout);
    ASSERT_TRUE(waitUntil([&] { return !due.isEmpty(); }));
}

TEST(BucketTrial, WaitsWhileTheWindowWorksOnTheHosts)
{
    ui::Access access;
    access.connect = [](const HostAddress &host, const std::stop_token &stop) -> Result<std::unique_ptr<Transport>> {
        if (host.name == "pg1")
            return std::make_unique<RecordedHost>(refusal("SignatureDoesNotMatch"));
        std::mutex mutex;
        std::unique_lock lock(mutex);
        std::condition_variable_any().wait_for(lock, stop, std::chrono::seconds(60), [] { return false; });
        return fail(ErrorKind::Cancelled, "stopped");
    };
    ui::Workspace workspace(access);
    workspace.document.reset(sampleProject(), {});
    for (const char *name : {secret_name::s3Key, secret_name::s3KeySecret})
        workspace.vault.set(QLatin1String(name), Secret(QByteArray("example")));
    ui::BucketTrial trial(workspace);
    trial.start();
    ASSERT_TRUE(waitUntil([&] { return trial.result().has_value(); }));
    workspace.check.startFacts(workspace.document.project());
    workspace.vault.set(QLatin1String(secret_name::s3KeySecret), Secret(QByteArray("corrected")));
    awaitDecision(trial);
    EXPECT_TRUE(trial.willRepeat());
    workspace.check.requestStop();
    EXPECT_TRUE(waitUntil([&] { return trial.result().has_value(); }));
}

TEST(BucketTrial, AnotherWindowDoesNotFinishTheEntry)
{
    Tried tried(refusal("NoSuchBucket"));
    QLineEdit field;
    field.show();
    field.activateWindow();
    field.setFocus();
    ASSERT_TRUE(waitUntil([&] { return field.hasFocus(); }));
    QTest::keyClicks(&field, "half");
    tried.workspace->document.edit("Bucket", {}, [](Project &project) { project.backup.s3.bucket = "half"; });
    QWidget other;
    other.show();
    other.activateWindow();
    ASSERT_TRUE(waitUntil([&] { return !field.hasFocus(); }));
    awaitDecision(tried.card.trial());
    EXPECT_TRUE(tried.card.trial().willRepeat());
    QTest::keyClick(&field, Qt::Key_Return);
    EXPECT_TRUE(waitUntil([&] { return tried.card.trial().result().has_value(); }));
}

} // namespace
} // namespace howdah::test
