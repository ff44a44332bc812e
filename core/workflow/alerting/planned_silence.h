#pragma once

#include <QDateTime>
#include <QStringList>

#include <chrono>
#include <optional>

namespace howdah {

/// What a workflow silences on the monitor hosts. By default: silencedAlerts() of all hosts, for the length of the run.
struct PlannedSilence {
    /// Only this replica is interrupted, so the alerts of other hosts and the loss of write service are still notified.
    QString replica{};
    QStringList steps{}; ///< the silence lasts only while one of these runs; empty = the whole run
    /// Identifies the silence of an operation that Patroni runs later: "scheduled switchover". The run itself is not silenced.
    QString schedule{};
    QDateTime at{};     ///< with `schedule`: when it runs; invalid = it is canceled, and its silence is removed
    QString takenOut{}; ///< after a success, the outage of this host stays silenced for outOfServiceSilence
    QString returned{}; ///< that silence of this host ends with the run

    [[nodiscard]] bool cancels() const { return !schedule.isEmpty() && !at.isValid(); }
};

/// A host that is forgotten alerts again after this.
inline constexpr std::chrono::days outOfServiceSilence{7};

/// The names of the alerts that it matches.
[[nodiscard]] QStringList silencedAlerts(const PlannedSilence &silence);

/// The sentence for a forecast; none if nothing is silenced.
[[nodiscard]] QStringList silenceEffects(const std::optional<PlannedSilence> &silence);

} // namespace howdah
