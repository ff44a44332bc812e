#pragma once

#include "core/facts/facts.h"
#include "core/project/project.h"

namespace howdah {

/// Bytes that a repository at that path could use: the free space, or the size of the device that is yet to be formatted for it.
[[nodiscard]] qint64 spaceForBackups(const Host &host, const HostFacts &facts, const QString &path);

/// Half of the largest data disk, since backups are compressed. 0 = unknown.
[[nodiscard]] qint64 advisedBackupSpace(const Project &project, const ClusterFacts &facts);

/// Stores repository `number` on that host. If it has no disk for that yet, it gets its largest blank one.
void useBackupHost(Project &project, int number, const QString &host, const ClusterFacts &facts);

/// A host that has the role backup; or else another that is no member and has the space, a load balancer first. "" = none.
[[nodiscard]] QString proposedBackupHost(const Project &project, const ClusterFacts &facts);

inline constexpr QLatin1String backupMountPoint("/backup");

} // namespace howdah
