#pragma once

#include "core/project/project.h"
#include "core/resource/mounted_filesystem.h"

namespace howdah {

/// What DiskMode::FormatAndMount requires at one mount point of a host.
[[nodiscard]] MountedFilesystem wantedFilesystem(const Project &project, const Host &host, const HostFacts &facts,
                                                 const QString &mountPoint);

} // namespace howdah
