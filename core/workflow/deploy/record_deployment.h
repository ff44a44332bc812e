#pragma once

#include "core/workflow/workflow.h"

namespace howdah {

/// Stores the snapshot's project as the latest revision on every member that does not have it yet. A member on which that fails is
/// reported, and catches up at the next deployment: a full disk must not prevent the deployment that frees space.
void recordDeployment(const Snapshot &snapshot, bool finished, const ClusterSession &session,
                      const std::stop_token &stop);

/// Changes only postgres.version in the record, if the cluster has one, so that a project with the previous version is recognized as stale.
void recordPostgresVersion(const Snapshot &snapshot, int version, const ClusterSession &session);

/// Replaces the record in `file`, which the facts showed as `present`.
[[nodiscard]] Command writeRecordCommand(const QString &file, const FileFact &present, const QByteArray &record);

} // namespace howdah
