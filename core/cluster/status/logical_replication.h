#pragma once

#include "core/facts/facts.h"
#include "core/project/project.h"

namespace howdah {

/// What the cluster publishes and subscribes to.
struct LogicalReplication {
    std::vector<LogicalSlot> present{}; ///< on the leader, or without its answer on any member; the plugin is not known
    std::vector<LogicalSlot> declared{}; ///< in Patroni's configuration, so they follow the leader
    std::vector<LogicalSlot> withheld{}; ///< see withheld_slots.h
    QStringList publications{};          ///< as in MemberFacts
    std::vector<SubscriptionFact> subscriptions{};
    /// By replica: the leader's declared slots that it lacks, or whose WAL it lacks. All of them if it was not read.
    QMap<QString, QStringList> unusableCopies{};
};

/// Pure. If no member reports Patroni's configuration, the slots of the project count as declared.
[[nodiscard]] LogicalReplication logicalReplication(const Project &project, const QString &leader,
                                                    const ClusterFacts &facts);

[[nodiscard]] QJsonObject toJson(const LogicalReplication &replication);

} // namespace howdah
