#pragma once

#include "core/base/overloaded.h"
#include "core/cluster/operation/operation.h"

#include <QCoreApplication>

#include <algorithm>

namespace howdah {

// What the forecasts of operations share.

/// In the language of the program; what is written on hosts stays in English.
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

[[nodiscard]] inline QString iso(const QDateTime &time)
{
    return time.toUTC().toString(Qt::ISODate);
}

} // namespace howdah
