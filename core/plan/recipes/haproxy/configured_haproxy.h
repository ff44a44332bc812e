#pragma once

#include "core/plan/context.h"

namespace howdah {

/// The members in the host's present haproxy.cfg. Empty unless Howdah wrote the file for this cluster.
[[nodiscard]] QStringList configuredServers(const PlanContext &context, const Host &host);

/// The port of the section "listen `section`" in that file. 0 = unknown.
[[nodiscard]] int configuredPort(const PlanContext &context, const Host &host, const QString &section);

} // namespace howdah
