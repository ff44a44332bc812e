#pragma once

#include "app/howdahctl/arguments.h"

namespace howdah::ctl {

/// take-out, return and reboot.
void addHostCommands(CLI::App &app, Arguments &arguments, CommonOptions &common, int &code);

} // namespace howdah::ctl
