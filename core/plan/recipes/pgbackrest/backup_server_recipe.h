#pragma once

#include "core/plan/context.h"
#include "core/plan/plan_builder.h"

#include <QJsonObject>

namespace howdah {

/// <host>/backup-server: pgBackRest's TLS server, through which the leader's backups read the files of a replica.
void planBackupServers(const PlanContext &context, PlanBuilder &plan);

/// For howdah/member/backup.py: how this host reaches each other member. Empty unless the project backs up from replicas.
[[nodiscard]] QJsonObject backupReplicas(const PlanContext &context, const Host &host);

} // namespace howdah
