#include "core/workflow/operation/operation_handler.h"

#include <gtest/gtest.h>

namespace howdah::test::operation_test {
namespace {

Project demo()
{
    Project project = newProject();
    project.cluster = "demo";
    for (const char *name : {"pg1", "pg2", "pg3"}) {
        Host host;
        host.name = name;
        host.address = name;
        host.roles = {Role::Postgres, Role::Etcd};
        project.hosts.push_back(host);
    }
    return project;
}

ClusterStatus healthy()
{
    ClusterStatus status;
    status.cluster = "demo";
    status.patroniUnit = "patroni_demo.service";
    status.leader = "pg1";
    status.patroni.synchronousMode = SynchronousMode::Off;
    status.members = {{"pg1", "pg1", MemberRole::Leader, "running", 3, std::nullopt, false},
                      {"pg2", "pg2", MemberRole::Replica, "streaming", 3, 4096, false},
                      {"pg3", "pg3", MemberRole::SyncStandby, "streaming", 3, 0, true}};
    return status;
}

TEST(Forecast, ASwitchoverGoesToTheBestReplica)
{
    const OperationForecast seen = forecast(Switchover{}, demo(), healthy());
    EXPECT_FALSE(seen.refused);
    EXPECT_EQ(seen.title, "Switch over from pg1 to pg3");
    EXPECT_EQ(seen.danger, 1);
    EXPECT_TRUE(seen.peril.isNone());
}

TEST(Forecast, ASwitchoverNamesWhomPatroniWouldTake)
{
    ClusterStatus status = healthy();
    status.patroni.synchronousMode = SynchronousMode::Off;
    status.members[2].role = MemberRole::Replica;
    status.members[2].noFailover = true;
    EXPECT_EQ(std::get<Switchover>(decided(Switchover{}, status)).candidate, "pg2") << "pg3 is tagged nofailover";
    EXPECT_EQ(forecast(Switchover{}, demo(), status).title, "Switch over from pg1 to pg2");
    EXPECT_EQ(std::get<Switchover>(decided(Switchover{"pg3"}, status)).candidate, "pg3");

    status.members[1].state = "stopped";
    const OperationForecast seen = forecast(Switchover{}, demo(), status);
    ASSERT_TRUE(seen.refused);
    EXPECT_TRUE(seen.refused->what.contains("pg3: it is tagged nofailover")) << seen.refused->what.toStdString();
    EXPECT_EQ(decided(Switchover{}, status), Operation(Switchover{}));
}

TEST(Forecast, ASwitchoverThatPatroniWouldRejectIsRefused)
{
    ClusterStatus status = healthy();
    const auto codeOf = [&](const Switchover &switchover) {
        return forecast(switchover, demo(), status).refused.value_or(Error{}).code;
    };
    status.patroni.synchronousMode = SynchronousMode::On;
    EXPECT_EQ(codeOf({"pg2"}), "") << "it is made a synchronous standby first";
    Project foreign = demo();
    foreign.patroni.foreign.unit = "patroni.service";
    EXPECT_EQ(forecast(Switchover{"pg2"}, foreign, status).refused.value_or(Error{}).code, "no-candidate");

    status.members[1].noSync = true;
    EXPECT_EQ(codeOf({"pg2"}), "no-candidate");
    status.patroni.quorumCommit = QuorumCommit::On;
    EXPECT_EQ(codeOf({"pg2"}), "no-candidate");
    status.members[2].watchdogFailed = true;
    EXPECT_EQ(codeOf({"pg3"}), "no-candidate");
    status.members[0].role = MemberRole::StandbyLeader;
    EXPECT_EQ(codeOf({"pg2"}), "");

    status.members[1].noFailover = true;
    EXPECT_EQ(codeOf({"pg2"}), "no-candidate");
}

TEST(Forecast, WhoLeadsAfterAScheduledSwitchoverIsOpen)
{
    const Switchover later{{}, QDateTime::fromString("2026-11-22T12:00:00Z", Qt::ISODate)};
    EXPECT_EQ(decided(later, healthy()), Operation(later));
    EXPECT_EQ(forecast(later, demo(), healthy()).title, "Switch over from pg1 to the best replica at that time");
}

TEST(Forecast, ASwitchoverToTheLeaderOrAStrangerIsRefused)
{
    for (const char *candidate : {"pg1", "pg9"})
        EXPECT_TRUE(forecast(Switchover{candidate}, demo(), healthy()).refused) << candidate;
}

TEST(Forecast, AReplicaThatDoesNotRunCannotTakeOver)
{
    ClusterStatus status = healthy();
    status.members[1].state = "start failed";
    const OperationForecast seen = forecast(Switchover{"pg2"}, demo(), status);
    ASSERT_TRUE(seen.refused);
    EXPECT_TRUE(seen.refused->what.contains("start failed"));
}

TEST(Forecast, AFailoverIsForAClusterWithoutAHealthyLeader)
{
    EXPECT_TRUE(forecast(Failover{"pg2"}, demo(), healthy()).refused);
    ClusterStatus status = healthy();
    status.leader.clear();
    status.members[0] = {"pg1", "pg1", MemberRole::Missing, "missing", 0, std::nullopt, false};
    const OperationForecast seen = forecast(Failover{"pg2"}, demo(), status);
    EXPECT_FALSE(seen.refused);
    EXPECT_EQ(seen.danger, 3);
    EXPECT_EQ(seen.peril.name, "demo");
    EXPECT_FALSE(seen.peril.isNone());
    EXPECT_TRUE(seen.effects.first().contains("4096 bytes"));
}

TEST(Forecast, TheLeaderIsNeverCopiedAnew)
{
    EXPECT_TRUE(forecast(Reinitialize{"pg1"}, demo(), healthy()).refused);
    EXPECT_EQ(forecast(Reinitialize{"pg2", true}, demo(), healthy()).danger, 2);
}

TEST(Forecast, OfAMemberThatNobodyTellsOfItSaysSo)
{
    ClusterStatus status = healthy();
    status.members[1] = {"pg2", "pg2", MemberRole::Missing, "missing", 0, std::nullopt, false};
    for (const Operation &operation : {Operation(Restart{"pg2"}), Operation(Reinitialize{"pg2"})}) {
        const OperationForecast seen = forecast(operation, demo(), status);
        ASSERT_TRUE(seen.refused);
        EXPECT_EQ(seen.refused->what, "Patroni on pg2 is not responding, and no other member lists it");
    }
    EXPECT_EQ(forecast(Restart{"pg9"}, demo(), status).refused->what, "pg9 is not a member of the cluster");
}

TEST(Forecast, ACopyKeepsTheOldDataUnlessToldOtherwise)
{
    ClusterStatus status = healthy();
    const OperationForecast blind = forecast(Reinitialize{"pg2"}, demo(), status);
    ASSERT_TRUE(blind.refused) << "nobody knows where they are";
    status.members[1].dataDirectory = "/data1/data_demo";
    const OperationForecast seen = forecast(Reinitialize{"pg2"}, demo(), status);
    ASSERT_FALSE(seen.refused);
    EXPECT_TRUE(seen.peril.isNone());
    EXPECT_TRUE(seen.effects.front().contains("/data1/data_demo.before-copy-<time>"))
        << seen.effects.front().toStdString();
    const OperationCall call = handlerOf(Reinitialize{"pg2"})->call(status);
    EXPECT_EQ(call.member, "pg2");
    ASSERT_TRUE(call.command);
    EXPECT_EQ(call.command->display(), "systemctl stop patroni_demo.service && mv /data1/data_demo "
                                       "/data1/data_demo.before-copy-<time> && systemctl start patroni_demo.service");
    status.backups = {{"20261121-010000F", "full", 2000, qint64{4} << 30, 0, 1000}};
    EXPECT_FALSE(forecast(Reinitialize{"pg2"}, demo(), status).refused) << "nobody knows how much is free";
    status.members[1].freeBesideData = qint64{4} << 30;
    EXPECT_TRUE(forecast(Reinitialize{"pg2"}, demo(), status).refused) << "the copy would fill the disk";
    status.members[1].freeBesideData = qint64{5} << 30;
    EXPECT_FALSE(forecast(Reinitialize{"pg2"}, demo(), status).refused);
    status.members[1].state = "creating replica";
    EXPECT_TRUE(forecast(Reinitialize{"pg2"}, demo(), status).refused) << "that copy would go on";
    status.members[1].state = "streaming";
    status.paused = true;
    EXPECT_TRUE(forecast(Reinitialize{"pg2"}, demo(), status).refused) << "Patroni would not copy";
    EXPECT_FALSE(forecast(Reinitialize{"pg2", true}, demo(), status).refused);
}

TEST(Forecast, AMemberWhosePatroniKeepsEndingIsCopiedByItsHost)
{
    ClusterStatus status = healthy();
    status.members[1] = {"pg2", "pg2", MemberRole::Missing, "missing", 0, std::nullopt, false};
    status.members[1].dataDirectory = "/data1/data_demo";
    EXPECT_FALSE(forecast(Reinitialize{"pg2"}, demo(), status).refused);
    EXPECT_TRUE(forecast(Reinitialize{"pg2", true}, demo(), status).refused) << "that asks its Patroni";
}

TEST(Forecast, ACopyOverTheOldDataSaysWhatIsLostAndWantsTheMembersName)
{
    ClusterStatus status = healthy();
    status.members[1].systemIdentifier = "7571480632148795411";
    const OperationForecast seen = forecast(Reinitialize{"pg2", true}, demo(), status);
    EXPECT_EQ(seen.peril.name, "pg2");
    ASSERT_EQ(seen.peril.losses.size(), 1U);
    EXPECT_EQ(seen.peril.losses[0].what, "the data directory of pg2");
    EXPECT_EQ(seen.peril.losses[0].facts, (QStringList{"system identifier 7571480632148795411", "timeline 3, streaming",
                                                       "4 KiB behind the leader"}));
}

TEST(Forecast, ACopyFromTheLeaderNeedsAPatroniThatCanBeTold)
{
    ClusterStatus status = healthy();
    status.members[1].patroni = "4.0.7";
    const OperationForecast old = forecast(Reinitialize{"pg2", true, true}, demo(), status);
    ASSERT_TRUE(old.refused);
    EXPECT_TRUE(old.refused->what.contains("4.0.7"));
    status.members[1].patroni = "4.1.0";
    EXPECT_FALSE(forecast(Reinitialize{"pg2", true, true}, demo(), status).refused);
    EXPECT_EQ(handlerOf(Reinitialize{"pg2", true, true})->call(status).request.body,
              (QJsonObject{{"force", true}, {"from_leader", true}}));
    EXPECT_EQ(handlerOf(Reinitialize{"pg2", true})->call(status).request.body, (QJsonObject{{"force", true}}));
}

TEST(Forecast, ACopyEstimatesSizeAndTime)
{
    ClusterStatus status = healthy();
    const auto text = [&] { return forecast(Reinitialize{"pg2", true}, demo(), status).effects.at(1).toStdString(); };
    EXPECT_EQ(text(), "The amount of data to copy is unknown.");
    status.members[0].diskUsed = qint64{6000} << 20;
    EXPECT_EQ(text(), "At most 5.9 GiB must be copied (the space used on the data disks of pg1). At 100 MiB per "
                      "second, this takes about 60 s.");
    BackupStatus full{"20261121-010000F", "full", 2000, qint64{4} << 30, 0, 1000};
    BackupStatus diff{"20261121-010000F_20261122-010000D", "diff", 4000, qint64{8} << 30, 0, 3990};
    status.backups = {full, diff};
    EXPECT_EQ(text(), "About 8.0 GiB must be copied (the database size at the last backup). At the speed of the last "
                      "full backup, this takes about 33 min.");
}

TEST(RollingRestart, GoesFromReplicaToReplicaAndToTheLeaderLast)
{
    const auto order = [](const RollingRestart &operation, const ClusterStatus &status) {
        QStringList members;
        for (const Operation &turn : handlerOf(operation)->turns(status))
            members << std::get<Restart>(turn).member;
        return members.join(' ').toStdString();
    };
    using Of = RollingRestart::Of;
    EXPECT_EQ(order({Of::Replicas}, healthy()), "pg2 pg3");
    EXPECT_EQ(order({Of::All}, healthy()), "pg2 pg3 pg1");
    EXPECT_EQ(order({Of::All, true}, healthy()), "pg3");
    ClusterStatus lowered = healthy();
    for (MemberStatus &member : lowered.members) {
        member.pendingRestart = true;
        member.pending = {{"max_connections", "107", "100"}};
    }
    EXPECT_EQ(order({Of::All, true}, lowered), "pg1 pg2 pg3") << "a replica needs what its leader has";
    EXPECT_TRUE(forecast(RollingRestart{Of::Replicas, true}, demo(), lowered).refused) << "it would be in vain";
    EXPECT_TRUE(forecast(RollingRestart{Of::All}, demo(), healthy()).effects.last().contains("pg1 is the leader"));
    ClusterStatus none = healthy();
    none.members[2].pendingRestart = false;
    EXPECT_TRUE(forecast(RollingRestart{Of::All, true}, demo(), none).refused);
}

TEST(Forecast, WhatIsSoAlreadyIsRefused)
{
    EXPECT_TRUE(forecast(Resume{}, demo(), healthy()).refused);
    ClusterStatus paused = healthy();
    paused.paused = true;
    EXPECT_TRUE(forecast(Pause{}, demo(), paused).refused);
    EXPECT_TRUE(forecast(Switchover{}, demo(), paused).refused) << "a paused cluster wants its candidate named";
    EXPECT_FALSE(forecast(Switchover{"pg2"}, demo(), paused).refused);
    EXPECT_TRUE(forecast(PatchConfig{}, demo(), healthy()).refused);
    EXPECT_TRUE(forecast(Restart{"pg2", true}, demo(), healthy()).refused);
    EXPECT_FALSE(forecast(Restart{"pg3", true}, demo(), healthy()).refused);
}

ClusterStatus waitingFor(const PendingSetting &setting)
{
    ClusterStatus status = healthy();
    for (MemberStatus &member : status.members) {
        member.pendingRestart = true;
        member.pending = {setting};
    }
    return status;
}

TEST(Forecast, ALoweredSettingReachesTheLeaderFirst)
{
    ClusterStatus status = waitingFor({"max_connections", "107", "100"});
    const OperationForecast refused = forecast(Restart{"pg2", true}, demo(), status);
    ASSERT_TRUE(refused.refused);
    EXPECT_TRUE(refused.refused->what.contains("max_connections (from 107 to 100)"));
    EXPECT_TRUE(refused.refused->hint.contains("restart pg1 first"));
    EXPECT_FALSE(forecast(Restart{"pg1", true}, demo(), status).refused);
    EXPECT_FALSE(forecast(Restart{"pg2"}, demo(), status).refused) << "a restart for another reason";
    status.members[1].pending.push_back({"shared_buffers", "16384", "32768"});
    const OperationForecast warned = forecast(Restart{"pg2", true}, demo(), status);
    EXPECT_FALSE(warned.refused);
    EXPECT_TRUE(warned.effects.last().contains("Restart pg1 first"));
    status.members[0].pendingRestart = false;
    status.members[1].replayBehind = 0;
    EXPECT_EQ(forecast(Restart{"pg2", true}, demo(), status).effects.size(), 1) << "the leader has it by now";
    status.members[1].replayBehind = 80;
    EXPECT_TRUE(forecast(Restart{"pg2", true}, demo(), status)
                    .effects.last()
                    .contains("replayed the WAL from the restart of pg1"));
    EXPECT_EQ(
        handlerOf(Restart{"pg2", true})->leftOpen(status),
        "pg2 still has a pending restart: max_connections (from 107 to 100), shared_buffers (from 16384 to 32768)");
    EXPECT_EQ(handlerOf(Restart{"pg1", true})->leftOpen(status), "");
}

TEST(Forecast, ARaisedSettingReachesTheLeaderLast)
{
    ClusterStatus status = waitingFor({"max_wal_senders", "10", "12"});
    EXPECT_FALSE(forecast(Restart{"pg2", true}, demo(), status).refused);
    EXPECT_TRUE(forecast(Restart{"pg1", true}, demo(), status).stopsReplicas);
    status.members[1].pending.clear();
    status.members[2].pending.clear();
    EXPECT_EQ(forecast(Restart{"pg1", true}, demo(), status).effects.size(), 1);
}

TEST(Call, IsAddressedToTheMemberThatItIsAbout)
{
    EXPECT_EQ(handlerOf(Switchover{"pg2"})->call(healthy()).member, "pg1");
    EXPECT_EQ(handlerOf(Switchover{"pg2"})->call(healthy()).request.body->value("candidate"), "pg2");
    EXPECT_EQ(handlerOf(Failover{"pg2"})->call(healthy()).member, "pg2");
    EXPECT_EQ(handlerOf(Restart{"pg3"})->call(healthy()).member, "pg3");
    EXPECT_EQ(handlerOf(Resume{})->call(healthy()).request.method, "PATCH");
    EXPECT_TRUE(handlerOf(Resume{})->call(healthy()).request.body->value("pause").isNull());
    ClusterStatus leaderless = healthy();
    leaderless.leader.clear();
    leaderless.members[0].state = "stopped";
    EXPECT_EQ(handlerOf(Pause{})->call(leaderless).member, "pg2");
}

TEST(Answer, OfASwitchoverMayBeUnsure)
{
    EXPECT_EQ(handlerOf(Switchover{})->answerTo({200, "Successfully switched over"}).answered, Answered::Done);
    EXPECT_EQ(handlerOf(Switchover{})->answerTo({202, "scheduled"}).answered, Answered::Scheduled);
    EXPECT_EQ(handlerOf(Switchover{})->answerTo({503, "Switchover status unknown"}).answered, Answered::Unsure);
    EXPECT_EQ(handlerOf(Switchover{})->answerTo({412, "leader name does not match"}).answered, Answered::Refused);
    EXPECT_EQ(handlerOf(Reinitialize{})->answerTo({503, "reinitialize already in progress"}).answered,
              Answered::Refused);
    EXPECT_EQ(handlerOf(Reload{})->answerTo({202, "reload scheduled"}).answered, Answered::Done);
    EXPECT_TRUE(handlerOf(Pause{})->answerTo({200, "{\"ttl\": 30}"}).text.isEmpty());
}

TEST(Settled, IsWhatTheClusterShows)
{
    ClusterStatus now = healthy();
    EXPECT_FALSE(handlerOf(Switchover{})->isSettled(healthy(), now));
    now.leader = "pg2";
    EXPECT_TRUE(handlerOf(Switchover{})->isSettled(healthy(), now));
    EXPECT_FALSE(handlerOf(Switchover{"pg3"})->isSettled(healthy(), now)) << "another than the one that was named";
    now.members[0].state = "stopped";
    EXPECT_FALSE(handlerOf(Switchover{"pg2"})->isSettled(healthy(), now)) << "the old leader is not back yet";
    EXPECT_FALSE(handlerOf(Restart{"pg3"})->isSettled(healthy(), healthy())) << "the restart is still pending";
    EXPECT_TRUE(handlerOf(Restart{"pg2"})->isSettled(healthy(), healthy()));
}

TEST(Settled, ARestartIsSeenInTheTimeOfTheStart)
{
    ClusterStatus before = waitingFor({"max_connections", "107", "100"});
    before.members[1].started = QDateTime(QDate(2026, 11, 23), QTime(8, 0), Qt::UTC);
    ClusterStatus now = before;
    EXPECT_FALSE(handlerOf(Restart{"pg2"})->isSettled(before, now));
    now.members[1].started = now.members[1].started.addSecs(60);
    EXPECT_TRUE(handlerOf(Restart{"pg2"})->isSettled(before, now)) << "though it waits for another one";
    now.members[1].state = "starting";
    EXPECT_FALSE(handlerOf(Restart{"pg2"})->isSettled(before, now));
}

} // namespace
} // namespace howdah::test::operation_test
