#pragma once

#include "core/base/overloaded.h"
#include "core/cluster/operation/operation.h"

#include <QCoreApplication>

#include <algorithm>

namespace howdah {

// What the files of operation.h share.

/// In the language of the program; what is sent and recorded elsewhere is named by operationName().
struct Words {
    Q_DECLARE_TR_FUNCTIONS(howdah::Operation)
};

/// The member to call about the whole cluster: the leader, or any other whose Patroni answers. "" = none answers.
[[nodiscard]] QString anyMember(const ClusterStatus &status);

/// null: neither the project nor Patroni has such a member.
[[nodiscard]] inline const MemberStatus *memberOf(const ClusterStatus &status, const QString &name)
{
    const auto found = std::find_if(status.members.begin(), status.members.end(),
                                    [&](const MemberStatus &member) { return member.name == name; });
    return found == status.members.end() ? nullptr : &*found;
}

/// Bytes that the databases had at the last backup; 0 = not known.
[[nodiscard]] inline qint64 lastBackupSize(const ClusterStatus &status)
{
    return status.backups.empty() ? 0 : status.backups.back().databaseSize;
}

[[nodiscard]] inline QString lagText(const MemberStatus &member)
{
    return member.lag ? Words::tr("last known lag: %1 bytes").arg(*member.lag) : Words::tr("lag unknown");
}

[[nodiscard]] OperationForecast forecastOf(const Switchover &operation, const Project &project,
                                           const ClusterStatus &status);
[[nodiscard]] OperationForecast forecastOf(const ServiceOrder &order, const Project &project,
                                           const ClusterStatus &status);
[[nodiscard]] OperationForecast forecastOf(const Pause &, const Project &, const ClusterStatus &status);
[[nodiscard]] OperationForecast forecastOf(const Resume &, const Project &, const ClusterStatus &status);
/// Does the service that the order is about do its work?
[[nodiscard]] bool isServing(const ServiceOrder &order, const ClusterStatus &status);

[[nodiscard]] inline QString iso(const QDateTime &time)
{
    return time.toUTC().toString(Qt::ISODate);
}

/// Whether synchronous_node_count is raised for this switchover. That makes any replica a possible candidate, and ensures that it has every
/// acknowledged commit at a scheduled time, when Howdah checks nothing.
[[nodiscard]] bool waitsForAllReplicas(const Switchover &switchover, const Project &project,
                                       const ClusterStatus &status);

} // namespace howdah
