#pragma once

#include "core/base/advice.h"
#include "core/facts/facts.h"
#include "core/project/project.h"

namespace howdah {

/// The links to WAL and tablespaces whose target is missing, empty or unreadable.
[[nodiscard]] std::vector<DataLink> lostLinks(const HostFacts &facts);

/// The mount point, of /etc/fstab or of the project, that belongs above one of a member's possible data directories, or above its WAL or
/// a tablespace, and is not mounted; "" = none. Nothing is known of that member's data then.
[[nodiscard]] QString unmountedDataDisk(const Project &project, const QStringList &directories, const HostFacts &facts);

/// The mount point of the data directory, of WAL or of a tablespace that has no space left; "" = none.
[[nodiscard]] QString fullDataDisk(const Project &project, const HostFacts &facts);

/// The next step for each of the two. `candidate` is a member with free space to fail over to; "" = none, or no failover is needed.
[[nodiscard]] Advice unmountedDiskAdvice(const QString &host, const QString &mountPoint, bool isInFstab);
[[nodiscard]] Advice fullDiskAdvice(const QString &host, const QString &mountPoint, const QString &candidate);

} // namespace howdah
