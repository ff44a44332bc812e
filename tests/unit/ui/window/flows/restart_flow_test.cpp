#include "ui/window/flows/restart_flow.h"

#include "tests/support/ui/samples.h"
#include "tests/support/ui/scene.h"
#include "tests/unit/ui/monitor/live_sample.h"

#include <gtest/gtest.h>

namespace howdah::test {
namespace {

class RestartFlows : public testing::Test {
protected:
    RestartFlows() { sample_.showIn(*workspace_); }

    void endDeployment(const std::optional<Error> &error = {})
    {
        ui::RunEnd end;
        end.error = error;
        end.left = Plan();
        end.status = workspace_->monitor.status();
        SettingsSeen &settings = end.settings.emplace();
        for (const char *member : {"pg1", "pg2", "pg3"})
            settings.unmet.push_back({member, "max_connections", "250", "200", UnmetSetting::Why::AwaitsRestart});
        auto plan = std::make_shared<ui::ComparedPlan>();
        plan->project = sampleProject();
        workspace_->deployment.replay(plan, {}, end);
    }
    void seePending(const QStringList &members)
    {
        for (const QString &member : members) {
            sample_.member(member).insert("pending_restart", true);
            sample_.host(member).patroni = [&] {
                QJsonObject state = sample_.host(member).patroni.value_or(QJsonObject());
                state.insert("pending_restart", true);
                return state;
            }();
        }
        sample_.showIn(*workspace_);
        settle();
    }
    [[nodiscard]] std::size_t restarts() const { return workspace_->operations.runs().size(); }

    std::unique_ptr<ui::Workspace> workspace_ = workspaceFor(sampleProject());
    LiveSample sample_{sampleProject()};
    ui::RestartFlow flow_{*workspace_};
};

TEST_F(RestartFlows, ItStartsOnceWhenEveryPendingRestartIsSeen)
{
    flow_.restartAfterDeployment();
    endDeployment();
    seePending({"pg1", "pg2"});
    EXPECT_EQ(restarts(), 0U);
    seePending({"pg3"});
    seePending({"pg3"});
    EXPECT_EQ(restarts(), 1U);
}

TEST_F(RestartFlows, AWaitingRestartCanBeCanceled)
{
    flow_.restartAfterDeployment();
    endDeployment();
    EXPECT_TRUE(flow_.isWaiting());
    flow_.cancel();
    seePending({"pg1", "pg2", "pg3"});
    EXPECT_FALSE(flow_.isWaiting());
    EXPECT_EQ(restarts(), 0U);
}

TEST_F(RestartFlows, WithoutAgreementItIsOnlyOffered)
{
    endDeployment();
    seePending({"pg1", "pg2", "pg3"});
    EXPECT_EQ(restarts(), 0U);
    EXPECT_TRUE(workspace_->deployment.followUp());
}

TEST_F(RestartFlows, AnAgreementEndsWithADeploymentThatIsNotVerified)
{
    int reports = 0;
    QObject::connect(&flow_, &ui::RestartFlow::refused, &flow_, [&] { ++reports; });
    flow_.restartAfterDeployment();
    endDeployment(Error{ErrorKind::NotConverged, "not healthy", {}, {}});
    endDeployment();
    seePending({"pg1", "pg2", "pg3"});
    EXPECT_EQ(restarts(), 0U);
    EXPECT_EQ(reports, 1);
}

} // namespace
} // namespace howdah::test
