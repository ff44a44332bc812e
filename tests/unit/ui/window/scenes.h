#pragma once

#include "tests/support/ui/scene.h"

namespace howdah::test {

/// What the window's menus open on whichever page.
[[nodiscard]] std::vector<Scene> windowScenes();

} // namespace howdah::test
