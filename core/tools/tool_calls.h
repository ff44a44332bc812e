#pragma once

#include "core/remote/command.h"

namespace howdah {

// Commands that are a single call of a tool, run as postgres. They need no label, so a plan shows them with their input. Anything longer is a script
// that uses the functions in core/tools/scripts.

/// Runs the SQL on stdin over the local socket, and stops at the first error. It sets no search path, which CREATE EXTENSION depends on.
[[nodiscard]] Command psqlCall(const QString &binDir, int port, const QString &database);

[[nodiscard]] Command pgbackrestCall(const QString &stanza, int port, const QStringList &arguments,
                                     const QStringList &launcher = {});

/// Limited to 30 s: patronictl itself would wait indefinitely for a DCS that is down.
[[nodiscard]] Command patronictlCall(const QString &config, const QStringList &arguments);

} // namespace howdah
