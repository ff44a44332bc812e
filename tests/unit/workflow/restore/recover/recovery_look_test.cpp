#include "core/facts/gather.h"
#include "core/workflow/restore/recover/etcd_commands.h"
#include "core/workflow/restore/recover/found_text.h"
#include "core/workflow/restore/recover/recovery_picture.h"
#include "core/workflow/restore/recover/recovery_request.h"
#include "tests/support/source_path.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <QFile>

namespace howdah::test::recovery_look_test {
namespace {

using testing::HasSubstr;

const QString data = QStringLiteral("/var/lib/postgresql/data_cold");

class RecoveryLookTest : public testing::Test {
protected:
    RecoveryLookTest()
    {
        project_.cluster = "cold";
        for (const char *name : {"pg1", "pg3"}) {
            Host host;
            host.name = name;
            host.address = name;
            host.roles = {Role::Postgres, Role::Etcd};
            project_.hosts.push_back(host);
        }
        facts_.insert("pg1", recorded("debian13-leader-power-cut"));
        facts_.insert("pg3", recorded("debian13-replica-power-cut"));
    }

    static HostFacts recorded(const char *name)
    {
        QFile file(sourcePath(QStringLiteral("/tests/cases/facts/recovery/%1.out")).arg(name));
        EXPECT_TRUE(file.open(QIODevice::ReadOnly)) << name;
        const Result<HostFacts> facts = parseFacts(name, file.readAll());
        return facts ? *facts : HostFacts();
    }
    [[nodiscard]] RecoveryLook look() const { return recoveryLook(project_, facts_, failures_); }
    [[nodiscard]] RecoveryPicture picture() const { return recoveryPicture(project_, look()); }
    [[nodiscard]] std::string refusal() const
    {
        const std::optional<Error> refused = picture().forecast.refused;
        return refused ? describe(*refused).toStdString() : std::string();
    }
    void addToFstab(const char *host, const QByteArray &mountPoint)
    {
        facts_[host].mounts = {{"/dev/vda", "/", "ext4", "rw", 100LL << 30, 60LL << 30}};
        facts_[host].files["/etc/fstab"].content = Secret("UUID=2 " + mountPoint + " xfs nofail 0 0\n");
    }
    /// etcd has its quorum, and Patroni runs on both members.
    void startServices()
    {
        for (HostFacts &facts : facts_) {
            facts.etcdHealth = QJsonObject{{"health", "true"}};
            facts.units["patroni_cold.service"].active = "active";
        }
        facts_["pg3"].live = LivePostgres();
    }

    Project project_ = newProject();
    ClusterFacts facts_;
    QMap<QString, Error> failures_;
};

TEST_F(RecoveryLookTest, APowerCutAsItWasRecorded)
{
    const RecoveryLook seen = look();
    const MemberFound &leader = *seen.member("pg1");
    const MemberFound &replica = *seen.member("pg3");
    EXPECT_EQ(leader.data, DataFound::Cluster);
    EXPECT_EQ(leader.systemIdentifier, replica.systemIdentifier);
    EXPECT_EQ(leader.position, (WalPosition{1, 0x5090C88}));
    EXPECT_EQ(replica.position, (WalPosition{1, 0x50811A0}));
    EXPECT_TRUE(leader.isOff() && leader.hasUnit && leader.isExact && leader.led());
    EXPECT_FALSE(leader.patroniEnabled || leader.postgresRuns || replica.led());
    EXPECT_TRUE(seen.voters[0].hasData);
    EXPECT_FALSE(seen.voters[0].runs || seen.voters[0].healthy || seen.hasQuorum());
    EXPECT_THAT(describe(leader).toStdString(),
                HasSubstr("pg1: stopped and not enabled at boot; \"in production\", timeline 1, 0/5090C88, system "
                          "identifier 7711337200619680159"));
    EXPECT_EQ(describe(seen.voters[0]), "etcd on pg1: stopped, its data is present (term 0, index 0, revision 33)");
}

TEST_F(RecoveryLookTest, APromotionThatTheControlFileDoesNotKnowYet)
{
    facts_["pg1"] = recorded("debian12-promoted-crashed");
    EXPECT_EQ(look().member("pg1")->position, (WalPosition{2, 0x2021160}));
}

TEST_F(RecoveryLookTest, WithoutTheWalTheControlFileCounts)
{
    facts_["pg1"].wal.clear();
    facts_["pg3"].wal.clear();
    const RecoveryLook seen = look();
    EXPECT_EQ(seen.member("pg1")->position, (WalPosition{1, 0x3000200}));
    EXPECT_EQ(seen.member("pg3")->position, (WalPosition{1, 0x4000050})) << "the minimum recovery end";
    EXPECT_FALSE(seen.member("pg1")->isExact);
    EXPECT_THAT(describe(*seen.member("pg1")).toStdString(), HasSubstr("at least timeline 1"));
}

TEST_F(RecoveryLookTest, AnUnmountedDiskIsNotAnEmptyOne)
{
    facts_["pg1"].control.clear();
    facts_["pg1"].files.clear();
    addToFstab("pg1", "/var/lib/postgresql");
    EXPECT_THAT(refusal(), HasSubstr("sudo mount /var/lib/postgresql"));
    EXPECT_TRUE(picture().steps.empty());
    EXPECT_TRUE(recoveryRequest(project_, project_.hosts.front()).files.contains("/etc/fstab"));

    // Without its line in fstab the disk is given up: that requires the typed name, and the member is not started.
    project_.disks.mode = DiskMode::FormatAndMount;
    project_.disks.mountPoints = {"/var/lib/postgresql"};
    facts_["pg1"].files.clear();
    facts_["pg3"].mounts = {{"/dev/vdb", "/var/lib/postgresql", "xfs", "rw", 100LL << 30, 60LL << 30}};
    const RecoveryPicture without = picture();
    EXPECT_EQ(without.unknown, QStringList{"pg1"});
    EXPECT_FALSE(without.forecast.peril.isNone());
    for (const RecoveryStep &step : without.steps)
        EXPECT_FALSE(step.act == RecoveryAct::StartPatroni && step.host == "pg1");
}

TEST_F(RecoveryLookTest, AnEtcdMemberWithAnUnmountedDiskIsNotReplaced)
{
    facts_["pg3"].etcdStore.reset();
    addToFstab("pg3", "/var/lib/etcd");
    EXPECT_THAT(refusal(), HasSubstr("sudo mount /var/lib/etcd"));
}

TEST_F(RecoveryLookTest, WaitingDoesNotFreeAFullDisk)
{
    startServices();
    EXPECT_EQ(picture().verdict, RecoveryVerdict::Heals);
    facts_["pg1"].mounts = {{"/dev/vda", "/", "ext4", "rw", 100LL << 30, 8 << 20}};
    EXPECT_THAT(refusal(), HasSubstr("/ is full"));
    EXPECT_THAT(refusal(), HasSubstr("howdahctl failover PROJECT pg3"));
}

TEST_F(RecoveryLookTest, WaitingDoesNotHelpWhenEveryMemberFailsToStart)
{
    startServices();
    facts_["pg1"].lastWords = {{"patroni_cold.service", "FATAL: could not access file \"pg_cron\""}};
    EXPECT_THAT(picture().summary.toStdString(), HasSubstr("pg_cron"));
    facts_["pg3"].lastWords = facts_["pg1"].lastWords;
    facts_["pg3"].live.reset();
    EXPECT_THAT(refusal(), HasSubstr("pg_cron"));
}

TEST_F(RecoveryLookTest, TheSettingsOfARejoinedEtcdMemberAreSynced)
{
    const QString script = joinEtcd(project_, "stamp").argv().join(' ');
    EXPECT_THAT(script.mid(script.lastIndexOf("sed -i")).toStdString(), HasSubstr("sync -f \"$settings\""));
}

TEST_F(RecoveryLookTest, DataThatAreNotThere)
{
    HostFacts &facts = facts_["pg1"];
    facts.control.clear();
    facts.files.clear();
    EXPECT_EQ(look().member("pg1")->data, DataFound::Absent);
    EXPECT_THAT(describe(*look().member("pg1")).toStdString(), HasSubstr("check that its disk is mounted"));
    FileFact directory;
    directory.kind = FileKind::Directory;
    facts.files.insert(data, directory);
    EXPECT_EQ(look().member("pg1")->data, DataFound::Empty);
    facts.files[data].empty = false;
    EXPECT_EQ(look().member("pg1")->data, DataFound::Unreadable);
    facts.control.insert(data, ControlData{{}, {}, 17, {}, {}, {}});
    EXPECT_EQ(look().member("pg1")->data, DataFound::Unreadable);
}

TEST_F(RecoveryLookTest, DataThatARestoreRenamed)
{
    HostFacts &facts = facts_["pg1"];
    const QString renamed = data + ".before-restore-20261123-101500";
    facts.control.insert(renamed, facts.control.take(data));
    facts.wal.insert(renamed, facts.wal.take(data));
    facts.files.clear();
    const RecoveryLook seen = look();
    const MemberFound &member = *seen.member("pg1");
    EXPECT_EQ(member.data, DataFound::Renamed);
    EXPECT_EQ(member.dataDirectory, data);
    EXPECT_EQ(member.renamedTo, renamed);
    EXPECT_EQ(member.position, (WalPosition{1, 0x5090C88}));

    // Of a restore that came to its end long ago, to a member that has lost its data since.
    for (UnitFact &unit : facts.units)
        unit.enabled = "enabled";
    EXPECT_EQ(look().member("pg1")->data, DataFound::Absent);
}

TEST_F(RecoveryLookTest, RestoredDataThatWereNotOpenedYet)
{
    const auto recovers = [this] { return look().member("pg3")->recovering; };
    EXPECT_FALSE(recovers());
    facts_["pg3"].recovering = QStringList{data};
    EXPECT_FALSE(recovers()) << "pgBackRest's settings are not there to end it with";
    project_.backup.type = RepositoryType::Posix;
    EXPECT_TRUE(recovers());
    facts_["pg3"].control[data].state = "in production";
    EXPECT_FALSE(recovers()) << "a server that was promoted may leave the mark";

    UnitFact &opening = facts_["pg3"].units["howdah-restore-end.service"];
    opening.active = "active";
    opening.sub = "running";
    EXPECT_TRUE(recovers()) << "a command that outlived its Howdah opens them now";
    opening.sub = "exited";
    EXPECT_FALSE(recovers());
}

TEST_F(RecoveryLookTest, AHostThatDoesNotAnswer)
{
    facts_.remove("pg1");
    failures_.insert("pg1", Error{ErrorKind::Connect, "No answer from 10.0.0.1", {}, {}});
    const RecoveryLook seen = look();
    EXPECT_EQ(seen.member("pg1")->data, DataFound::Unknown);
    EXPECT_EQ(seen.member("pg1")->silence, "No answer from 10.0.0.1");
    EXPECT_FALSE(seen.voters[0].answered());
    EXPECT_EQ(describe(*seen.member("pg1")), "pg1: state unknown: No answer from 10.0.0.1");
}

TEST_F(RecoveryLookTest, WhatRunsIsSeen)
{
    HostFacts &facts = facts_["pg1"];
    facts.patroni = QJsonObject{
        {"state", "running"}, {"role", "primary"}, {"timeline", 2}, {"xlog", QJsonObject{{"location", 0x6000000}}}};
    facts.live = LivePostgres();
    facts.etcdHealth = QJsonObject{{"health", "true"}};
    facts.etcdMembers = QJsonArray{QJsonObject{{"name", "pg3"}}, QJsonObject{{"name", "pg1"}},
                                   QJsonObject{{"name", "pg2"}, {"isLearner", true}}};
    facts.patroniKeys = PatroniKeys{"7711337200619680159", "pg1", true};
    const RecoveryLook seen = look();
    EXPECT_EQ(seen.leader, "pg1");
    EXPECT_TRUE(seen.paused);
    EXPECT_TRUE(seen.hasQuorum());
    EXPECT_EQ(seen.member("pg1")->position, (WalPosition{2, 0x6000000}));
    EXPECT_EQ(seen.voters[0].members, (QStringList{"pg1", "pg3"}));
}

TEST_F(RecoveryLookTest, AServerThatStillStartsDoesNotSayHowFarItIs)
{
    HostFacts &facts = facts_["pg1"];
    facts.listeners.push_back({"127.0.0.1", 5432, "postgres"});
    facts.wal.clear();
    facts.patroni = QJsonObject{{"state", "starting"}, {"role", "replica"}};
    EXPECT_TRUE(look().member("pg1")->postgresRuns);
    EXPECT_FALSE(look().member("pg1")->isExact);
    facts.patroni = QJsonObject{{"state", "running"},
                                {"role", "replica"},
                                {"timeline", 2},
                                {"xlog", QJsonObject{{"received_location", 0x6000000}}}};
    EXPECT_TRUE(look().member("pg1")->isExact);
}

TEST_F(RecoveryLookTest, TheRequestReadsOnlyWhatTheHostHas)
{
    Host voter = project_.hosts.front();
    voter.roles = {Role::Etcd};
    const FactRequest request = recoveryRequest(project_, voter);
    EXPECT_TRUE(request.recovery && request.live);
    EXPECT_EQ(request.scope, "cold");
    EXPECT_EQ(request.etcdDataDirectory, "/var/lib/etcd/cold.etcd");
    EXPECT_TRUE(request.dataDirectories.isEmpty());
    EXPECT_EQ(recoveryRequest(project_, project_.hosts.front()).dataDirectories,
              (QStringList{data, "/var/lib/pgsql/data_cold"}));
}

} // namespace
} // namespace howdah::test::recovery_look_test
