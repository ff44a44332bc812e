#include "core/workflow/restore/recovery_workflow.h"

#include "tests/unit/workflow/fake_cluster.h"

#include <gmock/gmock.h>

#include <QRegularExpression>

namespace howdah::test::recovery_workflow_test {
namespace {

using testing::HasSubstr;

const QString oldData = QStringLiteral("/data1/data_demo.before-restore-20261123-101500");

/// A point-in-time recovery on pg2. Every command succeeds, unless on() says otherwise.
class Restore : public testing::Test, protected FakeCluster {
protected:
    Restore()
    {
        order_.target = timeTarget(QDateTime::currentDateTimeUtc().addSecs(-3600));
        order_.on = "pg2";
    }

    void on(const char *name, const QString &part, std::function<Result<CommandOutput>(const Command &)> answer)
    {
        host(name).expect({.contains = part, .answer = std::move(answer), .repeats = true});
    }
    void fails(const char *name, const QString &part)
    {
        on(name, part, [](const Command &) { return CommandOutput{1, {}, "it is broken\n"}; });
    }

    Outcome restore(const std::optional<ClusterState> &meanwhile = {})
    {
        on("pg2", "detached restore-end", thenShow({{.leader = "pg2", .timeline = 5}}));
        for (const Host &member : project.hosts)
            host(member.name).expect({.matches = [](const Command &) { return true; }, .repeats = true});
        RecoveryWorkflow workflow(order_, QDateTime::fromString("2026-11-23T10:15:00Z", Qt::ISODate));
        const Prepared reviewed = prepare(workflow);
        if (meanwhile)
            show({*meanwhile});
        Outcome outcome = run(workflow, reviewed, "demo");
        result_ = workflow.result();
        return outcome;
    }

    [[nodiscard]] std::string ran(const char *pattern) const
    {
        return trace()
            .filter(QRegularExpression(pattern))
            .replaceInStrings(" patroni_demo.service", "")
            .replaceInStrings(oldData, "OLD")
            .join(", ")
            .toStdString();
    }

    RestoreOrder order_;
    std::optional<RecoveryResult> result_;
};

TEST_F(Restore, ReportsTheNewLeaderAndTheKeptData)
{
    on("pg2", "detached restore-copy", [](const Command &) {
        return CommandOutput{0, "howdah-restored {\"backup\": \"20261122-020000F\", \"timeline\": 4}\n", {}};
    });
    const Outcome outcome = restore();
    EXPECT_EQ(errorOf(outcome), "");
    ASSERT_TRUE(result_);
    EXPECT_EQ(result_->after.leader, "pg2");
    EXPECT_EQ(result_->timeline, 5);
    EXPECT_EQ(result_->systemIdentifier, "7711");
    EXPECT_EQ(result_->kept, (QStringList{"pg3:" + oldData, "pg1:" + oldData, "pg2:" + oldData}));
    EXPECT_EQ(result_->restored.value().backup, "20261122-020000F");
    EXPECT_TRUE(outcome.event.value().isRestore);
}

TEST_F(Restore, OnlyACopyStopsNothing)
{
    order_.onlyCopy = true;
    EXPECT_EQ(errorOf(restore()), "");
    EXPECT_EQ(ran("systemctl|mv "), "");
    EXPECT_THAT(result_.value().kept.join(' ').toStdString(), testing::StartsWith("pg2:/data1/data_demo.restored-"));
    EXPECT_TRUE(result_.value().isOnlyCopy);
}

TEST_F(Restore, AFailedCopyLeavesTheClusterUnchanged)
{
    fails("pg2", "detached restore-copy");
    EXPECT_THAT(errorOf(restore()), HasSubstr("the cluster was not changed"));
    EXPECT_EQ(ran("systemctl|mv "), "");
    EXPECT_FALSE(result_);
}

TEST_F(Restore, AFailedInPlaceRestoreTouchesOnlyItsReplica)
{
    order_.inPlace = true;
    fails("pg2", "detached restore-copy");
    EXPECT_THAT(errorOf(restore()), HasSubstr("pg2 is not a replica"));
    EXPECT_EQ(ran("systemctl|mv "), "pg2: systemctl stop, pg2: mv /data1/data_demo /data1/data_demo.restoring");
}

TEST_F(Restore, IsUndoneUntilTheCopyHasReplacedTheData)
{
    fails("pg1", "mv /data1/data_demo " + oldData);
    const Outcome outcome = restore();
    EXPECT_THAT(errorOf(outcome), HasSubstr("started again with the previous data"));
    EXPECT_EQ(outcome.error.value().evidence, "it is broken");
    EXPECT_EQ(ran("systemctl start|: mv \\S+before"),
              "pg1: mv OLD /data1/data_demo, pg3: mv OLD /data1/data_demo, "
              "pg1: systemctl start, pg2: systemctl start, pg3: systemctl start");
}

TEST_F(Restore, IsUndoneIfALoginIsDeclinedWhileTheClusterIsDown)
{
    on("pg1", "systemctl stop", [](const Command &) { return fail(ErrorKind::Cancelled, "declined"); });
    EXPECT_THAT(errorOf(restore()), HasSubstr("started again with the previous data"));
}

TEST_F(Restore, AFailedUndoPointsToRecover)
{
    fails("pg1", "systemctl");
    EXPECT_THAT(errorOf(restore()), HasSubstr("The cluster may be down; run howdahctl recover."));
    EXPECT_EQ(ran("systemctl start"), "pg1: systemctl start, pg2: systemctl start, pg3: systemctl start");
}

TEST_F(Restore, IsNotUndoneOnceTheCopyHasReplacedTheData)
{
    fails("pg2", "detached restore-end");
    EXPECT_THAT(errorOf(restore()), HasSubstr("The previous data is in pg3:" + oldData.toStdString()));
    EXPECT_EQ(ran("systemctl start|: mv \\S+before"), "");
}

TEST_F(Restore, AStopWaitsUntilTheClusterHasALeaderAgain)
{
    on("pg3", "systemctl stop", [this](const Command &) {
        stopSource.request_stop();
        return CommandOutput();
    });
    const Outcome outcome = restore();
    EXPECT_EQ(errorKindOf(outcome), ErrorKind::Cancelled);
    EXPECT_EQ(outcome.run.value().finishedSteps.last(), "pg2/await-leader");
}

TEST_F(Restore, NoReplicaIsReinitializedWithoutANewBackup)
{
    fails("pg2", "detached restore-backup");
    const Outcome outcome = restore();
    EXPECT_EQ(errorKindOf(outcome), ErrorKind::NotConverged);
    EXPECT_THAT(errorOf(outcome), HasSubstr("pg2 has no backup yet"));
    EXPECT_EQ(ran(": systemctl start"), "pg2: systemctl start");
}

TEST_F(Restore, AReplicaThatDoesNotStartIsReportedAtTheEnd)
{
    fails("pg3", "systemctl start");
    EXPECT_EQ(errorKindOf(restore()), ErrorKind::NotConverged);
    EXPECT_EQ(result_.value().open.size(), 2) << "after the rewind, and after the backup";
    EXPECT_EQ(ran(": systemctl start"), "pg2: systemctl start, pg3: systemctl start, pg1: systemctl start");
}

const std::vector<ClusterState> changedClusters{{.leader = "pg3"}, {.leader = {}}, {.timeline = 5}, {.paused = true}};

class RestoreOfAChangedCluster : public Restore, public testing::WithParamInterface<std::size_t> {};

TEST_P(RestoreOfAChangedCluster, DoesNotStartAfterAChangeDuringTheReview)
{
    EXPECT_EQ(errorKindOf(restore(changedClusters.at(GetParam()))), ErrorKind::Blocked);
    EXPECT_TRUE(events.all().empty());
}

TEST_P(RestoreOfAChangedCluster, StopsAfterAChangeDuringTheCopy)
{
    on("pg2", "detached restore-copy", thenShow({changedClusters.at(GetParam())}));
    const Outcome outcome = restore();
    EXPECT_EQ(errorKindOf(outcome), ErrorKind::Blocked);
    EXPECT_THAT(errorOf(outcome), HasSubstr("the cluster was not changed"));
    EXPECT_EQ(ran("systemctl|mv "), "");
}

INSTANTIATE_TEST_SUITE_P(Changes, RestoreOfAChangedCluster, testing::Range<std::size_t>(0, 4));

} // namespace
} // namespace howdah::test::recovery_workflow_test
