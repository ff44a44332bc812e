#pragma once

#include <QString>

namespace howdah {

// HAProxy and etcd have one file a host, whoever wrote it. Howdah's begin with these words (templates/haproxy.cfg, templates/etcd.default).
// Hosts of every release have them, so they never change.

[[nodiscard]] inline QByteArray haproxyMark(const QString &cluster)
{
    return "HAProxy of cluster " + cluster.toUtf8() + '.';
}

[[nodiscard]] inline QByteArray etcdMark(const QString &cluster)
{
    return "etcd of cluster " + cluster.toUtf8() + '.';
}

} // namespace howdah
