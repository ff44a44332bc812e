#pragma once

#include "core/remote/command.h"

namespace howdah {

/// Stops Patroni and its PostgreSQL, also if Patroni is paused, hung or not running. The data is not changed.
[[nodiscard]] Command stopMemberCommand(const QString &patroniUnit, int port);

} // namespace howdah
