#include "tests/unit/ui/wizard_hosts/scenes.h"

#include "tests/support/ui/scene_checks.h"

#include <gtest/gtest.h>

namespace howdah::test {
namespace {

TEST(HostsScenes, FitAtBothSizesInBothThemes)
{
    EXPECT_EQ(checkScenes(hostsScenes()).join('\n').toStdString(), "");
}

} // namespace
} // namespace howdah::test
