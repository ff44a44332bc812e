#pragma once

#include "core/base/advice.h"
#include "core/plan/context.h"
#include "core/plan/plan_builder.h"

namespace howdah {

/// The next step for a user whose secrets are not the cluster's current ones.
[[nodiscard]] Advice pullSecretsHint();

/// A refusal if deploying these secrets would undo a revocation or a CA rotation. It depends only on the TLS files of the hosts.
[[nodiscard]] std::optional<Error> refusalOfOutdatedCertificates(const Project &project, const ClusterFacts &facts,
                                                                 const Secrets &secrets);

/// Refuses outdated certificates, and unknown secrets that would have to be written to a host.
void refuseUnusableSecrets(const PlanContext &context, PlanBuilder &plan);

} // namespace howdah
