#include "core/workflow/restore/recover/recovery_json.h"
#include "tests/unit/workflow/restore/found.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace howdah::test::cold_start_test {
namespace {

using testing::HasSubstr;

std::string effectsOf(const RecoveryPicture &picture)
{
    return picture.forecast.effects.join('\n').toStdString();
}

TEST(ColdStart, TheNewestGoesFirst)
{
    const Found found;
    const RecoveryPicture picture = found.picture();
    EXPECT_EQ(picture.verdict, RecoveryVerdict::Start);
    EXPECT_EQ(picture.newest, "pg1");
    EXPECT_EQ(stepsOf(picture), (QStringList{"start-etcd pg1", "start-etcd pg2", "start-etcd pg3", "await-quorum",
                                             "start-patroni pg1", "await-leader pg1", "start-patroni pg2",
                                             "start-patroni pg3", "await-member pg2", "await-member pg3"}));
    EXPECT_EQ(picture.forecast.danger, 1);
    EXPECT_TRUE(picture.forecast.peril.isNone());
    for (const RecoveryStep &step : picture.steps)
        EXPECT_FALSE(step.reason.isEmpty()) << step.title.toStdString();
}

TEST(ColdStart, InSynchronousModeAReplicaIsNotElectedWithoutTheOtherStandby)
{
    Found found;
    found.look.isSynchronous = true;
    EXPECT_FALSE(stepsOf(found.picture()).contains("await-server pg1")) << "the former leader needs no votes";
    found.lose(1);
    EXPECT_EQ(stepsOf(found.picture()),
              (QStringList{"start-etcd pg2", "start-etcd pg3", "await-quorum", "start-patroni pg2", "await-server pg2",
                           "start-patroni pg3", "await-leader pg2", "await-member pg3"}));
}

TEST(ColdStart, TheTimelineDecidesBeforeTheLsn)
{
    Found found;
    found.member(3).position = WalPosition{4, 0x4000000};
    EXPECT_EQ(found.picture().newest, "pg3");
}

TEST(ColdStart, OnOneTimelineTheLsnDecides)
{
    Found found;
    found.member(2).position = WalPosition{3, 0x5000149};
    EXPECT_EQ(found.picture().newest, "pg2");
}

TEST(ColdStart, OfTwoAtTheSamePlaceTheOneThatLedGoesFirst)
{
    Found found;
    found.member(1).state = "in archive recovery";
    found.member(2).position = found.member(1).position;
    found.member(2).state = "shut down";
    EXPECT_EQ(found.picture().newest, "pg2");
    found.member(2).state = "shut down in recovery";
    EXPECT_EQ(found.picture().newest, "pg1") << "a draw goes to the project's order";
}

// The old leader wrote on after another had been promoted.
TEST(ColdStart, WhatANewerTimelineLeftBehindIsTold)
{
    Found found;
    found.member(2).position = WalPosition{4, 0x4000000};
    found.member(2).switches = {{3, 0x3FFF000}};
    const RecoveryPicture picture = found.picture();
    EXPECT_EQ(picture.newest, "pg2");
    EXPECT_THAT(
        effectsOf(picture),
        HasSubstr("pg1 has diverged: it wrote up to 0/5000148 on timeline 3, but pg2 left that timeline at 0/3FFF000"));
    ASSERT_EQ(picture.forecast.peril.losses.size(), 2U) << "rows of pg1 and pg3 are lost: that is to be typed";
    EXPECT_EQ(picture.forecast.peril.losses.front().what, "changes written only on pg1, on timeline 3 after 0/3FFF000");
    EXPECT_THAT(picture.forecast.peril.losses.front().facts.join('\n').toStdString(), HasSubstr("copy /data1"));
    found.member(1).position = WalPosition{3, 0x3FFF000};
    found.member(3).position = WalPosition{3, 0x3FFE000};
    EXPECT_EQ(effectsOf(found.picture()), "");
}

TEST(ColdStart, OfWhomNoHistoryTellsMayHaveGoneAnotherWay)
{
    Found found;
    found.member(2).position = WalPosition{5, 0x6000000};
    found.member(2).switches = {{4, 0x5800000}};
    const RecoveryPicture picture = found.picture();
    EXPECT_EQ(picture.newest, "pg2");
    EXPECT_THAT(effectsOf(picture),
                HasSubstr("pg1 is on timeline 3, which is not in the known timeline history of pg2"));
    EXPECT_EQ(picture.forecast.peril.losses.size(), 2U) << "pg1 and pg3";
}

TEST(ColdStart, AMemberThatDoesNotAnswerMayBeNewer)
{
    Found found;
    found.lose(1);
    const RecoveryPicture picture = found.picture();
    EXPECT_EQ(picture.verdict, RecoveryVerdict::Start);
    EXPECT_EQ(picture.unknown, QStringList{"pg1"});
    EXPECT_EQ(picture.newest, "pg2");
    EXPECT_EQ(picture.summary,
              "The cluster has no leader; pg2 has the newest data that could be read and is started first.");
    EXPECT_THAT(effectsOf(picture), HasSubstr("pg1 is unknown, and it may have newer data than pg2"));
    EXPECT_EQ(picture.forecast.peril.name, "demo");
    EXPECT_FALSE(picture.forecast.peril.isNone());
    EXPECT_EQ(picture.forecast.danger, 3);
    EXPECT_FALSE(stepsOf(picture).join(' ').contains("pg1"));
}

// Its last checkpoint lies before what a replica had replayed, and what came after that nobody knows.
TEST(ColdStart, AMemberWhoseLogCouldNotBeReadMayBeNewer)
{
    Found found;
    found.member(1).position = WalPosition{3, 0x4000000};
    found.member(1).isExact = false;
    const RecoveryPicture picture = found.picture();
    EXPECT_EQ(picture.newest, "pg2");
    EXPECT_THAT(effectsOf(picture), HasSubstr("The WAL on pg1 could not be read to the end"));
    EXPECT_EQ(picture.forecast.peril.name, "demo") << "to be typed";
    found.member(1).position = WalPosition{3, 0x6000000};
    EXPECT_TRUE(found.picture().forecast.peril.isNone()) << "it goes first in any case";
}

TEST(ColdStart, DataThatCannotBeReadMayBeNewerToo)
{
    Found found;
    found.member(3).data = DataFound::Unreadable;
    found.member(3).systemIdentifier.clear();
    found.member(3).position.reset();
    const RecoveryPicture picture = found.picture();
    EXPECT_EQ(picture.unknown, QStringList{"pg3"});
    EXPECT_EQ(picture.forecast.peril.name, "demo");
    EXPECT_FALSE(picture.forecast.peril.isNone());
    EXPECT_FALSE(stepsOf(picture).contains("start-patroni pg3"));
}

TEST(ColdStart, AnotherClustersDataAreNamedAndNeverStarted)
{
    Found found;
    found.member(3).systemIdentifier = "9999";
    found.member(3).position = WalPosition{9, 0x9000000};
    const RecoveryPicture picture = found.picture();
    EXPECT_EQ(picture.strangers, QStringList{"pg3"});
    EXPECT_EQ(picture.newest, "pg1");
    EXPECT_FALSE(stepsOf(picture).join(' ').contains("patroni pg3"));
    EXPECT_THAT(effectsOf(picture), HasSubstr("pg3 will not be started, because its data belongs to another cluster "
                                              "(system identifier 9999, expected 7711)"));
}

TEST(ColdStart, WhatEtcdSaysOfTheIdentifierOutweighsTheMajority)
{
    Found found;
    found.serveEtcd();
    found.look.keys->initialize = "9999";
    found.member(3).systemIdentifier = "9999";
    const RecoveryPicture picture = found.picture();
    EXPECT_EQ(picture.strangers, (QStringList{"pg1", "pg2"}));
    EXPECT_EQ(picture.newest, "pg3");
}

TEST(ColdStart, ADrawOfIdentifiersIsNotDecided)
{
    Found found;
    found.lose(3);
    found.member(2).systemIdentifier = "9999";
    const RecoveryPicture picture = found.picture();
    EXPECT_EQ(picture.verdict, RecoveryVerdict::Refused);
    ASSERT_TRUE(picture.forecast.refused);
    EXPECT_THAT(picture.forecast.refused->what.toStdString(), HasSubstr("different system identifiers"));
    EXPECT_TRUE(picture.steps.empty());
}

TEST(ColdStart, AMemberWithoutDataComesAfterTheLeader)
{
    Found found;
    found.member(1).data = DataFound::Absent;
    found.member(1).systemIdentifier.clear();
    found.member(1).position.reset();
    const RecoveryPicture picture = found.picture();
    EXPECT_EQ(picture.newest, "pg2");
    const QStringList steps = stepsOf(picture);
    EXPECT_LT(steps.indexOf("await-leader pg2"), steps.indexOf("start-patroni pg1"));
    EXPECT_TRUE(picture.unknown.isEmpty());
}

// Patroni would begin an empty cluster.
TEST(ColdStart, WithoutAnyDataNothingIsStarted)
{
    Found found;
    for (int number : {1, 2, 3}) {
        found.member(number).data = number == 2 ? DataFound::Empty : DataFound::Absent;
        found.member(number).systemIdentifier.clear();
        found.member(number).position.reset();
    }
    const RecoveryPicture picture = found.picture();
    EXPECT_EQ(picture.verdict, RecoveryVerdict::Refused);
    EXPECT_TRUE(picture.steps.empty());
    EXPECT_THAT(picture.forecast.refused->hint.toStdString(), HasSubstr("empty cluster"));
}

TEST(ColdStart, NobodyAnswers)
{
    Found found;
    for (int number : {1, 2, 3})
        found.lose(number);
    const RecoveryPicture picture = found.picture();
    EXPECT_EQ(picture.verdict, RecoveryVerdict::Refused);
    EXPECT_TRUE(picture.steps.empty());
}

// The old leader wrote on when it was cut off; who led after it is off.
TEST(ColdStart, WhereNobodyWillEverTakeOverTheFailoverIsNamed)
{
    Found found;
    found.serveEtcd();
    found.runPatroni();
    found.lose(2);
    found.member(1).postgresRuns = found.member(3).postgresRuns = true;
    EXPECT_EQ(found.picture().verdict, RecoveryVerdict::Heals);
    found.member(3).position = WalPosition{4, 0x4000000};
    const RecoveryPicture picture = found.picture();
    EXPECT_EQ(picture.verdict, RecoveryVerdict::Refused);
    EXPECT_TRUE(picture.steps.empty());
    EXPECT_THAT(picture.summary.toStdString(), HasSubstr("pg1 is on the older timeline 3"));
    ASSERT_TRUE(picture.forecast.refused);
    EXPECT_THAT(picture.forecast.refused->hint.toStdString(), HasSubstr("howdahctl failover PROJECT pg3"));
    EXPECT_THAT(picture.forecast.refused->hint.toStdString(), HasSubstr("Bring pg2 back online"));
}

TEST(ColdStart, WhoWasNotOnTheLastTimelineDoesNotTakeOverByItself)
{
    Found found;
    found.serveEtcd();
    found.runPatroni();
    found.lose(2);
    found.member(1).postgresRuns = found.member(3).postgresRuns = true;
    found.look.keys->timeline = 4;
    const RecoveryPicture picture = found.picture();
    ASSERT_TRUE(picture.forecast.refused);
    EXPECT_THAT(picture.forecast.refused->hint.toStdString(), HasSubstr("Bring pg2 back online"));
}

// Debian's own server starts with the host, and was first.
TEST(ColdStart, MembersWhosePortIsTakenDoNotHeal)
{
    Found found;
    found.serveEtcd();
    found.runPatroni();
    found.member(1).portTaker = found.member(3).portTaker = "PostgreSQL 17/main";
    const RecoveryPicture picture = found.picture();
    EXPECT_EQ(picture.verdict, RecoveryVerdict::Refused);
    EXPECT_TRUE(picture.steps.empty());
    EXPECT_THAT(picture.summary.toStdString(), HasSubstr("PostgreSQL 17/main on pg1, PostgreSQL 17/main on pg3"));
    EXPECT_THAT(picture.forecast.refused->hint.toStdString(), HasSubstr("howdahctl deploy"));
    EXPECT_THAT(picture.found.first().toStdString(),
                HasSubstr("Patroni is running, but PostgreSQL cannot start: its port is in use by PostgreSQL 17/main"));
}

TEST(ColdStart, WhatHealsByItselfIsLeftAlone)
{
    Found found;
    found.serveEtcd();
    found.runPatroni();
    EXPECT_EQ(found.picture().verdict, RecoveryVerdict::Heals);
    EXPECT_TRUE(found.picture().steps.empty());
    EXPECT_EQ(found.picture().forecast.danger, 0);
    for (VoterFound &voter : found.look.voters) { // they run, and have not found each other yet
        voter.healthy = false;
        voter.members.clear();
    }
    EXPECT_EQ(found.picture().verdict, RecoveryVerdict::Heals);
}

TEST(ColdStart, APausedClusterDoesNotHeal)
{
    Found found;
    found.serveEtcd();
    found.runPatroni();
    found.look.paused = true;
    ASSERT_EQ(found.picture().verdict, RecoveryVerdict::Refused);
    EXPECT_THAT(found.picture().forecast.refused->hint.toStdString(), HasSubstr("howdahctl resume"));
}

TEST(ColdStart, AHealthyClusterNeedsNothing)
{
    Found found;
    found.letLead(1);
    EXPECT_EQ(found.picture().verdict, RecoveryVerdict::Nothing);
}

TEST(ColdStart, BesideALeaderTheOthersAreBroughtBack)
{
    Found found;
    found.letLead(2);
    found.member(3).patroniRuns = false;
    found.lose(1);
    const RecoveryPicture picture = found.picture();
    EXPECT_EQ(stepsOf(picture), (QStringList{"start-patroni pg3", "await-member pg3"}));
    EXPECT_TRUE(picture.forecast.peril.isNone()) << "who leads has decided what is newest";
}

// It led when it crashed, and was kept off since for the sake of its last rows.
TEST(ColdStart, BesideALeaderItIsToldWhoseRowsAreRewound)
{
    Found found;
    found.letLead(2);
    found.member(2).position = WalPosition{4, 0x5000000};
    found.member(2).switches = {{3, 0x4000000}};
    found.member(3).position = WalPosition{4, 0x5000000};
    found.member(1).patroniRuns = false;
    EXPECT_THAT(effectsOf(found.picture()), HasSubstr("pg1 has diverged: it wrote up to 0/5000148 on timeline 3"));
    EXPECT_EQ(found.picture().forecast.peril.losses.size(), 1U);
    found.member(1).patroniRuns = true;
    EXPECT_TRUE(found.picture().forecast.peril.isNone()) << "it is rewound without us";
}

// It would be elected as soon as etcd serves.
TEST(ColdStart, AnOlderMemberThatRunsIsStoppedFirst)
{
    Found found;
    found.member(3).patroniRuns = true;
    const QStringList steps = stepsOf(found.picture());
    EXPECT_EQ(steps.first(), "stop-patroni pg3");
    EXPECT_LT(steps.indexOf("await-leader pg1"), steps.indexOf("start-patroni pg3"));
}

TEST(ColdStart, AHostWithoutTheUnitIsNotStarted)
{
    Found found;
    found.member(2).hasUnit = false;
    EXPECT_FALSE(stepsOf(found.picture()).join(' ').contains("patroni pg2"));
}

TEST(ColdStart, JsonHasWhatAScriptNeeds)
{
    Found found;
    found.lose(1);
    const QJsonObject json = toJson(found.picture());
    EXPECT_EQ(json["verdict"], "start");
    EXPECT_EQ(json["confirm"], "demo");
    EXPECT_EQ(json["newest"], "pg2");
    EXPECT_EQ(json["steps"].toArray().first()["act"], "start-etcd");
    EXPECT_TRUE(json["refused"].isNull());
}

// Backups of before a restore lead to what it left behind.
TEST(ColdStart, WhoLostItsDataToARestoreAwaitsABackup)
{
    Found found;
    found.letLead(1);
    found.serveEtcd();
    found.look.copiesBackups = true;
    for (int number : {2, 3}) {
        found.member(number).data = DataFound::Absent;
        found.member(number).position.reset();
        found.member(number).patroniRuns = false;
        found.member(number).patroniEnabled = false;
    }
    EXPECT_EQ(stepsOf(found.picture()), (QStringList{"back-up pg1", "start-patroni pg2", "start-patroni pg3",
                                                     "await-member pg2", "await-member pg3"}));
    found.member(2).patroniEnabled = found.member(3).patroniEnabled = true;
    EXPECT_EQ(stepsOf(found.picture()).front(), "start-patroni pg2");
}

} // namespace
} // namespace howdah::test::cold_start_test
