#include "core/workflow/restore/test/verify_workflow.h"

#include "tests/unit/workflow/fake_cluster.h"

#include <gmock/gmock.h>

namespace howdah::test::verify_workflow_test {
namespace {

using testing::HasSubstr;

QByteArray printedRecord(int repository, const QByteArray &result, const QByteArray &reason = {},
                         const QByteArray &detail = {})
{
    return R"(howdah-test-record {"repository": )" + QByteArray::number(repository) + R"(, "last": {"result": ")"
           + result
           + R"(", "host": "pg2", "finished": 1795000000, "seconds": 40, "backup": "B1", "checks": ["restore"], "reason": ")"
           + reason + R"(", "detail": ")" + detail + "\"}}\n";
}

class Verify : public testing::Test, protected FakeCluster {
protected:
    Verify() { project.backup.second.type = RepositoryType::Posix; }

    Outcome runTest(int repository, int status, const QByteArray &output)
    {
        host("pg2").expect({.contains = "write /usr/local/lib/howdah/restore-test-demo-manual"});
        host("pg2").expect(
            {.display = "systemctl start restore_test_demo@manual.service", .out = output, .status = status});
        VerifyWorkflow workflow(repository, "pg2");
        return run(workflow);
    }

    /// The host of the step, or the refusal.
    [[nodiscard]] std::string planned(const VerifyWorkflow &workflow = VerifyWorkflow()) const
    {
        const Plan plan = workflow.plan({project, {}, facts_, {}, {}});
        return (plan.blocked.empty() ? plan.steps.at(0).host : plan.blocked.front().what).toStdString();
    }

    void setFreeGiB(const QString &member, qint64 free)
    {
        facts_[member].mounts = {{"/dev/vdb", "/data1", "xfs", "rw", 100LL << 30, free << 30}};
    }

    ClusterFacts facts_ = factsOf({});
};

TEST_F(Verify, PassesWithoutLockingAHost)
{
    const Outcome outcome = runTest(1, 0, "howdah-test-phase restore 1 B1\n" + printedRecord(1, "passed"));
    EXPECT_THAT(outcome.summary.toStdString(), HasSubstr("passed: backup B1 restored and checked on pg2 in 40 s"));
    EXPECT_THAT(outcome.summary.toStdString(), HasSubstr("no pg_amcheck"));
    EXPECT_TRUE(events.lines(LogLevel::Wait).join('\n').contains("restoring backup B1 from repository 1"));
    EXPECT_TRUE(trace().filter(": lock").isEmpty());
}

TEST_F(Verify, AFailureOutweighsASkippedTestAndIsRedacted)
{
    const Outcome outcome =
        runTest(0, 1, printedRecord(1, "skipped", "no-space") + printedRecord(2, "failed", "sql", storedSecret));
    EXPECT_EQ(errorKindOf(outcome), ErrorKind::RemoteExit);
    EXPECT_THAT(errorOf(outcome), HasSubstr("repository 2 failed on pg2: the SQL"));
    EXPECT_THAT(errorOf(outcome), testing::Not(HasSubstr(storedSecret)));
    EXPECT_THAT(outcome.details.join('\n').toStdString(), HasSubstr("repository 1 was skipped"));
}

TEST_F(Verify, ASkippedTestIsNoSuccess)
{
    EXPECT_EQ(errorKindOf(runTest(1, 1, printedRecord(1, "skipped", "no-space"))), ErrorKind::NotConverged);
}

TEST_F(Verify, AMissingResultIsNoSuccess)
{
    EXPECT_THAT(errorOf(runTest(0, 0, printedRecord(1, "passed"))), HasSubstr("recorded no result"));
}

TEST_F(Verify, PrefersAReplicaThatHasSpace)
{
    setFreeGiB("pg1", 90);
    setFreeGiB("pg2", 5);
    setFreeGiB("pg3", 50);
    EXPECT_EQ(planned(), "pg3");
    setFreeGiB("pg3", 4);
    EXPECT_EQ(planned(), "pg1");
    setFreeGiB("pg1", 6);
    EXPECT_EQ(planned(), "pg2");
    project.backup.test.host = "pg3";
    EXPECT_EQ(planned(), "pg3");
}

TEST_F(Verify, Refusals)
{
    EXPECT_THAT(planned(VerifyWorkflow(0, "pg9")), HasSubstr("pg9 is not a PostgreSQL host"));
    facts_["pg2"].control.clear();
    EXPECT_THAT(planned(VerifyWorkflow(0, "pg2")), HasSubstr("no data directory was found on pg2"));
    facts_["pg3"].units["restore_test_demo@scheduled.service"].active = "activating";
    EXPECT_THAT(planned(), HasSubstr("already running on pg3"));
    project.backup.test.database.clear();
    EXPECT_THAT(planned(), HasSubstr("backup.test.database"));
    project.backup.second.type = RepositoryType::None;
    EXPECT_THAT(planned(VerifyWorkflow(2)), HasSubstr("no second repository"));
    project.backup.type = RepositoryType::None;
    EXPECT_THAT(planned(), HasSubstr("no backup repository"));
}

} // namespace
} // namespace howdah::test::verify_workflow_test
