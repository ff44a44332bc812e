#pragma once

#include "core/base/advice.h"
#include "core/facts/facts.h"
#include "core/project/project.h"

#include <QDateTime>

namespace howdah {

/// Offers to revert the project to the revision that was in effect at `target`, because the next deployment would otherwise repeat what the
/// restore has undone. Empty if no such setting has changed since. `facts` must have the deployment record. Pure.
[[nodiscard]] Advice revertOffer(const Project &project, const ClusterFacts &facts, const QDateTime &target);

} // namespace howdah
