#pragma once

#include "core/facts/facts.h"

namespace howdah {

/// The mount point of a line of fstab; empty for comments and blank lines. Bytes, because comments may be of any encoding.
[[nodiscard]] QByteArray fstabTarget(const QByteArray &line);

/// The first field of the entry for the mount point; "" = /etc/fstab has none. The facts must include that file.
[[nodiscard]] QString fstabSource(const QString &mountPoint, const HostFacts &facts);

/// The filesystem that contains the path; null if the facts do not have it.
[[nodiscard]] const Mount *mountOf(const QString &path, const HostFacts &facts);

/// Whether `mountPoint` is `path` or a directory above it, and nothing is mounted there. False if the host reported no mounts.
[[nodiscard]] bool isUnmountedAbove(const QString &mountPoint, const QString &path, const HostFacts &facts);

/// The first mount point in /etc/fstab for which isUnmountedAbove() holds; "" = none. The facts must include that file.
[[nodiscard]] QString unmountedFstabEntry(const QString &path, const HostFacts &facts);

} // namespace howdah
