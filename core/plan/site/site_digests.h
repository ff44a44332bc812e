#pragma once

#include "core/plan/planner.h"

namespace howdah {

/// The secrets that the other site needs in order to trust this one and to read its repositories, under the names that they have there.
[[nodiscard]] Secrets secretsForPeer(const Project &project, const PlanInputs &inputs);

/// Each site publishes what it was deployed with, about itself and about the other site. Both include the settings and passwords that the sites
/// share. So a site sees that the other one is out of date before a connection fails. Several generated passwords make it useless for guessing one.
struct SiteDigests {
    QString own;
    QString peer;
};
[[nodiscard]] SiteDigests siteDigests(const Project &project, const PlanInputs &inputs);

} // namespace howdah
