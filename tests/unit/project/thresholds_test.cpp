#include "core/project/file/project_file.h"
#include "core/project/validation.h"

#include <gtest/gtest.h>

#include <algorithm>

namespace howdah::test::thresholds_test {

TEST(Thresholds, AValueOutOfRangeIsReportedAndLeavesTheDefault)
{
    const Result<ProjectReading> read =
        readProjectText("howdah: 1\nthresholds: {disk_warning_percent: 101, lock_wait_seconds: 5}\n", "a");
    ASSERT_TRUE(read);
    ASSERT_EQ(read->faults.size(), 1U);
    EXPECT_EQ(read->faults.front().finding.field, "thresholds.disk_warning_percent");
    EXPECT_EQ(read->project.thresholds, AlertLimits{.lockWaitLong = 5});
}

TEST(Thresholds, AWarningMustNotComeAfterItsProblem)
{
    const auto findings = [](const AlertLimits &limits) {
        Project project = newProject();
        project.thresholds = limits;
        return std::ranges::count(validate(project), QStringLiteral("threshold-order"), &Finding::rule);
    };
    EXPECT_EQ(findings({}), 0);
    EXPECT_EQ(findings({.diskWarningPercent = 97}), 0);
    EXPECT_EQ(findings({.diskWarningPercent = 98, .certificateWarningDays = 6}), 2);
}

} // namespace howdah::test::thresholds_test
