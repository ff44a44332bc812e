#include "core/project/availability/virtual_ip.h"

#include "core/project/cluster_paths.h"

#include <QCryptographicHash>

namespace howdah {

bool hasVirtualIp(const Project &project)
{
    return !project.haproxy.virtualIp.isEmpty();
}

QString keepalivedUnit(const Project &project)
{
    return QStringLiteral("keepalived_%1.service").arg(project.cluster);
}

QString keepalivedConfig(const Project &project)
{
    return QStringLiteral("/etc/keepalived/keepalived_%1.conf").arg(project.cluster);
}

KeepalivedFiles::KeepalivedFiles(const Project &project)
    : check(QStringLiteral("/usr/libexec/keepalived/check_") + project.cluster),
      unit(ClusterPaths::unitFile(keepalivedUnit(project))),
      config(keepalivedConfig(project))
{}

int virtualRouterId(const Project &project)
{
    if (project.haproxy.virtualRouterId != 0)
        return project.haproxy.virtualRouterId;
    // Deployed clusters depend on this formula.
    const QByteArray hash = QCryptographicHash::hash(project.id.toUtf8(), QCryptographicHash::Sha256);
    return static_cast<quint8>(hash.at(0)) % 255 + 1;
}

} // namespace howdah
