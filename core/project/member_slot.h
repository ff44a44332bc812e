#pragma once

#include <QString>

namespace howdah {

/// The name that Patroni gives a member's replication slot.
[[nodiscard]] inline QString memberSlotName(const QString &member)
{
    QString slot = member.toLower();
    return slot.replace(QLatin1Char('-'), QLatin1Char('_')).replace(QLatin1Char('.'), QLatin1Char('_'));
}

} // namespace howdah
