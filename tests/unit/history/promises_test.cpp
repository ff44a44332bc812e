// The chart history of earlier releases opens with all its content.

#include "core/history/history_file.h"
#include "tests/support/promised_fields.h"

#include <gtest/gtest.h>

namespace howdah::test::promises_test {
namespace {

/// Assigns the values by name, so that a change in the order of Figure is detected.
Reading storedReading(qint64 offset, qint64 seconds, const std::array<std::optional<double>, 6> &values)
{
    constexpr std::array figures{Figure::Transactions, Figure::Sessions, Figure::Wal,
                                 Figure::Lag,          Figure::Disk,     Figure::Checkpoints};
    Reading reading{1767225600 + offset, seconds}; // from 2026-01-01T00:00:00Z
    for (std::size_t i = 0; i < figures.size(); ++i)
        reading[figures[i]] = values[i];
    return reading;
}

/// The readings that were added to the stored sample.
std::vector<Reading> storedReadings()
{
    return {storedReading(15, 15, {100, 10, 1000, {}, 40, 1}), storedReading(30, 15, {200, 20, 2000, {}, 41.5, 0}),
            storedReading(150, 15, {300, 5, 3000, {}, 42, 2}), storedReading(1815, 15, {400, 30, 4000, {}, 43, 4}),
            storedReading(21615, 15, {0, 2, {}, 8192, 44, {}})};
}

TEST(Promises, StoredChartHistoryOpensAtEveryResolution)
{
    const std::vector<Reading> added = storedReadings();
    const std::map<qint64, std::vector<Reading>> bySeconds{
        {15, added},
        {120, {storedReading(30, 30, {150, 20, 1500, {}, 41.5, 1}), added[2], added[3], added[4]}},
        {1800, {storedReading(150, 45, {200, 20, 2000, {}, 42, 3}), added[3], added[4]}},
        {21600, {storedReading(1815, 60, {250, 30, 2500, {}, 43, 7}), added[4]}}};
    const StoredFiles files("a35936f");
    for (const auto &[step, expected] : bySeconds) {
        const Result<std::vector<Reading>> found = HistoryFile::of(StoredFiles::projectId, "pg1").read(0, step);
        ASSERT_TRUE(found) << describe(found.error()).toStdString();
        EXPECT_TRUE(*found == expected) << "at a resolution of " << step << " s";
    }
}

} // namespace
} // namespace howdah::test::promises_test
