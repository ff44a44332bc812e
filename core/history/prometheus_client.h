#pragma once

#include "core/project/project.h"
#include "core/remote/transport.h"

#include <QJsonArray>

namespace howdah {

/// Queries the Prometheus of the first monitor host that answers, over SSH. It keeps the connection. For one thread at a time.
class PrometheusClient {
public:
    PrometheusClient(Project project, TransportFactory connect, QString knownHostsFile);

    /// `endpoint`: "query" or "query_range". Returns the series.
    [[nodiscard]] Result<QJsonArray> ask(const char *endpoint, const QMap<QString, QString> &parameters,
                                         const std::stop_token &stop);

private:
    [[nodiscard]] Result<QJsonArray> askHost(const Host &host, const QByteArray &request, const std::stop_token &stop);

    Project project_;
    TransportFactory connect_;
    QString knownHostsFile_;
    QString connected_;
    std::unique_ptr<Transport> transport_;
};

} // namespace howdah
