#pragma once

#include "core/plan/context.h"
#include "core/plan/plan_builder.h"
#include "core/project/repositories.h"

namespace howdah {

void askForBackupHost(const Project &project, const Host &host, FactRequest &request);

/// The units of the other clusters' servers that run on a backup host.
[[nodiscard]] QStringList otherBackupServers(const Project &project, const HostFacts &facts);

/// <host>/backup-host: the account, directories and server, which admits the members' present and new certificates.
void planBackupHosts(const PlanContext &context, PlanBuilder &plan);
[[nodiscard]] QString backupHostStep(const Repository &repository);
/// <host>/backup-clients: once the members have their new certificates, it admits only those.
void planBackupHostClients(const PlanContext &context, PlanBuilder &plan);

/// Whether the backup host itself shows that the repository has no stanza, as after a reinstallation.
[[nodiscard]] bool isEmptyOnBackupHost(const PlanContext &context, const Repository &repository);
/// Whether its server is known not to run, which explains why no member can read the repository.
[[nodiscard]] bool isStoppedOnBackupHost(const PlanContext &context, const Repository &repository);

} // namespace howdah
