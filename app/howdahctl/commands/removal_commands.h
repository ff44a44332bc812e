#pragma once

#include "app/howdahctl/arguments.h"

namespace howdah::ctl {

/// Adds `remove` and `decommission`. Their callbacks leave the exit code in `code`.
void addRemovalCommands(CLI::App &app, Arguments &arguments, CommonOptions &common, int &code);

} // namespace howdah::ctl
