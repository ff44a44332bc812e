#include "tests/unit/ui/run/scenes.h"

#include "tests/support/ui/scene_checks.h"

#include <gtest/gtest.h>

namespace howdah::test {
namespace {

TEST(DeployScenes, NothingIsClippedInAnyThemeAndSize)
{
    EXPECT_EQ(checkScenes(deployScenes()).join('\n').toStdString(), "");
}

TEST(DeployScenes, FitALaptopScreen)
{
    constexpr QSize laptop[] = {{1134, 600}}; // what a window of 1366x768 leaves for the page
    EXPECT_EQ(checkScenes(deployScenes(), laptop).join('\n').toStdString(), "");
}

} // namespace
} // namespace howdah::test
