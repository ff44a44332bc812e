// PostgreSQL is down on a member: the alert must name the cause, and its advice must not lose data.

#include "core/base/task_table.h"
#include "core/base/text_only.h"
#include "core/workflow/operation/operation_handler.h"
#include "tests/support/local_script.h"
#include "tests/unit/cluster/live_cluster.h"

#include <gmock/gmock.h>

#include <QTemporaryDir>

namespace howdah::test::stopped_member_test {
namespace {

using testing::HasSubstr;
using testing::Not;

class StoppedMember : public testing::Test {
protected:
    StoppedMember()
    {
        cluster_.project.postgres.dataParent = "/data1";
        for (const char *name : {"pg1", "pg2", "pg3"}) {
            HostFacts &facts = cluster_.facts[name];
            facts.mounts.push_back({"/dev/vdb", "/data1", "xfs", "rw", 100LL << 30, 60LL << 30});
            FileFact &fstab = facts.files["/etc/fstab"];
            fstab.kind = FileKind::File;
            fstab.content = Secret(QByteArray("UUID=1 / ext4 defaults 0 1\nUUID=2 /data1/ xfs nofail 0 0\n"));
        }
    }

    /// An empty state: Patroni is stopped too.
    void stop(const QString &name, const QString &state)
    {
        HostFacts &facts = cluster_.facts[name];
        facts.live.reset();
        facts.loginFault = LoginFault{LoginFault::Kind::Silent, "nothing listens"};
        facts.patroni->insert("state", state);
        cluster_.setList([&](QJsonObject &member) {
            if (member["name"] == name && state.isEmpty())
                member = {};
        });
        if (state.isEmpty())
            facts.patroni.reset();
    }

    [[nodiscard]] std::string text(AlertKind kind) const
    {
        const Alert alert = cluster_.alert(kind).value_or(Alert());
        return QStringList{alert.what, alert.cause, textOnly(alert.next)}.join('\n').toStdString();
    }

    LiveCluster cluster_;
};

TEST_F(StoppedMember, NobodyIsToldToWaitForAPatroniThatWasStopped)
{
    stop("pg2", "stopped");
    cluster_.setList([](QJsonObject &member) {
        if (member["name"] == "pg2")
            member["state"] = "stopped";
    });
    EXPECT_TRUE(cluster_.alert(AlertKind::MemberState).value_or(Alert()).next.tasks.empty());
    cluster_.facts["pg2"].patroni.reset();
    cluster_.facts["pg2"].units["patroni_demo.service"].active = "inactive";
    const Alert alert = cluster_.alert(AlertKind::MemberState).value_or(Alert());
    ASSERT_EQ(alert.next.tasks.size(), 1U);
    EXPECT_EQ(alert.next.tasks.front().id, TaskId::Start);

    cluster_.setList([](QJsonObject &member) {
        if (member["name"] == "pg2")
            member["state"] = "start failed";
    });
    EXPECT_EQ(cluster_.alert(AlertKind::MemberState).value_or(Alert()).level, AlertLevel::Problem);
}

TEST_F(StoppedMember, AnUnmountedDiskIsNamedAndNoFailoverIsAdvised)
{
    stop("pg1", {});
    cluster_.facts["pg1"].control.clear();
    EXPECT_THAT(text(AlertKind::MemberMissing), Not(HasSubstr("mount")));
    cluster_.facts["pg1"].mounts.pop_back();
    EXPECT_THAT(text(AlertKind::MemberMissing), HasSubstr("/data1 is not mounted"));
    EXPECT_THAT(text(AlertKind::NoLeader), HasSubstr("sudo mount /data1"));
    EXPECT_THAT(text(AlertKind::NoLeader), Not(HasSubstr("or fail over")));
}

TEST_F(StoppedMember, ARunningRewindIsNoFailure)
{
    cluster_.facts["pg2"].lastWords = {
        {"patroni_demo.service", "FATAL:  requested timeline 2 is not a child of this server's history"}};
    stop("pg2", "stopped");
    EXPECT_TRUE(cluster_.alert(AlertKind::Timeline));
    cluster_.facts["pg2"].isRewinding = true;
    EXPECT_FALSE(cluster_.alert(AlertKind::Timeline));
    EXPECT_EQ(cluster_.alert(AlertKind::MemberState).value_or(Alert()).level, AlertLevel::Warning);
}

TEST_F(StoppedMember, AMissingTablespaceDirectoryIsNamedWithItsRemedy)
{
    cluster_.facts["pg2"].lastWords = {{"patroni_demo.service", "FATAL:  directory \"/srv/a b\" does not exist"}};
    stop("pg2", "start failed");
    EXPECT_THAT(text(AlertKind::MemberState), HasSubstr("-m 700 '/srv/a b'"));
}

TEST_F(StoppedMember, AFailedRewindRequiresAReinitialization)
{
    stop("pg2", "starting");
    for (const char *error : {"FATAL: requested timeline 4 does not contain minimum recovery point 0/19000000",
                              "PANIC: could not locate a valid checkpoint record"}) {
        cluster_.facts["pg2"].lastWords = {{"patroni_demo.service", error}};
        EXPECT_THAT(text(AlertKind::Timeline), HasSubstr("howdahctl reinit PROJECT pg2")) << error;
    }
}

TEST_F(StoppedMember, AReplicaThatReadsTheArchiveHasAnAlertEvenWithoutLag)
{
    cluster_.facts["pg2"].patroni->insert("replication_state", "in archive recovery");
    cluster_.setList([](QJsonObject &member) {
        if (member["name"] == "pg2")
            member["state"] = "in archive recovery";
    });
    EXPECT_FALSE(cluster_.status().isHealthy());
    EXPECT_EQ(cluster_.alert(AlertKind::Lag).value_or(Alert()).host, "pg2");

    // After a failed pg_rewind, the network is not the cause.
    std::erase_if(cluster_.facts["pg1"].live->replication, [](const auto &row) { return row.name == "pg2"; });
    cluster_.facts["pg2"].patroni->insert("timeline", 1);
    EXPECT_FALSE(cluster_.alert(AlertKind::Lag));
    EXPECT_EQ(cluster_.alert(AlertKind::Timeline).value_or(Alert()).host, "pg2");
}

TEST_F(StoppedMember, ALoadBalancerThatReloadsIsNotDown)
{
    for (auto &unit : cluster_.facts["lb1"].units)
        unit.active = unit.active == "active" ? "reloading" : unit.active;
    EXPECT_FALSE(cluster_.alert(AlertKind::Balancer));
}

TEST_F(StoppedMember, TheDiskOfALinkedDirectoryIsWatched)
{
    HostFacts &facts = cluster_.facts["pg2"];
    ControlData &data = facts.control["/data1/data_demo"];
    data.systemIdentifier = "7";
    data.links = {{"pg_wal", "/wal/main", "/wal/main", true}};
    facts.mounts.push_back({"/dev/vdc", "/wal", "xfs", "rw", 10LL << 30, 1 << 20});
    EXPECT_THAT(text(AlertKind::DiskFilling), HasSubstr("/wal is 100 % full"));
    EXPECT_FALSE(cluster_.alert(AlertKind::DamagedData));
    stop("pg2", "start failed");
    EXPECT_THAT(text(AlertKind::MemberState), HasSubstr("/wal is full"));

    facts.mounts.pop_back();
    data.links.front().present = false;
    EXPECT_THAT(text(AlertKind::DamagedData), HasSubstr("pg_wal links to /wal/main, which is missing"));
    facts.files["/etc/fstab"].content = Secret(QByteArray("UUID=3 /wal xfs nofail 0 0\n"));
    stop("pg2", {});
    EXPECT_THAT(text(AlertKind::MemberMissing), HasSubstr("/wal is not mounted"));
}

TEST_F(StoppedMember, ACrashLoopIsOneSteadyProblem)
{
    cluster_.facts["pg2"].lastWords = {{"patroni_demo.service", "FATAL: directory \"/data1/ts\" does not exist"}};
    stop("pg2", "start failed");
    const std::optional<Alert> failed = cluster_.alert(AlertKind::MemberState);
    ASSERT_TRUE(failed);
    EXPECT_EQ(failed->level, AlertLevel::Problem);
    EXPECT_THAT(failed->cause.toStdString(), HasSubstr("/data1/ts"));
    for (const char *state : {"starting", "stopped", "crashed", "unknown", "streaming"}) {
        stop("pg2", state);
        EXPECT_TRUE(cluster_.alert(AlertKind::MemberState) == failed) << state;
    }
    cluster_.facts["pg2"].lastWords.clear();
    stop("pg2", "starting");
    EXPECT_EQ(cluster_.alert(AlertKind::MemberState)->level, AlertLevel::Warning) << "an ordinary start";
}

TEST_F(StoppedMember, APausedClusterStartsAndPromotesNoMember)
{
    for (HostFacts &facts : cluster_.facts) {
        if (facts.patroniCluster)
            facts.patroniCluster->insert("pause", true);
    }
    stop("pg2", "stopped");
    EXPECT_THAT(text(AlertKind::MemberState), HasSubstr("howdahctl resume"));
    cluster_.lose("pg1");
    EXPECT_THAT(text(AlertKind::HostNotReached), HasSubstr("paused"));
    EXPECT_THAT(text(AlertKind::HostNotReached), Not(HasSubstr("within")));
}

TEST_F(StoppedMember, ALeaderWithAFullDiskIsToldToFailOverToAMemberWithSpace)
{
    stop("pg1", "starting");
    for (const char *name : {"pg1", "pg2"})
        cluster_.facts[name].mounts.back().available = 8 << 20;
    EXPECT_THAT(text(AlertKind::MemberState), HasSubstr("/data1 is full"));
    EXPECT_THAT(text(AlertKind::MemberState), HasSubstr("howdahctl failover PROJECT pg3"));
}

TEST_F(StoppedMember, TheNetworkIsNotBlamedForAServerThatIsDown)
{
    stop("pg1", "starting");
    cluster_.facts["lb1"].closedServers = {"pg1"};
    EXPECT_FALSE(cluster_.alert(AlertKind::Balancer));
    cluster_.facts["lb1"].proxies->at(1).status = "DOWN";
    EXPECT_THAT(text(AlertKind::Balancer), HasSubstr("PostgreSQL is down on pg1"));
}

TEST_F(StoppedMember, AReplicaOnTheOldTimelineMayOnlyWaitForMoreWal)
{
    cluster_.facts["pg1"].live->replication.pop_back();
    cluster_.facts["pg3"].patroni->insert("timeline", 1);
    EXPECT_THAT(text(AlertKind::Timeline), HasSubstr("pg_switch_wal() on pg1"));
}

TEST_F(StoppedMember, AFatalErrorAtLoginIsAnsweredWithARestart)
{
    cluster_.facts["pg1"].live.reset();
    cluster_.facts["pg1"].loginFault =
        LoginFault{LoginFault::Kind::Silent, "FATAL: could not open shared memory segment \"/PostgreSQL.1\""};
    EXPECT_THAT(text(AlertKind::NoConnections), HasSubstr("howdahctl restart PROJECT pg1"));
    EXPECT_THAT(text(AlertKind::NoConnections), HasSubstr("RemoveIPC"));
}

TEST_F(StoppedMember, StartNamesTheDiskThatCannotBeMounted)
{
    const QTemporaryDir host;
    writeProgram(host.path(), "systemctl",
                 "case $* in\n*Requires*) echo 'system.slice -.mount data1.mount';;\n*Where*) echo /data1;;\n"
                 "*What*) echo /dev/vdb;;\n*' -.mount') ;;\n*) echo 'A dependency job failed' >&2; exit 1;;\nesac\n");
    const OperationCall call = handlerOf(ServiceOrder{"pg2", ServiceId::Patroni, true})->call(cluster_.status());
    ASSERT_TRUE(call.command);
    const ScriptRun run = runHere(*call.command, {}, host.path());
    EXPECT_EQ(run.status, 1);
    EXPECT_THAT(run.err.toStdString(), HasSubstr("could not mount /data1 from /dev/vdb"));
}

} // namespace
} // namespace howdah::test::stopped_member_test
