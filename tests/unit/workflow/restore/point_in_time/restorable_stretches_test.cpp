#include "core/workflow/restore/point_in_time/restorable_stretches.h"

#include <gtest/gtest.h>

namespace howdah::test::restorable_stretches_test {
namespace {

QDateTime at(const char *time)
{
    return QDateTime::fromString(QLatin1String("2026-05-") + QLatin1String(time) + QLatin1Char('Z'), Qt::ISODate);
}

Restorable twoWeeks()
{
    Restorable found;
    found.since = at("01T01:00:00");
    found.until = at("14T12:00:00");
    return found;
}

QStringList timesOf(const std::vector<ClusterEvent> &stretches)
{
    QStringList times;
    for (const ClusterEvent &stretch : stretches)
        times << stretch.from.toString("d HH") + " to " + stretch.to.toString("d HH");
    return times;
}

TEST(RestorableStretches, FromTheOldestBackupToTheNewestWal)
{
    EXPECT_EQ(timesOf(restorableStretches(twoWeeks(), {})), QStringList{"1 01 to 14 12"});
    EXPECT_TRUE(restorableStretches({}, {}).empty());
}

TEST(RestorableStretches, WhatARestoreLeftBehindIsNotAmongThem)
{
    const LeftBranch left{3, at("05T06:00:00"), at("05T09:00:00")};
    const std::vector<ClusterEvent> stretches = restorableStretches(twoWeeks(), {left});
    EXPECT_EQ(timesOf(stretches), (QStringList{"1 01 to 5 06", "5 09 to 14 12"}));
    EXPECT_TRUE(stretches.front().detail.contains("until 2026-05-05 09:00:00 UTC are on timeline 3"));
    EXPECT_TRUE(stretches.back().detail.isEmpty());
}

TEST(RestorableStretches, OneThatBeganBeforeTheOldestBackup)
{
    const LeftBranch left{3, at("01T00:00:00"), at("02T00:00:00")};
    const LeftBranch older{2, at("01T00:10:00"), at("01T00:20:00")};
    EXPECT_EQ(timesOf(restorableStretches(twoWeeks(), {older, left})), QStringList{"2 00 to 14 12"});
}

TEST(RestorableStretches, GapsAreWhatLiesWithinThem)
{
    const LeftBranch older{2, at("01T00:10:00"), at("01T00:20:00")};
    const LeftBranch left{3, at("05T06:00:00"), at("05T09:00:00")};
    EXPECT_EQ(restorableGaps(twoWeeks(), {older, left}), std::vector{left});
    EXPECT_TRUE(restorableGaps({}, {left}).empty());
}

TEST(RestorableStretches, SayWhatTheyWaitFor)
{
    Restorable found = twoWeeks();
    found.archiving = false;
    found.waitsFor = "000000030000000000000007";
    EXPECT_TRUE(restorableStretches(found, {}).back().detail.contains(found.waitsFor));
}

} // namespace
} // namespace howdah::test::restorable_stretches_test
