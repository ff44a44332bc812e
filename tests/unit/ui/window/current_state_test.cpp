// The project file, the stored secrets and the status bar describe the cluster as it is now.

#include "core/plan/rotation.h"
#include "core/project/file/project_file.h"
#include "core/secrets/memory_secret_store.h"
#include "core/workflow/deploy/deploy_workflow.h"
#include "tests/support/ui/samples.h"
#include "tests/support/ui/scene.h"
#include "ui/document/files/recent_projects.h"
#include "ui/monitor/monitor_page.h"
#include "ui/widgets/text.h"
#include "ui/window/main_window.h"
#include "ui/window/project_bar.h"
#include "ui/window/status_line.h"
#include "ui/wizard/review/review_page.h"

#include <gmock/gmock.h>

#include <QAction>
#include <QLabel>
#include <QStatusBar>
#include <QTemporaryDir>

namespace howdah::test::current_state_test {
namespace {

class CurrentState : public testing::Test {
protected:
    void SetUp() override
    {
        ASSERT_TRUE(saveProject(sampleProject(), path_));
        QFile file(path_);
        ASSERT_TRUE(file.open(QIODevice::Append));
        file.write("# a comment\n");
        file.close();
        window_.openProject(path_);
    }
    void deploy()
    {
        auto compared = std::make_shared<ui::ComparedPlan>();
        compared->project = window_.workspace().document.project();
        compared->workflow = std::make_shared<DeployWorkflow>(window_.workspace().vault.store());
        Q_EMIT window_.findChild<ui::ReviewPage *>()->verificationRequested(compared);
        EXPECT_NE(window_.workspace().deployment.compared(), nullptr);
    }
    [[nodiscard]] std::string modeBar() const
    {
        QString text;
        for (const auto *label : window_.findChild<ui::ProjectBar *>()->findChildren<ui::ElidedLabel *>())
            text += label->text();
        return text.toStdString();
    }

    QTemporaryDir folder_;
    const QString path_ = folder_.filePath("prod.howdah");
    ui::RecentProjects recent_{folder_.filePath("settings.ini")};
    ui::MainWindow window_{noAccess(), recent_};
};

TEST_F(CurrentState, AChangedProjectIsSavedBeforeItIsDeployed)
{
    window_.workspace().document.edit("Port", {}, [](Project &project) { project.postgres.port = 5444; });
    deploy();
    EXPECT_EQ(loadProject(path_).value_or(Project()).postgres.port, 5444);
}

TEST_F(CurrentState, AnUnchangedProjectFileKeepsItsComments)
{
    deploy();
    QFile file(path_);
    ASSERT_TRUE(file.open(QIODevice::ReadOnly));
    EXPECT_TRUE(file.readAll().endsWith("# a comment\n"));
}

TEST_F(CurrentState, ARunningClusterStaysMonitoredInSetUp)
{
    window_.workspace().setServed(true);
    window_.showMonitor();
    window_.goTo(ui::Step::Hosts);
    EXPECT_TRUE(window_.workspace().monitor.isWatching());
    EXPECT_TRUE(waitUntil([&] { return modeBar().find("unreachable") != std::string::npos; })) << modeBar();
    deploy();
    EXPECT_TRUE(window_.workspace().monitor.isWatching());
}

TEST_F(CurrentState, ReviewComparesAgainAfterAChange)
{
    ui::Workspace &workspace = window_.workspace();
    const auto hasCompared = [&] { return !workspace.isBusy() && !workspace.needsComparison(); };
    window_.goTo(ui::Step::Backups);
    ASSERT_TRUE(waitUntil([&] { return workspace.vault.status() == ui::SecretVault::Status::Open; }));
    workspace.vault.set(
        Secrets{{"backup/s3-key", Secret(QByteArray("fake"))}, {"backup/s3-key-secret", Secret(QByteArray("fake"))}});
    window_.goTo(ui::Step::Review);
    ASSERT_TRUE(waitUntil(hasCompared));

    window_.goTo(ui::Step::Network);
    workspace.document.edit("Port", {}, [](Project &project) { project.postgres.port = 5444; });
    window_.goTo(ui::Step::Review);
    ASSERT_TRUE(waitUntil(hasCompared));
    EXPECT_EQ(workspace.comparison.latest()->project.postgres.port, 5444);

    workspace.vault.set("backup/s3-key", Secret(QByteArray("fake-corrected")));
    ASSERT_TRUE(waitUntil(hasCompared));
    EXPECT_EQ(workspace.comparison.latest()->inputs.secrets.value("backup/s3-key").reveal(), "fake-corrected");
}

class InterruptedRotation : public testing::Test {
protected:
    void SetUp() override
    {
        Secrets secrets{{"postgres/rewind", Secret(QByteArray("fake-old"))}};
        replaceSecret(secrets, "postgres/rewind", Secret(QByteArray("fake-new")));
        ASSERT_TRUE(store_->store(id_, secrets));
        workspace_->vault.setStore(store_);
        workspace_->vault.close();
        workspace_->vault.open(id_);
        settle();
        snapshot_.project.id = id_;
        snapshot_.inputs.secrets = workspace_->vault.secrets();
    }
    void settle()
    {
        ASSERT_TRUE(waitUntil([&] { return workspace_->vault.status() == ui::SecretVault::Status::Open; }));
    }
    void endDeployment()
    {
        ASSERT_TRUE(finishRotation(snapshot_, *store_));
        workspace_->deployment.replay(std::make_shared<ui::ComparedPlan>(), {}, ui::DeploymentEnd{});
        settle();
    }
    [[nodiscard]] bool isPending() const { return isBeingReplaced(*store_->load(id_), "postgres/rewind"); }

    std::shared_ptr<MemorySecretStore> store_ = std::make_shared<MemorySecretStore>();
    std::unique_ptr<ui::Workspace> workspace_ = workspaceFor(sampleProject());
    const QString id_ = workspace_->document.project().id;
    Snapshot snapshot_;
};

TEST_F(InterruptedRotation, IsFinishedByASuccessfulDeployment)
{
    endDeployment();
    EXPECT_FALSE(isPending());
    EXPECT_FALSE(isBeingReplaced(workspace_->vault.secrets(), "postgres/rewind"));
}

TEST_F(InterruptedRotation, StaysPendingIfAnotherProgramHasBegunANewOne)
{
    Secrets secrets = *store_->load(id_);
    secrets.insert("postgres/rewind", Secret(QByteArray("fake-newer")));
    ASSERT_TRUE(store_->store(id_, secrets));
    endDeployment();
    EXPECT_TRUE(isPending());
}

TEST_F(InterruptedRotation, StaysFinishedIfAnotherProgramHasFinishedIt)
{
    ASSERT_TRUE(store_->store(id_, {{"postgres/rewind", Secret(QByteArray("fake-new"))}}));
    workspace_->vault.set("haproxy/stats-password", Secret(QByteArray("fake-typed")));
    settle();
    EXPECT_FALSE(isPending());
    EXPECT_FALSE(isBeingReplaced(workspace_->vault.secrets(), "postgres/rewind"));
}

TEST(StatusLine, KeepsItsHeightSoThatNoButtonMoves)
{
    QMainWindow window;
    window.setCentralWidget(new QWidget);
    QAction showWork;
    ui::StatusLine line(*window.statusBar(), &showWork);
    line.say(ui::State::Ok, {});
    window.resize(600, 400);
    window.show();
    settle();
    const QRect before = window.centralWidget()->geometry();
    line.say(ui::State::Ok, "Check finished");
    line.setWork("In progress: Backup");
    settle();
    EXPECT_TRUE(window.centralWidget()->geometry() == before);
}

} // namespace
} // namespace howdah::test::current_state_test
