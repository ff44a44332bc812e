#pragma once

#include "core/facts/facts.h"

#include <QJsonObject>

namespace howdah {

/// The list of members that was read last, even if another host is the leader. But a member that was cut off still reports the list from before
/// a failover, so of the lists of one poll, only those with the newest timeline count.
[[nodiscard]] QJsonObject memberList(const ClusterFacts &facts);

/// The hosts whose last answer is so much older than the newest one that it counts as unread.
[[nodiscard]] QStringList staleHosts(const ClusterFacts &facts);

} // namespace howdah
