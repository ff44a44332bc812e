#include "core/workflow/deploy/record_deployment.h"

#include "core/record/cluster_record.h"
#include "core/workflow/deploy/deploy_workflow.h"
#include "tests/support/local_script.h"
#include "tests/unit/plan/recorded_cluster.h"
#include "tests/unit/workflow/fake_cluster.h"

#include <gtest/gtest.h>

#include <QFileInfo>

namespace howdah::test::record_deployment_test {
namespace {

int write(const QString &file, const std::optional<QByteArray> &seen, const QByteArray &text)
{
    FileFact present;
    if (seen)
        present.content = Secret(*seen);
    const Command command = writeRecordCommand(file, present, text);
    return runHere(command, command.input()).status;
}

TEST(WriteRecord, ReplacesOnlyTheRecordThatWasRead)
{
    const QTemporaryDir host;
    const QString file = host.filePath("clusters/prod/record.json");
    EXPECT_EQ(write(file, std::nullopt, "one"), 0);
    EXPECT_FALSE(QFileInfo(file).permissions() & (QFile::ReadGroup | QFile::ReadOther));
    EXPECT_EQ(write(file, "one", "two"), 0);
    EXPECT_EQ(write(file, "one", "two"), 0) << "repeated";
    EXPECT_NE(write(file, "one", "other"), 0);
    EXPECT_EQ(contentOf(file), "two");
}

class Recording : public testing::Test {
protected:
    Recording()
    {
        prepared_.project = cluster_.project;
        prepared_.facts = cluster_.session().survey({.live = true}, {}).value_or(Survey()).facts;
    }
    void answer(const char *host, int status)
    {
        cluster_.host(host).expect({.contains = "record.json", .status = status});
    }
    void announce() { DeployWorkflow(nullptr).announce(prepared_, cluster_.session(), {}); }

    FakeCluster cluster_;
    Prepared prepared_;
};

TEST_F(Recording, AMemberThatFailsDoesNotStopTheOthers)
{
    answer("pg1", 1);
    answer("pg2", 0);
    answer("pg3", 1);
    announce();
    const Result<ClusterRecord> record = parseRecord(cluster_.host("pg2").ran().back().input(), "demo");
    ASSERT_TRUE(record) << record.error().what.toStdString();
    EXPECT_FALSE(record->latest().finished);
    EXPECT_EQ(record->latest().who, whoIsHere());
}

TEST_F(Recording, OnlyAMemberThatLacksTheRevisionIsWritten)
{
    const ClusterRecord record = withState({}, deployedState(prepared_.project, {}),
                                           {0, "id", "alice@laptop", "alice", QDateTime::currentDateTimeUtc(), true});
    for (const char *host : {"pg1", "pg2"})
        putRecord(prepared_.facts[host], "demo", formatRecord(record));
    answer("pg3", 0);
    announce();
    EXPECT_EQ(cluster_.host("pg3").ran().back().input(), formatRecord(record));
}

} // namespace
} // namespace howdah::test::record_deployment_test
