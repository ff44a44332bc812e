#pragma once

#include <CLI/CLI.hpp>

#include <vector>

namespace howdah::ctl {

/// The subcommands; those of the program are in the order of taskTable().
[[nodiscard]] std::vector<const CLI::App *> commandsInGuideOrder(const CLI::App &app);

/// Gives each command the group and the examples of its rows in taskTable(). Call it after all commands are defined.
void addCommandGuide(CLI::App &app);

} // namespace howdah::ctl
