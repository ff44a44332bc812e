#pragma once

#include "core/plan/context.h"
#include "core/plan/plan_builder.h"
#include "core/resource/files.h"

#include <QJsonObject>

namespace howdah {

/// In the certificate that the deployment installs.
[[nodiscard]] QString memberCommonName(const PlanContext &context, const Host &member);
void refuseUnusableBackupServer(const PlanContext &context, const Host &member, StepBuilder &step);
/// The configuration and the unit, for a member or a backup host. `admitted`: the common names of its clients.
[[nodiscard]] Files backupServerFiles(const PlanContext &context, const Host &host, const QStringList &admitted);

/// <host>/backup-server: pgBackRest's TLS server, through which the leader's backups read the files of a replica.
void planBackupServers(const PlanContext &context, PlanBuilder &plan);

/// For howdah/member/backup.py: how this host reaches each other member. Empty unless the project backs up from replicas.
[[nodiscard]] QJsonObject backupReplicas(const PlanContext &context, const Host &host);

} // namespace howdah
