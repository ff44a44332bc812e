#pragma once

#include "core/project/project.h"
#include "core/remote/command.h"

namespace howdah {

// What a recovery does to etcd on one host. Each may be cut at any point and repeated; no data is removed by any.

/// Asks the unit to start, and does not wait: an etcd alone does not come up before it has a quorum.
[[nodiscard]] Command startEtcd(const Project &project);
[[nodiscard]] Command stopEtcd(const Project &project);

/// Where the data of a host's etcd are kept that are replaced. `stamp`: "20261123-101500".
[[nodiscard]] QString keptEtcdData(const Project &project, const QString &stamp);
/// Copies the data there, unless it is there already. Ends with 1 and a reason when there is no room.
[[nodiscard]] Command keepEtcdData(const Project &project, const QString &stamp);
/// Starts etcd once as a cluster of one, with the keys that it has, then again as usual. Needs data at rest.
[[nodiscard]] Command forceEtcd(const Project &project);

/// On a voter that serves: forgets every version of the keys but the newest.
[[nodiscard]] Command compactEtcd(const Project &project);
/// On each voter for itself: it does not answer meanwhile.
[[nodiscard]] Command defragmentEtcd(const Project &project);
/// On a voter that serves: takes the alarm NOSPACE back. Ends with 1 and a reason when etcd is full all the same.
[[nodiscard]] Command disarmEtcd(const Project &project);

/// On the host: puts aside what data it has, and joins. Reads from stdin the line that addEtcdLearner printed.
[[nodiscard]] Command joinEtcd(const Project &project, const QString &stamp);
/// On a healthy etcd member: deletes Patroni's keys for the last WAL position, the synchronous standbys, a requested failover and the members
/// known to failsafe mode. The cluster's identity and configuration are kept.
[[nodiscard]] Command forgetPosition(const Project &project);

} // namespace howdah
