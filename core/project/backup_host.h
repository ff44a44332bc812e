#pragma once

#include "core/project/repositories.h"

namespace howdah {

// A backup host only stores. The members run every command of pgBackRest, and reach its directory through its TLS server.

/// Those of the project's repositories that this host stores.
[[nodiscard]] std::vector<Repository> repositoriesOn(const Project &project, const Host &host);
[[nodiscard]] bool isBackupHost(const Project &project, const Host &host);
[[nodiscard]] bool hasBackupHost(const Project &project);

/// The system account of the cluster on a backup host. Every such account begins with backupAccountPrefix.
[[nodiscard]] QString backupAccount(const Project &project);
inline constexpr QLatin1String backupAccountPrefix("backup-");
/// Names the files with the server's certificate; see tlsCertificateFile().
inline constexpr QLatin1String backupTlsService("pgbackrest");
[[nodiscard]] QStringList backupTlsFiles(const QString &cluster);
[[nodiscard]] QString backupServerConfigFile(const QString &cluster);
/// The name in the certificates that the cluster issues to its clones.
[[nodiscard]] QString cloneCommonName(const Project &project);

/// The mount points on that host whose devices Howdah formats. A backup host has its own: those of its `devices`.
[[nodiscard]] QStringList formattedMountPoints(const Project &project, const Host &host);

} // namespace howdah
