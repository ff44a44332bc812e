#pragma once

#include "app/howdahctl/arguments.h"

namespace howdah::ctl {

/// Adds `restore-point`. Its callback leaves the exit code in `code`.
void addRestorePointCommand(CLI::App &app, Arguments &arguments, CommonOptions &common, int &code);

} // namespace howdah::ctl
