#pragma once

#include "core/resource/wait.h"
#include "core/workflow/restore/recover/recovery_picture.h"

namespace howdah {

[[nodiscard]] Wait waitForEtcdQuorum(const Project &project);
/// Runs the commands of its change on a healthy etcd member, but not on `except`.
[[nodiscard]] Wait onHealthyEtcdMember(const Project &project, const QString &except = {});
/// Another recovery may have added the host's etcd member since the plan was made. That is known only while etcd has a quorum.
[[nodiscard]] Wait skipIfEtcdIsHealthy(const Project &project, const QString &host);
/// `unreadable`: members whose data could not be read, and may be newer than that of `member`.
[[nodiscard]] Wait waitForLeader(const Project &project, const QString &member, const QStringList &unreadable);
/// Restoring the copy can take hours. Fails if the cluster has changed meanwhile, so that the remaining steps would be wrong.
[[nodiscard]] Wait clusterIsUnchanged(const Project &project, const RecoveryPicture &restore);
[[nodiscard]] Wait waitForServer(const Project &project, const QString &member);

} // namespace howdah
