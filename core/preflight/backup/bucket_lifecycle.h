#pragma once

#include "core/preflight/preflight_item.h"
#include "core/project/project.h"

namespace howdah {

/// Reports the rules in a bucket's lifecycle configuration (XML) that delete current objects of the cluster's stanza or move them to
/// storage that pgBackRest cannot read. Pure.
[[nodiscard]] std::vector<PreflightItem> judgeLifecycle(const QString &xml, const Project &project,
                                                        const QString &host);

} // namespace howdah
