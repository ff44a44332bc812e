#include "core/project/layout/disk_layout.h"

namespace howdah {

QString walDirectory(const Project &project)
{
    const QString &parent = project.postgres.walParent;
    return parent.isEmpty() ? QString() : QStringLiteral("%1/wal_%2").arg(parent, project.cluster);
}

std::vector<TablespaceLocation> declaredTablespaces(const Project &project)
{
    std::vector<TablespaceLocation> locations;
    const auto add = [&](const QString &name, const QString &parent) {
        const QString &named = project.postgres.tablespaceCluster;
        locations.push_back(
            {name, parent,
             QStringLiteral("%1/tablespace_%2_%3").arg(parent, named.isEmpty() ? project.cluster : named, name)});
    };
    for (const Tablespace &tablespace : project.postgres.tablespaces)
        add(tablespace.name, tablespace.parent);
    if (!project.postgres.tempParent.isEmpty())
        add(QLatin1String(tempTablespace), project.postgres.tempParent);
    return locations;
}

QStringList externalDirectories(const Project &project)
{
    QStringList directories;
    if (!project.postgres.walParent.isEmpty())
        directories << walDirectory(project);
    for (const TablespaceLocation &tablespace : declaredTablespaces(project))
        directories << tablespace.directory;
    return directories;
}

QString etcdDataParent(const Project &project)
{
    return project.etcd.dataParent.isEmpty() ? QStringLiteral("/var/lib/etcd") : project.etcd.dataParent;
}

} // namespace howdah
