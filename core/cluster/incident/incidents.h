#pragma once

#include "core/cluster/incident/journal_marks.h"
#include "core/cluster/journal/failover_loss.h"

namespace howdah {

/// A failover, an outage or the restart of a host. It is derived from what the hosts keep anyway, so Howdah need not have been running.
struct Incident {
    enum class Kind { Failover, Switchover, Outage, Restart, Restore };
    Kind kind = Kind::Outage;
    QDateTime from;          ///< UTC
    QDateTime to;            ///< invalid = unknown
    bool isEstimate = false; ///< `from` is
    bool isMeasured = false; ///< the time between `from` and `to` is its duration
    QString host{};          ///< that failed, or was the leader before; "" = unknown
    std::optional<JournalMark::Kind> cause{};
    QStringList others{}; ///< hosts that restarted with `host`
    QString newLeader{};  ///< "" = none, or unknown
    int timeline = 0;     ///< that ended; 0 = none
    std::optional<FailoverLoss> loss{};
    QString operation{}; ///< of Howdah that was running, with who requested it

    [[nodiscard]] bool hasLost() const { return loss && loss->count > 0; }
    /// Identifies a loss, also after a restore has reused its timeline's number.
    [[nodiscard]] QString lossKey() const;
};

struct IncidentSources {
    QString cluster;
    const ClusterFacts &facts; ///< for the reports of losses
    QJsonArray history;        ///< Patroni's
    JournalMarks marks;        ///< of all hosts that were read
    std::vector<JournalEntry> operations;
};

/// The longest one that a member reports.
[[nodiscard]] QJsonArray patroniHistoryOf(const ClusterFacts &facts);

/// Oldest first. Pure.
[[nodiscard]] std::vector<Incident> incidentsOf(const IncidentSources &sources);

/// The incidents with lost transactions that nobody has acknowledged. `journal` counts only for LossRecord::State::Unsupported.
[[nodiscard]] std::vector<Incident> unacknowledgedLosses(const std::vector<Incident> &incidents,
                                                         const std::vector<JournalEntry> &journal);
[[nodiscard]] JournalEntry acknowledgmentOf(const Incident &incident, const QDateTime &now);

} // namespace howdah
