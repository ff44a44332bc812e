#pragma once

#include "core/remote/command.h"

#include <vector>

namespace howdah {

/// These commands, which replace packages, between two that keep the libraries of extensions.
///
/// Some have their version in their name, and a new package removes the one that the databases still name: no session could be opened there until
/// the extension is updated, which a replica cannot do. They stay for good, as a backup of before names them, too.
[[nodiscard]] std::vector<Command> keepingLibraries(const QString &binDir, std::vector<Command> commands);

} // namespace howdah
