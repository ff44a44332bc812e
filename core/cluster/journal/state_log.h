#pragma once

#include "core/cluster/journal/cluster_journal.h"
#include "core/cluster/status/cluster_status.h"

namespace howdah {

/// Turns changes of the leader, of the members' states and of the pause into events. Each is compared with its last value that was
/// read, so a lost connection of this computer is not recorded as a change of the cluster.
class StateLog {
public:
    [[nodiscard]] std::vector<JournalEntry> update(const ClusterStatus &status, const QDateTime &when);

private:
    std::optional<QString> leader_;
    std::optional<bool> paused_;
    QMap<QString, QString> states_;
};

} // namespace howdah
