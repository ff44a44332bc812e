#pragma once

#include <CLI/CLI.hpp>

namespace howdah::ctl {

/// Groups the commands in --help and adds examples to each. Call it after all commands are defined.
void addCommandGuide(CLI::App &app);

} // namespace howdah::ctl
