#pragma once

#include "core/project/repositories.h"
#include "core/resource/files.h"
#include "core/secrets/secret_store.h"

namespace howdah {

/// The repoN-* lines of pgbackrest.conf that are needed to read the repository: location, credentials and cipher.
/// They contain secrets.
[[nodiscard]] QByteArray repositoryConfig(const Repository &repository, const Secrets &secrets);

/// The same lines, and those that are needed to take backups.
[[nodiscard]] QByteArray writableRepositoryConfig(const Repository &repository, const Secrets &secrets,
                                                  bool blockIncremental);

/// process-max for archive-get. Its processes mostly wait for the repository, so even a small host has several.
[[nodiscard]] int walDownloadProcesses(const HostFacts &facts);

/// The files that those lines name. `ca` is the content of caFileOf(repository).
[[nodiscard]] std::vector<ManagedFile> repositoryFiles(const Repository &repository, const Secrets &secrets,
                                                       const QByteArray &ca);

/// Every path that repositoryFiles() can return, whatever the type; for FactRequest::files.
[[nodiscard]] QStringList repositoryFilePaths(const Repository &repository);
[[nodiscard]] QString repositoryCaFile(const Repository &repository);
[[nodiscard]] QString sftpKeyFile(const Repository &repository);

} // namespace howdah
