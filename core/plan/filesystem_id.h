#pragma once

#include "core/facts/facts.h"
#include "core/project/project.h"

namespace howdah {

// Howdah recognizes its file systems by their UUIDs, which it derives from the project, the host and the mount point. A move leaves the old disk
// as it is, so the new one is the next generation: its last four digits count on.

/// Of the file system that has the data: the mounted one, else that of /etc/fstab, else that of the named device, else the latest generation.
[[nodiscard]] QString filesystemUuid(const Project &project, const Host &host, const QString &mountPoint,
                                     const HostFacts &facts = {});

/// For the device that the data moves to. It keeps its UUID if it is what an interrupted move has left.
[[nodiscard]] QString nextFilesystemUuid(const Project &project, const Host &host, const QString &mountPoint,
                                         const HostFacts &facts, const BlockDevice &device);
/// Whether several disks have been this one in turn, and neither a mount, /etc/fstab nor a stable name tells which has the data.
[[nodiscard]] bool isFilesystemAmbiguous(const Project &project, const Host &host, const QString &mountPoint,
                                         const HostFacts &facts);

} // namespace howdah
