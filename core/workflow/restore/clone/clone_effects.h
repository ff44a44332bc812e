#pragma once

#include "core/project/project.h"
#include "core/remote/transport.h"

namespace howdah {

/// What a clone does with the slots, publications and subscriptions of its source. It reads them from the source's members. A clone needs
/// only the backups, so a source that does not answer is no error.
[[nodiscard]] QStringList cloneEffects(const Project &source, const TransportFactory &connect,
                                       const QString &knownHostsFile, const std::stop_token &stop);

} // namespace howdah
