#include "ui/wizard/review/review_page.h"

#include "core/project/required_secrets.h"
#include "core/secrets/memory_secret_store.h"
#include "core/workflow/deploy/deploy_workflow.h"
#include "tests/support/ui/samples.h"
#include "tests/unit/plan/scenarios.h"
#include "tests/unit/ui/wizard_review/compared.h"
#include "ui/widgets/data_role.h"
#include "ui/wizard/review/plan_model.h"
#include "ui/wizard/review/plan_summary_view.h"

#include <gtest/gtest.h>

#include <QCheckBox>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTabWidget>
#include <QTest>
#include <QTreeView>

namespace howdah::test {
namespace {

using namespace howdah::ui;

class ReviewPages : public testing::Test {
protected:
    explicit ReviewPages(const Project &project = sampleProject()) : workspace(workspaceFor(project)), page(*workspace)
    {
        page.resize(1200, 780);
        page.show();
        static_cast<void>(QTest::qWaitForWindowExposed(&page));
    }

    QPushButton *button(const QString &text)
    {
        for (QPushButton *candidate : page.findChildren<QPushButton *>()) {
            if (candidate->isVisibleTo(&page) && candidate->text().remove('&').contains(text))
                return candidate;
        }
        return nullptr;
    }

    bool says(const QString &text)
    {
        QCoreApplication::processEvents(); // rows that were just made are shown by the event loop
        return shows(text);
    }

    bool shows(const QString &text)
    {
        const auto labels = page.findChildren<QLabel *>();
        return std::any_of(labels.begin(), labels.end(), [&](const QLabel *label) {
            return label->isVisibleTo(&page) && QString(label->text()).remove(QChar(0x200B)).contains(text);
        });
    }

    std::unique_ptr<Workspace> workspace;
    ReviewPage page;
};

TEST_F(ReviewPages, DeployWaitsForAComparison)
{
    EXPECT_FALSE(page.canDeploy());
    EXPECT_EQ(page.deployReason(), "Compare with the hosts first.");
    EXPECT_FALSE(button("Deploy")->isEnabled());
    EXPECT_FALSE(says("No blockers or warnings"));
}

TEST_F(ReviewPages, ASettingThatWillWaitForARestartIsNamedBeforehand)
{
    const ClusterFacts facts = converged(workspace->document.project()).facts;
    workspace->document.edit("Set", {}, [](Project &project) { project.postgres.parameters["work_mem"] = "48MB"; });
    workspace->comparison.show(comparedWith(*workspace, facts));
    EXPECT_FALSE(says("require a restart"));
    workspace->document.edit("Set", {},
                             [](Project &project) { project.postgres.parameters["max_connections"] = "321"; });
    workspace->comparison.show(comparedWith(*workspace, facts));
    EXPECT_TRUE(says("require a restart: max_connections"));
}

TEST_F(ReviewPages, DeployWaitsUntilTheSecretsAreStored)
{
    workspace->comparison.show(comparedWith(*workspace, bareFacts(workspace->document.project())));
    ASSERT_TRUE(page.canDeploy());
    workspace->vault.setStore(std::make_shared<MemorySecretStore>()); // nothing of it was read, nothing is in it
    EXPECT_FALSE(page.canDeploy());
    EXPECT_EQ(page.deployReason(), "The secrets are locked.");
}

TEST_F(ReviewPages, APlanWithOtherSecretsIsComparedAgain)
{
    workspace->comparison.show(comparedWith(*workspace, bareFacts(workspace->document.project())));
    ASSERT_TRUE(page.canDeploy());
    workspace->vault.set(QLatin1String(secret_name::superuser), Secret(QByteArray("another")));
    ASSERT_TRUE(waitUntil([&] { return workspace->vault.status() == SecretVault::Status::Open; }));
    EXPECT_FALSE(page.canDeploy());
    EXPECT_EQ(page.deployReason(), "Compare again before you deploy.");
}

TEST_F(ReviewPages, ComparingReadsWhatAnotherProgramStored)
{
    const QString id = workspace->document.project().id;
    const auto store = std::make_shared<MemorySecretStore>();
    Secrets secrets = workspace->vault.secrets();
    ASSERT_TRUE(store->store(id, secrets));
    workspace->vault.setStore(store);
    workspace->vault.open(id);
    const auto isSettled = [this] {
        return !workspace->comparison.isRunning() && workspace->vault.status() == SecretVault::Status::Open;
    };
    ASSERT_TRUE(waitUntil(isSettled));
    secrets.insert(QLatin1String(secret_name::superuser), Secret(QByteArray("theirs")));
    ASSERT_TRUE(store->store(id, secrets));

    button("Compare")->click();
    ASSERT_TRUE(waitUntil(isSettled));
    ASSERT_TRUE(workspace->comparison.latest());
    EXPECT_TRUE(says("Compare again before you deploy."));
    EXPECT_TRUE(says("Passwords or certificates have been changed"));
    button("Compare again")->click();
    ASSERT_TRUE(waitUntil(isSettled));
    EXPECT_FALSE(says("Compare again before you deploy."));
}

TEST_F(ReviewPages, DeployingAsksForAConfirmation)
{
    workspace->comparison.show(comparedWith(*workspace, bareFacts(workspace->document.project())));
    ASSERT_TRUE(page.canDeploy()) << page.deployReason().toStdString();
    const QSignalSpy asked(&page, &ReviewPage::confirmationRequested);
    const QSignalSpy started(&page, &ReviewPage::verificationRequested);
    button("Deploy…")->click();
    EXPECT_EQ(asked.count(), 1);
    EXPECT_EQ(started.count(), 0);
}

TEST_F(ReviewPages, AnEmptyPlanIsProvedAgain)
{
    workspace->comparison.show(comparedWith(*workspace, converged(workspace->document.project()).facts));
    EXPECT_TRUE(says("Nothing to do: 4 hosts match the project."));
    const QSignalSpy deploy(&page, &ReviewPage::verificationRequested);
    ASSERT_NE(button("Repeat verification"), nullptr);
    button("Repeat verification")->click();
    EXPECT_EQ(deploy.count(), 1);
}

TEST_F(ReviewPages, AnotherDesignNeedsAnotherComparison)
{
    workspace->comparison.show(comparedWith(*workspace, bareFacts(workspace->document.project())));
    ASSERT_TRUE(page.canDeploy());
    workspace->document.edit("Port", {}, [](Project &project) { project.haproxy.primaryPort = 5010; });
    EXPECT_FALSE(page.canDeploy());
    EXPECT_TRUE(says("The project has changed since the last comparison."));
    workspace->document.undoStack()->undo();
    EXPECT_TRUE(page.canDeploy());
}

TEST_F(ReviewPages, AnOldComparisonIsNotDeployed)
{
    workspace->comparison.show(comparedWith(*workspace, bareFacts(workspace->document.project()),
                                            QDateTime::currentDateTimeUtc().addSecs(-16 * 60)));
    EXPECT_FALSE(page.canDeploy());
    EXPECT_TRUE(says("more than 15 minutes old"));
    EXPECT_FALSE(says("No blockers or warnings"));
}

TEST_F(ReviewPages, UnreachedHostsLockDeploy)
{
    auto compared = std::make_shared<ComparedPlan>();
    compared->project = workspace->document.project();
    compared->when = QDateTime::currentDateTimeUtc();
    compared->failures.insert("pg3", {ErrorKind::Connect, "No response", "look", {}});
    workspace->comparison.show(compared);
    EXPECT_FALSE(page.canDeploy());
    EXPECT_TRUE(says("pg3 is unreachable"));
}

TEST_F(ReviewPages, APlanFromBeforeARunIsNotShownAgain)
{
    auto compared = std::make_shared<ComparedPlan>(*comparedWith(*workspace, bareFacts(workspace->document.project())));
    compared->when = compared->when.addSecs(-1);
    const QAbstractItemModel *plan = page.findChild<PlanModel *>();
    for (const bool isDeployment : {true, false}) {
        workspace->reset(compared->project, {}, false);
        workspace->comparison.show(compared);
        ASSERT_GT(plan->rowCount(), 0);
        if (isDeployment)
            Q_EMIT workspace->deployment.finished();
        else
            Q_EMIT workspace->operations.ended();
        EXPECT_EQ(plan->rowCount(), 0);
        EXPECT_FALSE(page.canDeploy());
        EXPECT_FALSE(button("Export")->isEnabled());
        EXPECT_TRUE(says("The hosts have been changed"));
    }
}

TEST_F(ReviewPages, ARunThatGoesOnIsSaidAndLedTo)
{
    const Project project = workspace->document.project();
    const auto old = comparedWith(*workspace, bareFacts(project), QDateTime::currentDateTimeUtc().addSecs(-3600));
    workspace->comparison.show(old);
    ASSERT_TRUE(says("Nothing has been changed yet"));
    ASSERT_TRUE(says("Compare again before you deploy"));
    EXPECT_EQ(button("Go to Deploy"), nullptr);

    // It runs until the event loop hands its end over.
    const auto proof = std::make_shared<ComparedPlan>();
    proof->project = project;
    proof->workflow = std::make_shared<DeployWorkflow>(workspace->vault.store());
    workspace->deployment.start(proof, {});
    EXPECT_TRUE(shows("The hosts are being changed"));
    EXPECT_FALSE(shows("Nothing has been changed yet"));
    EXPECT_FALSE(shows("Compare again before you deploy"));
    const QSignalSpy led(&page, &ReviewPage::runRequested);
    ASSERT_NE(button("Go to Deploy"), nullptr);
    button("Go to Deploy")->click();
    EXPECT_EQ(led.count(), 1);

    workspace->deployment.requestStop();
    ASSERT_TRUE(waitUntil([this] { return !workspace->deployment.isRunning(); }));
    EXPECT_EQ(button("Go to Deploy"), nullptr);
}

TEST_F(ReviewPages, ABucketThatRefusedIsListedUntilItWorks)
{
    const Project project = workspace->document.project();
    workspace->comparison.show(comparedWith(*workspace, bareFacts(project)));
    workspace->knowledge.setRepositoryTried(project.backup, false);
    EXPECT_TRUE(says("The last bucket test failed"));
    EXPECT_FALSE(says("No blockers or warnings"));
    workspace->knowledge.setRepositoryTried(project.backup, true);
    EXPECT_FALSE(says("The last bucket test failed"));
}

TEST_F(ReviewPages, FailedChecksAreListedOnceAndWithTheirAge)
{
    const Project project = workspace->document.project();
    const auto compared = comparedWith(*workspace, bareFacts(project));
    compared->plan.blocked.push_back({ErrorKind::Blocked, "a disk of pg2 holds data", {}, {}});
    workspace->comparison.show(compared);
    PreflightReport report;
    report.items = {{"pg1", {}, "ports", Verdict::Problem, "port 5432 is taken", "stop what has it"},
                    {"pg2", {}, "plan", Verdict::Problem, "a disk of pg2 holds data", {}},
                    {"pg3", {}, "clock", Verdict::Ok, "its clock is right", {}}};
    workspace->knowledge.setChecked(project, report);
    EXPECT_TRUE(says("pg1: port 5432 is taken"));
    EXPECT_TRUE(says("Stop what has it"));
    EXPECT_FALSE(says("clock is right"));
    const auto problems = [this] {
        return std::ranges::count(deployGate(*workspace, QDateTime::currentDateTimeUtc()).items, State::Problem,
                                  &GateItem::state);
    };
    EXPECT_EQ(problems(), 2);

    workspace->document.edit("Set", {}, [](Project &edited) { edited.postgres.port = 5433; });
    EXPECT_TRUE(says("Check again on the Hosts page"));
    EXPECT_EQ(problems(), 1);
}

TEST_F(ReviewPages, AComparisonThatReachesNobodySaysWho)
{
    page.compare();
    EXPECT_TRUE(button("Stop")->isEnabled());
    ASSERT_TRUE(waitUntil([&] { return !workspace->comparison.isRunning() && workspace->comparison.latest(); }));
    EXPECT_TRUE(says("lb1 is unreachable"));
    EXPECT_EQ(page.deployReason(), "Some hosts are unreachable.");
}

TEST_F(ReviewPages, WarningsAreAcceptedHere)
{
    workspace->document.edit("No backups", {}, [](Project &project) {
        project.backup.type = RepositoryType::None;
        project.backup.isDeclined = true;
    });
    workspace->comparison.show(comparedWith(*workspace, bareFacts(workspace->document.project())));
    ASSERT_FALSE(page.canDeploy());
    for (const Finding &finding : workspace->document.openFindings()) {
        auto *accept = page.findChild<QCheckBox *>(finding.rule);
        ASSERT_NE(accept, nullptr) << finding.rule.toStdString();
        accept->click();
    }
    EXPECT_TRUE(page.canDeploy()) << page.deployReason().toStdString();
    workspace->document.undoStack()->undo();
    EXPECT_FALSE(page.canDeploy());
}

TEST_F(ReviewPages, MissingSecretsAreNamed)
{
    workspace->vault.set("backup/s3-key", Secret());
    EXPECT_FALSE(page.canDeploy());
    EXPECT_TRUE(says("Missing: "));
    EXPECT_FALSE(button("Compare")->isEnabled());
}

TEST_F(ReviewPages, LockedSecretsAreNotMissing)
{
    workspace->vault.close();
    EXPECT_EQ(workspace->missingSecrets(), QStringList());
    EXPECT_FALSE(page.canDeploy());
}

TEST_F(ReviewPages, OpensOnASummaryThatFitsALaptopScreen)
{
    page.resize(1134, 620);
    page.findChild<QTabWidget *>()->setCurrentIndex(1);
    page.hide();
    page.show();
    workspace->comparison.show(comparedWith(*workspace, bareFacts(workspace->document.project())));
    for (const char *text : {"Create cluster prod", "Version 17", "pg1, pg2, pg3: /dev/vdb", "Read/write: "})
        EXPECT_TRUE(says(text)) << text;
    EXPECT_FALSE(page.findChild<QTreeView *>()->isVisible());
    EXPECT_TRUE(waitUntil([&] { return page.findChild<PlanSummaryView *>()->verticalScrollBar()->maximum() == 0; }));
}

TEST_F(ReviewPages, TheSummaryStatesReductions)
{
    workspace->comparison.show(changedCluster(*workspace));
    EXPECT_TRUE(says("Backup retention is reduced from 10 to 7 days"));
}

TEST_F(ReviewPages, TheSummaryOfAChangeOmitsWhatTheLastDeploymentHadToo)
{
    workspace->comparison.show(withLongerRetention(*workspace));
    EXPECT_TRUE(says("retention in days: 35"));
    EXPECT_FALSE(says("Read/write: "));
    EXPECT_FALSE(says("Version 17"));
}

TEST_F(ReviewPages, ANewReplicaIsNamedAndItsConfigurationSelected)
{
    workspace->comparison.show(withNewReplica(*workspace));
    EXPECT_TRUE(says("Add replica pg4"));
    const QModelIndex current = page.findChild<QTreeView *>()->currentIndex();
    EXPECT_EQ(current.data().toString(), "patroni_prod.yml");
    EXPECT_EQ(current.data(HostRole).toString(), "pg4");
}

TEST_F(ReviewPages, WarningsThatNeedNoAcceptanceAreListed)
{
    const Project project = workspace->document.project();
    workspace->setBucketTest({project.backup,
                              {{"pg1", {}, "bucket", Verdict::Warning, "versioning is off", {}}},
                              QDateTime::currentDateTimeUtc()});
    workspace->comparison.show(comparedWith(*workspace, bareFacts(project)));
    EXPECT_TRUE(says("Versioning is off"));
    EXPECT_FALSE(says("No blockers or warnings"));
    EXPECT_TRUE(page.canDeploy());
    workspace->document.edit("Bucket", {}, [](Project &edited) { edited.backup.s3.bucket = "another"; });
    EXPECT_FALSE(says("Versioning is off"));
}

TEST_F(ReviewPages, ProtectionFollowsTheProjectAndBlocksNothing)
{
    const auto setMode = [&](SynchronousMode mode) {
        workspace->document.edit("Mode", {}, [&](Project &edited) { edited.patroni.synchronousMode = mode; });
    };
    const auto *action = page.findChild<QAbstractButton *>("commits");
    setMode(SynchronousMode::On);
    EXPECT_TRUE(action->isHidden());
    setMode(SynchronousMode::Off);
    EXPECT_FALSE(action->isHidden());
    workspace->comparison.show(comparedWith(*workspace, bareFacts(workspace->document.project())));
    EXPECT_TRUE(page.canDeploy());
}

TEST_F(ReviewPages, AComparisonSupersedesOnlyWhatItChecksAgain)
{
    const Project project = workspace->document.project();
    PreflightReport report;
    report.items = {{"pg2", {}, "plan", Verdict::Problem, "pg2 has no block device", {}},
                    {"pg1", {}, "ports", Verdict::Problem, "port 5432 is taken", {}},
                    {"pg3", {}, "ports", Verdict::Problem, "port 8008 is taken", {}},
                    {"pg3", "pg1", "reach", Verdict::Problem, "pg3 cannot reach pg1", {}}};
    workspace->knowledge.setChecked(project, report);
    ASSERT_TRUE(says("has no block device"));
    ClusterFacts facts = bareFacts(project);
    facts["pg3"].listeners.push_back({"0.0.0.0", 8008, "squatter"});
    facts["pg2"].rebootRequired = true;
    workspace->comparison.show(comparedWith(*workspace, facts, QDateTime::currentDateTimeUtc().addSecs(1)));
    EXPECT_FALSE(says("has no block device"));
    EXPECT_FALSE(says("port 5432 is taken"));
    EXPECT_TRUE(says("squatter"));
    EXPECT_TRUE(says("a reboot has been pending")) << "a result that the check did not have";
    EXPECT_TRUE(says("pg3 cannot reach pg1"));
}

class BrokenReview : public ReviewPages {
protected:
    BrokenReview() : ReviewPages(brokenProject()) {}
};

TEST_F(BrokenReview, ProblemsAreListedAndNothingIsCompared)
{
    EXPECT_TRUE(says("is not a valid cluster name"));
    EXPECT_FALSE(button("Compare")->isEnabled());
    page.compare();
    EXPECT_FALSE(workspace->comparison.isRunning());
}

} // namespace
} // namespace howdah::test
