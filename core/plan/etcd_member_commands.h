#pragma once

#include "core/project/project.h"
#include "core/remote/command.h"

namespace howdah {

// What is done to the list of members that a running etcd keeps. Each may be cut at any point and repeated; no data is removed by any.

/// On a voter that serves: takes a dead voter of this name or address off the list, and puts the host there, without a vote at first. Prints the
/// line that the host needs in order to join.
[[nodiscard]] Command addEtcdLearner(const Project &project, const Host &host);
/// On a voter that serves: gives the host its vote, as soon as it has caught up.
[[nodiscard]] Command promoteEtcdLearner(const Project &project, const Host &host);
/// On a voter that serves: takes the members with these peer URLs off the list. One that runs ends then.
[[nodiscard]] Command removeEtcdMembers(const Project &project, const QStringList &peerUrls);

/// Ends when every etcd member is healthy, and fails if one is not.
[[nodiscard]] Command awaitAllVoters(const Project &project);
/// On an etcd member that is about to stop. It never fails, because etcd would elect a leader anyway.
[[nodiscard]] Command moveEtcdLeaderAway(const Project &project);

/// On the host: stops its etcd, and puts aside what an earlier member of its name has left.
[[nodiscard]] Command putOldEtcdMemberAside(const Project &project, const QString &data);
/// On the host, which has no data yet: starts etcd once so that it joins. `cluster`: "pg1=https://…:2380,…", itself among them.
[[nodiscard]] Command joinRunningEtcd(const Project &project, const QString &cluster);

/// "https", or "http" without TLS.
[[nodiscard]] QString etcdScheme(const Project &project);
/// Where the other voters reach this one.
[[nodiscard]] QString etcdPeerUrl(const Project &project, const Host &voter);

/// Runs a script that begins with etcd_session.sh, so that run_etcdctl connects to the local member. `arguments` become its $1, $2 and so on.
[[nodiscard]] Command etcdScript(const Project &project, const char *script, const QStringList &arguments);

} // namespace howdah
