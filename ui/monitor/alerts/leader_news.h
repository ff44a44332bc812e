#pragma once

#include <QString>

namespace howdah::ui {

class ClusterMonitor;

/// A failover that Monitor has seen, until the old leader is back.
struct LeaderNews {
    QString event;  ///< "" = there is none
    QString advice; ///< what may be lost and what to do next
    QString lost{}; ///< the old leader
};

[[nodiscard]] LeaderNews leaderNewsOf(const ClusterMonitor &monitor, qint64 now);

} // namespace howdah::ui
