#pragma once

#include "core/facts/member/site_facts.h"
#include "core/workflow/workflow.h"

namespace howdah {

/// One site, out of the facts of one or both.
struct SiteView {
    SiteView(Project ofSite, const ClusterFacts &all);

    Project project;
    ClusterFacts facts;
    ClusterStatus status;
    SiteFacts site;

    /// Its leader or standby leader is reachable and running.
    [[nodiscard]] bool hasLeader() const;
    [[nodiscard]] QStringList reachableMembers() const;
    [[nodiscard]] Error noLeader() const;
};

/// For a workflow that would change the data of a standby site, that needs a primary, or whose project lacks the other site.
[[nodiscard]] std::optional<Error> refusalAtStandbySite(const WorkflowInfo &info, const Snapshot &snapshot);

/// Before a restore or a major upgrade, which would make the standby site discard its data. It runs on any member.
[[nodiscard]] Command stopStandbySite(const Project &project);
/// What that means, and what to do afterwards; none without a standby site.
[[nodiscard]] QStringList standbySiteIsStopped(const Project &project);

} // namespace howdah
