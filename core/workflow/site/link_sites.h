#pragma once

#include "core/workflow/workflow.h"

namespace howdah {

struct SiteFiles {
    Project project;
    Secrets secrets;
};

struct LinkedSites {
    SiteFiles own;
    SiteFiles peer;
    /// Whether the other site's hosts were deployed with something else; absent if they do not answer.
    std::optional<bool> peerIsOutdated{};
};

/// The state of the services of both sites of a session with ClusterSession::Options::peer.
[[nodiscard]] Result<Survey> surveySites(ClusterSession &session, const std::stop_token &stop);

/// Error: Usage, unless each project names the other one or has no peer yet, and they have no host name in common.
[[nodiscard]] Result<> requireMatchingSites(const Project &own, const Project &peer);

/// Gives each site's files the description of the other one, and the standby's the settings that both share. A site without data becomes the
/// standby. `facts` are those of surveySites(). With `beforeDeployment`, the passwords of `own` are not in effect yet, and are not copied.
[[nodiscard]] Result<LinkedSites> linkSites(SiteFiles own, SiteFiles peer, const ClusterFacts &facts,
                                            bool beforeDeployment);

/// Reads the other site's files, queries both sites, and links them. Stores the other site's secrets, but saves no project.
[[nodiscard]] Result<LinkedSites> linkWithPeerFile(const SiteFiles &own, const QString &peerFile,
                                                   SecretStore &peerStore, ClusterSession::Options access,
                                                   const std::stop_token &stop);

/// A standby site like the primary, which lacks only addresses and devices. `facts` of the primary may be empty.
[[nodiscard]] Result<SiteFiles> newStandbySite(const QString &cluster, SiteFiles primary, const ClusterFacts &facts);

/// What a second site costs, a sentence each.
[[nodiscard]] QStringList standbySiteCosts(const QString &primary);

} // namespace howdah
