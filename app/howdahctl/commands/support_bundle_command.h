#pragma once

#include "app/howdahctl/arguments.h"

namespace howdah::ctl {

/// Adds `support-bundle`. Its callback leaves the exit code in `code`.
void addSupportBundleCommand(CLI::App &app, Arguments &arguments, CommonOptions &common, int &code);

} // namespace howdah::ctl
