#pragma once

#include "core/base/error.h"
#include "core/cluster/status/member_report.h"
#include "core/project/project.h"

namespace howdah {

// Whatever stops a leader, its member check and its archive_command limit how long the shutdown waits.

/// Has a WAL file waited longer than a shutdown would wait for it?
[[nodiscard]] bool isArchivingLate(const HostFacts &leader);

/// For previews: what could delay the leader's shutdown, a sentence each. Pure.
[[nodiscard]] QStringList leaderStopDelays(const Project &project, const ClusterFacts &facts);

/// For an operation after which these hosts' WAL backlogs would never be archived.
[[nodiscard]] std::optional<Error> refusalOfBacklog(const QString &cluster, const QList<HostFacts> &hosts);

/// Names the slots whose consumers held up the member's last shutdown.
[[nodiscard]] QString disconnectedConsumersText(const QString &member, const MemberReport &report);

} // namespace howdah
