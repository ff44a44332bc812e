#include "tests/unit/workflow/restore/found.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace howdah::test::etcd_picture_test {
namespace {

using testing::HasSubstr;

std::string meaningOf(const RecoveryPicture &picture)
{
    return picture.etcd.meaning.join('\n').toStdString();
}

TEST(EtcdPicture, OneOfThreeVotersSurvives)
{
    Found found;
    found.lose(2);
    found.lose(3);
    found.look.silentStore = true;
    const RecoveryPicture picture = found.picture();
    EXPECT_EQ(picture.verdict, RecoveryVerdict::EtcdLost);
    EXPECT_EQ(picture.etcd.survivor, "pg1");
    EXPECT_EQ(picture.etcd.unreached, (QStringList{"pg2", "pg3"}));
    EXPECT_EQ(stepsOf(picture), (QStringList{"stop-etcd pg1", "keep-etcd-data pg1", "force-etcd pg1", "await-quorum",
                                             "start-patroni pg1", "await-leader pg1"}));
    EXPECT_EQ(picture.forecast.peril.name, "demo");
    EXPECT_FALSE(picture.forecast.peril.isNone());
    EXPECT_THAT(meaningOf(picture), HasSubstr("The etcd keys on pg1 are kept"));
    EXPECT_THAT(meaningOf(picture), HasSubstr("If you can bring pg2, pg3 back online, do that instead"));
    EXPECT_THAT(meaningOf(picture), HasSubstr("start unattended with the old etcd data"));
}

TEST(EtcdPicture, OneOfThreeVotersHasItsDataAndAllHostsAnswer)
{
    Found found;
    found.voter(2).hasData = false;
    found.voter(3).hasData = false;
    found.voter(3).runs = true; // it tries to come up with nothing
    const RecoveryPicture picture = found.picture();
    EXPECT_EQ(picture.verdict, RecoveryVerdict::EtcdLost);
    EXPECT_EQ(picture.etcd.wiped, (QStringList{"pg2", "pg3"}));
    EXPECT_EQ(stepsOf(picture), (QStringList{"stop-etcd pg2", "stop-etcd pg3", "stop-etcd pg1", "keep-etcd-data pg1",
                                             "force-etcd pg1", "await-quorum", "start-patroni pg1", "await-leader pg1",
                                             "rejoin-etcd pg2", "rejoin-etcd pg3", "start-patroni pg2",
                                             "start-patroni pg3", "await-member pg2", "await-member pg3"}));
    EXPECT_THAT(meaningOf(picture), Not(HasSubstr("back online")));
}

TEST(EtcdPicture, TwoOfThreeAreAQuorum)
{
    Found found;
    found.voter(2).hasData = false;
    const RecoveryPicture picture = found.picture();
    EXPECT_EQ(picture.etcd.verdict, EtcdVerdict::CanStart);
    EXPECT_EQ(picture.verdict, RecoveryVerdict::Start);
    const QStringList steps = stepsOf(picture);
    EXPECT_FALSE(steps.join(' ').contains("force"));
    EXPECT_FALSE(steps.contains("start-etcd pg2")) << "without data it would begin an etcd of its own";
    EXPECT_LT(steps.indexOf("await-leader pg1"), steps.indexOf("rejoin-etcd pg2"));
}

TEST(EtcdPicture, AFullEtcdIsGivenRoomVoterByVoter)
{
    Found found;
    found.letLead(1);
    found.look.fullEtcd = true;
    found.voter(2).leads = true;
    const QStringList steps{"compact-etcd pg2", "defragment-etcd pg1", "defragment-etcd pg3", "defragment-etcd pg2",
                            "disarm-etcd pg2"};
    EXPECT_EQ(stepsOf(found.picture()), steps);
    EXPECT_EQ(found.picture().verdict, RecoveryVerdict::Start);
    EXPECT_TRUE(found.picture().forecast.peril.isNone()) << "no key is lost";
    EXPECT_THAT(found.picture().summary.toStdString(), HasSubstr("out of space"));

    found.look.leader.clear();
    found.member(1).leads = false;
    EXPECT_EQ(stepsOf(found.picture()), steps + QStringList{"await-leader pg1"})
        << "everything runs, and nobody is chosen";
}

TEST(EtcdPicture, TwoOfThreeServe)
{
    Found found;
    found.letLead(1);
    found.lose(3);
    EXPECT_EQ(found.picture().verdict, RecoveryVerdict::Nothing);
}

// Its data lie where it was told to keep them, and its names are its own: nothing says that a voter that is off is lost.
TEST(EtcdPicture, AnEtcdOfSomebodyElseIsOnlyStarted)
{
    Found found;
    found.letLead(1);
    for (int number : {1, 2, 3}) {
        found.voter(number).hasData = false;
        found.voter(number).members = {"etcd-a", "etcd-b", "etcd-c"};
    }
    found.voter(3).healthy = false;
    found.voter(3).runs = false;
    EXPECT_EQ(stepsOf(found.picture()), QStringList{"start-etcd pg3"});
}

TEST(EtcdPicture, OfTwoSurvivorsOfFiveTheOneThatGotFarther)
{
    Found found;
    for (const char *name : {"e4", "e5"}) {
        VoterFound gone;
        gone.host = name;
        gone.silence = "No answer from it";
        found.look.voters.push_back(gone);
    }
    found.voter(3).hasData = false;
    found.voter(1).term = 7;
    found.voter(1).index = 200;
    found.voter(2).term = 8;
    found.voter(2).index = 150;
    RecoveryPicture picture = found.picture();
    EXPECT_EQ(picture.etcd.survivor, "pg2") << "the term decides before the index";
    found.voter(1).term = 8;
    picture = found.picture();
    EXPECT_EQ(picture.etcd.survivor, "pg1");
    EXPECT_TRUE(stepsOf(picture).contains("rejoin-etcd pg2"))
        << "this member’s data belongs to the etcd cluster that lost quorum";
    found.voter(2).index = 200;
    found.voter(2).revision = 9;
    EXPECT_EQ(found.picture().etcd.survivor, "pg2");
}

TEST(EtcdPicture, EtcdAloneIsLost)
{
    Found found;
    for (VoterFound &voter : found.look.voters)
        voter.hasData = false;
    const RecoveryPicture picture = found.picture();
    EXPECT_EQ(picture.verdict, RecoveryVerdict::EtcdLost);
    EXPECT_EQ(picture.etcd.verdict, EtcdVerdict::AllLost);
    EXPECT_EQ(picture.forecast.peril.name, "demo");
    EXPECT_FALSE(picture.forecast.peril.isNone());
    const QStringList steps = stepsOf(picture);
    EXPECT_EQ(steps.mid(0, 6), (QStringList{"start-etcd pg1", "start-etcd pg2", "start-etcd pg3", "await-quorum",
                                            "start-patroni pg1", "await-leader pg1"}));
    EXPECT_THAT(meaningOf(picture), HasSubstr("All etcd keys are lost"));
}

TEST(EtcdPicture, AnEmptyEtcdIsNotBegunBesideOneThatMayHaveItsData)
{
    Found found;
    found.voter(1).hasData = false;
    found.voter(2).hasData = false;
    found.lose(3);
    const RecoveryPicture picture = found.picture();
    EXPECT_EQ(picture.verdict, RecoveryVerdict::Refused);
    EXPECT_TRUE(picture.steps.empty());
    EXPECT_THAT(picture.forecast.refused->hint.toStdString(), HasSubstr("bring pg3 back online first"));
}

TEST(EtcdPicture, AVoterThatCameBackJoinsAnew)
{
    Found found;
    found.letLead(1);
    found.voter(1).members = QStringList{"pg1"};
    for (int number : {2, 3}) {
        found.voter(number).healthy = false;
        found.voter(number).members.clear();
    }
    const RecoveryPicture picture = found.picture();
    EXPECT_EQ(stepsOf(picture), (QStringList{"rejoin-etcd pg2", "rejoin-etcd pg3"}));
    EXPECT_EQ(picture.verdict, RecoveryVerdict::Start);
    EXPECT_THAT(meaningOf(picture), HasSubstr("renamed, not deleted"));
}

// The old voters found each other before anybody made them anew.
TEST(EtcdPicture, TwoEtcdsAreNotDecided)
{
    Found found;
    found.serveEtcd();
    found.voter(1).members = QStringList{"pg1"};
    const RecoveryPicture picture = found.picture();
    EXPECT_EQ(picture.verdict, RecoveryVerdict::Refused);
    EXPECT_THAT(picture.forecast.refused->what.toStdString(), HasSubstr("etcd has split into two clusters"));
}

TEST(EtcdPicture, VotersOnHostsOfTheirOwn)
{
    Found found;
    found.look.voters.clear();
    for (const char *name : {"e1", "e2", "e3"}) {
        VoterFound voter;
        voter.host = name;
        voter.unit = "inactive";
        voter.hasData = true;
        found.look.voters.push_back(voter);
    }
    found.voter(2).silence = "No answer from it";
    found.voter(2).hasData = false;
    const QStringList steps = stepsOf(found.picture());
    EXPECT_EQ(steps.mid(0, 4), (QStringList{"start-etcd e1", "start-etcd e3", "await-quorum", "start-patroni pg1"}));
    EXPECT_TRUE(found.picture().unknown.isEmpty()) << "a voter has no rows";
}

TEST(EtcdPicture, ALeaderThatGoesOnIsTold)
{
    Found found;
    found.lose(2);
    found.lose(3);
    found.member(1).patroniRuns = true;
    found.member(1).leads = true;
    found.look.leader = "pg1";
    const RecoveryPicture picture = found.picture();
    EXPECT_EQ(stepsOf(picture), (QStringList{"stop-etcd pg1", "keep-etcd-data pg1", "force-etcd pg1", "await-quorum"}));
    EXPECT_THAT(picture.forecast.effects.join('\n').toStdString(),
                HasSubstr("pg1 remains the leader during the recovery"));
}

} // namespace
} // namespace howdah::test::etcd_picture_test
