#pragma once

#include "core/plan/context.h"

namespace howdah {

/// Steps of different hosts run side by side. Whatever takes a voter of a running etcd away, or writes through one, needs these first.

/// Behind these steps etcd has all its voters, and no others. A restart before could cost the quorum, or meet a change of the list.
[[nodiscard]] QStringList etcdIsComplete(const PlanContext &context);
/// Behind these no voter comes, leaves or is restarted for its settings. patronictl writes through the voter that it has just read from, and gives up if
/// that is gone by then; one that has been down all along does it no harm.
[[nodiscard]] QStringList etcdIsSettled(const PlanContext &context);
/// Behind these none is restarted for a certificate that was replaced, either. Those restarts follow <leader>/settings, which cannot wait for them.
[[nodiscard]] QStringList etcdIsAtRest(const PlanContext &context);

} // namespace howdah
