#pragma once

#include "core/plan/context.h"

namespace howdah {

/// The members in the present configuration of the cluster's HAProxy instance on the host. Empty if it has none.
[[nodiscard]] QStringList configuredServers(const PlanContext &context, const Host &host);

/// The port of the section "listen `section`" in that file. 0 = unknown.
[[nodiscard]] int configuredPort(const PlanContext &context, const Host &host, const QString &section);

} // namespace howdah
