#pragma once

#include "core/plan/context.h"
#include "core/remote/command.h"

namespace howdah {

// What an update runs on a host besides its package manager. Each asks how things are when its time has come: that may be an hour after the plan.

/// Unless a reboot has started the unit anew since it was marked (UnreadSettings). `verb`: "restart", "reload-or-restart".
[[nodiscard]] Command startAnew(const QString &verb, const QString &unit);

/// Each extension of each database, where this member leads.
[[nodiscard]] Command updateExtensions(const PlanContext &context, const Host &host);

} // namespace howdah
