#pragma once

#include "app/howdahctl/arguments.h"

namespace howdah::ctl {

/// Adds `manual`, which sets `code` when it runs.
void addManualCommand(CLI::App &app, Arguments &arguments, int &code);

} // namespace howdah::ctl
