#pragma once

#include "core/cluster/journal/events.h"
#include "core/facts/facts.h"

namespace howdah {

struct LostTransaction {
    qint64 id = 0;
    QDateTime committed;
    QStringList tables;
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
};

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
