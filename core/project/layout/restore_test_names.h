#pragma once

#include "core/project/project.h"

namespace howdah {

/// The files and systemd units of a cluster's restore tests. An instance is `scheduled` or `manual`.
/// No unit is named howdah-*: the host lock treats those as unfinished changes, and a test must not delay a failover or a restore.
struct RestoreTestNames {
    explicit RestoreTestNames(const Project &project) : cluster(project.cluster) {}

    static constexpr auto scheduled = "scheduled";
    static constexpr auto manual = "manual";

    QString cluster;

    [[nodiscard]] QString timer() const { return QStringLiteral("restore_test_%1.timer").arg(cluster); }
    /// Without an instance, these two name the template unit.
    [[nodiscard]] QString service(const char *instance = "") const
    {
        return QStringLiteral("restore_test_%1@%2.service").arg(cluster, QLatin1String(instance));
    }
    [[nodiscard]] QString cleanupService(const char *instance = "") const
    {
        return QStringLiteral("restore_test_cleanup_%1@%2.service").arg(cluster, QLatin1String(instance));
    }
    [[nodiscard]] QString program(const char *instance) const
    {
        return QStringLiteral("/usr/local/lib/howdah/restore-test-%1-%2").arg(cluster, QLatin1String(instance));
    }
    [[nodiscard]] QString stateDirectory() const
    {
        return QStringLiteral("/var/lib/howdah-restore-test/%1").arg(cluster);
    }
    [[nodiscard]] QString record(int repository) const
    {
        return QStringLiteral("%1/repo%2.json").arg(stateDirectory()).arg(repository);
    }
    /// Contains the time at which the current schedule was deployed, in seconds since the epoch.
    [[nodiscard]] QString scheduledSince() const { return stateDirectory() + QStringLiteral(".scheduled"); }
};

/// Whether the project wants the timer on this host.
[[nodiscard]] inline bool schedulesRestoreTests(const Project &project, const Host &host)
{
    const RestoreTestSettings &test = project.backup.test;
    return project.backup.type != RepositoryType::None && !project.isForeign() && !test.schedule.isEmpty()
           && host.has(Role::Postgres) && (test.host.isEmpty() || test.host == host.name);
}

} // namespace howdah
