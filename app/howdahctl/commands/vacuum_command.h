#pragma once

#include "app/howdahctl/arguments.h"

namespace howdah::ctl {

/// Adds `vacuum`. Its callback leaves the exit code in `code`.
void addVacuumCommand(CLI::App &app, Arguments &arguments, CommonOptions &common, int &code);

} // namespace howdah::ctl
