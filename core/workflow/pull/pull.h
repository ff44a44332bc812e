#pragma once

#include "core/cluster/discovery/running_cluster.h"
#include "core/record/staleness.h"
#include "core/remote/transport.h"

namespace howdah {

/// A project that was read from the hosts, or merged with what they have. No host was changed.
struct Pulled : RunningCluster {
    std::optional<ClusterRecord> record{}; ///< absent: the cluster has none
    ClusterFacts facts{};                  ///< of the hosts that answered, for mergeSecrets()
    Staleness staleness{};                 ///< of the project before the merge
    QMap<QString, Error> failures{};       ///< of the other hosts

    /// The revision that the project is based on now; "" = none.
    [[nodiscard]] QString baseRevision() const;
};

struct PullSource {
    HostAddress member;       ///< all hosts are reached with its SSH settings
    QString cluster{};        ///< needed only if the host has records of several clusters
    int restPort = 8008;      ///< for a cluster without a record
    bool withSecrets = false; ///< mergeSecrets() follows, so all hosts are queried even if there is no record
};

/// A new project from one member's record. Without a record, the project is derived from the running cluster and is incomplete.
[[nodiscard]] Result<Pulled> pullProject(const PullSource &source, const TransportFactory &connect,
                                         const std::stop_token &stop);

/// `project` with the changes that others have deployed since it was last current. In a conflict it keeps its own value. It also gets
/// the formerValues() that were set by hand, or with `keepsFormerDefaults` all of them.
[[nodiscard]] Result<Pulled> mergeProject(const Project &project, const ProjectOrigin &origin,
                                          const TransportFactory &connect, const QString &knownHostsFile,
                                          const std::stop_token &stop, bool keepsFormerDefaults = false);

} // namespace howdah
