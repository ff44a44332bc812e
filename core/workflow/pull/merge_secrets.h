#pragma once

#include "core/workflow/pull/pull.h"

namespace howdah {

struct MergedSecrets {
    Secrets secrets;   ///< the whole new content of the store
    QStringList taken; ///< names that got the hosts' value
    QStringList notes; ///< on each secret that cannot be recovered, and each passphrase that was replaced
};

/// `stored` with the values that the hosts hold. A secret that they do not hold is kept if it is current, and is otherwise marked as
/// unknown. A password or CA key that is replaced is kept under "superseded/NAME". Pure.
[[nodiscard]] Result<MergedSecrets> mergeSecrets(const Pulled &pulled, const Secrets &stored);

/// mergeSecrets() for a store that is read later.
[[nodiscard]] std::function<Result<Secrets>(const Secrets &)> secretsMerger(Pulled pulled);

/// A record chooses the id of a new project, and the id selects the secrets. Error: Blocked, if `stored` are those of another cluster.
[[nodiscard]] Result<> requireSameCluster(const Pulled &pulled, const Secrets &stored, const QString &storeName);

} // namespace howdah
