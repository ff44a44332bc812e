#include "core/workflow/operation/operation_handler.h"

#include <gtest/gtest.h>

#include <QRegularExpression>

namespace howdah::test::synchronous_candidate_test {
namespace {

/// pg3 is the synchronous standby, and pg2 is not one yet.
class SynchronousCandidate : public testing::Test {
protected:
    SynchronousCandidate()
    {
        project_.cluster = "demo";
        project_.hosts.emplace_back().name = status_.leader = "pg1";
        status_.patroni.quorumCommit = QuorumCommit::Off;
        status_.members = {{"pg1", "pg1", MemberRole::Leader, "running", 1, std::nullopt},
                           {"pg2", "pg2", MemberRole::Replica, "streaming", 1, 0},
                           {"pg3", "pg3", MemberRole::SyncStandby, "streaming", 1, 0}};
    }

    /// Each step as "ID", with the arguments of its command, and "wait" if it has one.
    [[nodiscard]] QStringList stepsOf(const Operation &operation) const
    {
        Plan plan;
        handlerOf(operation)->addStepsBefore(plan, {project_, status_, {}});
        handlerOf(operation)->addStepsAfter(plan, {project_, status_, {}});
        QStringList steps;
        for (const Step &step : plan.steps) {
            QStringList words{step.id};
            for (const Command &command : step.changes.front().commands) {
                const QStringList &arguments = command.argv();
                words += arguments.mid(arguments.indexOf(QRegularExpression("howdah-\\w+-demo")));
            }
            if (step.changes.front().until)
                words << "wait";
            steps << words.join(' ');
        }
        return steps;
    }

    Project project_;
    ClusterStatus status_;
};

TEST_F(SynchronousCandidate, IsMadeOneOnlyIfPatroniWouldNotChooseIt)
{
    EXPECT_EQ(stepsOf(Switchover{"pg3"}), QStringList());
    EXPECT_EQ(stepsOf(Switchover{"pg2"}), QStringList({"pg1/standbys howdah-switchover-demo 600 0 demo 2 600 wait",
                                                       "pg1/standbys-undo howdah-switchover-demo"}));
    status_.patroni.quorumCommit = QuorumCommit::On;
    EXPECT_EQ(stepsOf(Switchover{"pg2"}), QStringList("pg1/standbys wait"));
    status_.patroni.synchronousMode = SynchronousMode::Off;
    EXPECT_EQ(stepsOf(Switchover{"pg2"}), QStringList());
}

TEST_F(SynchronousCandidate, ConfirmsEveryCommitAroundAScheduledTimeUnlessThatIsCanceled)
{
    const QDateTime at = QDateTime::fromSecsSinceEpoch(2'000'000'000);
    EXPECT_EQ(stepsOf(Switchover{"pg3", at}),
              QStringList("pg1/standbys howdah-scheduled-demo 90 1999999955 demo 2 90"));
    status_.scheduled = {at, "pg1", "pg3"};
    EXPECT_EQ(stepsOf(CancelSwitchover{}), QStringList("pg1/standbys-undo howdah-scheduled-demo"));
}

} // namespace
} // namespace howdah::test::synchronous_candidate_test
