#pragma once

#include "core/plan/planner.h"
#include "core/preflight/backup/sigv4.h"
#include "core/preflight/preflight_item.h"
#include "core/project/repositories.h"
#include "core/remote/transport.h"

namespace howdah {

enum class ProbeDepth {
    Read,  ///< only list, to test another member's route
    Write, ///< also write and delete a test object, where the type allows that without pgBackRest
    Policy ///< also check the lifecycle rules of an S3 bucket
};

/// Tests a repository of any type but a directory from one host, which need not have pgBackRest. The items are of check "bucket".
/// The first is Verdict::Ok if the repository works.
[[nodiscard]] std::vector<PreflightItem> probeRepository(const Project &project, const Repository &repository,
                                                         ProbeDepth depth, const HostFacts &facts,
                                                         const PlanInputs &inputs, Transport &transport,
                                                         const std::stop_token &stop);

/// Adds the headers of Azure's Shared Key authorization. Pure.
[[nodiscard]] S3Request signedAzureRequest(S3Request request, const QString &account, const Secret &key,
                                           const QDateTime &when);

} // namespace howdah
