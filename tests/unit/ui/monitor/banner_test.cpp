#include "tests/unit/ui/monitor/monitor_fixture.h"
#include "ui/monitor/alerts/monitor_banner.h"
#include "ui/monitor/alerts/monitor_findings.h"
#include "ui/monitor/monitor_actions.h"
#include "ui/monitor/upgrade/upgrade_dialog.h"

#include <QLabel>
#include <QPushButton>
#include <QSignalSpy>

namespace howdah::test {
namespace {

class Banner : public Monitor {
protected:
    [[nodiscard]] ui::ClusterPicture picture() const { return ui::pictureOf(workspace_->monitor, sample_.when); }
    [[nodiscard]] QList<QPushButton *> offers() const
    {
        QList<QPushButton *> buttons = page_.findChild<ui::MonitorBanner *>()->findChildren<QPushButton *>();
        buttons.removeIf([](const QPushButton *button) { return !button->isVisible(); });
        return buttons;
    }
    /// pg1 loses power, and pg2 leads 30 seconds later.
    std::vector<HostSample> failover()
    {
        std::vector<HostSample> samples = sample_.samples();
        samples.push_back(samples.front());
        samples.back().facts = fail(ErrorKind::Connect, "timed out");
        sample_.when += 30'000;
        sample_.member("pg1").insert("role", "replica");
        sample_.member("pg2").insert("role", "leader");
        std::swap(sample_.host("pg1").patroni, sample_.host("pg2").patroni);
        const std::vector<HostSample> later = sample_.samples();
        samples.insert(samples.end(), later.begin() + 1, later.end());
        return samples;
    }
};

TEST_F(Banner, AFailoverIsTheHeadlineUntilTheOldLeaderIsBack)
{
    show();
    std::vector<HostSample> samples = failover();
    workspace_->monitor.replay(sample_.project, samples);
    const LeaderChange change = workspace_->monitor.leaderChange().value_or(LeaderChange());
    EXPECT_TRUE(change.isFailure && change.from == "pg1" && change.to == "pg2");
    EXPECT_EQ(change.lastSeen.secsTo(change.firstSeen), 30);
    EXPECT_EQ(picture().headline, picture().news.event);
    EXPECT_FALSE(picture().news.advice.isEmpty());

    samples.push_back(sample_.samples().front());
    workspace_->monitor.replay(sample_.project, samples);
    EXPECT_EQ(picture().headline, "");
}

TEST_F(Banner, ASecondPrimaryIsAProblemWithAStopButtonInsteadOfResume)
{
    sample_.pause();
    sample_.host("pg3").patroni = sample_.host("pg1").patroni;
    sample_.host("pg3").live = sample_.host("pg1").live;
    show();
    EXPECT_EQ(card("pg3")->member().state, ui::State::Problem);
    ASSERT_EQ(offers().size(), 1);
    std::optional<Alert> requested;
    const auto *banner = page_.findChild<ui::MonitorBanner *>();
    QObject::connect(banner, &ui::MonitorBanner::actionRequested, banner,
                     [&](const Alert &alert) { requested = alert; });
    offers().first()->click();
    EXPECT_EQ(name(requested.value_or(Alert()).kind), "second-writer");
    EXPECT_EQ(requested.value_or(Alert()).host, "pg3");
    EXPECT_TRUE(ui::taskFor(requested.value_or(Alert())).has_value());
}

TEST_F(Banner, AChangeOfLeaderDuringAnUpdateIsNoFailure)
{
    sample_.host("pg3").operations.runs = {{sample_.project.cluster, "update", {}, "ada@laptop", {}}};
    workspace_->monitor.replay(sample_.project, failover());
    EXPECT_FALSE(workspace_->monitor.leaderChange().value_or(LeaderChange{{}, {}, {}, {}, true}).isFailure);
}

TEST_F(Banner, AnUpgradeOfAColleagueOffersNoRepairAndHidesNoOtherProblem)
{
    sample_.pause();
    show();
    ASSERT_EQ(offers().size(), 1);
    sample_.host("pg3").operations.runs = {{sample_.project.cluster, "upgrade", {}, "ada@laptop", {}}};
    sample_.host("pg3").operations.upgrade = UpgradeFact();
    show();
    EXPECT_TRUE(offers().isEmpty());
    EXPECT_FALSE(page_.actions().pause->isEnabled());
    EXPECT_EQ(picture().state(), ui::State::Running);
    EXPECT_TRUE(picture().headline.contains("ada@laptop"));
    sample_.host("pg2").mounts[1].available = 0;
    show();
    EXPECT_EQ(picture().state(), ui::State::Problem);
    EXPECT_TRUE(page_.findChild<ui::MonitorBanner *>()->text().endsWith(picture().findings.front().text));
}

TEST_F(Banner, AnInterruptedDeploymentAndUpgradeCanBeResumed)
{
    sample_.host("pg1").operations.deployment = DeploymentFact{false, "ada@laptop", {}};
    show();
    const QSignalSpy review(&page_.actions(), &ui::MonitorActions::reviewRequested);
    ASSERT_EQ(offers().size(), 1);
    offers().front()->click();
    EXPECT_EQ(review.size(), 1);
    sample_.host("pg2").mounts[1].available = 0;
    show();
    EXPECT_TRUE(picture().verdict().startsWith(operationTitle("deploy"))) << "another problem does not hide it";

    sample_.host("pg1").operations.upgrade = UpgradeFact();
    sample_.pause();
    show();
    ASSERT_EQ(offers().size(), 1);
    offers().front()->click();
    EXPECT_NE(page_.findChild<ui::UpgradeDialog *>(), nullptr);
}

} // namespace
} // namespace howdah::test
