#pragma once

#include "core/facts/facts.h"
#include "core/remote/command.h"

namespace howdah {

/// What one package manager is told, each in a file of its own. Both commands may be cut and repeated, and wait for another that is at work.
struct PackageManager {
    Command (*install)(const QStringList &names, const QString &directory); ///< as Packages has both
    Command (*upgrade)();
    Command (*refresh)(); ///< the lists of what there is; installs nothing
    QChar beforeVersion;  ///< between a package's name and the version that is wanted of it
};

[[nodiscard]] PackageManager aptManager();
[[nodiscard]] PackageManager dnfManager();

/// nullopt = the host has none that Howdah knows.
[[nodiscard]] std::optional<PackageManager> packageManagerOf(const HostFacts &facts);

} // namespace howdah
