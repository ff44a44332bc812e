// A restore on pg3 that was cut short with Patroni stopped on all members.

#include "tests/unit/workflow/restore/found.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace howdah::test::cut_restore_test {
namespace {

using testing::HasSubstr;

class CutRestore : public testing::Test {
protected:
    CutRestore()
    {
        found_.serveEtcd();
        found_.look.copiesBackups = true;
    }

    std::string effects() { return found_.picture().forecast.effects.join('\n').toStdString(); }

    Found found_;
};

// What the leader wrote last is on nobody else.
TEST_F(CutRestore, RenamedDataGetTheirNameBackAndTheNewestLeads)
{
    found_.rename(2);
    found_.rename(1);
    const RecoveryPicture picture = found_.picture();
    EXPECT_EQ(picture.newest, "pg1");
    EXPECT_EQ(stepsOf(picture),
              (QStringList{"put-data-back pg1", "put-data-back pg2", "start-patroni pg1", "await-leader pg1",
                           "start-patroni pg2", "start-patroni pg3", "await-member pg2", "await-member pg3"}));
    EXPECT_EQ(picture.steps.front().directory, "/data1/data_demo");
    EXPECT_EQ(picture.steps.front().renamedTo, Found::renamed());
    EXPECT_TRUE(picture.forecast.peril.isNone());
    EXPECT_THAT(effects(), HasSubstr("continues with its previous data"));
    EXPECT_THAT(picture.found.join('\n').toStdString(),
                HasSubstr("data directory renamed to " + Found::renamed().toStdString()));
}

TEST_F(CutRestore, EvenWhenNobodyHasDataUnderTheirName)
{
    for (int number : {1, 2, 3})
        found_.rename(number);
    EXPECT_EQ(found_.picture().verdict, RecoveryVerdict::Start);
    EXPECT_EQ(found_.picture().newest, "pg1");
}

TEST_F(CutRestore, ACopyInTheirPlaceIsOpenedAtItsMoment)
{
    found_.takeCopy();
    const RecoveryPicture picture = found_.picture();
    EXPECT_EQ(picture.newest, "pg3");
    EXPECT_EQ(stepsOf(picture),
              (QStringList{"end-recovery pg3", "forget-position", "start-patroni pg3", "await-leader pg3",
                           "back-up pg3", "checkpoint pg3", "rewind-member pg1", "start-patroni pg1",
                           "rewind-member pg2", "start-patroni pg2", "await-member pg1", "await-member pg2"}));
    EXPECT_EQ(picture.steps.front().directory, "/data1/data_demo");
    EXPECT_THAT(effects(), HasSubstr("from the recovery target of that restore"));
    EXPECT_THAT(picture.summary.toStdString(), HasSubstr("pg3 has the restored data directory and is started first"));
}

TEST_F(CutRestore, ACopyThatWasOpenedLeads)
{
    found_.takeCopy();
    found_.member(3).recovering = false;
    found_.member(3).state = "shut down";
    found_.member(3).position = WalPosition{4, 0x3000100};
    EXPECT_EQ(stepsOf(found_.picture()).first(), "start-patroni pg3");
}

// It may have served with the restored data since: these and what was renamed cannot follow each other.
TEST_F(CutRestore, NothingGoesBackWhileSomebodyMayHaveTheCopy)
{
    found_.rename(1);
    found_.rename(2);
    const MemberFound third = found_.member(3);
    found_.member(3).data = DataFound::Absent;
    ASSERT_TRUE(found_.picture().forecast.refused);
    EXPECT_THAT(found_.picture().summary.toStdString(), HasSubstr("may be in use on pg3"));
    EXPECT_TRUE(found_.picture().steps.empty());
    found_.member(3) = third;
    found_.lose(3);
    EXPECT_EQ(found_.picture().verdict, RecoveryVerdict::Refused);
}

// Somebody has tried that first.
TEST_F(CutRestore, PatroniIsStoppedWhereDataAreAboutToChange)
{
    found_.rename(1);
    found_.member(1).patroniRuns = true;
    EXPECT_EQ(stepsOf(found_.picture()).mid(0, 3),
              (QStringList{"stop-patroni pg1", "put-data-back pg1", "start-patroni pg1"}));
    found_.takeCopy();
    found_.member(1).patroniRuns = false;
    found_.member(3).patroniRuns = true;
    EXPECT_EQ(stepsOf(found_.picture()).mid(0, 2), (QStringList{"stop-patroni pg3", "end-recovery pg3"}));
}

TEST_F(CutRestore, RenamedDataThatCannotBeReadAreNotForgotten)
{
    found_.rename(1);
    found_.member(1).position.reset();
    const RecoveryPicture picture = found_.picture();
    EXPECT_EQ(picture.unknown, QStringList{"pg1"});
    EXPECT_FALSE(picture.forecast.peril.isNone());
}

// Howdah was killed after Patroni had started on the restored data.
TEST_F(CutRestore, NobodyIsBackedUpBeforeHeLeads)
{
    found_.takeCopy();
    found_.member(3).recovering = false;
    found_.member(3).position = WalPosition{4, 0x3000100};
    found_.member(3).patroniRuns = true;
    EXPECT_EQ(stepsOf(found_.picture()).mid(0, 2), (QStringList{"await-leader pg3", "back-up pg3"}));
}

TEST_F(CutRestore, WithALeaderTheOthersCopyHim)
{
    found_.letLead(3);
    for (int number : {1, 2}) {
        found_.rename(number);
        found_.member(number).patroniRuns = false;
    }
    EXPECT_EQ(stepsOf(found_.picture()),
              (QStringList{"back-up pg3", "checkpoint pg3", "rewind-member pg1", "start-patroni pg1",
                           "rewind-member pg2", "start-patroni pg2", "await-member pg1", "await-member pg2"}));
}

TEST_F(CutRestore, DataOfAnInPlaceRestoreIsOverwrittenOnlyAfterABackup)
{
    found_.letLead(3);
    found_.look.copiesBackups = false;
    found_.rename(1);
    found_.member(1).patroniRuns = false;
    found_.member(1).renamedTo += "-in-place";
    EXPECT_EQ(stepsOf(found_.picture()).first(), "back-up pg3");
}

TEST_F(CutRestore, OverwritingDataThatAnInPlaceRestoreRenamedNeedsConsent)
{
    found_.takeCopy();
    EXPECT_TRUE(found_.picture().forecast.peril.isNone());
    found_.member(1).renamedTo += "-in-place";
    EXPECT_EQ(found_.picture().forecast.peril.losses.size(), 1U);
}

TEST_F(CutRestore, AnInPlaceRestoreIsRevertedUntilItsCopyIsSwappedIn)
{
    for (int number : {1, 2}) {
        found_.rename(number);
        found_.member(number).renamedTo += "-in-place";
    }
    found_.member(3).data = DataFound::Absent;
    found_.member(3).position.reset();
    found_.member(3).patroniEnabled = false;
    found_.member(3).hasWorkingCopy = true;
    const RecoveryPicture picture = found_.picture();
    EXPECT_EQ(stepsOf(picture), (QStringList{"put-data-back pg1", "put-data-back pg2", "start-patroni pg1",
                                             "await-leader pg1", "start-patroni pg2", "back-up pg1", "discard-data pg3",
                                             "start-patroni pg3", "await-member pg2", "await-member pg3"}));
    EXPECT_TRUE(picture.forecast.peril.isNone());
}

} // namespace
} // namespace howdah::test::cut_restore_test
