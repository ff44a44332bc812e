#pragma once

#include <QString>

namespace howdah::ui {

class ClusterMonitor;

/// The last change of the leader, told as one event.
struct LeaderNews {
    QString event;  ///< "" = Monitor has seen none
    QString advice; ///< what may be lost and what to do next; only after a failure, until the old leader is back
    QString lost{}; ///< the old leader, with `advice`
};

[[nodiscard]] LeaderNews leaderNewsOf(const ClusterMonitor &monitor, qint64 now);

} // namespace howdah::ui
