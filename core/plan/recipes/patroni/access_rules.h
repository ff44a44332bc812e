#pragma once

#include "core/plan/context.h"
#include "core/resource/change.h"

namespace howdah {

/// The lines of pg_hba.conf. The first that fits decides, so the members come first, and nothing that the project names can lock them out.
[[nodiscard]] QStringList hbaRules(const Project &project, const ClusterFacts &facts);

/// The rules in a dynamic configuration. Where an earlier release wrote the name of a host, the result has its addresses, as hbaRules() does.
[[nodiscard]] QStringList presentRules(const PlanContext &context, const QJsonObject &config);

/// The lines of the running cluster that go, because neither the project nor its hosts ask for them.
[[nodiscard]] std::vector<Note> lostRules(const PlanContext &context);

/// The reject rules of the project that clients can bypass through a load balancer.
[[nodiscard]] std::vector<Note> bypassNotes(const PlanContext &context);

} // namespace howdah
