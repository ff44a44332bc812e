#pragma once

#include "core/base/result.h"
#include "core/base/secret.h"
#include "core/project/repositories.h"

namespace howdah {

/// Whether a new cluster gets its data from backup.source. backup.start_from_backup takes precedence: it recovers the clone itself.
[[nodiscard]] bool isClone(const Project &project);

/// backup.source as a repository. Its files are on tmpfs, and exist on the first leader only during the restore.
[[nodiscard]] Repository sourceRepository(const Project &project);
/// Whether the name is that of a secret of sourceRepository(). requiredSecrets() does not list them: only the first deployment uses them.
[[nodiscard]] bool isSourceSecret(const QString &name);

/// The project with backup.source set to a repository (1 or 2) of the source. It also gets the source's settings that the data depends on:
/// the locale, the extensions and the databases. Error: Blocked if the clone could affect the source, or could not run its data.
[[nodiscard]] Result<Project> asCloneOf(Project project, const Project &source, int repository,
                                        const RecoveryTarget &target);

/// The secrets that read the source's repository, under the names that they have in the clone.
[[nodiscard]] Result<QMap<QString, Secret>> secretsForClone(const Project &source, int repository,
                                                            const QMap<QString, Secret> &sourceSecrets);

} // namespace howdah
