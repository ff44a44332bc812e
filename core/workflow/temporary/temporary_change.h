#pragma once

#include "core/remote/command.h"

#include <QDateTime>

#include <chrono>

namespace howdah {

/// A change on a host that systemd undoes, so that a lost connection cannot leave it in place.
struct TemporaryChange {
    QString unit; ///< transient; without its suffix
    std::chrono::seconds limit;
    QDateTime start{}; ///< invalid = now
};

/// The host script is called with "apply" or "undo", and `words`.
[[nodiscard]] Command startTemporaryChange(const TemporaryChange &change, const char *script, const QStringList &words);

/// Undoes these changes, or cancels them if they have not started.
[[nodiscard]] Command stopTemporaryChanges(const QStringList &units);

/// Commits then wait for every replica that Patroni can make a synchronous standby.
[[nodiscard]] Command raiseSynchronousCount(const TemporaryChange &change, const QString &cluster, int replicas);

} // namespace howdah
