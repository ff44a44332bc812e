#pragma once

#include "app/howdahctl/arguments.h"

namespace howdah::ctl {

/// Adds `verify`. Its callback leaves the exit code in `code`.
void addVerifyCommand(CLI::App &app, Arguments &arguments, CommonOptions &common, int &code);

} // namespace howdah::ctl
