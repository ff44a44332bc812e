#pragma once

#include "core/base/secret.h"
#include "core/project/repositories.h"

namespace howdah {

// Each of two sites is a cluster with its own project. Neither project says which is the primary site: that is in the DCS.

[[nodiscard]] inline bool hasPeerSite(const Project &project)
{
    return !project.peerSite.cluster.isEmpty();
}

/// Copies of the other site's secrets. requiredSecrets() does not list them, because nobody types or generates them.
namespace secret_name {
inline constexpr QLatin1String peerPrefix("peer/");
inline constexpr QLatin1String peerAuthority("peer/ca");
inline constexpr QLatin1String peerCompanyRoots("peer/company-roots");
inline constexpr auto repositoryCa = "backup/ca"; ///< for Repository::secret(); only the other site's is a secret
} // namespace secret_name

/// The other site, as far as connection strings need it: this project with the other site's hosts.
[[nodiscard]] Project peerAsProject(const Project &project);
[[nodiscard]] std::vector<Repository> peerRepositories(const Project &project);
/// The networks from which the other site's members connect, in CIDR notation.
[[nodiscard]] QStringList peerSources(const Project &project);

/// What the other site's project says about this one.
[[nodiscard]] PeerSite asPeerSite(const Project &project);
/// A project with nothing but the settings that both sites must have in common, because they describe the data or the clients' ports.
[[nodiscard]] Project sharedSiteSettings(const Project &project);
[[nodiscard]] Project withSharedSiteSettings(Project standby, const Project &primary);
/// Passwords of roles are replicated, so both sites have the same.
[[nodiscard]] bool isSharedSiteSecret(const QString &name);

} // namespace howdah
