#include "core/history/history_file.h"

#include <gtest/gtest.h>

#include <QFileInfo>
#include <QTemporaryDir>

namespace howdah::test::history_file_test {
namespace {

constexpr qint64 day = 86400;
constexpr qint64 start = 20480 * day;

class History : public testing::Test {
protected:
    QTemporaryDir folder_;
    HistoryFile file_{folder_.filePath("new/pg1.figures")};
    const std::vector<Reading> two_{{start + 15, 15, {10, 3, std::nullopt, 0, 40, 1, 25, 60, 5}},
                                    {start + 30, 15, {30, 2, std::nullopt, 0, 40, 1}}};
};

TEST_F(History, GivesBackWhatWasAddedAsFineAsItIsAskedFor)
{
    EXPECT_TRUE(file_.read(start, 15)->empty());
    ASSERT_TRUE(file_.add(two_));
    EXPECT_EQ(*file_.read(start, 15), two_);
    EXPECT_EQ(*file_.read(start + 16, 15), std::vector{two_[1]});
    for (const qint64 step : {60, 120, 7200, 86400})
        EXPECT_EQ(*file_.read(start, step), std::vector{merged(two_[0], two_[1])}) << step;
}

TEST_F(History, CountsOnceWhatTwoWindowsSaw)
{
    ASSERT_TRUE(file_.add(two_));
    ASSERT_TRUE(file_.add(two_));
    EXPECT_EQ(file_.read(start, 1800)->at(0)[Figure::Checkpoints], 2);
}

TEST_F(History, HasTheLastMonthAndYearAndDoesNotGrow)
{
    std::vector<Reading> readings;
    for (qint64 when = start; when < start + 500 * day; when += day / 4)
        readings.push_back({when, 6, {1}});
    ASSERT_TRUE(file_.add(readings));
    EXPECT_EQ(QFileInfo(file_.path()).size(), HistoryFile::mostBytes);
    EXPECT_EQ(file_.read(start + (500 - 31) * day, 1800)->size(), 31U * 4);
    EXPECT_EQ(file_.read(start + (500 - 366) * day, day)->size(), 366U);
}

TEST_F(History, LosesOnlyWhatIsDamaged)
{
    ASSERT_TRUE(file_.add(two_));
    QFile raw(file_.path());
    ASSERT_TRUE(raw.open(QIODevice::ReadWrite | QIODevice::Unbuffered));
    raw.write(QByteArray(45, 'x')); // into the second place, which is the first reading's
    raw.resize(100);
    EXPECT_EQ(*file_.read(0, 15), std::vector{two_[1]});
    EXPECT_TRUE(file_.read(0, day)->empty());
    ASSERT_TRUE(file_.add(two_));
    EXPECT_EQ(*file_.read(0, 15), two_);
}

TEST_F(History, ThatCannotBeOpenedIsNotEmpty)
{
    const HistoryFile folder(folder_.path());
    EXPECT_EQ(folder.read(0, 15).error().kind, ErrorKind::Io);
    EXPECT_TRUE(folder.add(two_).error().what.contains(folder_.path()));
}

} // namespace
} // namespace howdah::test::history_file_test
