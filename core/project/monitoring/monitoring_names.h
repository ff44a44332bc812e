#pragma once

#include <QString>

#include <utility>

namespace howdah {

/// The units and directories of a cluster's monitoring on its hosts. Each cluster has its own, so they never replace those of
/// a package or of another cluster.
struct MonitoringNames {
    explicit MonitoringNames(QString name) : cluster(std::move(name)) {}

    QString cluster;
    [[nodiscard]] QString nodeExporterUnit() const { return QStringLiteral("node_exporter_%1.service").arg(cluster); }
    [[nodiscard]] QString prometheusUnit() const { return QStringLiteral("prometheus_%1.service").arg(cluster); }
    [[nodiscard]] QString alertmanagerUnit() const { return QStringLiteral("alertmanager_%1.service").arg(cluster); }
    /// Root writes the `*.prom` files here, and node_exporter reads them.
    [[nodiscard]] QString textfileDirectory() const { return QStringLiteral("/run/howdah_metrics_%1").arg(cluster); }
    /// The configuration of Prometheus and Alertmanager.
    [[nodiscard]] QString configDirectory() const { return QStringLiteral("/etc/monitoring_%1").arg(cluster); }
    [[nodiscard]] QString prometheusConfig() const { return configDirectory() + QStringLiteral("/prometheus.yml"); }
    [[nodiscard]] QString alertRules() const { return configDirectory() + QStringLiteral("/rules.yml"); }
    [[nodiscard]] QString clusterCa() const { return configDirectory() + QStringLiteral("/cluster-ca.pem"); }
    [[nodiscard]] QString alertmanagerConfig() const { return configDirectory() + QStringLiteral("/alertmanager.yml"); }
    [[nodiscard]] QString receiverCa() const { return configDirectory() + QStringLiteral("/receiver-ca.pem"); }
    [[nodiscard]] QString prometheusData() const { return QStringLiteral("/var/lib/prometheus_%1").arg(cluster); }
    [[nodiscard]] QString alertmanagerData() const { return QStringLiteral("/var/lib/alertmanager_%1").arg(cluster); }
};

} // namespace howdah
