#pragma once

#include "app/howdahctl/arguments.h"

namespace howdah::ctl {

/// `tables`. Its callback leaves the exit code in `code`.
void addTablesCommand(CLI::App &app, Arguments &arguments, CommonOptions &common, int &code);

} // namespace howdah::ctl
