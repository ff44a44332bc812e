#pragma once

#include "core/run/engine/run_wait.h"
#include "core/workflow/workflow.h"

namespace howdah {

/// The member check queries the other site every few seconds, so its report can be older than a deployment there. If the plan or a CA
/// rotation would be refused because of that report, this gathers the snapshot's facts again until the report is current, for at most `limit`.
void awaitPeerUpdate(Snapshot &snapshot, bool rotatesAuthority, const FactLook &gatherFacts,
                     const std::stop_token &stop, std::chrono::milliseconds limit = std::chrono::seconds(15));

} // namespace howdah
