#pragma once

#include "core/facts/facts.h"
#include "core/project/project.h"

#include <QDateTime>
#include <QJsonValue>

namespace howdah {

/// When systemd starts the next scheduled backup on the leader. Invalid if none is scheduled, or if a timer has no next time because its
/// backup is running. Pure.
[[nodiscard]] QDateTime nextBackup(const Project &project, const HostFacts &leader);
[[nodiscard]] QJsonValue nextBackupJson(const Project &project, const HostFacts &leader);

} // namespace howdah
