#include "core/project/monitoring/monitoring.h"

#include "core/project/services.h"

#include <QCoreApplication>

#include <algorithm>

namespace howdah {

namespace {

struct MonitoringSecretText {
    Q_DECLARE_TR_FUNCTIONS(howdah::MonitoringSecretText)
};

std::vector<const Host *> defaultMonitorHosts(const Project &project)
{
    std::vector<const Host *> hosts = project.withRole(Role::Haproxy);
    if (!hosts.empty())
        return hosts;
    for (const bool runsPostgres : {false, true}) {
        for (const Host &host : project.hosts) {
            if (host.has(Role::Postgres) == runsPostgres && hosts.size() < 2)
                hosts.push_back(&host);
        }
    }
    return hosts;
}

} // namespace

bool exportsMetrics(const Project &project)
{
    return project.monitoring.prometheus || !project.monitoring.scrapers.isEmpty();
}

std::vector<const Host *> monitorHosts(const Project &project)
{
    if (!project.monitoring.prometheus)
        return {};
    if (project.monitoring.hosts.isEmpty())
        return defaultMonitorHosts(project);
    std::vector<const Host *> hosts;
    for (const Host &host : project.hosts) {
        if (project.monitoring.hosts.contains(host.name))
            hosts.push_back(&host);
    }
    return hosts;
}

bool isMonitorHost(const Project &project, const Host &host)
{
    return std::ranges::any_of(monitorHosts(project), [&](const Host *monitor) { return monitor->name == host.name; });
}

bool hasReceiver(const MonitoringSettings &monitoring)
{
    return !monitoring.email.to.isEmpty() || monitoring.webhook || monitoring.slack || monitoring.pagerDuty;
}

std::vector<RequiredSecret> monitoringSecrets(const Project &project)
{
    const MonitoringSettings &monitoring = project.monitoring;
    std::vector<RequiredSecret> secrets;
    const auto add = [&](bool isUsed, const char *name, const QString &label) {
        if (monitoring.prometheus && isUsed)
            secrets.push_back({QLatin1String(name), label, false});
    };
    add(!monitoring.email.to.isEmpty() && !monitoring.email.user.isEmpty(), secret_name::smtpPassword,
        MonitoringSecretText::tr("password of SMTP user %1").arg(monitoring.email.user));
    add(monitoring.webhook, secret_name::webhookUrl, MonitoringSecretText::tr("URL of the alert webhook"));
    add(monitoring.slack, secret_name::slackUrl, MonitoringSecretText::tr("URL of the Slack webhook"));
    add(monitoring.pagerDuty, secret_name::pagerDutyKey, MonitoringSecretText::tr("PagerDuty integration key"));
    add(monitoring.heartbeat, secret_name::heartbeatUrl, MonitoringSecretText::tr("heartbeat URL"));
    return secrets;
}

std::set<int> scrapedPorts(const Project &project, const Host &host)
{
    std::set<int> ports;
    for (const ServicePort *port : portsOn(project, host)) {
        if (port->isForMonitoring() && port->from.contains(PortSource::Scrapers))
            ports.insert(port->number.read(project));
    }
    return ports;
}

} // namespace howdah
