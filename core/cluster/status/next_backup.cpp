#include "core/cluster/status/next_backup.h"

#include "core/project/layout/restore_test_names.h"

#include <algorithm>

namespace howdah {

QDateTime nextBackup(const Project &project, const HostFacts &leader)
{
    const QString prefix = QStringLiteral("pgbackrest_%1_").arg(project.cluster);
    std::optional<qint64> next;
    for (const auto &[name, unit] : leader.units.asKeyValueRange()) {
        if (name.startsWith(prefix) && name.endsWith(u".timer") && name != RestoreTestNames(project).timer()
            && unit.active == u"active")
            next = std::min(next.value_or(unit.nextElapse), unit.nextElapse);
    }
    return next && *next > leader.clock / 1000 ? QDateTime::fromSecsSinceEpoch(*next, Qt::UTC) : QDateTime();
}

QJsonValue nextBackupJson(const Project &project, const HostFacts &leader)
{
    const QDateTime next = nextBackup(project, leader);
    return next.isValid() ? QJsonValue(next.toString(Qt::ISODate)) : QJsonValue();
}

} // namespace howdah
