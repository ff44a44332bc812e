#pragma once

#include "core/cluster/journal/events.h"
#include "core/facts/facts.h"

namespace howdah {

struct LostTransaction {
    qint64 id = 0;
    QDateTime committed;
    QStringList tables;
};

/// The cluster's record of a loss, in etcd (howdah/member/loss_records.py).
struct LossRecord {
    enum class State {
        Unsupported, ///< the member check is of 0.11 or earlier, so only the local event history has an acknowledgment
        Absent,      ///< not written yet, or closed long ago
        Open,
        Acknowledged,
        Unconfirmed ///< the commits were waiting for a synchronous standby, so no client was told that they had succeeded
    };
    State state = State::Absent;
    QString id{};
    int timeline = 0;
    qint64 fork = 0;
    QDateTime created{};
};

/// What the leader of a timeline had committed after its end, as its member check has found (howdah/member/losses.py).
struct FailoverLoss {
    QString member{}; ///< "" = no member has a report
    /// Why: "no-report", "space", "rewound", "incomplete", "asynchronous-commit" or "skipped-timeline". "" = it is known.
    QString unknown{};
    qint64 count = 0;
    QStringList tables{};
    std::vector<LostTransaction> transactions{}; ///< at least the first and the last
    bool crashed = false; ///< so commits that were acknowledged before their flush have left no trace
    LossRecord record{};
};

[[nodiscard]] bool keepsLossRecords(const QString &cluster, const HostFacts &member);
/// Those that any member reports, oldest first. A member that has not read an acknowledgment yet is overruled. Pure.
[[nodiscard]] std::vector<FailoverLoss> recordedLosses(const QString &cluster, const ClusterFacts &facts);
/// The recorded losses that need an acknowledgment.
[[nodiscard]] std::vector<FailoverLoss> openLosses(const QString &cluster, const ClusterFacts &facts);

/// Absent for a timeline that a restore has ended. All transactions are listed if the facts have MemberCheckNames::lossesFile(). Pure.
[[nodiscard]] std::optional<FailoverLoss> lossAt(const TimelineEnd &end, const QString &cluster,
                                                 const ClusterFacts &facts);

/// The newest report of `member`, for `timeline` or a later one. It needs no history, so it is there as soon as the member has rejoined.
[[nodiscard]] FailoverLoss latestLossOf(const QString &member, int timeline, const QString &cluster,
                                        const ClusterFacts &facts);

[[nodiscard]] QString lossHeadline(const FailoverLoss &loss);
/// The evidence, the transactions, or why they are unknown.
[[nodiscard]] QString lossDetail(const FailoverLoss &loss);
[[nodiscard]] QJsonObject toJson(const FailoverLoss &loss);

} // namespace howdah
