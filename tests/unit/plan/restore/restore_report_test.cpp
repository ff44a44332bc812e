#include "core/plan/restore/restore_report.h"

#include "tests/support/promised_fields.h"

#include <gmock/gmock.h>

namespace howdah::test::restore_report_test {

TEST(RestoreReportLine, NamesWhatWasReachedAndWhatNeedsAttention)
{
    const std::optional<RestoreReport> report = parseRestoreReport(
        R"(howdah-restored {"damaged": ["B2"], "subscriptions": ["orders"], "backup": "B1", "timeline": 3, )"
        R"("bad_pages": [{"file": "base/5/7", "pages": "0, 2-4", "relation": "shop: items"}], )"
        R"("unusable": [], "last_commit": "2026-12-20T14:03:09.330Z"})");
    ASSERT_TRUE(report);
    EXPECT_EQ(report->timeline, 3);
    expectPromised("restored.txt", {toJson(*report)});
    const std::string text = report->sentences().join(' ').toStdString();
    for (const char *part : {"B1", "B2", "timeline 3", "2026-12-20", "orders", "base/5/7", "2-4", "items"})
        EXPECT_THAT(text, testing::HasSubstr(part));
}

TEST(RestoreReportLine, OtherOutputIsNoReport)
{
    EXPECT_FALSE(parseRestoreReport("LOG:  redo done at 0/5000110"));
    EXPECT_FALSE(parseRestoreReport("howdah-restored {"));
}

} // namespace howdah::test::restore_report_test
