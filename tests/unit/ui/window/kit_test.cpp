#include "core/kit/kit_file.h"
#include "core/kit/kit_status.h"
#include "core/project/file/project_file.h"
#include "core/secrets/sealed_secret_store.h"
#include "tests/support/ui/samples.h"
#include "ui/document/files/recent_projects.h"
#include "ui/start/start_page.h"
#include "ui/window/kit/open_kit_dialog.h"
#include "ui/window/kit/save_kit_dialog.h"
#include "ui/window/main_window.h"
#include "ui/wizard/review/review_page.h"

#include <gtest/gtest.h>

#include <QCheckBox>
#include <QFile>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QTemporaryDir>

namespace howdah::test::window_kit_test {
namespace {

class KitDialogs : public testing::Test {
protected:
    void SetUp() override
    {
        project_.id = newProject().id; // other tests must not find a fingerprint
        workspace_ = workspaceFor(project_);
        ASSERT_TRUE(waitUntil([&] { return workspace_->vault.status() == ui::SecretVault::Status::Open; }));
    }

    static void type(QWidget &dialog, const char *field, const QString &text)
    {
        dialog.findChild<QLineEdit *>(field)->setText(text);
    }

    static void click(QWidget &dialog) { dialog.findChild<QPushButton *>("action")->click(); }

    static bool reports(QWidget &dialog, const char *text)
    {
        return waitUntil([&] { return dialog.findChild<QLabel *>("message")->text().contains(text); });
    }

    [[nodiscard]] Kit kit() const
    {
        return collectKit(project_, workspace_->vault.secrets(), QDateTime::currentDateTime()).value();
    }

    QTemporaryDir folder_;
    const QString kitFile_ = folder_.filePath("prod.howdah-kit");
    const QString projectFile_ = folder_.filePath("prod.howdah");
    const QString passphrase_ = "a long passphrase";
    Project project_ = sampleProject();
    std::unique_ptr<ui::Workspace> workspace_;
};

TEST_F(KitDialogs, SavesTheKitAndTheRunbook)
{
    ui::SaveKitDialog dialog(*workspace_, nullptr, SealCost::leastForTests());
    type(dialog, "file", kitFile_);
    type(dialog, "passphrase", passphrase_);
    click(dialog);
    EXPECT_TRUE(reports(dialog, "do not match"));
    type(dialog, "again", passphrase_);
    click(dialog);
    ASSERT_TRUE(reports(dialog, "Saved and verified"));
    EXPECT_TRUE(decryptKit(readKitFile(kitFile_).value(), Secret(passphrase_), kitFile_).value().secrets
                == workspace_->vault.secrets());

    QFile runbook(folder_.filePath("runbook.pdf"));
    dialog.saveRunbook(runbook.fileName());
    ASSERT_TRUE(waitUntil([&] { return runbook.exists(); }));
    ASSERT_TRUE(runbook.open(QIODevice::ReadOnly));
    EXPECT_TRUE(runbook.readAll().startsWith("%PDF"));
    if (const QString pictures = qEnvironmentVariable("HOWDAH_SCENES_DIR"); !pictures.isEmpty())
        runbook.copy(pictures + "/runbook.pdf");
}

TEST_F(KitDialogs, TheStartPageLeadsFromAKitToARebuild)
{
    ASSERT_TRUE(saveKit(kit(), kitFile_, Secret(passphrase_), SealCost::leastForTests()));
    ui::Access access = noAccess();
    access.secrets = std::make_shared<SealedSecretStore>(folder_.filePath("sealed"), SealCost::leastForTests());
    ui::RecentProjects recent(folder_.filePath("recent.ini"));
    ui::MainWindow window(access, recent);
    Q_EMIT window.findChild<ui::StartPage *>()->kitRequested();
    ui::OpenKitDialog &dialog = *window.findChild<ui::OpenKitDialog *>();
    type(dialog, "file", kitFile_);
    click(dialog);
    ASSERT_TRUE(reports(dialog, "ncorrect passphrase"));
    type(dialog, "passphrase", passphrase_);
    click(dialog);
    ASSERT_TRUE(waitUntil([&] { return dialog.findChild<QCheckBox *>("rebuild") != nullptr; }));

    type(dialog, "project", projectFile_);
    dialog.findChild<QCheckBox *>("rebuild")->setChecked(true);
    type(dialog, "address", "10.2.0.1");
    click(dialog);
    EXPECT_TRUE(reports(dialog, "Confirm that the old hosts"));
    dialog.findChild<QCheckBox *>("oldHostsOff")->setChecked(true);
    click(dialog);
    ASSERT_TRUE(reports(dialog, "no keychain"));
    EXPECT_FALSE(QFile::exists(projectFile_));
    type(dialog, "storePassphrase", "local passphrase");
    type(dialog, "storeAgain", "local passphrase");
    click(dialog);

    ASSERT_TRUE(waitUntil([&] { return window.hasProject() && window.workspace().vault.has("backup/s3-key"); }));
    const Project &project = window.workspace().document.project();
    EXPECT_TRUE(project.backup.startFromBackup);
    EXPECT_EQ(project.hosts[0].address, "10.2.0.1");
}

TEST_F(KitDialogs, ProtectionOffersAKitUntilOneIsSaved)
{
    ASSERT_TRUE(saveProject(project_, projectFile_));
    ui::RecentProjects recent(folder_.filePath("recent.ini"));
    ui::MainWindow window(noAccess(), recent);
    window.openProject(projectFile_);
    ASSERT_TRUE(waitUntil([&] { return window.hasProject(); }));
    auto *offer = window.findChild<ui::ReviewPage *>()->findChild<QAbstractButton *>("recovery-kit");
    ASSERT_FALSE(offer->isHidden());
    offer->click();
    ASSERT_TRUE(waitUntil([&] { return window.findChild<ui::SaveKitDialog *>() != nullptr; }));
    rememberKit(kit(), kitFile_);
    Q_EMIT window.findChild<ui::SaveKitDialog *>()->saved();
    EXPECT_TRUE(offer->isHidden());
}

TEST_F(KitDialogs, TheWizardEndsWithTheFirstKit)
{
    ui::RecentProjects recent(folder_.filePath("recent.ini"));
    ui::MainWindow window(noAccess(), recent);
    window.begin(project_);
    const auto asksAfter = [&](const ui::DeploymentEnd &end) {
        delete window.findChild<ui::SaveKitDialog *>();
        const auto compared = std::make_shared<ui::ComparedPlan>();
        compared->project = project_;
        window.goTo(ui::Step::Deploy);
        window.workspace().deployment.replay(compared, {}, end);
        return window.findChild<ui::SaveKitDialog *>() != nullptr;
    };
    ui::DeploymentEnd verified;
    verified.left.emplace();
    verified.status.emplace().leader = "pg1";
    EXPECT_FALSE(asksAfter({}));
    EXPECT_TRUE(asksAfter(verified));
    rememberKit(kit(), kitFile_);
    EXPECT_FALSE(asksAfter(verified));
}

} // namespace
} // namespace howdah::test::window_kit_test
