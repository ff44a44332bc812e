#pragma once

#include "core/base/redactor.h"
#include "core/base/result.h"
#include "core/project/project.h"
#include "core/remote/transport.h"

#include <functional>

namespace howdah {

/// What a backup is waiting for from now on. May be called from the transport's thread.
using BackupNote = std::function<void(const QString &text)>;

/// Backs the cluster up from its leader, and waits for the end. The unit runs to its end whatever becomes of the connection. It is not started
/// where the repository does not answer: pgBackRest would try for many minutes, and say nothing.
/// Errors: Usage (there is no repository), RemoteExit with pgBackRest's last lines as evidence, and those of the transport.
[[nodiscard]] Result<> backUp(const Project &project, const QString &type, Transport &leader, const Redactor &redactor,
                              const BackupNote &note, std::stop_token stop);

} // namespace howdah
