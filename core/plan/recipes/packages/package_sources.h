#pragma once

#include "core/plan/planner.h"
#include "core/platform/platform.h"
#include "core/resource/files.h"

namespace howdah {

/// Files that tell the host's package manager where the packages come from, when that is not the distribution itself. What the host has
/// already of PostgreSQL's own source, under whatever name and from whatever mirror, is used as it is.
[[nodiscard]] std::vector<ManagedFile> packageSources(const Project &project, const PlanInputs &inputs,
                                                      const Platform &platform, const HostFacts &facts);

/// Two entries of one source that name different keys keep apt from reading any: where there is another, a file of ours is switched off.
[[nodiscard]] std::vector<ManagedFile> aptSource(const Platform &platform, const HostFacts &facts);

[[nodiscard]] std::vector<ManagedFile> yumSource(const Project &project, const Platform &platform,
                                                 const HostFacts &facts);

} // namespace howdah
