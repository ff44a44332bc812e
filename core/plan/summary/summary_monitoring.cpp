#include "core/plan/summary/summary_parts.h"
#include "core/project/monitoring/monitoring.h"
#include "core/project/monitoring/monitoring_names.h"
#include "core/resource/originals.h"

#include <algorithm>

namespace howdah {

namespace {

QStringList receiverNames(const MonitoringSettings &monitoring)
{
    QStringList names = monitoring.email.to;
    if (monitoring.webhook)
        names << SummaryText::tr("the webhook");
    if (monitoring.slack)
        names << QStringLiteral("Slack");
    if (monitoring.pagerDuty)
        names << QStringLiteral("PagerDuty");
    return names;
}

bool hostHasUnit(const PlanContext &context, const Host &host, const QString &unit)
{
    return originals::hasHeader(context.factsOf(host).file(ClusterPaths::unitFile(unit)));
}

bool anyHostHasUnit(const PlanContext &context, const QString &unit)
{
    return std::ranges::any_of(context.project.hosts,
                               [&](const Host &host) { return hostHasUnit(context, host, unit); });
}

} // namespace

QStringList monitoringLines(const Project &project)
{
    if (!exportsMetrics(project))
        return {};
    const MonitoringSettings &monitoring = project.monitoring;
    QStringList monitors;
    for (const Host *host : monitorHosts(project))
        monitors << host->name;
    QStringList lines{
        SummaryText::tr("Metrics of all hosts, readable by %1").arg(commaList(monitors + monitoring.scrapers))};
    if (!monitors.isEmpty())
        lines << SummaryText::tr("Prometheus and Alertmanager on %1").arg(commaList(monitors))
              << SummaryText::tr("Alerts go to %1").arg(commaList(receiverNames(monitoring)));
    return lines;
}

QStringList alertingReductions(const PlanContext &context)
{
    const Project &project = context.project;
    const MonitoringNames names(project.cluster);
    QStringList lines;
    if (!project.monitoring.prometheus && anyHostHasUnit(context, names.prometheusUnit()))
        lines << SummaryText::tr("Alerting is turned off and the collected metrics are deleted; Howdah's Prometheus no "
                                 "longer notifies anyone of a failure.");
    for (const Host &host : project.hosts) {
        if (project.monitoring.prometheus && !isMonitorHost(project, host)
            && hostHasUnit(context, host, names.prometheusUnit()))
            lines << SummaryText::tr(
                         "Prometheus on %1 and its metrics are removed first; a new monitor host starts last.")
                         .arg(host.name);
    }
    if (!exportsMetrics(project) && anyHostHasUnit(context, names.nodeExporterUnit()))
        lines << SummaryText::tr("The hosts no longer export metrics.");
    const std::optional<ClusterRecord> &record = context.record;
    if (!record || !exportsMetrics(project))
        return lines;
    const MonitoringSettings &before = record->project.monitoring;
    const auto without = [](QStringList all, const QStringList &kept) {
        all.removeIf([&](const QString &name) { return kept.contains(name); });
        return all;
    };
    if (const QStringList lost = without(before.scrapers, project.monitoring.scrapers); !lost.isEmpty())
        lines << SummaryText::tr("These scrapers are no longer listed: %1.").arg(commaList(lost));
    if (!before.prometheus || !project.monitoring.prometheus)
        return lines;
    if (const QStringList lost = without(receiverNames(before), receiverNames(project.monitoring)); !lost.isEmpty())
        lines << SummaryText::tr("Alerts no longer go to %1.").arg(commaList(lost));
    if (before.heartbeat && !project.monitoring.heartbeat)
        lines << SummaryText::tr("The heartbeat stops; a failure of monitoring itself may go unnoticed.");
    return lines;
}

} // namespace howdah
