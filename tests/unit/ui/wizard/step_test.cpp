#include "ui/wizard/step.h"

#include "core/project/required_secrets.h"
#include "core/secrets/sealed_secret_store.h"
#include "tests/support/ui/samples.h"
#include "ui/widgets/data_role.h"
#include "ui/wizard/setup_view.h"
#include "ui/wizard/step_rail.h"

#include <gtest/gtest.h>

#include <QAbstractItemModelTester>
#include <QPushButton>
#include <QTemporaryDir>
#include <QTest>

namespace howdah::test {
namespace {

using ui::State;
using WizardStep = ui::Step;

std::shared_ptr<ui::ComparedPlan> comparisonOf(const ui::Workspace &workspace)
{
    auto compared = std::make_shared<ui::ComparedPlan>();
    compared->project = workspace.document.project();
    compared->inputs.secrets = workspace.vault.secrets();
    compared->plan.steps.emplace_back();
    compared->when = QDateTime::currentDateTimeUtc();
    return compared;
}

State railState(const ui::SetupView &view, WizardStep step)
{
    return view.findChild<ui::StepModel *>()->index(static_cast<int>(step)).data(ui::StateRole).value<State>();
}

TEST(Step, EveryFindingHasAPage)
{
    EXPECT_EQ(ui::stepOf("hosts[1].address"), WizardStep::Hosts);
    EXPECT_EQ(ui::stepOf("hosts[1].devices"), WizardStep::Disks);
    EXPECT_EQ(ui::stepOf("disks.mount_points"), WizardStep::Disks);
    EXPECT_EQ(ui::stepOf("cluster"), WizardStep::Hosts);
    EXPECT_EQ(ui::stepOf("postgres.parameters.shared_buffers"), WizardStep::Parameters);
    EXPECT_EQ(ui::stepOf("postgres.port"), WizardStep::Network);
    EXPECT_EQ(ui::stepOf("backup.s3.bucket"), WizardStep::Backups);
    EXPECT_EQ(ui::stepOf("haproxy.stats_bind"), WizardStep::Network);
    EXPECT_EQ(ui::stepOf("pooler.primary_port"), WizardStep::Network);
    EXPECT_EQ(ui::stepOf("monitoring.hosts[0]"), WizardStep::Alerting);
    EXPECT_EQ(ui::stepOf("monitoring.ports.etcd"), WizardStep::Alerting);
}

TEST(Step, AnEmptyProjectWaits)
{
    const auto workspace = workspaceFor(newProject());
    for (const WizardStep step : ui::wizardSteps)
        EXPECT_EQ(ui::statusOf(step, *workspace).state, State::Waiting) << ui::title(step).toStdString();
}

TEST(Step, HostsAreGoodWhenAllAnswered)
{
    const auto workspace = workspaceFor(sampleProject());
    EXPECT_EQ(ui::statusOf(WizardStep::Hosts, *workspace).state, State::Waiting) << "not checked yet";
    answerAll(*workspace);
    const ui::StepStatus status = ui::statusOf(WizardStep::Hosts, *workspace);
    EXPECT_EQ(status.state, State::Ok) << status.line.toStdString();
    failOne(*workspace, "pg2", Error{ErrorKind::Connect, "No response from pg2", {}, {}});
    EXPECT_EQ(ui::statusOf(WizardStep::Hosts, *workspace).state, State::Problem);
}

TEST(Step, AMissingSecretIsNoCompleteDesign)
{
    const auto workspace = workspaceFor(sampleProject());
    answerAll(*workspace);
    EXPECT_EQ(ui::statusOf(WizardStep::Backups, *workspace).state, State::Ok);
    workspace->vault.set(QLatin1String(secret_name::s3Key), Secret());
    ASSERT_TRUE(waitUntil([&] { return workspace->vault.status() == ui::SecretVault::Status::Open; }));
    EXPECT_EQ(ui::statusOf(WizardStep::Backups, *workspace).state, State::NeedsYou);
    EXPECT_EQ(ui::overall(*workspace).state, State::NeedsYou);
}

TEST(Step, AlertingIsOffByDefaultAndReportsItsOwnSecrets)
{
    const auto workspace = workspaceFor(sampleProject());
    const auto status = [&] {
        EXPECT_TRUE(waitUntil([&] { return workspace->vault.status() == ui::SecretVault::Status::Open; }));
        return ui::statusOf(WizardStep::Alerting, *workspace);
    };
    EXPECT_EQ(status(), (ui::StepStatus{State::Off, "none"}));
    workspace->document.edit("Deploy", {}, [](Project &project) { project.monitoring.prometheus = true; });
    EXPECT_EQ(status().state, State::Problem) << "no receiver";
    workspace->document.edit("Webhook", {}, [](Project &project) { project.monitoring.webhook = true; });
    EXPECT_EQ(status().state, State::NeedsYou);
    EXPECT_EQ(ui::statusOf(WizardStep::Postgres, *workspace).state, State::Ok);
    workspace->vault.set("monitoring/webhook-url", Secret(QByteArray("no URL")));
    EXPECT_EQ(status().state, State::Problem);
    workspace->vault.set("monitoring/webhook-url", Secret(QByteArray("https://hooks.example.net/a")));
    EXPECT_EQ(status().state, State::Warning) << "no heartbeat";
    workspace->document.acceptWarning("no-heartbeat", true);
    EXPECT_EQ(status(), (ui::StepStatus{State::Ok, "Webhook"}));
}

TEST(Step, AFailedCheckIsSaidOnEveryPage)
{
    const auto workspace = workspaceFor(sampleProject());
    PreflightReport report;
    report.items.push_back({"pg1", {}, "ports", Verdict::Problem, "port 5432 on pg1 is taken", {}});
    workspace->knowledge.setChecked(workspace->document.project(), report);
    EXPECT_EQ(ui::overall(*workspace).state, State::Problem);

    workspace->document.edit("Accept", {}, [](Project &project) { project.acceptedWarnings << "no-backup"; });
    EXPECT_EQ(ui::overall(*workspace).state, State::Problem) << "that frees no port";
    workspace->document.edit("Port", {}, [](Project &project) { project.postgres.port = 5433; });
    EXPECT_EQ(ui::overall(*workspace).state, State::Warning);
    EXPECT_EQ(ui::statusOf(WizardStep::Hosts, *workspace).line, "check the hosts again");
}

TEST(Step, AProblemOfTheDesignHidesNoFailedCheck)
{
    const auto workspace = workspaceFor(twelveHosts());
    answerAll(*workspace);
    const QString line = ui::overall(*workspace).line;
    EXPECT_TRUE(line.contains("1 problem")) << line.toStdString();
    EXPECT_TRUE(line.contains(ui::statusOf(WizardStep::Hosts, *workspace).line)) << line.toStdString();
}

TEST(Step, AHostThatIsNotReachedIsSaidOnEveryPage)
{
    const auto workspace = workspaceFor(sampleProject());
    answerAll(*workspace);
    failOne(*workspace, "pg2", Error{ErrorKind::Connect, "No response from pg2", {}, {}});
    EXPECT_EQ(ui::overall(*workspace).state, State::Problem);
}

TEST(Step, AnEvenNumberOfEtcdMembersIsAProblemOfNetworkToo)
{
    const auto workspace = workspaceFor(sampleProject());
    workspace->document.edit("Roles", {}, [](Project &project) { project.hosts[0].roles.erase(Role::Etcd); });
    EXPECT_EQ(ui::statusOf(WizardStep::Network, *workspace).state, State::Problem);
}

TEST(Step, ProblemsShowOnTheirPages)
{
    const auto workspace = workspaceFor(brokenProject());
    for (const WizardStep step :
         {WizardStep::Hosts, WizardStep::Disks, WizardStep::Postgres, WizardStep::Backups, WizardStep::Network})
        EXPECT_EQ(ui::statusOf(step, *workspace).state, State::Problem) << ui::title(step).toStdString();
    EXPECT_EQ(ui::overall(*workspace).state, State::Problem);
}

TEST(Step, SuggestedHostsAskForTheirAddresses)
{
    Project project = sampleProject();
    project.cluster.clear();
    for (Host &host : project.hosts)
        host.address.clear();
    const auto workspace = workspaceFor(project);
    EXPECT_EQ(ui::statusOf(WizardStep::Hosts, *workspace), (ui::StepStatus{State::Waiting, "enter the addresses"}));
    EXPECT_EQ(ui::overall(*workspace, {}).state, State::Waiting);
}

TEST(Step, TheVersionIsANumberOnceTheHostsHaveAnswered)
{
    const auto workspace = workspaceFor(sampleProject());
    EXPECT_EQ(ui::statusOf(WizardStep::Postgres, *workspace, {}).line, "automatic version");
    answerAll(*workspace);
    EXPECT_EQ(ui::statusOf(WizardStep::Postgres, *workspace, {}).line, "version 17");
}

TEST(Step, BackupsAreNotGreenWhileTheSecretsHaveNoStore)
{
    const QTemporaryDir folder;
    const auto workspace = workspaceFor(sampleProject());
    ui::SecretVault &vault = workspace->vault;
    vault.setStore(std::make_shared<SealedSecretStore>(folder.filePath("secrets"), SealCost::leastForTests()));
    vault.begin(workspace->document.project().id);
    const auto enter = [&](const char *name) {
        vault.set(QLatin1String(name), Secret(QByteArray("fake")));
        EXPECT_TRUE(waitUntil([&] { return vault.status() == ui::SecretVault::Status::Refused; }));
        EXPECT_EQ(ui::overall(*workspace).state, State::NeedsYou);
        return ui::statusOf(WizardStep::Backups, *workspace).line;
    };
    EXPECT_TRUE(enter(secret_name::s3Key).startsWith("1 secret"));
    EXPECT_EQ(enter(secret_name::s3KeySecret), "secrets not stored yet");
}

TEST(Step, TheFooterIsGreenOnlyWhenReviewCanDeploy)
{
    const auto workspace = workspaceFor(sampleProject());
    answerAll(*workspace);
    EXPECT_EQ(ui::overall(*workspace).state, State::Waiting);
    const auto blocked = comparisonOf(*workspace);
    blocked->plan.blocked.push_back({ErrorKind::Blocked, "a disk of pg2 holds data", {}, {}});
    workspace->comparison.show(blocked);
    EXPECT_EQ(ui::overall(*workspace).state, State::Problem);
    workspace->comparison.show(comparisonOf(*workspace));
    EXPECT_EQ(ui::overall(*workspace), (ui::StepStatus{State::Ok, "Ready to deploy."}));
    workspace->document.edit("Port", {}, [](Project &project) { project.postgres.port = 5433; });
    EXPECT_EQ(ui::overall(*workspace).state, State::Waiting);
}

TEST(Step, ASuccessfulDeploymentClearsFailedChecks)
{
    const auto workspace = workspaceFor(sampleProject());
    answerAll(*workspace);
    PreflightReport report;
    report.items.push_back({"pg3", "pg1", "reach", Verdict::Problem, "pg3 cannot reach pg1", {}});
    workspace->knowledge.setChecked(workspace->document.project(), report);
    workspace->knowledge.setRepositoryTried(workspace->document.project().backup, false);
    ASSERT_TRUE(waitUntil([&] { return QDateTime::currentDateTimeUtc() > workspace->knowledge.checkedAt(); }));
    ui::DeploymentEnd end;
    end.summary = "deployed";
    end.left = Plan();
    workspace->deployment.replay(comparisonOf(*workspace), {}, end);
    EXPECT_EQ(ui::statusOf(WizardStep::Hosts, *workspace).state, State::Ok);
    EXPECT_EQ(ui::overall(*workspace).state, State::Waiting) << ui::overall(*workspace).line.toStdString();
}

TEST(SetupView, ReportsOnlyVisitedStepsUntilReview)
{
    Project project = sampleProject();
    project.postgres.port = 70000;
    project.backup.retainDays = 0;
    const auto workspace = workspaceFor(project);
    ui::SetupView view(*workspace);
    for (const WizardStep step : ui::wizardSteps)
        EXPECT_EQ(railState(view, step), State::Waiting) << ui::title(step).toStdString();
    EXPECT_EQ(ui::overall(*workspace, {}).state, State::Waiting);
    view.goTo(WizardStep::Backups);
    EXPECT_EQ(railState(view, WizardStep::Backups), State::Problem);
    EXPECT_EQ(railState(view, WizardStep::Network), State::Waiting);
    view.goTo(WizardStep::Review);
    EXPECT_EQ(railState(view, WizardStep::Network), State::Problem);
    EXPECT_EQ(railState(view, WizardStep::Disks), State::Ok);

    workspace->reset(project, {}, false);
    EXPECT_EQ(railState(view, WizardStep::Network), State::Waiting) << "a new project";
    workspace->reset(project, "prod.howdah", false);
    EXPECT_EQ(railState(view, WizardStep::Network), State::Problem) << "an opened project";
}

TEST(SetupView, BackAndNextStayInPlace)
{
    const auto workspace = workspaceFor(brokenProject());
    ui::SetupView view(*workspace);
    view.setFooterButton(WizardStep::Review, new QPushButton("Deploy"));
    view.resize(1024, 600);
    view.show();
    QList<QRect> first;
    for (const WizardStep step : ui::wizardSteps) {
        view.goTo(step);
        QCoreApplication::processEvents();
        QList<QRect> places;
        for (const QPushButton *button : view.findChildren<QPushButton *>()) {
            if (button->isVisible() && button->text() != "Show problem")
                places << QRect(button->mapTo(&view, QPoint()), button->size());
        }
        ASSERT_EQ(places.size(), 2);
        if (first.isEmpty())
            first = places;
        EXPECT_TRUE(places == first) << ui::title(step).toStdString();
    }
}

TEST(StepModel, FollowsTheProject)
{
    const auto workspace = workspaceFor(sampleProject());
    ui::StepModel model(*workspace);
    const QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::Fatal);
    const QModelIndex network = model.index(static_cast<int>(WizardStep::Network));
    const QVariant before = model.data(network, Qt::AccessibleTextRole);
    workspace->document.edit("Port", {}, [](Project &project) { project.postgres.port = 70000; });
    EXPECT_NE(model.data(network, Qt::AccessibleTextRole), before);
}

TEST(StepModel, FollowsTheSecrets)
{
    const auto workspace = workspaceFor(sampleProject());
    ASSERT_TRUE(waitUntil([&] { return workspace->vault.status() == ui::SecretVault::Status::Open; }));
    ui::StepModel model(*workspace);
    const QModelIndex backups = model.index(static_cast<int>(WizardStep::Backups));
    ASSERT_NE(model.data(backups, ui::StateRole).value<State>(), State::NeedsYou);
    workspace->vault.set(QLatin1String(secret_name::s3Key), Secret());
    EXPECT_TRUE(waitUntil([&] { return model.data(backups, ui::StateRole).value<State>() == State::NeedsYou; }));
}

TEST(SetupView, StepsAreGoneToInAnyOrder)
{
    const auto workspace = workspaceFor(sampleProject());
    ui::SetupView view(*workspace);
    for (const WizardStep step : ui::wizardSteps)
        view.setPage(step, new QWidget);
    view.resize(1440, 800);
    view.show();
    view.goTo(WizardStep::Network);
    EXPECT_EQ(view.step(), WizardStep::Network);
    QPushButton *back = nullptr;
    for (QPushButton *button : view.findChildren<QPushButton *>()) {
        if (button->text() == "Bac&k")
            back = button;
    }
    ASSERT_NE(back, nullptr);
    QTest::mouseClick(back, Qt::LeftButton);
    EXPECT_EQ(view.step(), WizardStep::Backups);
    QTest::keyClick(view.findChild<ui::StepRail *>(), Qt::Key_Up);
    EXPECT_EQ(view.step(), WizardStep::Postgres);
}

} // namespace
} // namespace howdah::test
