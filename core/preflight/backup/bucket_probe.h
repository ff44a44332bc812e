#pragma once

#include "core/plan/planner.h"
#include "core/preflight/preflight_item.h"
#include "core/remote/transport.h"

namespace howdah {

/// Writes, reads, lists and deletes one small object below the repository's path, from the host, with the project's credentials,
/// signed here by the host's clock as pgBackRest will sign by it. The object is gone at the end, whatever failed after it was written, unless
/// deleting it is what failed; then the item names it. In a bucket with versions one of it stays, where the key cannot end it. Items of check "bucket"; none when the project has no S3 repository.
/// What it finds out about versions is stored with rememberDeletionResult().
[[nodiscard]] std::vector<PreflightItem> probeBucket(const Project &project, const HostFacts &facts,
                                                     const PlanInputs &inputs, Transport &transport,
                                                     std::stop_token stop);

/// Lists the repository's path from another member, whose route to the bucket may differ. Call it after probeBucket() has succeeded.
[[nodiscard]] std::vector<PreflightItem> probeBucketRoute(const Project &project, const HostFacts &facts,
                                                          const PlanInputs &inputs, Transport &transport,
                                                          std::stop_token stop);

/// Compares the bucket's lifecycle rules with the backup retention. Call it after probeBucket() has succeeded on this host.
[[nodiscard]] std::vector<PreflightItem> probeLifecycle(const Project &project, const HostFacts &facts,
                                                        const PlanInputs &inputs, Transport &transport,
                                                        std::stop_token stop);

} // namespace howdah
