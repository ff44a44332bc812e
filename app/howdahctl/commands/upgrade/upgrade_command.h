#pragma once

#include "app/howdahctl/arguments.h"

namespace howdah::ctl {

/// Registers `upgrade`. Running it sets `code`.
void addUpgradeCommand(CLI::App &app, Arguments &arguments, CommonOptions &common, int &code);

} // namespace howdah::ctl
