#pragma once

#include <QDateTime>
#include <QJsonArray>

#include <optional>
#include <vector>

namespace howdah {

/// A stretch of time that a restore has taken out of the cluster's past: what was written in it is on a timeline that was left.
struct LeftBranch {
    int timeline = 0;
    QDateTime from;  ///< to which the cluster went back, UTC
    QDateTime until; ///< when it did, UTC
    bool operator==(const LeftBranch &) const = default;
};

/// Pure. `history`: Patroni's answer to GET /history. Only a restore to a time tells there when it went back to.
[[nodiscard]] std::vector<LeftBranch> leftBranches(const QJsonArray &history);

/// The one that the moment lies in.
[[nodiscard]] std::optional<LeftBranch> branchAt(const std::vector<LeftBranch> &branches, const QDateTime &moment);

} // namespace howdah
