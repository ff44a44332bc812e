#include "tests/unit/ui/window/scenes.h"

#include "tests/support/ui/scene_checks.h"

#include <gtest/gtest.h>

namespace howdah::test {
namespace {

TEST(WindowScenes, NothingIsClippedInAnyTheme)
{
    constexpr QSize sizes[] = {{720, 560}};
    EXPECT_EQ(checkScenes(windowScenes(), sizes).join('\n').toStdString(), "");
}

} // namespace
} // namespace howdah::test
