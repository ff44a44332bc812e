#include "core/workflow/restore/point_in_time/restore_picture.h"

#include "tests/unit/workflow/restore/restorable_cluster.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace howdah::test::restore_picture_test {
namespace {

using testing::HasSubstr;

class RestorePicture : public testing::Test, protected RestorableCluster {
protected:
    std::string refused()
    {
        const RecoveryPicture found = picture();
        EXPECT_TRUE(found.steps.empty());
        EXPECT_EQ(found.verdict, RecoveryVerdict::Refused);
        return found.forecast.refused ? describe(*found.forecast.refused).toStdString() : std::string();
    }
    void setList(const char *key, const QJsonValue &value)
    {
        for (HostFacts &host : facts)
            host.patroniCluster->insert(key, value);
    }
};

QStringList stepsOf(const RecoveryPicture &picture)
{
    QStringList steps;
    for (const RecoveryStep &step : picture.steps)
        steps << (name(step.act) + QLatin1Char(' ') + step.host).trimmed();
    return steps;
}

TEST_F(RestorePicture, NothingIsStoppedBeforeTheCopyIsThere)
{
    const RecoveryPicture found = picture();
    ASSERT_FALSE(found.forecast.refused) << found.forecast.refused->what.toStdString();
    EXPECT_EQ(stepsOf(found),
              (QStringList{"archive-wal pg1",  "restore-copy pg3",  "stop-patroni pg2",   "stop-patroni pg3",
                           "archive-wal pg1",  "stop-patroni pg1",  "put-data-aside pg2", "put-data-aside pg1",
                           "forget-position",  "take-copy pg3",     "end-recovery pg3",   "start-patroni pg3",
                           "await-leader pg3", "checkpoint pg3",    "rewind-member pg2",  "rewind-member pg1",
                           "back-up pg3",      "start-patroni pg2", "start-patroni pg1",  "await-member pg2",
                           "await-member pg1"}));
    EXPECT_EQ(found.steps[1].directory, "/data1/data_demo");
}

TEST_F(RestorePicture, TheClustersNameAgreesToWhatIsLost)
{
    const OperationForecast seen = picture().forecast;
    EXPECT_EQ(seen.danger, 3);
    EXPECT_EQ(seen.peril.name, "demo");
    ASSERT_EQ(seen.peril.losses.size(), 1U);
    EXPECT_EQ(seen.peril.losses.front().what, "all changes made to demo after 2026-11-22 11:00:00 UTC");
    EXPECT_THAT(seen.peril.losses.front().facts.join('\n').toStdString(), HasSubstr("7711"));
}

TEST_F(RestorePicture, FollowsTheTimelineOfTheLeader)
{
    EXPECT_EQ(picture().restore.leaderTimeline, 2);
    facts["pg1"].patroni->insert("timeline", 3);
    EXPECT_EQ(picture().restore.leaderTimeline, 3);
}

TEST_F(RestorePicture, ACopyAloneLosesNothing)
{
    order.onlyCopy = true;
    setList("pause", true);
    facts.remove("pg2");
    const RecoveryPicture found = picture();
    EXPECT_EQ(stepsOf(found), (QStringList{"archive-wal pg1", "restore-copy pg3"}));
    EXPECT_TRUE(found.forecast.peril.isNone());
}

TEST_F(RestorePicture, TheLeaderCanMakeTheCopy)
{
    order.on = "pg1";
    EXPECT_EQ(stepsOf(picture()).mid(1, 4),
              (QStringList{"restore-copy pg1", "stop-patroni pg2", "stop-patroni pg3", "archive-wal pg1"}));
}

TEST_F(RestorePicture, AMomentWithoutABackupIsRefused)
{
    order.target = timeTarget(now.addSecs(-11 * 3600));
    EXPECT_THAT(refused(), HasSubstr("the oldest backup finished at 2026-11-22 02:00:00 UTC"));
    order.target = timeTarget(now.addSecs(1));
    EXPECT_THAT(refused(), HasSubstr("is in the future"));
    order.target = timeTarget(now.addSecs(-3600));
    for (HostFacts &host : facts)
        host.backupInfo = QJsonArray();
    EXPECT_THAT(refused(), HasSubstr("no backup was found"));
    project.backup.type = RepositoryType::None;
    EXPECT_THAT(refused(), HasSubstr("has no backup repository"));
}

// The cluster went back from 11:00 to 09:30 and is on timeline 3 since.
TEST_F(RestorePicture, WhatAnEarlierRestoreLeftBehindWantsItsTimeline)
{
    for (const char *zone : {"before 2026-11-22 09:30:00.250414+00", "before 2026-11-22 10:30:00+01",
                             "before 2026-11-22 15:00:00.25+05:30"}) {
        SCOPED_TRACE(zone);
        order = {};
        facts["pg1"].patroniHistory =
            QJsonArray{QJsonArray{2, 83886080, zone},
                       QJsonArray{3, 83886500, "no recovery target specified", "2026-11-22T11:00:05.1+00:00", "pg1"}};
        order.target = timeTarget(now.addSecs(-2 * 3600));
        EXPECT_THAT(refused(), HasSubstr("--timeline 2"));
        order.timeline = 2;
        EXPECT_FALSE(picture().forecast.refused);
        order.timeline = 0;
        for (const int seconds : {-3 * 3600, -600}) { // before the branch, and behind it
            order.target = timeTarget(now.addSecs(seconds));
            EXPECT_FALSE(picture().forecast.refused) << seconds;
            EXPECT_THAT(picture().found.last().toStdString(), HasSubstr("20261122-020000F"));
        }
    }
}

TEST_F(RestorePicture, WhoMayNotLeadMakesNoMoreThanACopy)
{
    for (HostFacts &host : facts) {
        QJsonArray members = host.patroniCluster->value("members").toArray();
        QJsonObject third = members[2].toObject();
        third.insert("tags", QJsonObject{{"nofailover", true}});
        members[2] = third;
        host.patroniCluster->insert("members", members);
    }
    EXPECT_EQ(picture().restore.on, "pg2");
    order.on = "pg3";
    EXPECT_THAT(refused(), HasSubstr("nofailover"));
    order.onlyCopy = true;
    EXPECT_FALSE(picture().forecast.refused);
}

// It would come back with data that were left behind.
TEST_F(RestorePicture, EveryMemberHasToBeThere)
{
    facts.remove("pg2");
    EXPECT_THAT(refused(), HasSubstr("could not inspect the data directory on pg2"));
}

TEST_F(RestorePicture, WhatMembersHaveIsKeptSoThereHasToBeRoom)
{
    facts["pg2"].mounts.front().available = 5 * gib;
    EXPECT_THAT(refused(), HasSubstr("pg2 has 5.0 GiB"));
    order.onlyCopy = true;
    EXPECT_FALSE(picture().forecast.refused) << "pg3 has room";
}

TEST_F(RestorePicture, IsRefusedWithAMemberThatIsNotInTheProject)
{
    project.hosts.pop_back();
    facts.remove("pg3");
    EXPECT_NE(refused(), "");
    EXPECT_EQ(picture().forecast.refused.value_or(Error()).code, "member-not-in-project");
}

TEST_F(RestorePicture, IsRefusedOnAnotherToolsCluster)
{
    project.patroni.foreign.unit = "patroni.service";
    EXPECT_NE(refused(), "");
    EXPECT_EQ(picture().forecast.refused.value_or(Error()).code, "cluster-unmanaged");
}

TEST_F(RestorePicture, APauseAStrangerAndACrashAreRefused)
{
    setList("pause", true);
    EXPECT_THAT(refused(), HasSubstr("paused"));
    setList("pause", false);
    order.on = "pg9";
    EXPECT_THAT(refused(), HasSubstr("pg9 is not a member"));
    order.on.clear();
    setList("members", QJsonArray());
    EXPECT_THAT(refused(), HasSubstr("has no leader"));
}

} // namespace
} // namespace howdah::test::restore_picture_test
