#pragma once

#include "core/adopt/adoption.h"

namespace howdah {

/// The facts that compareMembers() needs of each host.
[[nodiscard]] FactRequest comparisonRequest(int port);

/// Compares the other members with the primary. What a standby lacks is an obstacle. What a new host lacks is a note, because its packages may
/// provide it; the deployment verifies that.
[[nodiscard]] Result<> compareMembers(const AdoptionWish &wish, const std::vector<FoundHost> &hosts,
                                      const TransportFactory &connect, const QString &knownHostsFile,
                                      const std::stop_token &stop, Adoption &adoption);

} // namespace howdah
