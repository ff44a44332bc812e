#pragma once

#include <QString>

namespace howdah {

/// The kernel setting of postgres.huge_pages on a member.
[[nodiscard]] inline QString hugePagesFile(const QString &cluster)
{
    return QStringLiteral("/etc/sysctl.d/60-howdah-%1.conf").arg(cluster);
}

} // namespace howdah
