#include "core/history/repeat_folder.h"

#include <gtest/gtest.h>

namespace howdah::test::repeat_folder_test {
namespace {

std::vector<int> repeatsOf(RepeatFolder &folder, const std::vector<HostLine> &lines)
{
    std::vector<int> repeats;
    for (const FoldedLine &line : folder.fold(lines))
        repeats.push_back(line.repeats);
    return repeats;
}

TEST(RepeatFolder, CountsEveryHiddenLineOnceAndKeepsHostsAndMessagesApart)
{
    const QString idle = "patroni[1]: 2026-05-01 10:00:%1,120 INFO: no action";
    RepeatFolder folder;
    EXPECT_EQ(repeatsOf(folder, {{1000, 0, idle.arg(10)},
                                 {2000, 1, "patroni[1]: recovery stops at 2026-05-01 10:00:00"},
                                 {3000, 1, idle.arg(10)},
                                 {4000, 0, idle.arg(20)},
                                 {5000, 1, "patroni[1]: recovery stops at 2026-05-01 11:00:00"}}),
              (std::vector{1, 0, 0, 0}));
    EXPECT_TRUE(repeatsOf(folder, {{6000, 0, idle.arg(30)}, {7000, 0, idle.arg(40)}}).empty());
    EXPECT_EQ(repeatsOf(folder, {{301'000, 0, idle.arg(50)}}), std::vector{2});
    EXPECT_EQ(repeatsOf(folder, std::vector<HostLine>(500, {302'000, 0, idle.arg(51)})), std::vector{499});
}

TEST(RepeatFolder, ShowsAKnownMessageAgainAfterANewOne)
{
    RepeatFolder folder;
    const std::vector<FoldedLine> shown =
        folder.fold(std::vector<HostLine>{{1, 0, "leader"}, {2, 0, "demoted"}, {3, 0, "leader"}, {4, 0, "leader"}});
    ASSERT_EQ(shown.size(), 3U);
    EXPECT_EQ(shown.back().line.text, "leader");
    EXPECT_EQ(shown.back().repeats, 1);
}

} // namespace
} // namespace howdah::test::repeat_folder_test
