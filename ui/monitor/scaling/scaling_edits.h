#pragma once

#include "core/facts/facts.h"
#include "core/project/validation.h"

#include <optional>

namespace howdah::ui {

// The project edits behind Add replica and Replace host. All are pure. `replaced` is the name of the host that leaves the project; it is
// empty for Add replica.

/// The new host, without addresses and devices. A replica has only the role postgres, so the number of etcd members stays odd. A
/// replacement has the roles, tags and SSH settings of the replaced host, but a new name: the planner then refuses to deploy while the old
/// member still runs, and two Patroni members can never share a name.
[[nodiscard]] Host suggestedHost(const Project &project, const QString &replaced);

/// Appends the host, or puts it in the place of the replaced one and removes every setting that names that one.
[[nodiscard]] Project withNewHost(Project project, const Host &host, const QString &replaced);

/// Inserts the host after the replaced one, which stays in the project until it has been removed from the cluster. Unless it has
/// no other role, it gets the etcd role only with that removal, so that the number of etcd members stays odd.
[[nodiscard]] Project withSuccessor(Project project, const Host &host, const QString &replaced);

/// The first problem of the host's name, addresses or SSH settings.
[[nodiscard]] std::optional<Finding> newHostProblem(const Project &project, const Host &host, const QString &replaced);

/// The mount points for which the host needs a device.
[[nodiscard]] QStringList mountPointsToFormat(const Project &project, const Host &host);

/// For each of these mount points, a blank device like that of the other members, if the host has one. `facts` includes the new host's.
[[nodiscard]] QMap<QString, QString> suggestedDevices(const Project &project, const Host &host,
                                                      const ClusterFacts &facts);

} // namespace howdah::ui
