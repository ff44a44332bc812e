#include "core/workflow/maintenance_window.h"

#include <gtest/gtest.h>

namespace howdah::test::maintenance_window_test {
namespace {

QDateTime at(const char *text)
{
    return QDateTime::fromString(QLatin1String(text), Qt::ISODate);
}

TEST(MaintenanceWindows, EndAfterTheirBeginningInTheZoneOfThisComputer)
{
    // The next 04:00 would be before the next 02:00.
    const auto window = MaintenanceWindow::read("02:00", "04:00", at("2026-05-01T03:00:00+02:00"));
    ASSERT_TRUE(window);
    EXPECT_EQ(window->from, at("2026-05-02T00:00:00Z"));
    EXPECT_EQ(window->until, at("2026-05-02T02:00:00Z"));
    EXPECT_FALSE(window->isOver(window->from));
    EXPECT_TRUE(window->isOver(window->until));
}

TEST(MaintenanceWindows, AreNeitherPastNorBackwardsNorGuessed)
{
    const QDateTime now = at("2026-05-01T12:00:00Z");
    EXPECT_FALSE(MaintenanceWindow::read("2026-05-01 02:00", "", now));
    EXPECT_FALSE(MaintenanceWindow::read("2026-05-03 02:00", "2026-05-02 04:00", now));
    EXPECT_FALSE(MaintenanceWindow::read("tonight", "", now));
    EXPECT_FALSE(MaintenanceWindow::read("", "", now).value().isOver(now.addYears(1)));
}

TEST(MaintenanceWindows, ThatTheComputerHasSleptPastDoNotBeginByDay)
{
    const QDateTime now = QDateTime::currentDateTimeUtc();
    EXPECT_TRUE(MaintenanceWindow{now.addSecs(-60)}.await({}));
    EXPECT_FALSE(MaintenanceWindow{now.addSecs(-3600)}.await({}));
    EXPECT_TRUE((MaintenanceWindow{now.addSecs(-3600), now.addSecs(3600)}.await({})));
    EXPECT_FALSE((MaintenanceWindow{now.addSecs(-60), now.addSecs(-1)}.await({})));
}

} // namespace
} // namespace howdah::test::maintenance_window_test
