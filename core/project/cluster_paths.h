#pragma once

#include "core/project/project.h"

namespace howdah {

/// Where everything of a cluster lies on its hosts. One place for names that several recipes and people share.
struct ClusterPaths {
    explicit ClusterPaths(QString name) : cluster(std::move(name)) {}

    QString cluster;
    [[nodiscard]] QString patroniConfig() const { return QStringLiteral("/etc/patroni_%1.yml").arg(cluster); }
    [[nodiscard]] QString patroniUnit() const { return QStringLiteral("patroni_%1.service").arg(cluster); }
    [[nodiscard]] QString dataDirectory(const QString &parent) const
    {
        return QStringLiteral("%1/data_%2").arg(parent, cluster);
    }
    [[nodiscard]] QString backupLogs(const QString &parent) const
    {
        return QStringLiteral("%1/backups_%2").arg(parent, cluster);
    }
    [[nodiscard]] QString backupLogRotation() const
    {
        return QStringLiteral("/etc/logrotate.d/pgbackrest_%1").arg(cluster);
    }
    [[nodiscard]] QString pgpass(const QString &home) const
    {
        return QStringLiteral("%1/.pgpass.%2").arg(home, cluster);
    }
    [[nodiscard]] static QString unitFile(const QString &unit)
    {
        return QStringLiteral("/etc/systemd/system/%1").arg(unit);
    }
    [[nodiscard]] QString backupService() const { return QStringLiteral("pgbackrest_%1@.service").arg(cluster); }
    [[nodiscard]] QString backupTimer(const QString &type) const
    {
        return QStringLiteral("pgbackrest_%1_%2.timer").arg(cluster, type);
    }
    [[nodiscard]] QString etcdData(const QString &parent) const
    {
        return QStringLiteral("%1/%2.etcd").arg(parent, cluster);
    }
    /// The whole of a unit of its own, else what is added to the package's.
    [[nodiscard]] static QString etcdUnitFile(const Project &project)
    {
        return unitFile(project.etcdUnit()) + QLatin1String(project.etcd.ownService ? "" : ".d/howdah.conf");
    }
    static constexpr auto etcdLog = "/member/wal"; ///< below etcd's data; only a member has one
    static constexpr auto pgbackrestConfig = "/etc/pgbackrest.conf";
    static constexpr auto pgbackrestCa = "/etc/pgbackrest-ca.pem";
    static constexpr auto pgbackrestHere = "/usr/local/lib/howdah/pgbackrest-here";
    static constexpr auto spareWal = "/usr/local/lib/howdah/spare-wal";
    static constexpr auto leadsHere = "/usr/local/lib/howdah/leads-here";
    static constexpr auto maintenanceSession = "/usr/local/lib/howdah/maintenance-session";
    static constexpr auto copyLeader = "/usr/local/lib/howdah/copy-leader";
    static constexpr auto watchdog = "/dev/watchdog";
    static constexpr auto pc = "/usr/local/bin/pc";
};

} // namespace howdah
