#pragma once

#include <QString>

namespace howdah {

/// A host has one etcd configuration file. This marks it as Howdah's (templates/etcd.default). Hosts of earlier releases have the same
/// text, so it must not change.
[[nodiscard]] inline QByteArray etcdMark(const QString &cluster)
{
    return "etcd of cluster " + cluster.toUtf8() + '.';
}

} // namespace howdah
