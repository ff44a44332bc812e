#include "core/recovery/recover.h"

#include "core/plan/etcd_member_commands.h"
#include "core/recovery/etcd_commands.h"
#include "core/recovery/restore_commands.h"
#include "tests/support/fake_transport.h"
#include "tests/unit/recovery/found.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace howdah::test::recover_test {
namespace {

using namespace std::chrono_literals;
using testing::HasSubstr;

const QString stamp = QStringLiteral("20261123-101500");

/// The hosts of Found, scripted; the first look is as the picture, each later one takes the next of the facts, the last one again and again.
class Recover : public testing::Test {
protected:
    Recover()
    {
        found_.project.security.tls = false;
        for (const char *name : {"pg1", "pg2", "pg3"})
            hosts_.insert(name, std::make_shared<FakeHost>(name));
    }

    ClusterFacts facts(bool etcd, const QString &leader)
    {
        ClusterFacts all;
        for (const Host &host : found_.project.hosts) {
            HostFacts one;
            one.host = host.name;
            if (etcd && !mute_.contains(host.name))
                one.etcdHealth = QJsonObject{{"health", "true"}};
            if (!leader.isEmpty()) {
                const bool leads = host.name == leader;
                one.patroni =
                    QJsonObject{{"state", "running"}, {"role", leads ? "primary" : "replica"}, {"timeline", 4}};
                if (!leads)
                    one.patroni->insert("replication_state", "streaming");
                one.control.insert("/data1/data_demo", ControlData{"7711", "in production", 17, "4", {}, {}});
                QJsonArray members;
                for (const Host &member : found_.project.hosts)
                    members.append(QJsonObject{{"name", member.name},
                                               {"role", member.name == leader ? "leader" : "replica"},
                                               {"state", member.name == leader ? "running" : "streaming"},
                                               {"timeline", 4}});
                one.patroniCluster = QJsonObject{{"members", members}};
            }
            all.insert(host.name, one);
        }
        return all;
    }

    Result<RecoverOutcome> run(const QString &typed = {}, std::stop_token stop = {},
                               const std::optional<RecoveryPicture> &another = {})
    {
        const RecoveryPicture picture = another ? *another : found_.picture();
        looks_.insert(looks_.begin(), before_.value_or(facts(false, {})));
        RecoverInput input{found_.project,
                           picture,
                           Consent::typed(picture.forecast.peril, typed).value_or(Consent()),
                           stamp,
                           [this](const QString &host, const std::stop_token &) -> std::shared_ptr<Transport> {
                               return hosts_.contains(host) ? std::make_shared<FakeTransport>(hosts_.value(host))
                                                            : nullptr;
                           },
                           [this](const std::stop_token &) {
                               const ClusterFacts next = looks_.front();
                               if (looks_.size() > 1)
                                   looks_.erase(looks_.begin());
                               return next;
                           },
                           [this](const QString &text) { notes_ << text; },
                           1ms};
        input.redactor.add(Secret(QByteArray("fake-stored-secret")));
        return recover(input, std::move(stop));
    }

    void expect(const char *host, const char *display, const QByteArray &out = {})
    {
        hosts_.value(host)->expect({.display = QString::fromLatin1(display), .as = "root", .out = out});
    }

    Found found_;
    QMap<QString, std::shared_ptr<FakeHost>> hosts_;
    std::vector<ClusterFacts> looks_;
    std::optional<ClusterFacts> before_; ///< the first look, where it shall differ
    QStringList mute_;                   ///< voters that never serve
    QStringList notes_;
    std::stop_source stopping_;
};

TEST_F(Recover, StartsEtcdThenTheNewestThenTheOthers)
{
    for (const char *host : {"pg1", "pg2", "pg3"}) {
        expect(host, "systemctl --no-block start etcd");
        expect(host, "systemctl start patroni_demo.service");
    }
    looks_ = {facts(false, {}), facts(true, {}), facts(true, {}), facts(true, "pg1")};
    const Result<RecoverOutcome> outcome = run();
    ASSERT_TRUE(outcome) << describe(outcome.error()).toStdString();
    EXPECT_EQ(outcome->after.leader, "pg1");
    EXPECT_EQ(outcome->timeline, 4);
    EXPECT_EQ(outcome->systemIdentifier, "7711");
    EXPECT_TRUE(outcome->open.isEmpty()) << outcome->open.join('\n').toStdString();
    EXPECT_LT(notes_.indexOf("pg1 leads"), notes_.indexOf("Start Patroni on pg2"));
}

TEST_F(Recover, MasksSecretsInHostOutput)
{
    hosts_.value("pg1")->expect(
        {.display = "systemctl --no-block start etcd", .as = "root", .err = "refused fake-stored-secret", .status = 1});
    looks_ = {facts(false, {})};
    const Result<RecoverOutcome> outcome = run();
    ASSERT_FALSE(outcome);
    EXPECT_EQ(outcome.error().evidence, "refused •••••");
}

TEST_F(Recover, WhatMayLoseDataWantsTheName)
{
    looks_ = {facts(false, {})};
    found_.lose(1);
    for (const char *typed : {"", "Demo", "demo ", "yes"}) {
        const Result<RecoverOutcome> outcome = run(typed);
        ASSERT_FALSE(outcome) << typed;
        EXPECT_EQ(outcome.error().kind, ErrorKind::Blocked);
    }
}

TEST_F(Recover, WhatIsRefusedIsNotRun)
{
    for (int number : {1, 2, 3})
        found_.member(number).systemIdentifier = QString::number(number);
    looks_ = {facts(false, {})};
    EXPECT_EQ(run("demo").error().kind, ErrorKind::Blocked);
}

TEST_F(Recover, EtcdIsMadeAnewFromTheSurvivor)
{
    found_.voter(2).hasData = false;
    found_.voter(3).hasData = false;
    for (const char *host : {"pg2", "pg3", "pg1"})
        expect(host, "systemctl stop etcd");
    hosts_["pg1"]->expect(
        {.contains = "cp -a /var/lib/etcd/demo.etcd /var/lib/etcd/demo.etcd.before-recovery-" + stamp});
    hosts_["pg1"]->expect({.contains = "ETCD_FORCE_NEW_CLUSTER=true"});
    expect("pg1", "systemctl start patroni_demo.service");
    for (const char *host : {"pg2", "pg3"}) {
        expect(host, "systemctl stop etcd");
        hosts_["pg1"]->expect({.contains = QStringLiteral("member add %1 --learner").arg(QLatin1String(host)),
                               .out = "pg1=http://pg1:2380,pg2=http://pg2:2380\n"});
        hosts_[host]->expect({.matches = [](const Command &command) {
            return command.input().contains("pg1=http://pg1:2380,pg2=http://pg2:2380")
                   && command.display().contains("ETCD_INITIAL_CLUSTER_STATE=existing");
        }});
        hosts_["pg1"]->expect({.contains = QStringLiteral("member promote (%1)").arg(QLatin1String(host))});
    }
    for (const char *host : {"pg2", "pg3"})
        expect(host, "systemctl start patroni_demo.service");
    mute_ = {"pg2", "pg3"};
    looks_ = {facts(true, {}), facts(true, "pg1")};
    const Result<RecoverOutcome> outcome = run("demo");
    ASSERT_TRUE(outcome) << describe(outcome.error()).toStdString();
    EXPECT_TRUE(outcome->open.isEmpty()) << outcome->open.join('\n').toStdString();
    EXPECT_EQ(outcome->kept, QStringList{"pg1:/var/lib/etcd/demo.etcd.before-recovery-" + stamp});
}

TEST_F(Recover, ACopyThatFailsEndsItBeforeEtcdIsChanged)
{
    found_.lose(2);
    found_.lose(3);
    expect("pg1", "systemctl stop etcd");
    hosts_["pg1"]->expect({.contains = "cp -a", .err = "no room for a copy", .status = 1});
    looks_ = {facts(false, {})};
    const Result<RecoverOutcome> outcome = run("demo");
    ASSERT_FALSE(outcome);
    EXPECT_EQ(outcome.error().kind, ErrorKind::RemoteExit);
    EXPECT_EQ(outcome.error().evidence, "no room for a copy");
}

// It would answer those that come back, beside the etcd that was made anew.
TEST_F(Recover, AVoterThatCannotBeStoppedEndsItBeforeEtcdIsMadeAnew)
{
    found_.letLead(1); // in a pause: it goes on without etcd
    for (int number : {1, 2, 3})
        found_.voter(number).healthy = false;
    found_.look.paused = true;
    found_.voter(2).hasData = false;
    found_.voter(3).hasData = false;
    hosts_["pg2"]->expect({.display = "systemctl stop etcd", .err = "timed out", .status = 1});
    looks_ = {facts(false, {})};
    const Result<RecoverOutcome> outcome = run("demo");
    ASSERT_FALSE(outcome);
    EXPECT_EQ(outcome.error().evidence, "timed out");
}

TEST_F(Recover, AVoterThatJoinedMeanwhileIsLeftAlone)
{
    found_.letLead(1);
    found_.voter(3).hasData = false;
    found_.voter(3).healthy = false;
    ASSERT_EQ(stepsOf(found_.picture()), QStringList{"rejoin-etcd pg3"});
    before_ = facts(true, "pg1");
    looks_ = {facts(true, "pg1")};
    const Result<RecoverOutcome> outcome = run();
    ASSERT_TRUE(outcome) << describe(outcome.error()).toStdString();
    EXPECT_TRUE(outcome->open.isEmpty()) << outcome->open.join('\n').toStdString();
}

TEST_F(Recover, AVoterThatDoesNotJoinIsTold)
{
    found_.voter(3).hasData = false;
    for (const char *host : {"pg1", "pg2"}) {
        expect(host, "systemctl --no-block start etcd");
        expect(host, "systemctl start patroni_demo.service");
    }
    hosts_["pg3"]->expect({.display = "systemctl stop etcd", .err = "Failed to stop etcd", .status = 1});
    expect("pg3", "systemctl start patroni_demo.service");
    mute_ = {"pg3"};
    looks_ = {facts(true, {}), facts(true, "pg1")};
    const Result<RecoverOutcome> outcome = run();
    ASSERT_TRUE(outcome) << describe(outcome.error()).toStdString();
    ASSERT_EQ(outcome->open.size(), 1);
    EXPECT_THAT(outcome->open.first().toStdString(), HasSubstr("Failed to stop etcd"));
    EXPECT_EQ(outcome->after.leader, "pg1");
}

TEST_F(Recover, AClusterThatCameBackMeanwhileIsLeftAlone)
{
    looks_ = {facts(true, "pg2")};
    before_ = facts(true, "pg2");
    const Result<RecoverOutcome> outcome = run();
    ASSERT_FALSE(outcome);
    EXPECT_EQ(outcome.error().kind, ErrorKind::Blocked);
    EXPECT_THAT(outcome.error().what.toStdString(), HasSubstr("pg2 leads by now"));
}

TEST_F(Recover, AnEtcdThatCameBackMeanwhileIsNotMadeAnew)
{
    found_.lose(2);
    found_.lose(3);
    before_ = facts(true, {});
    looks_ = {facts(true, {})};
    const Result<RecoverOutcome> outcome = run("demo");
    ASSERT_FALSE(outcome);
    EXPECT_THAT(outcome.error().what.toStdString(), HasSubstr("etcd has its quorum again"));
}

TEST_F(Recover, StoppingIsNoFailure)
{
    hosts_["pg1"]->expect({.display = "systemctl --no-block start etcd", .answer = [&](const Command &) {
                               stopping_.request_stop();
                               return Result<CommandOutput>(CommandOutput());
                           }});
    looks_ = {facts(false, {})};
    const Result<RecoverOutcome> outcome = run({}, stopping_.get_token());
    ASSERT_FALSE(outcome);
    EXPECT_EQ(outcome.error().kind, ErrorKind::Cancelled);
}

/// The picture of a restore on pg2, as far as its beginning.
RecoveryPicture restoring()
{
    RecoveryPicture picture;
    picture.verdict = RecoveryVerdict::Restore;
    picture.restore.on = "pg2";
    picture.steps = {{RecoveryAct::ArchiveWal, "pg1", "Archive", {}},
                     {RecoveryAct::RestoreCopy, "pg2", "Copy", {}, "/data1/data_demo"},
                     {RecoveryAct::StopPatroni, "pg1", "Stop", {}}};
    return picture;
}

TEST_F(Recover, ACopyThatFailsLeavesTheClusterAsItIs)
{
    hosts_["pg1"]->expect({.contains = "pg_switch_wal", .as = "postgres"});
    hosts_["pg2"]->expect({.contains = "pg_tblspc"});
    hosts_["pg2"]->expect({.matches = [](const Command &) { return true; }, .err = "no", .status = 1, .repeats = true});
    looks_ = {facts(true, "pg1")};
    before_ = facts(true, "pg1");
    const Result<RecoverOutcome> outcome = run({}, {}, restoring());
    ASSERT_FALSE(outcome);
    EXPECT_THAT(outcome.error().what.toStdString(), HasSubstr("the cluster was not changed"));
}

// Nothing has taken the place of the data yet: they go back, and Patroni starts where it led first.
TEST_F(Recover, ARestoreThatFailsHalfWayGoesBack)
{
    RecoveryPicture picture = restoring();
    picture.steps = {{RecoveryAct::ArchiveWal, "pg1", "Archive", {}},
                     {RecoveryAct::StopPatroni, "pg2", "Stop", {}},
                     {RecoveryAct::StopPatroni, "pg1", "Stop", {}},
                     {RecoveryAct::PutDataAside, "pg2", "Rename", {}, "/data"},
                     {RecoveryAct::PutDataAside, "pg1", "Rename", {}, "/data"}};
    hosts_["pg1"]->expect({.contains = "pg_switch_wal"});
    for (const char *host : {"pg2", "pg1"})
        expect(host, "systemctl stop patroni_demo.service");
    hosts_["pg2"]->expect({.contains = "mv /data /data.before-restore-" + stamp});
    hosts_["pg1"]->expect({.contains = "mv /data /data.before", .err = "a server runs on these data", .status = 1});
    hosts_["pg1"]->expect({.contains = "mv /data.before-restore-" + stamp + " /data"});
    hosts_["pg2"]->expect({.contains = "mv /data.before-restore-" + stamp + " /data"});
    for (const char *host : {"pg1", "pg2"})
        expect(host, "systemctl start patroni_demo.service");
    looks_ = {facts(true, "pg1")};
    before_ = facts(true, "pg1");
    const Result<RecoverOutcome> outcome = run({}, {}, picture);
    ASSERT_FALSE(outcome);
    EXPECT_THAT(outcome.error().what.toStdString(), HasSubstr("started again with the data of before"));
    EXPECT_EQ(outcome.error().evidence, "a server runs on these data");
}

TEST_F(Recover, ARestoreBeginsWithTheLeaderThatWasSeen)
{
    looks_ = {facts(true, "pg2")};
    before_ = facts(true, "pg2");
    EXPECT_EQ(run({}, {}, restoring()).error().kind, ErrorKind::Blocked);
}

TEST_F(Recover, ARestoreStopsWhenTheLeaderHasStartedANewTimeline)
{
    RecoveryPicture picture = restoring();
    picture.restore.leaderTimeline = 2;
    before_ = facts(true, "pg1");
    (*before_)["pg1"].patroni->insert("timeline", 3);
    looks_ = {*before_};
    const Result<RecoverOutcome> outcome = run({}, {}, picture);
    ASSERT_FALSE(outcome);
    EXPECT_EQ(outcome.error().kind, ErrorKind::Blocked);
}

TEST(RestoreCommands, RemoveNothing)
{
    const Found found;
    for (const Command &command :
         {archiveWal(found.project), restoreCopy(found.project, {}, "/data"),
          putDataAside(found.project, "/data", stamp), putDataBack("/data", "/data.before-restore-" + stamp),
          takeCopy(found.project, {}, "/data", stamp), endRecovery(found.project, "/data")})
        EXPECT_FALSE(command.argv().join(' ').contains(QRegularExpression("\\brm |rmtree")))
            << command.display().toStdString();
}

TEST(EtcdCommands, RemoveNoData)
{
    const Found found;
    const Host &host = found.project.hosts.front();
    for (const Command &command :
         {startEtcd(found.project), stopEtcd(found.project), keepEtcdData(found.project, stamp),
          forceEtcd(found.project), addEtcdLearner(found.project, host), joinEtcd(found.project, stamp),
          promoteEtcdLearner(found.project, host), removeEtcdMembers(found.project, {"https://pg1:2380"}),
          putOldEtcdMemberAside(found.project, "/var/lib/etcd/demo.etcd"),
          joinRunningEtcd(found.project, "pg1=https://pg1:2380")}) {
        const QString text = command.argv().join(' ');
        EXPECT_FALSE(text.contains("rm -r")) << text.toStdString();
        // Its own two files below /run are all that it takes away.
        EXPECT_FALSE(text.contains("rm -f") && !text.contains("rm -f \"$folder/zz-howdah-once.conf\" \"$once\""));
    }
}

TEST(EtcdCommands, SpeakTlsWhereTheClusterDoes)
{
    Found found;
    found.project.security.tls = true;
    EXPECT_TRUE(forceEtcd(found.project).argv().contains("https://127.0.0.1:2379"));
    EXPECT_TRUE(forceEtcd(found.project).argv().contains("/etc/howdah/demo/etcd.key"));
    found.project.security.tls = false;
    EXPECT_TRUE(forceEtcd(found.project).argv().contains("http://127.0.0.1:2379"));
}

} // namespace
} // namespace howdah::test::recover_test
