#pragma once

#include "core/base/result.h"
#include "core/import/ansible/inventory.h"

namespace howdah::importing {

/// The hosts of one cluster among those of an inventory, by number and in the order of the file.
struct ClusterHosts {
    std::vector<int> members; ///< with PostgreSQL
    std::vector<int> leaders; ///< of them, those that the inventory calls so
    std::vector<int> etcd;
    std::vector<int> haproxy;
    QString cluster; ///< what the groups call it: "prod" of [prod_master]; "" where they have no name for it
};

/// Finds them by the names of the groups. Who has masters of Redis and Kubernetes beside those of PostgreSQL gets none of these: [master] and
/// [replica] decide where they are there, else the groups that speak of PostgreSQL. `names`: what the cluster may be called, the wanted name first.
/// Error: there are none, or those of several clusters.
[[nodiscard]] Result<ClusterHosts> clusterHosts(const Inventory &inventory, const QStringList &names);

/// A note for each group with hosts that were not taken. It also accounts for the variables of these hosts, and of a group without a
/// host that was taken.
[[nodiscard]] QStringList leftOut(const Inventory &inventory, const std::vector<int> &taken);

} // namespace howdah::importing
