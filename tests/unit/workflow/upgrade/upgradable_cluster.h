#pragma once

#include "core/workflow/runner.h"
#include "core/workflow/upgrade/upgrade_workflow.h"
#include "tests/unit/workflow/restore/restorable_cluster.h"

namespace howdah::test {

/// A healthy RestorableCluster on Debian 13 with PGDG's PostgreSQL 17, on XFS with reflinks.
struct UpgradableCluster : RestorableCluster {
    static constexpr auto data = "/data1/data_demo";
    static constexpr auto stamp = "20261122-120000";

    UpgradableCluster()
    {
        project.packages.source = PackageSource::Pgdg;
        project.postgres.version = 17;
        project.postgres.dataParent = "/data1";
        for (HostFacts &host : facts) {
            host.os = {"debian", {}, "13", "trixie", "Debian 13", "amd64"};
            host.packageManager = "apt";
            host.cores = 4;
            host.etcdHealth = QJsonObject{{"health", "true"}};
            host.patroni.value().insert("patroni", QJsonObject{{"version", "4.0.7"}});
            host.dataParts = {{"", data, 10 * gib, true}, {"pg_wal", "/data2/wal_demo", gib, false}};
        }
    }

    [[nodiscard]] Snapshot snapshot() const { return {project, {}, facts, {}, now}; }
    [[nodiscard]] static UpgradeOrder checkedOrder()
    {
        return {18, UpgradeReport{.from = 17, .to = 18, .downtimeSeconds = 20}};
    }
    [[nodiscard]] Prepared prepared(const UpgradeOrder &wanted = checkedOrder()) const
    {
        return planWorkflow(UpgradeWorkflow(wanted, now), snapshot());
    }

    void withoutReflinks()
    {
        for (HostFacts &host : facts)
            host.dataParts.front().hasReflinks = false;
    }
    void store(const QString &host, const QString &path, const QByteArray &text)
    {
        facts[host].files.insert(path, {.kind = FileKind::File, .content = Secret(text)});
    }
    void interrupt(const UpgradeState &state)
    {
        store(state.leader, upgradeStateFile("demo"), formatUpgradeState(state).toUtf8());
    }
    /// The cluster runs PostgreSQL 18, and these members have kept their data, an hour ago. The first was the leader.
    void keepOldData(const QStringList &members)
    {
        const QString copy = QString(data) + ".before-upgrade-20261122-105950";
        for (HostFacts &host : facts)
            host.control[data].majorVersion = 18;
        for (const QString &member : members) {
            facts[member].oldCopies << copy;
            facts[member].control.insert(copy, {"4711",
                                                member == members.first() ? "shut down" : "shut down in recovery",
                                                17,
                                                "1",
                                                {},
                                                "Sun Nov 22 11:00:00 2026"});
        }
    }
};

} // namespace howdah::test
