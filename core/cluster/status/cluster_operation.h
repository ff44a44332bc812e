#pragma once

#include "core/base/task_table.h"
#include "core/facts/facts.h"
#include "core/project/project.h"

#include <QJsonValue>

namespace howdah {

/// What Howdah is doing to a cluster, or has left unfinished, from any computer.
struct ClusterOperation {
    bool isRunning = false; ///< false = it was interrupted, or it failed
    QString kind;           ///< as in JSON: "upgrade"
    QString title;          ///< translated: "Major upgrade"
    QString member;         ///< "" = the whole cluster
    QString who;            ///< "account@computer"; "" = not recorded
    QDateTime since;        ///< UTC; invalid = not recorded
    OperationReach reach = OperationReach::Nothing;
    QStringList interrupted{}; ///< the hosts of its current step; empty = any host

    [[nodiscard]] bool canInterrupt(const QString &name) const
    {
        return reach != OperationReach::Nothing && (member.isEmpty() || member == name)
               && !interrupted.contains(noInterruptedHost);
    }
};

/// A running operation comes before an unfinished upgrade, and that before an unfinished deployment. Pure.
[[nodiscard]] std::optional<ClusterOperation> operationOf(const Project &project, const ClusterFacts &facts);

/// "Major upgrade" for "upgrade".
[[nodiscard]] QString operationTitle(const QString &kind);
/// One sentence.
[[nodiscard]] QString operationText(const ClusterOperation &operation, const QDateTime &now);
/// Null without an operation.
[[nodiscard]] QJsonValue operationJson(const std::optional<ClusterOperation> &operation);

} // namespace howdah
