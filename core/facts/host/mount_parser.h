#pragma once

#include "core/base/result.h"
#include "core/facts/facts.h"

namespace howdah {

/// `findmnt -J -l`, with or without sizes (0 then); in the order of mounting.
[[nodiscard]] Result<std::vector<Mount>> parseMounts(const QByteArray &json);

/// `df --output=itotal,iavail,target`
void addInodes(const QByteArray &table, std::vector<Mount> &mounts);

/// Adds to each device the places where it is mounted that lsblk did not name.
void addMountPoints(const std::vector<Mount> &mounts, std::vector<BlockDevice> &devices);

/// Mount::extent, from lines of a block size, a count and a mount point.
void addExtents(const QByteArray &table, std::vector<Mount> &mounts);
/// Mount::needsFstab, from the paths of the mount units, and the word "container".
void addBootMounts(const QByteArray &list, std::vector<Mount> &mounts);

} // namespace howdah
