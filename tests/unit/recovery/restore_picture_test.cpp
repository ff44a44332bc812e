#include "core/recovery/restore_picture.h"

#include "core/workflow/recovery/recovery_plan.h"
#include "tests/unit/plan/plan_text.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace howdah::test::restore_picture_test {
namespace {

using testing::HasSubstr;

const QDateTime now = QDateTime::fromString(QStringLiteral("2026-11-22T12:00:00Z"), Qt::ISODate);
constexpr qint64 gib = qint64{1} << 30;

/// Three members, pg1 leads, pg3 has most room; a full backup of 10 GiB that ended ten hours ago.
class RestorePicture : public testing::Test {
protected:
    RestorePicture()
    {
        project_.cluster = "demo";
        project_.backup.type = RepositoryType::Posix;
        order_.to = now.addSecs(-3600);
        QJsonArray members;
        for (const char *name : {"pg1", "pg2", "pg3"}) {
            Host host;
            host.name = name;
            host.address = name;
            host.roles = {Role::Postgres, Role::Etcd};
            project_.hosts.push_back(host);
            const bool leads = host.name == "pg1";
            members.append(QJsonObject{{"name", name},
                                       {"role", leads ? "leader" : "replica"},
                                       {"state", leads ? "running" : "streaming"},
                                       {"timeline", 2}});
        }
        const QJsonObject backup{{"label", "20261122-020000F"},
                                 {"type", "full"},
                                 {"timestamp", QJsonObject{{"stop", now.toSecsSinceEpoch() - 10 * 3600}}},
                                 {"info", QJsonObject{{"size", 10 * gib}}}};
        for (const Host &host : project_.hosts) {
            HostFacts &found = facts_[host.name];
            found.host = host.name;
            found.patroniCluster = QJsonObject{{"members", members}};
            found.patroni = QJsonObject{{"state", "running"}, {"role", host.name == "pg1" ? "primary" : "replica"}};
            found.control.insert("/data1/data_demo", ControlData{"7711", "in production", 17, "2", {}, {}});
            found.mounts = {{"/dev/vdb", "/data1", "xfs", "rw", 100 * gib, (host.name == "pg3" ? 70 : 60) * gib}};
            found.backupInfo = QJsonArray{QJsonObject{{"name", "demo"}, {"backup", QJsonArray{backup}}}};
        }
    }

    RecoveryPicture picture() { return restorePicture(project_, facts_, order_, now); }
    std::string refused()
    {
        const RecoveryPicture found = picture();
        EXPECT_TRUE(found.steps.empty());
        EXPECT_EQ(found.verdict, RecoveryVerdict::Refused);
        return found.forecast.refused ? describe(*found.forecast.refused).toStdString() : std::string();
    }
    void setList(const char *key, const QJsonValue &value)
    {
        for (HostFacts &host : facts_)
            host.patroniCluster->insert(key, value);
    }

    Project project_;
    ClusterFacts facts_;
    RestoreOrder order_;
};

TEST_F(RestorePicture, MatchesTheGoldenPlan)
{
    expectGoldenWithScripts("restore", planRecovery(project_, picture(), "20261122-120000"));
}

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
    EXPECT_EQ(
        stepsOf(found),
        (QStringList{"archive-wal pg1", "restore-copy pg3", "stop-patroni pg2", "stop-patroni pg3", "archive-wal pg1",
                     "stop-patroni pg1", "put-data-aside pg2", "put-data-aside pg1", "forget-position", "take-copy pg3",
                     "end-recovery pg3", "start-patroni pg3", "await-leader pg3", "back-up pg3", "start-patroni pg2",
                     "start-patroni pg1", "await-member pg2", "await-member pg1"}));
    EXPECT_EQ(found.steps[1].directory, "/data1/data_demo");
}

TEST_F(RestorePicture, TheClustersNameAgreesToWhatIsLost)
{
    const OperationForecast seen = picture().forecast;
    EXPECT_EQ(seen.danger, 3);
    EXPECT_EQ(seen.peril.name, "demo");
    ASSERT_EQ(seen.peril.losses.size(), 1U);
    EXPECT_EQ(seen.peril.losses.front().what, "everything that was written to demo after 2026-11-22 11:00:00 UTC");
    EXPECT_THAT(seen.peril.losses.front().facts.join('\n').toStdString(), HasSubstr("7711"));
}

TEST_F(RestorePicture, FollowsTheTimelineOfTheLeader)
{
    EXPECT_EQ(picture().restore.leaderTimeline, 2);
    facts_["pg1"].patroni->insert("timeline", 3);
    EXPECT_EQ(picture().restore.leaderTimeline, 3);
}

TEST_F(RestorePicture, ACopyAloneLosesNothing)
{
    order_.onlyCopy = true;
    setList("pause", true);
    facts_.remove("pg2");
    const RecoveryPicture found = picture();
    EXPECT_EQ(stepsOf(found), (QStringList{"archive-wal pg1", "restore-copy pg3"}));
    EXPECT_TRUE(found.forecast.peril.isNone());
}

TEST_F(RestorePicture, TheLeaderCanMakeTheCopy)
{
    order_.on = "pg1";
    EXPECT_EQ(stepsOf(picture()).mid(1, 4),
              (QStringList{"restore-copy pg1", "stop-patroni pg2", "stop-patroni pg3", "archive-wal pg1"}));
}

TEST_F(RestorePicture, AMomentWithoutABackupIsRefused)
{
    order_.to = now.addSecs(-11 * 3600);
    EXPECT_THAT(refused(), HasSubstr("the oldest backup ended at 2026-11-22 02:00:00 UTC"));
    order_.to = now.addSecs(1);
    EXPECT_THAT(refused(), HasSubstr("is yet to come"));
    order_.to = now.addSecs(-3600);
    for (HostFacts &host : facts_)
        host.backupInfo = QJsonArray();
    EXPECT_THAT(refused(), HasSubstr("no backup was found"));
    project_.backup.type = RepositoryType::None;
    EXPECT_THAT(refused(), HasSubstr("has no backup repository"));
}

// The cluster went back from 11:00 to 09:30 and is on timeline 3 since.
TEST_F(RestorePicture, WhatAnEarlierRestoreLeftBehindWantsItsTimeline)
{
    for (const char *zone : {"before 2026-11-22 09:30:00.250414+00", "before 2026-11-22 10:30:00+01",
                             "before 2026-11-22 15:00:00.25+05:30"}) {
        SCOPED_TRACE(zone);
        order_ = {};
        facts_["pg1"].patroniHistory =
            QJsonArray{QJsonArray{2, 83886080, zone},
                       QJsonArray{3, 83886500, "no recovery target specified", "2026-11-22T11:00:05.1+00:00", "pg1"}};
        order_.to = now.addSecs(-2 * 3600);
        EXPECT_THAT(refused(), HasSubstr("--timeline 2"));
        order_.timeline = 2;
        EXPECT_FALSE(picture().forecast.refused);
        order_.timeline = 0;
        for (const int seconds : {-3 * 3600, -600}) { // before the branch, and behind it
            order_.to = now.addSecs(seconds);
            EXPECT_FALSE(picture().forecast.refused) << seconds;
            EXPECT_THAT(picture().found.last().toStdString(), HasSubstr("20261122-020000F"));
        }
    }
}

TEST_F(RestorePicture, WhoMayNotLeadMakesNoMoreThanACopy)
{
    for (HostFacts &host : facts_) {
        QJsonArray members = host.patroniCluster->value("members").toArray();
        QJsonObject third = members[2].toObject();
        third.insert("tags", QJsonObject{{"nofailover", true}});
        members[2] = third;
        host.patroniCluster->insert("members", members);
    }
    EXPECT_EQ(picture().restore.on, "pg2");
    order_.on = "pg3";
    EXPECT_THAT(refused(), HasSubstr("nofailover"));
    order_.onlyCopy = true;
    EXPECT_FALSE(picture().forecast.refused);
}

// It would come back with data that were left behind.
TEST_F(RestorePicture, EveryMemberHasToBeThere)
{
    facts_.remove("pg2");
    EXPECT_THAT(refused(), HasSubstr("the data of pg2 cannot be seen"));
}

TEST_F(RestorePicture, WhatMembersHaveIsKeptSoThereHasToBeRoom)
{
    facts_["pg2"].mounts.front().available = 5 * gib;
    EXPECT_THAT(refused(), HasSubstr("pg2 has 5.0 GiB"));
    order_.onlyCopy = true;
    EXPECT_FALSE(picture().forecast.refused) << "pg3 has room";
}

TEST_F(RestorePicture, APauseAStrangerAndACrashAreRefused)
{
    setList("pause", true);
    EXPECT_THAT(refused(), HasSubstr("paused"));
    setList("pause", false);
    order_.on = "pg9";
    EXPECT_THAT(refused(), HasSubstr("pg9 is no member"));
    order_.on.clear();
    setList("members", QJsonArray());
    EXPECT_THAT(refused(), HasSubstr("has no leader"));
}

} // namespace
} // namespace howdah::test::restore_picture_test
