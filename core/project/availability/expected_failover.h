#pragma once

#include "core/project/availability/failover_preset.h"

#include <QMap>
#include <QString>

namespace howdah {

/// Patroni's defaults for the keys that a project can leave unmanaged.
inline constexpr int defaultPrimaryStartTimeout = 300;
inline constexpr int defaultSynchronousNodeCount = 1;

/// The RTO and RPO of an automatic failover. Times are estimates in seconds; texts are translated, whole sentences.
struct ExpectedFailover {
    int hostLossFrom = 0; ///< without writes, if the leader's host fails
    int hostLossTo = 0;
    int crashTo = 0; ///< without writes at most, if only PostgreSQL crashes
    QString hostLoss;
    QString crash;
    QString dataLoss;
};

/// For a cluster with an eligible replica, and its effective settings. Patroni's default is assumed for an unmanaged value. Pure.
/// `parameters` are PostgreSQL's.
[[nodiscard]] ExpectedFailover expectedFailover(const PatroniSettings &patroni,
                                                const QMap<QString, QString> &parameters = {});

/// With this value of synchronous_commit, a commit waits for no replica.
[[nodiscard]] bool isLocalCommit(const QString &value);

/// These PostgreSQL parameters have such a value.
[[nodiscard]] bool commitsLocally(const QMap<QString, QString> &parameters);

/// "Fast"; "Custom" for None.
[[nodiscard]] QString titleOf(FailoverPreset preset);

/// "asynchronous", "quorum commit (2 replicas), strict"
[[nodiscard]] QString replicationModeText(const PatroniSettings &patroni);

} // namespace howdah
