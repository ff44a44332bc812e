#include "core/history/reading.h"

#include "tests/unit/cluster/live_cluster.h"

#include <gtest/gtest.h>

namespace howdah::test::reading_test {
namespace {

class MeterOfALeader : public testing::Test {
protected:
    std::optional<Reading> look(qint64 when, qint64 transactions, std::optional<qint64> wal, qint64 checkpoint = 0)
    {
        HostFacts &facts = cluster_.facts["pg1"];
        if (facts.live)
            facts.live->work = WorkCounters{when * 1000, transactions, wal, checkpoint};
        return meter_.read(cluster_.project, cluster_.status().members.at(0), facts, when);
    }

    LiveCluster cluster_;
    Meter meter_;
};

TEST_F(MeterOfALeader, TellsRatesFromTheSecondLookOn)
{
    EXPECT_EQ((*look(1000, 500, 8000))[Figure::Transactions], std::nullopt);
    const Reading reading = *look(1005, 600, 9000, 990);
    EXPECT_EQ(reading.seconds, 5);
    EXPECT_EQ(reading[Figure::Transactions], 20);
    EXPECT_EQ(reading[Figure::Wal], 200);
    EXPECT_EQ(reading[Figure::Checkpoints], 1);
    EXPECT_EQ(reading[Figure::Lag], std::nullopt);
    EXPECT_EQ(look(1005, 600, 9000, 990), std::nullopt);
}

TEST_F(MeterOfALeader, GuessesNothingAcrossAPromotionAResetAPauseOrARestart)
{
    look(1000, 500, std::nullopt);
    EXPECT_EQ((*look(1005, 600, 9000))[Figure::Wal], std::nullopt);
    EXPECT_EQ((*look(1010, 3, 9000))[Figure::Transactions], std::nullopt);
    EXPECT_EQ((*look(5000, 700, 9000))[Figure::Transactions], std::nullopt);
    cluster_.facts["pg1"].live->started = 5002;
    EXPECT_EQ((*look(5005, 800, 9000))[Figure::Transactions], std::nullopt);
}

TEST_F(MeterOfALeader, ReportsTheLoadOfTheHostButNotAcrossAReboot)
{
    const auto load = [&](qint64 when, const QByteArray &cpu, const QByteArray &busy) {
        cluster_.facts["pg1"].load = parseHostLoad("cpu  " + cpu
                                                       + "\nMemTotal: 1000 kB\nMemAvailable:  250 kB\n"
                                                         "   7 0 loop0 1 0 1 0 1 0 1 0 0 "
                                                       + busy + "0 0\n 254 16 vdb 1 0 1 0 1 0 1 0 0 " + busy + " 0\n",
                                                   when * 1000);
        return look(when, 0, 0).value_or(Reading());
    };
    EXPECT_EQ(load(1000, "100 0 100 700 100 0 0 0 50 0", "500")[Figure::Cpu], std::nullopt);
    const Reading reading = load(1010, "300 0 200 1200 200 0 0 100 250 0", "2500");
    EXPECT_EQ(reading[Figure::Cpu], 40);
    EXPECT_EQ(reading[Figure::Memory], 75);
    EXPECT_EQ(reading[Figure::DiskBusy], 20);
    EXPECT_EQ(load(1020, "1 0 1 7 1 0 0 0 0 0", "5")[Figure::Cpu], std::nullopt);
}

TEST_F(MeterOfALeader, TellsTheDiskOfAServerThatIsDown)
{
    cluster_.facts["pg1"].live.reset();
    const Reading reading = *look(1000, 0, 0);
    EXPECT_EQ(reading[Figure::Disk], 40);
    EXPECT_EQ(reading[Figure::Sessions], std::nullopt);
}

TEST(Readings, AreMergedWithoutLosingAPeak)
{
    EXPECT_EQ(merged({30, 30, {100, 80, std::nullopt, 9000, 40, 1}}, {40, 10, {20, 5, 7, 0, 41, 1}}),
              (Reading{40, 40, {80, 80, 7, 9000, 41, 2}}));
}

TEST(Readings, MakeALineThatIsBrokenWhereNobodyLooked)
{
    const std::vector<Reading> readings{{15, 15, {1}}, {60, 45, {2}}, {600, 1, {3}}, {615, 15, {}}, {630, 15, {4}}};
    EXPECT_EQ(stretchesOf(readings, Figure::Transactions, 15),
              (std::vector<Stretch>{{{15, 1}, {60, 2}}, {{600, 3}}, {{630, 4}}}));
}

} // namespace
} // namespace howdah::test::reading_test
