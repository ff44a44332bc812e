// What Monitor has not read yet is not shown as a fact.

#include "tests/unit/ui/monitor/monitor_fixture.h"
#include "ui/monitor/activity/activity_tab.h"
#include "ui/monitor/alerts/alert_model.h"

#include <QComboBox>

namespace howdah::test::unknown_test {
namespace {

TEST_F(Monitor, AnEtcdMemberThatWasNotCheckedYetHasNotFailed)
{
    std::vector<HostSample> samples = sample_.samples();
    samples.erase(samples.begin());
    workspace_->monitor.replay(sample_.project, samples);
    EXPECT_EQ(ui::pictureOf(workspace_->monitor, sample_.when).etcd.state, ui::State::Unknown);
}

TEST_F(Monitor, APrimaryWithAnOutdatedListIsNotAHealthyReplica)
{
    std::vector<HostSample> samples = sample_.samples();
    HostFacts &former = *samples.at(2).facts;
    former.patroni = samples.front().facts->patroni;
    former.patroniCluster =
        QJsonObject{{"members", QJsonArray{QJsonObject{{"name", "pg3"}, {"role", "leader"}, {"timeline", 6}}}}};
    workspace_->monitor.replay(sample_.project, samples);
    const ui::ClusterPicture picture = ui::pictureOf(workspace_->monitor, sample_.when);
    EXPECT_NE(picture.member("pg3")->state, ui::State::Ok);
    EXPECT_EQ(picture.member("pg3")->edge, ui::EdgeKind::Unknown);
}

TEST_F(Monitor, ANewLeaderIsNotCountedAsAReplica)
{
    const HostSample balancer = sample_.samples().back();
    sample_.member("pg1") = {};
    sample_.member("pg2").insert("role", "leader");
    sample_.host("pg2").patroni = std::exchange(sample_.host("pg1").patroni, std::nullopt);
    std::vector<HostSample> samples = sample_.samples();
    samples.back() = balancer;
    workspace_->monitor.replay(sample_.project, samples);
    EXPECT_EQ(ui::pictureOf(workspace_->monitor, sample_.when).balancers.at(0).replicasServing, 1);
}

TEST_F(Monitor, ActivityFollowsTheLeaderUntilAMemberIsChosen)
{
    show();
    page_.showTab(ui::MonitorTabs::Activity);
    const auto *member = page_.findChild<ui::ActivityTab *>()->findChild<QComboBox *>();
    sample_.member("pg1").insert("role", "replica");
    sample_.member("pg2").insert("role", "leader");
    std::swap(sample_.host("pg1").patroni, sample_.host("pg2").patroni);
    show();
    EXPECT_TRUE(member->currentIndex() == 0 && member->currentText().contains("pg2"));
    page_.select("pg3");
    show();
    EXPECT_EQ(member->currentData(), "pg3");
}

TEST_F(Monitor, ConsequencesAreFoldedAndGiveNoAdvice)
{
    sample_.noLeader();
    show();
    const auto *model = page_.findChild<ui::AlertModel *>();
    ASSERT_EQ(model->rowCount(), 1);
    button(&page_, QStringLiteral("Consequences (%1)").arg(model->consequences()))->click();
    ASSERT_GT(model->rowCount(), 1);
    EXPECT_FALSE(model->index(1, ui::AlertModel::Next).data().isValid());
}

} // namespace
} // namespace howdah::test::unknown_test
