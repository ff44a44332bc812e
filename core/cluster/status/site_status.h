#pragma once

#include "core/facts/member/site_facts.h"
#include "core/project/project.h"

namespace howdah {

struct SiteStatus : SiteFacts {
    QString peer; ///< the other site's cluster
};

/// Absent if the project has no other site. Pure.
[[nodiscard]] std::optional<SiteStatus> siteStatus(const Project &project, const ClusterFacts &facts);

/// "Standby site of prod, lag 2 s"
[[nodiscard]] QString siteText(const SiteStatus &site);
/// "lag 2 s", or why there is no replication.
[[nodiscard]] QString siteLinkText(const SiteStatus &site);

[[nodiscard]] QJsonObject toJson(const SiteStatus &site);

} // namespace howdah
