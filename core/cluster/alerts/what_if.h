#pragma once

#include "core/cluster/status/promotion_rule.h"

namespace howdah {

/// What would happen if a host died at this moment.
struct HostLoss {
    QString sentence;          ///< for people, with the numbers
    bool serviceGoesOn = true; ///< writes are possible again without anybody's help
    int votersLeft = 0;
    int votersNeeded = 0;
    std::vector<CandidateVerdict> candidates; ///< when the leader is lost; best first
    int outageFrom = 0;                       ///< seconds without writes, about; 0 and 0 = none
    int outageTo = 0;
};

/// Pure. `host` is one of the project's.
[[nodiscard]] HostLoss ifHostDies(const Project &project, const ClusterStatus &status, const QString &host);

} // namespace howdah
