#pragma once

#include "core/facts/facts.h"

namespace howdah {

/// For whom the leader acknowledges a commit before a replica has it, whatever the synchronous mode: "the server", "role app". Translated.
[[nodiscard]] QStringList localCommitScopes(const ClusterFacts &facts, const QString &leader);

/// Whether that is the default of the server. Its effective setting is read only now and then; until then Patroni's configuration stands in.
[[nodiscard]] bool serverCommitsLocally(const HostFacts &leader);

} // namespace howdah
