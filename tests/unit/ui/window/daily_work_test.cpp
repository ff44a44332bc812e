// What connects the parts of a window on a running cluster: runs, hints, changes that are not deployed, and the switcher.

#include "core/base/task_table.h"
#include "core/project/file/project_file.h"
#include "core/record/shared_project.h"
#include "core/run/survey/deployed_project.h"
#include "tests/support/ui/scene.h"
#include "tests/unit/ui/monitor/live_sample.h"
#include "tests/unit/ui/window/main_window_fixture.h"
#include "ui/monitor/monitor_page.h"
#include "ui/monitor/operations/operation_run.h"
#include "ui/monitor/operations/reinitialize_dialog.h"
#include "ui/monitor/topology/member_card.h"
#include "ui/pages/apply_dialog.h"
#include "ui/pages/parameters/parameters_page.h"
#include "ui/run/operations_panel.h"
#include "ui/start/start_page.h"
#include "ui/widgets/forms/form.h"
#include "ui/window/changes_bar.h"
#include "ui/window/notice_area.h"
#include "ui/window/production_mark.h"
#include "ui/window/project_bar.h"
#include "ui/wizard/review/review_page.h"
#include "ui/wizard/setup_view.h"

#include <QLabel>
#include <QMessageBox>
#include <QPushButton>
#include <QSignalSpy>
#include <QStatusBar>
#include <QToolButton>
#include <QUndoStack>

#include <future>

namespace howdah::test::daily_work_test {
namespace {

/// Ignores a request to stop until it is released, as an upgrade does while the database is down.
class Uninterruptible final : public Workflow {
public:
    [[nodiscard]] WorkflowInfo info(const Project &) const override
    {
        return {"upgrade", {}, WorkflowInfo::Locks::None};
    }
    [[nodiscard]] Result<Survey> survey(ClusterSession &, const std::stop_token &) const override { return Survey(); }
    [[nodiscard]] Plan plan(const Snapshot &) const override { return {}; }
    [[nodiscard]] Outcome verify(const Prepared &, const RunReport &, ClusterSession &,
                                 const std::stop_token &) override
    {
        release.get_future().wait_for(std::chrono::minutes(1));
        return outcome;
    }

    Outcome outcome;
    std::promise<void> release;
};

class DailyWork : public MainWindowFixture {
protected:
    DailyWork()
    {
        window_.openProject(saved(sampleProject()));
        workspace().setServed(true);
        window_.showMonitor();
        LiveSample sample(sampleProject());
        sample.giveRoom();
        sample.showIn(workspace());
    }
    [[nodiscard]] ui::Workspace &workspace() { return window_.workspace(); }
    [[nodiscard]] QString saved(const Project &project)
    {
        QString path = folder_.filePath(project.cluster + ".howdah");
        EXPECT_TRUE(saveProject(project, path));
        recent_.add(ui::describeProject(project, path));
        return path;
    }
    [[nodiscard]] QString otherProject()
    {
        Project other = sampleProject();
        other.id = newProject().id;
        other.cluster = "other";
        return saved(other);
    }
    [[nodiscard]] std::shared_ptr<Uninterruptible> startRun()
    {
        auto workflow = std::make_shared<Uninterruptible>();
        ui::ComparedPlan plan = ui::planFromMonitor(workspace(), workflow);
        plan.forecast.title = "Upgrade prod";
        ui::OperationRun::launch(workspace(), plan);
        return workflow;
    }
};

TEST_F(DailyWork, TheStatusBarLeadsToARunningOperation)
{
    const auto run = startRun();
    window_.goTo(ui::Step::Hosts);
    auto *work = window_.findChild<QToolButton *>("work");
    EXPECT_TRUE(work->text().contains("Upgrade prod"));
    work->click();
    EXPECT_TRUE(window_.findChild<ui::OperationsPanel *>()->isVisible());
    run->release.set_value();
    EXPECT_TRUE(waitUntil([&] { return work->isHidden(); }));
}

TEST_F(DailyWork, FiveMembersAreVisibleBesideANoticeAndARun)
{
    Project project = sampleProject();
    for (const QChar number : {u'4', u'5'}) {
        Host &added = project.hosts.emplace_back();
        added.name = QStringLiteral("pg") + number;
        added.address = QStringLiteral("10.0.0.4") + number;
        added.roles = {Role::Postgres};
    }
    workspace().document.edit("Add replicas", {}, [&](Project &edited) { edited = project; });
    window_.resize(1366, 768);
    window_.show();
    window_.findChild<ui::NoticeArea *>()->showError({ErrorKind::Io, "could not save the project", {}, {}});
    const auto run = startRun();
    Q_EMIT workspace().operations.showRequested(workspace().operations.runs().back().get());
    LiveSample(project).showIn(workspace());
    settle();
    int whole = 0;
    for (const auto *card : window_.findChildren<ui::MemberCard *>())
        whole += card->isVisible() && card->visibleRegion().boundingRect() == card->rect() ? 1 : 0;
    EXPECT_EQ(whole, 5);
    if (const QString folder = qEnvironmentVariable("HOWDAH_SCENES_DIR"); !folder.isEmpty())
        window_.grab().save(folder + "/five-members.png");
    run->release.set_value();
}

TEST_F(DailyWork, ASuccessClosesThePanelAndAFailureStays)
{
    auto *panel = window_.findChild<ui::OperationsPanel *>();
    const QSignalSpy succeeded(panel, &ui::OperationsPanel::succeeded);
    const auto run = [&](const Outcome &outcome) {
        const auto workflow = startRun();
        Q_EMIT workspace().operations.showRequested(workspace().operations.runs().back().get());
        workflow->outcome = outcome;
        workflow->release.set_value();
        EXPECT_TRUE(waitUntil([&] { return workspace().operations.titles().isEmpty(); }));
        settle();
        return panel->isVisible();
    };
    EXPECT_FALSE(run({}));
    ASSERT_EQ(succeeded.count(), 1);
    EXPECT_TRUE(succeeded[0][0].toString().contains("Upgrade prod"));
    EXPECT_TRUE(run({Error{ErrorKind::RemoteExit, "failed", {}, {}}}));
    panel->hideSuccess();
    EXPECT_TRUE(panel->isVisible());
    // Monitor can hide this result at any time, when its poll of the sample hosts fails.
    run({.summary = "done", .details = {"something is left to do"}});
    EXPECT_EQ(succeeded.count(), 1) << "a result with more to say does not close the panel";
    panel->open(workspace().operations.runs().back().get());
    ASSERT_TRUE(panel->isVisible());
    panel->hideSuccess();
    EXPECT_FALSE(panel->isVisible());
}

TEST_F(DailyWork, ASuccessStaysInTheStatusBarUntilAProblemBegins)
{
    const auto line = [&] { return window_.statusBar()->findChild<QLabel *>("result")->text(); };
    const auto show = [&](bool hasLeader, bool isPaused = false) {
        LiveSample sample(sampleProject());
        if (!hasLeader)
            sample.noLeader();
        if (isPaused)
            sample.pause();
        sample.showIn(workspace());
    };
    show(false);
    Q_EMIT window_.findChild<ui::OperationsPanel *>()->succeeded("Recovered");
    Q_EMIT window_.findChild<ui::MonitorPage *>()->stateChanged(ui::State::Problem, "the repaired problem");
    EXPECT_EQ(line(), "Recovered");
    show(true, true);
    EXPECT_EQ(line(), "Recovered");
    show(false);
    EXPECT_EQ(line(), "");
}

TEST_F(DailyWork, AProblemThatARepairHasMutedDoesNotEraseItsResult)
{
    LiveSample sample(sampleProject());
    sample.withoutStatistics();
    for (const Host *balancer : sample.project.withRole(Role::Haproxy)) {
        sample.host(balancer->name).units["haproxy.service"].active = "inactive";
        sample.host(balancer->name).listeners.clear();
    }
    sample.showIn(workspace());
    QSignalSpy states(window_.findChild<ui::MonitorPage *>(), &ui::MonitorPage::stateChanged);
    sample.host("pg1").operations.runs = {{sample.project.cluster, "recover", {}, "ada@laptop", {}}};
    sample.showIn(workspace());
    ASSERT_FALSE(states.empty());
    ASSERT_NE(states.last().first().value<ui::State>(), ui::State::Problem);

    Q_EMIT window_.findChild<ui::OperationsPanel *>()->succeeded("Recovered");
    sample.host("pg1").operations.runs.clear();
    sample.showIn(workspace());
    EXPECT_EQ(states.last().first().value<ui::State>(), ui::State::Problem);
    EXPECT_EQ(window_.statusBar()->findChild<QLabel *>("result")->text(), "Recovered");
}

TEST_F(DailyWork, TheProductionMarkIsSetInTheWindow)
{
    action("Mark as production")->trigger();
    EXPECT_TRUE(recent_.find(workspace().document.path())->isProduction);
    EXPECT_TRUE(window_.findChild<ui::ProductionMark *>()->marks(window_));
}

TEST_F(DailyWork, TheMenusHaveAtMost55Entries)
{
    std::ptrdiff_t entries = 0;
    for (const QAction *title : window_.menuBar()->actions())
        entries += title->isVisible() ? std::ranges::count_if(
                       title->menu()->actions(),
                       [](const QAction *entry) { return entry->isVisible() && !entry->isSeparator(); })
                                      : 0;
    EXPECT_LE(entries, 55);
}

TEST_F(DailyWork, AWindowStaysOpenUntilItsRunHasStopped)
{
    const auto run = startRun();
    window_.close();
    const auto *question = window_.findChild<QMessageBox *>();
    ASSERT_NE(question, nullptr);
    EXPECT_EQ(question->buttonRole(question->defaultButton()), QMessageBox::RejectRole);
    for (QAbstractButton *button : question->buttons()) {
        if (question->buttonRole(button) == QMessageBox::AcceptRole)
            button->click();
    }
    settle();
    EXPECT_TRUE(workspace().operations.runs().back()->isStopping());
    EXPECT_TRUE(window_.isVisible());
    run->release.set_value();
    EXPECT_TRUE(waitUntil([&] { return !window_.isVisible(); }));
}

TEST_F(DailyWork, TheButtonOfAHintOpensItsTaskForItsHost)
{
    const QWidget *card = window_.findChild<ui::NoticeArea *>()->showError(
        {ErrorKind::Blocked, "diverged", advise("run %1", {taskCommand(TaskId::Reinit, "PROJECT %1", "pg3")}), {}});
    card->findChild<QPushButton *>()->click();
    ASSERT_TRUE(waitUntil([&] { return window_.findChild<ui::ReinitializeDialog *>() != nullptr; }));
    EXPECT_EQ(window_.findChild<ui::MonitorPage *>()->selected(), "pg3");
}

TEST_F(DailyWork, AChangedParameterIsInTheBarUntilItIsUndone)
{
    auto *bar = window_.findChild<ui::ChangesBar *>();
    bar->setRecord(fail(ErrorKind::Timeout, "no answer"));
    EXPECT_TRUE(bar->isVisible()) << "unknown must not look like no changes";
    bar->setRecord(ClusterRecord{sharedProject(sampleProject()), {}, {}, {}});
    EXPECT_FALSE(bar->isVisible());
    action("Parameters")->trigger();
    EXPECT_TRUE(window_.findChild<ui::ParametersPage *>()->isVisible());
    workspace().document.edit("Set", {},
                              [](Project &project) { project.postgres.parameters.insert("work_mem", "1GB"); });
    EXPECT_TRUE(bar->isVisible());
    bar->findChild<QPushButton *>("apply")->click();
    ASSERT_TRUE(window_.findChild<ui::ApplyDialog *>()->isVisible());
    window_.findChild<ui::ApplyDialog *>()->reject();
    window_.showMonitor();
    EXPECT_TRUE(bar->findChild<QPushButton *>("apply")->isVisible());
    window_.goTo(ui::Step::Review);
    EXPECT_FALSE(bar->isVisible());
    window_.goTo(ui::Step::Hosts);
    EXPECT_TRUE(bar->isVisible());
    workspace().document.undoStack()->undo();
    EXPECT_FALSE(bar->isVisible());
}

TEST_F(DailyWork, ARunAppearsOnThePageThatStartedIt)
{
    window_.goTo(ui::Step::Parameters);
    const auto run = startRun();
    Q_EMIT workspace().operations.showRequested(workspace().operations.runs().back().get());
    const auto *panel = window_.findChild<ui::OperationsPanel *>();
    EXPECT_TRUE(panel->isVisible() && window_.findChild<ui::ParametersPage *>()->isVisible());
    window_.goTo(ui::Step::Hosts);
    EXPECT_FALSE(panel->isVisible());
    window_.showMonitor();
    EXPECT_TRUE(panel->isVisible() && window_.findChild<ui::MonitorPage *>()->isAncestorOf(panel));
    run->release.set_value();
}

TEST_F(DailyWork, SettingsThatAreFixedAreReadOnlyUntilAnotherProjectIsOpened)
{
    const auto editable = [&] {
        int count = 0;
        for (const ui::Form *form : window_.findChildren<ui::Form *>()) {
            for (const char *field : {"postgres.version", "postgres.data_parent", "postgres.locale"})
                count += form->editor(field) != nullptr && form->editor(field)->isEnabled() ? 1 : 0;
        }
        return count;
    };
    EXPECT_EQ(editable(), 0);
    window_.switchTo(otherProject());
    EXPECT_TRUE(waitUntil([&] { return editable() == 3; }));
}

TEST_F(DailyWork, AParameterThatIsAlreadyLiveIsNotUndeployed)
{
    Project project = sampleProject();
    const ClusterRecord record{sharedProject(project), {}, {}, {}};
    project.postgres.parameters.insert({{"work_mem", "1GB"}, {"jit", "off"}});
    const QJsonObject live{{"parameters", QJsonObject{{"work_mem", "1GB"}, {"jit", "on"}}}};
    EXPECT_EQ(undeployedSettings(project, record, {{"postgresql", live}}), QStringList{"postgres.parameters.jit"});
}

TEST_F(DailyWork, AProblemInTheFooterAndInReviewLeadsToItsField)
{
    auto *setup = window_.findChild<ui::SetupView *>();
    workspace().document.edit("Set", {},
                              [](Project &project) { project.haproxy.replicaPort = project.haproxy.primaryPort; });
    const auto press = [&](const QString &text) {
        const QList<QPushButton *> buttons = setup->findChildren<QPushButton *>();
        const auto found =
            std::ranges::find_if(buttons, [&](auto *one) { return one->isVisible() && one->text() == text; });
        if (found != buttons.end())
            (*found)->click();
        return found != buttons.end();
    };
    for (const auto &[step, text] : {std::pair(ui::Step::Review, "Show setting"), {ui::Step::Hosts, "Show problem"}}) {
        window_.goTo(step);
        ASSERT_TRUE(waitUntil([&, label = text] { return press(label); }));
        EXPECT_TRUE(waitUntil([&] { return setup->step() == ui::Step::Network; })) << text;
    }
}

TEST_F(DailyWork, TheSwitcherReplacesTheProjectOfTheWindow)
{
    const QString other = otherProject();
    const auto *bar = window_.findChild<ui::ProjectBar *>();
    Q_EMIT bar->switcher()->aboutToShow();
    bar->switcher()->actions().first()->trigger();
    ASSERT_TRUE(waitUntil([&] { return workspace().document.path() == other; }));
    settle();
    EXPECT_TRUE(workspace().monitor.facts().isEmpty());
}

TEST_F(DailyWork, ARunKeepsItsWindowWhenTheUserSwitches)
{
    const auto run = startRun();
    const QSignalSpy wanted(&window_, &ui::MainWindow::windowWanted);
    window_.switchTo(otherProject());
    EXPECT_EQ(wanted.size(), 1);
    EXPECT_EQ(workspace().document.project().cluster, "prod");
    run->release.set_value();
}

TEST_F(DailyWork, TheTableOfAllClustersIsAPageOfTheSameWindow)
{
    action("All clusters")->trigger();
    EXPECT_TRUE(window_.findChild<ui::StartPage *>()->isVisible());
    EXPECT_TRUE(window_.hasProject());
    action("Monitor")->trigger();
    EXPECT_TRUE(window_.findChild<ui::MonitorPage *>()->isVisible());
}

} // namespace
} // namespace howdah::test::daily_work_test
