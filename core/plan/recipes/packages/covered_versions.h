#pragma once

#include "core/platform/platform.h"

namespace howdah {

/// The major versions that one of Howdah's package files must cover, in ascending order: the project's, and each other one that the file names and
/// whose server is installed. Around a major upgrade, a member has two. `marker` is how the file names a version, with %1 in its place.
[[nodiscard]] QStringList coveredVersions(const Platform &platform, const HostFacts &facts, const QString &file,
                                          const QString &marker);

} // namespace howdah
