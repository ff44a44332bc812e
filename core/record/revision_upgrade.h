#pragma once

#include "core/record/cluster_record.h"

namespace howdah {

/// A revision omits the settings that have their default. This rewrites those of a record with a format 1 project for today's defaults, so
/// that each one still has the values that it deployed.
void upgradeRevisions(const QByteArray &formerProject, std::vector<Revision> &revisions);

} // namespace howdah
