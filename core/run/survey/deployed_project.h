#pragma once

#include "core/record/cluster_record.h"
#include "core/remote/transport.h"

#include <QJsonObject>

namespace howdah {

/// Reads the deployment record from one member. Errors: those of the connection; Parse.
[[nodiscard]] Result<ClusterRecord> readRecordFrom(const HostAddress &member, const QString &cluster,
                                                   const TransportFactory &connect, const std::stop_token &stop);
[[nodiscard]] Result<ClusterRecord> readRecordFrom(Transport &member, const QString &cluster,
                                                   const std::stop_token &stop);

/// The keys of the settings that differ from the last deployment, except for parameters that already have the project's value in
/// Patroni's configuration. The contents of local files are not compared. Pure.
[[nodiscard]] QStringList undeployedSettings(const Project &project, const ClusterRecord &record,
                                             const QJsonObject &patroniConfig);

} // namespace howdah
