#pragma once

#include <QString>

namespace howdah {

/// etcd has one file per host, whoever wrote it. Howdah's begins with these words (templates/etcd.default). Hosts of every release have
/// them, so they never change.
[[nodiscard]] inline QByteArray etcdMark(const QString &cluster)
{
    return "etcd of cluster " + cluster.toUtf8() + '.';
}

} // namespace howdah
