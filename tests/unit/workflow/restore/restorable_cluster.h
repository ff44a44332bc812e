#pragma once

#include "core/workflow/restore/point_in_time/restore_picture.h"

#include <QJsonArray>

namespace howdah::test {

/// Three members, pg1 leads, pg3 has most room; a full backup of 10 GiB that ended ten hours ago.
struct RestorableCluster {
    static inline const QDateTime now = QDateTime::fromString(QStringLiteral("2026-11-22T12:00:00Z"), Qt::ISODate);
    static constexpr qint64 gib = qint64{1} << 30;

    RestorableCluster()
    {
        project.cluster = "demo";
        project.backup.type = RepositoryType::Posix;
        order.target = timeTarget(now.addSecs(-3600));
        QJsonArray members;
        for (const char *name : {"pg1", "pg2", "pg3"}) {
            Host host;
            host.name = name;
            host.address = name;
            host.roles = {Role::Postgres, Role::Etcd};
            project.hosts.push_back(host);
            const bool leads = host.name == "pg1";
            members.append(QJsonObject{{"name", name},
                                       {"role", leads ? "leader" : "replica"},
                                       {"state", leads ? "running" : "streaming"},
                                       {"timeline", 2}});
        }
        const QJsonObject backup{{"label", "20261122-020000F"},
                                 {"type", "full"},
                                 {"lsn", QJsonObject{{"stop", "0/3000100"}}},
                                 {"timestamp", QJsonObject{{"stop", now.toSecsSinceEpoch() - 10 * 3600}}},
                                 {"info", QJsonObject{{"size", 10 * gib}}}};
        for (const Host &host : project.hosts) {
            HostFacts &found = facts[host.name];
            found.host = host.name;
            found.patroniCluster = QJsonObject{{"members", members}};
            found.patroni = QJsonObject{{"state", "running"}, {"role", host.name == "pg1" ? "primary" : "replica"}};
            found.control.insert("/data1/data_demo", ControlData{"7711", "in production", 17, "2", {}, {}});
            found.mounts = {{"/dev/vdb", "/data1", "xfs", "rw", 100 * gib, (host.name == "pg3" ? 70 : 60) * gib}};
            found.backupInfo = QJsonArray{QJsonObject{{"name", "demo"}, {"backup", QJsonArray{backup}}}};
        }
    }

    [[nodiscard]] RecoveryPicture picture() const { return restorePicture(project, facts, order, now); }

    Project project;
    ClusterFacts facts;
    RestoreOrder order;
};

} // namespace howdah::test
