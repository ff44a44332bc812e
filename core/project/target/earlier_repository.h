#pragma once

#include "core/base/result.h"
#include "core/project/repositories.h"

namespace howdah {

/// Why the repository cannot be read that way.
[[nodiscard]] std::optional<Error> refusalOfEarlier(const Repository &repository, const EarlierRepository &earlier);

/// Whether what is written to the repository leaves the earlier objects alone.
[[nodiscard]] bool hasNewPath(const Repository &repository, const EarlierRepository &earlier);

/// The value of pgBackRest's repo-target-time; "" = none.
[[nodiscard]] QString repositoryTargetTime(const EarlierRepository &earlier);

/// A sentence for a preview.
[[nodiscard]] QString describe(const Repository &repository, const EarlierRepository &earlier);

/// On each member: the encryption settings that the repository had under a former path. "" without a path.
[[nodiscard]] QString formerCipherDirectory(const QString &cluster, int repository, const QString &path);

} // namespace howdah
