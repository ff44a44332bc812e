#include "ui/wizard/backups/backups_page.h"

#include "core/project/required_secrets.h"
#include "core/secrets/memory_secret_store.h"
#include "tests/support/ui/form_checks.h"
#include "tests/support/ui/samples.h"
#include "ui/document/secrets/secret_field.h"
#include "ui/wizard/backups/backups_meaning.h"
#include "ui/wizard/backups/bucket_card.h"
#include "ui/wizard/backups/schedule_field.h"

#include <gtest/gtest.h>

#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

namespace howdah::test {
namespace {

using ui::BackupsPage;
using ui::BucketCard;

struct Shown {
    std::shared_ptr<ui::Workspace> workspace;
    std::unique_ptr<BackupsPage> page;

    explicit Shown(std::shared_ptr<ui::Workspace> made) : workspace(std::move(made))
    {
        page = std::make_unique<BackupsPage>(*workspace);
        page->resize(1200, 780);
        page->show();
        static_cast<void>(QTest::qWaitForWindowExposed(page.get()));
    }
    explicit Shown(const Project &project) : Shown(std::shared_ptr<ui::Workspace>(workspaceFor(project))) {}

    [[nodiscard]] const Project &project() const { return workspace->document.project(); }
    [[nodiscard]] QWidget *editor(const QString &field) const
    {
        for (const ui::Form *form : page->findChildren<ui::Form *>()) {
            if (QWidget *found = form->editor(field))
                return found;
        }
        return nullptr;
    }
    void choose(const QString &repository) const
    {
        auto *type = qobject_cast<QComboBox *>(editor("backup.type"));
        type->setCurrentText(repository);
        Q_EMIT type->activated(type->currentIndex());
    }
    [[nodiscard]] QString chosen() const { return qobject_cast<QComboBox *>(editor("backup.type"))->currentText(); }
    [[nodiscard]] bool says(const QString &text) const
    {
        for (const QLabel *label : page->findChildren<QLabel *>()) {
            if (label->isVisibleTo(page.get()) && label->text().contains(text))
                return true;
        }
        return false;
    }
};

/// Asks about the host's key before it fails, as SSH does at a first connect.
std::shared_ptr<ui::Workspace> askingWorkspace()
{
    auto interaction = std::make_shared<std::weak_ptr<ui::WindowInteraction>>();
    ui::Access access;
    access.connect = [interaction](const HostAddress &host,
                                   std::stop_token stop) -> Result<std::unique_ptr<Transport>> {
        if (const auto handler = interaction->lock())
            handler->acceptHostKey({host.name, host.address, "ssh-ed25519", "SHA256:abc"}, stop);
        return fail(ErrorKind::HostKey, "The host key was not accepted");
    };
    auto workspace = std::make_shared<ui::Workspace>(access);
    *interaction = workspace->interaction;
    workspace->document.reset(sampleProject(), {});
    return workspace;
}

TEST(BackupsPage, TheSecondRepositoryHasItsOwnSettingsAndKey)
{
    const Shown shown(sampleProject());
    const RepositorySettings first = static_cast<const RepositorySettings &>(shown.project().backup);
    auto *type = qobject_cast<QComboBox *>(shown.editor("backup.second.type"));
    EXPECT_FALSE(type->isVisible()) << "it is folded away";
    type->setCurrentText("SFTP");
    Q_EMIT type->activated(type->currentIndex());
    ASSERT_TRUE(shown.page->reveal("backup.second.sftp.host"));
    QTest::keyClicks(shown.editor("backup.second.sftp.host"), "vault");
    EXPECT_EQ(shown.project().backup.second.sftp.host, "vault");
    EXPECT_TRUE(static_cast<const RepositorySettings &>(shown.project().backup) == first);
    EXPECT_FALSE(shown.editor("backup.second.s3.bucket")->isVisible());

    const QTemporaryDir folder;
    auto *path = shown.editor("backup2/sftp-key")->findChild<QLineEdit *>();
    for (const QByteArray content : {"ssh-ed25519 AAAA", "-----END OPENSSH PRIVATE KEY-----"}) {
        QFile file(folder.filePath(QString::number(content.size())));
        ASSERT_TRUE(file.open(QIODevice::WriteOnly) && file.write(content) > 0 && file.flush());
        path->setText(file.fileName());
        EXPECT_EQ(shown.workspace->vault.secrets().contains("backup2/sftp-key"), content.contains("PRIVATE"));
    }
}

TEST(BackupsPage, FieldsAreSeenWithTheirRepository)
{
    const Shown shown(sampleProject());
    QWidget *bucket = shown.editor("backup.s3.bucket");
    EXPECT_TRUE(bucket->isVisible());
    shown.workspace->document.edit("Type", {}, [](Project &project) { project.backup.type = RepositoryType::None; });
    EXPECT_FALSE(bucket->isVisible());
    EXPECT_FALSE(shown.editor("backup.path")->isVisible());
    EXPECT_TRUE(shown.says("No recovery"));
}

TEST(BackupsPage, ThePassphraseOfOldBackupsIsAskedFor)
{
    const Shown shown(sampleProject());
    QWidget *passphrase = shown.editor(QLatin1String(secret_name::repositoryCipher));
    EXPECT_FALSE(passphrase->isVisible());
    shown.workspace->document.edit("Start", {}, [](Project &project) {
        project.backup.encrypt = true;
        project.backup.startFromBackup = true;
    });
    EXPECT_TRUE(passphrase->isVisible());
}

TEST(BackupsPage, FindingsStandAtTheirFields)
{
    const Shown shown(brokenProject());
    EXPECT_TRUE(shown.says("\"Prod Backups\" is not a valid bucket name"));
    EXPECT_TRUE(shown.says("Invalid backup retention period: 0 days"));
}

TEST(BackupsPage, KeysGoToTheVaultAndLeaveTheField)
{
    const Shown shown(sampleProject());
    auto *field = qobject_cast<ui::SecretField *>(shown.editor(QLatin1String(secret_name::s3Key)));
    ASSERT_NE(field, nullptr);
    QTest::keyClicks(field->edit(), "AKIAEXAMPLE ");
    QTest::keyClick(field->edit(), Qt::Key_Return);
    EXPECT_EQ(field->edit()->text(), "");
    EXPECT_EQ(shown.workspace->vault.secrets().value(QLatin1String(secret_name::s3Key)).reveal(), "AKIAEXAMPLE");
    EXPECT_FALSE(shown.workspace->document.isModified());
}

TEST(BackupsPage, KeysAreNotAskedForWithTheInstancesRole)
{
    const Shown shown(sampleProject());
    shown.workspace->document.edit(
        "Credentials", {}, [](Project &project) { project.backup.s3.credentials = S3Credentials::InstanceRole; });
    EXPECT_FALSE(shown.editor(QLatin1String(secret_name::s3KeySecret))->isVisible());
}

TEST(BackupsPage, AScheduleIsUndone)
{
    const Shown shown(sampleProject());
    auto *field = qobject_cast<ui::ScheduleField *>(shown.editor("backup.full_schedule"));
    ASSERT_NE(field, nullptr);
    shown.workspace->document.edit("Schedule", {}, [](Project &project) { project.backup.fullSchedule = "daily"; });
    EXPECT_EQ(field->onCalendar(), "daily");
    shown.workspace->document.undoStack()->undo();
    EXPECT_EQ(field->onCalendar(), sampleProject().backup.fullSchedule);
}

TEST(BucketTrial, AHostThatIsNotReachedIsSaid)
{
    const Shown shown(sampleProject());
    auto *card = shown.page->findChild<BucketCard *>();
    card->trial().start();
    ASSERT_TRUE(waitUntil([&] { return !card->trial().isRunning(); }));
    EXPECT_TRUE(shown.says("The test could not start."));
    EXPECT_TRUE(shown.says("No response from pg1"));
}

TEST(BucketTrial, AQuestionIsSaidAndHangsNothing)
{
    Shown shown(askingWorkspace());
    auto *card = shown.page->findChild<BucketCard *>();
    card->trial().start();
    ASSERT_TRUE(waitUntil([&] { return shown.says("Waiting for you"); }));
    card->trial().stop();
    EXPECT_TRUE(waitUntil([&] { return !card->trial().isRunning(); }));
    EXPECT_TRUE(shown.workspace->interaction->questions().empty());
}

TEST(BucketTrial, ClosingThePageEndsAWorkerThatWaits)
{
    Shown shown(askingWorkspace());
    auto &trial = shown.page->findChild<BucketCard *>()->trial();
    trial.start();
    ASSERT_TRUE(waitUntil([&] { return trial.waitsForYou(); }));
    shown.page.reset();
    EXPECT_TRUE(shown.workspace->interaction->questions().empty());
}

TEST(BackupsPage, AwsS3AsksOnlyForBucketRegionAndCredentials)
{
    const Shown shown(newProject());
    shown.choose("AWS S3");
    for (const char *field : {"backup.s3.bucket", "backup.s3.region", "backup.s3.credentials"})
        EXPECT_TRUE(shown.editor(field)->isVisible()) << field;
    for (const char *field : {"backup.s3.endpoint", "backup.s3.port", "backup.s3.uri_style", "backup.s3.ca_file"})
        EXPECT_FALSE(shown.editor(field)->isVisible()) << field;
    EXPECT_EQ(scrollRange(*shown.page), 0);
    QTest::keyClicks(shown.editor("backup.s3.bucket"), "backups");
    QTest::keyClicks(shown.editor("backup.s3.region"), "cn-north-1");
    EXPECT_EQ(shown.project().backup.s3.endpoint, "s3.cn-north-1.amazonaws.com.cn");
    EXPECT_EQ(shown.chosen(), "AWS S3");
    for (const Finding &finding : shown.workspace->document.findings())
        EXPECT_FALSE(finding.field.startsWith("backup")) << finding.text.toStdString();
    EXPECT_FALSE(foldTitled(*shown.page, "Advanced settings")->isChecked());
}

TEST(BackupsPage, OtherStorageRevealsTheEndpointAndKeepsIt)
{
    const Shown shown(sampleProject());
    EXPECT_EQ(shown.chosen(), "AWS S3");
    shown.choose("Other S3-compatible storage");
    EXPECT_TRUE(shown.editor("backup.s3.endpoint")->isVisible());
    EXPECT_FALSE(shown.workspace->document.isModified());
    QTest::keyClicks(shown.editor("backup.s3.region"), "x");
    EXPECT_EQ(shown.project().backup.s3.endpoint, sampleProject().backup.s3.endpoint);
    shown.workspace->document.undoStack()->undo();
    EXPECT_TRUE(shown.editor("backup.s3.endpoint")->isVisible());
    EXPECT_EQ(scrollRange(*shown.page), 0);
}

TEST(BackupsPage, AnAwsEndpointWithOtherSettingsHidesNothing)
{
    Project project = sampleProject();
    project.backup.s3.uriStyle = S3UriStyle::Path;
    const Shown shown(project);
    EXPECT_EQ(shown.chosen(), "Other S3-compatible storage");
    shown.choose("AWS S3");
    EXPECT_TRUE(shown.project() == sampleProject());
    shown.workspace->document.undoStack()->undo();
    EXPECT_EQ(shown.chosen(), "Other S3-compatible storage");
}

TEST(BackupsPage, AResultMovesNoButtonAndFitsBelowThePassphraseCard)
{
    const Shown shown(sampleProject());
    const QSize belowCard = laptopPage - QSize(0, 130);
    EXPECT_EQ(scrollRange(*shown.page, belowCard), 0);
    auto *card = shown.page->findChild<BucketCard *>();
    auto *button = card->findChild<QPushButton *>();
    const auto place = [&] {
        settle();
        return QRect(button->mapTo(shown.page.get(), QPoint()), button->size());
    };
    const QRect before = place();
    button->click();
    EXPECT_EQ(place(), before);
    ASSERT_TRUE(waitUntil([&] { return card->trial().result().has_value(); }));
    EXPECT_EQ(place(), before);
    EXPECT_EQ(scrollRange(*shown.page, belowCard), 0);
    shown.workspace->document.edit("Bucket", {}, [](Project &project) { project.backup.s3.bucket = "Not A Name"; });
    EXPECT_EQ(place(), before);
}

TEST(BucketTrial, IsNotRepeatedWithAHalfTypedEntry)
{
    const Shown shown(sampleProject());
    ASSERT_TRUE(QTest::qWaitForWindowActive(shown.page.get()));
    auto &trial = shown.page->findChild<BucketCard *>()->trial();
    trial.start();
    ASSERT_TRUE(waitUntil([&] { return trial.result().has_value(); }));
    QWidget *bucket = shown.editor("backup.s3.bucket");
    bucket->setFocus();
    QTest::keyClicks(bucket, "2");
    EXPECT_FALSE(shown.says("No response from pg1"));
    EXPECT_FALSE(QTest::qWaitFor([&] { return !trial.willRepeat(); }, 1000));
    QTest::keyClick(bucket, Qt::Key_Return);
    ASSERT_TRUE(waitUntil([&] { return trial.result().has_value(); }));
    EXPECT_EQ(trial.result()->settings.s3.bucket, shown.project().backup.s3.bucket);
}

TEST(BackupsPage, ReadsAnAwsProfileIntoTheVault)
{
    const QTemporaryDir folder;
    QFile file(folder.filePath("config"));
    ASSERT_TRUE(file.open(QIODevice::WriteOnly));
    file.write(
        "[profile backup]\nregion = eu-west-1\naws_access_key_id = AKIAFAKE\naws_secret_access_key = fake-secret\n"
        "[profile sso]\nsso_session = corp\n");
    file.close();
    qputenv("AWS_CONFIG_FILE", file.fileName().toUtf8());
    qputenv("AWS_SHARED_CREDENTIALS_FILE", folder.filePath("missing").toUtf8());
    const Shown shown(newProject());
    shown.choose("AWS S3");
    shown.editor("backup.s3.credentials")->findChild<QPushButton *>()->click();
    qunsetenv("AWS_CONFIG_FILE");
    qunsetenv("AWS_SHARED_CREDENTIALS_FILE");
    auto *menu = shown.page->findChild<QMenu *>();
    ASSERT_NE(menu, nullptr);
    ASSERT_EQ(menu->actions().size(), 2);
    const ui::SecretVault &vault = shown.workspace->vault;
    menu->actions().at(1)->trigger();
    EXPECT_TRUE(shown.says("single sign-on"));
    EXPECT_FALSE(vault.has(secret_name::s3Key));
    menu->actions().at(0)->trigger();
    menu->close();
    EXPECT_EQ(vault.secrets().value(secret_name::s3KeySecret).reveal(), "fake-secret");
    EXPECT_EQ(shown.project().backup.s3.endpoint, "s3.eu-west-1.amazonaws.com");
    EXPECT_FALSE(formatProject(shown.project()).contains("AKIAFAKE") || shown.says("fake-secret"));
}

TEST(BackupsPage, EveryKeyIsEditable)
{
    const Shown shown(sampleProject());
    shown.choose("Other S3-compatible storage");
    expectEditable(
        *shown.page, shown.workspace->document,
        QString("backup.path backup.encrypt backup.s3.bucket backup.s3.endpoint backup.s3.port "
                "backup.s3.region backup.s3.uri_style backup.s3.ca_file backup.s3.credentials "
                "backup.full_schedule backup.differential_schedule backup.retain_days "
                "backup.retain_differential backup.replicas_from_backup backup.start_from_backup backup.type")
            .split(' '));
    shown.choose("A directory that all hosts share");
    EXPECT_TRUE(shown.editor("backup.path")->isVisible());
    expectEditable(*shown.page, shown.workspace->document, {"backup.path"});
}

TEST(BackupsPage, TheRestoreTestIsEditable)
{
    const Shown shown(sampleProject());
    expectEditable(*shown.page, shown.workspace->document,
                   {"backup.test.schedule", "backup.test.host", "backup.test.sql", "backup.test.database"});
}

TEST(BackupsPage, ShowingAProjectChangesNothing)
{
    expectShowingChangesNothing<BackupsPage>();
}

TEST(BackupsMeaning, TheWindowFollowsFromTheRetention)
{
    Project project = sampleProject();
    project.backup.retainDays = 30;
    EXPECT_TRUE(ui::backupsMeanings(project)[0].text.contains("last 30 day(s)"));
    project.backup.fullSchedule.clear();
    EXPECT_EQ(ui::backupsMeanings(project)[0].state, ui::State::Warning);
}

TEST(BackupsPage, NoBackupsIsAChoiceThatTheUserMakes)
{
    Project project = sampleProject();
    project.backup = {};
    const Shown shown(project);
    EXPECT_EQ(qobject_cast<QComboBox *>(shown.editor("backup.type"))->currentIndex(), -1);
    EXPECT_TRUE(shown.workspace->document.hasProblems());
    shown.choose("None: no backups");
    EXPECT_FALSE(shown.workspace->document.hasProblems());
}

TEST(BackupsPage, PassingOverOtherRepositoriesKeepsTheEndpoint)
{
    Project project = sampleProject();
    project.backup.s3 = {"backups", "s3.example.net", 9000, {}, S3UriStyle::Path, S3Credentials::Keys, "/tmp/ca.pem"};
    const Shown shown(project);
    for (const char *entry : {"AWS S3", "None: no backups", "AWS S3"})
        shown.choose(entry);
    EXPECT_EQ(shown.project().backup.s3.port, 443);
    shown.choose("Other S3-compatible storage");
    EXPECT_EQ(shown.project().backup, project.backup);
}

} // namespace
} // namespace howdah::test
