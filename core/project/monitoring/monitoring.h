#pragma once

#include "core/project/required_secrets.h"

#include <set>
#include <vector>

namespace howdah {

namespace secret_name {
inline constexpr auto smtpPassword = "monitoring/smtp-password";
inline constexpr auto webhookUrl = "monitoring/webhook-url";
inline constexpr auto slackUrl = "monitoring/slack-url";
inline constexpr auto pagerDutyKey = "monitoring/pagerduty-key";
inline constexpr auto heartbeatUrl = "monitoring/heartbeat-url";
} // namespace secret_name

/// The hosts export metrics, to the site's scrapers or to the Prometheus that Howdah deploys.
[[nodiscard]] bool exportsMetrics(const Project &project);

/// The hosts that run Prometheus and Alertmanager; none without `monitoring.prometheus`. By default these are the load
/// balancers, or without any, two other hosts, preferably ones that do not run PostgreSQL.
[[nodiscard]] std::vector<const Host *> monitorHosts(const Project &project);
[[nodiscard]] bool isMonitorHost(const Project &project, const Host &host);

/// Somebody is notified of alerts. The heartbeat does not count.
[[nodiscard]] bool hasReceiver(const MonitoringSettings &monitoring);

/// The credentials of the receivers and the heartbeat.
[[nodiscard]] std::vector<RequiredSecret> monitoringSecrets(const Project &project);

/// The ports that monitoring adds to a host and opens to the scrapers. Patroni's metrics use its REST API.
[[nodiscard]] std::set<int> scrapedPorts(const Project &project, const Host &host);

} // namespace howdah
