// The window on a screen of 1366x768: a deployment, its interruption, and what must stay in place.

#include "core/project/file/project_file.h"
#include "core/workflow/deploy/deploy_workflow.h"
#include "tests/support/ui/scene.h"
#include "tests/unit/ui/window/main_window_fixture.h"
#include "ui/document/secrets/vault_card.h"
#include "ui/run/deploy_page.h"
#include "ui/run/host_log.h"
#include "ui/run/lane_view.h"
#include "ui/run/log_area.h"
#include "ui/start/start_actions.h"
#include "ui/start/start_page.h"
#include "ui/wizard/setup_view.h"

#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>

namespace howdah::test::laptop_test {
namespace {

bool isWhole(const QWidget *widget)
{
    return widget->isVisible() && widget->visibleRegion().boundingRect() == widget->rect();
}

class Laptop : public MainWindowFixture {
protected:
    void SetUp() override
    {
        window_.resize(1366, 745);
        project_.id = newProject().id;
        ASSERT_TRUE(saveProject(project_, path_));
    }

    /// Every host is in its first step, and has more output than fits.
    void beginDeployment()
    {
        window_.openProject(path_);
        window_.goTo(ui::Step::Deploy);
        const auto compared = std::make_shared<ui::ComparedPlan>();
        compared->project = project_;
        compared->workflow = std::make_shared<DeployWorkflow>(nullptr);
        const qint64 now = QDateTime::currentMSecsSinceEpoch();
        std::vector<RunEvent> events{{now, RunStarted{4, 4}}};
        for (const Host &host : project_.hosts) {
            const QString id = appendStep(compared->plan, host.name, "packages", "Install packages").id;
            events.push_back({now, StepStarted{id, host.name, "Install packages"}});
            events.insert(events.end(), 30, {now, StepLog{id, host.name, LogLevel::Output, QString(200, 'x')}});
        }
        window_.workspace().deployment.replay(compared, events, {});
        settle();
    }

    Project project_ = sampleProject();
    const QString path_ = folder_.filePath("prod.howdah");
};

TEST_F(Laptop, ADeploymentShowsTheTimelineAndTheLogsOfFourHosts)
{
    beginDeployment();
    ASSERT_EQ(window_.size(), QSize(1366, 745));
    const auto *page = window_.findChild<ui::DeployPage *>();
    EXPECT_TRUE(isWhole(page->findChild<ui::LaneView *>()));
    ASSERT_EQ(project_.hosts.size(), 4U);
    for (const Host &host : project_.hosts) {
        ui::LogView *view = page->logs()->log(host.name)->view();
        EXPECT_FALSE(view->visibleText().isEmpty());
        settle();
        EXPECT_TRUE(isWhole(view));
        EXPECT_GE(view->rowsVisible(), 9);
        EXPECT_GE(view->visibleColumns(), 70);
    }
    page->logs()->showHost("pg2");
    settle();
    EXPECT_GE(page->logs()->log("pg2")->view()->visibleColumns(), 120) << "a chosen host gets the whole width";
}

TEST_F(Laptop, TheNextProgramOffersToResumeAnInterruptedDeployment)
{
    beginDeployment();
    ui::RecentProjects recent(folder_.filePath("settings.ini"));
    ui::MainWindow next(noAccess(), recent);
    next.resize(1366, 745);
    next.show();
    auto *resume = next.findChild<ui::StartPage *>()->findChild<QPushButton *>("resume");
    ASSERT_TRUE(resume->isVisible());
    resume->click();
    const auto *setup = next.findChild<ui::SetupView *>();
    EXPECT_TRUE(setup->isVisible());
    EXPECT_EQ(setup->step(), ui::Step::Review);
    EXPECT_EQ(ui::statusOf(ui::Step::Deploy, next.workspace()).state, ui::State::NeedsYou);
}

TEST_F(Laptop, ThePassphraseCardMovesNeitherThePageNorTheFooter)
{
    window_.begin(project_);
    window_.goTo(ui::Step::Backups);
    const auto *setup = window_.findChild<ui::SetupView *>();
    const auto places = [&] {
        settle();
        return std::pair{setup->page(ui::Step::Backups)->mapTo(&window_, QPoint()), setup->geometry()};
    };
    const auto before = places();
    auto *card = window_.findChild<ui::VaultCard *>();
    ASSERT_FALSE(card->isVisible());
    card->show();
    EXPECT_EQ(places(), before);
    EXPECT_TRUE(isWhole(card));
}

TEST_F(Laptop, TheStartPageNeedsNoScrolling)
{
    auto *actions = window_.findChild<ui::StartActions *>();
    actions->setLabVisible(true);
    settle();
    EXPECT_EQ(actions->findChild<QScrollArea *>()->verticalScrollBar()->maximum(), 0);
    EXPECT_TRUE(std::ranges::all_of(actions->findChildren<QLabel *>(), isWhole));
}

} // namespace
} // namespace howdah::test::laptop_test
