#include "core/plan/recipes/metrics/monitoring_removal.h"

#include "core/monitoring/collector.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/alerting/alerting_recipe.h"
#include "core/plan/recipes/etcd/etcd_voters.h"
#include "core/plan/recipes/metrics/port_guard.h"
#include "core/plan/recipes/unread_settings.h"
#include "core/project/monitoring/monitoring_names.h"
#include "core/resource/act.h"
#include "core/resource/files.h"
#include "core/resource/originals.h"
#include "core/tools/host_script.h"

#include <QRegularExpression>

#include <algorithm>

namespace howdah {

namespace {

Command stopMonitoringUnits(const QStringList &units)
{
    return Command::script(hostScript("stop_services.sh"), units)
        .within(std::chrono::minutes(5))
        .shownAs(QStringLiteral("systemctl disable --now ") + units.join(QLatin1Char(' ')));
}

Command removeMonitoringPaths(const QString &table, const QStringList &paths)
{
    const QString ofTable = table.isEmpty() ? QString() : QStringLiteral("nft delete table inet %1\n").arg(table);
    return Command::script(hostScript("remove_monitoring.sh"), QStringList{table} + paths)
        .within(std::chrono::minutes(5))
        .shownAs(ofTable + PlanText::tr("remove: %1").arg(paths.join(QLatin1Char(' '))));
}

bool hasFileOfHowdah(const HostFacts &facts, const QStringList &paths)
{
    return std::ranges::any_of(paths, [&](const QString &path) { return originals::hasHeader(facts.file(path)); });
}

} // namespace

// In each part, the files with Howdah's header come last, so that the next plan finds an interrupted removal.
MonitoringRemoval::MonitoringRemoval(const QString &cluster, const HostFacts &facts, Scope scope)
{
    const AlertingFootprint alerting = alertingFootprint(cluster);
    if (scope != Scope::Metrics && hasFileOfHowdah(facts, alerting.files)) {
        units_ << alerting.units;
        paths_ << alerting.directories << alerting.files;
    }
    const MonitoringNames names(cluster);
    const PortGuardNames guard(cluster);
    const QString exporter = names.nodeExporterUnit();
    const QStringList files = allCollectorPaths(cluster)
                              + QStringList{UnreadSettings::markOf(exporter), ClusterPaths::unitFile(exporter)}
                              + guard.files();
    if (scope != Scope::Alerting && hasFileOfHowdah(facts, files)) {
        units_ << allCollectorUnits(cluster) << exporter;
        guardUnits_ << guard.timer() << guard.service();
        paths_ << names.textfileDirectory() << files;
        table_ = guard.table();
    }
}

void MonitoringRemoval::stopServices(StepBuilder &step) const
{
    if (isDue())
        step.add(Act::always(PlanText::tr("Stop and disable the monitoring services"), {stopMonitoringUnits(units_)}));
}

void MonitoringRemoval::removeFiles(StepBuilder &step) const
{
    if (!isDue())
        return;
    std::vector<Command> commands;
    if (!guardUnits_.isEmpty())
        commands.push_back(stopMonitoringUnits(guardUnits_));
    commands.push_back(removeMonitoringPaths(table_, paths_));
    step.add(Act::always(PlanText::tr("Remove the monitoring files and the collected metrics"), commands));
}

void closeEtcdMetricsPort(const PlanContext &context, const Host &host, StepBuilder &step)
{
    static const QRegularExpression setting(QStringLiteral(R"((#.*\n)?ETCD_LISTEN_METRICS_URLS=.*\n)"));
    const Platform &platform = context.platformOf(host);
    const std::optional<Secret> &found = context.factsOf(host).file(platform.etcdEnvironmentFile).content;
    if (!found || !isOurEtcd(context, host))
        return;
    const QString text = QString::fromUtf8(found->reveal()).remove(setting);
    step.add(Files{{{platform.etcdEnvironmentFile, Secret(text.toUtf8())}}});
    step.add(
        Act::always(PlanText::tr("Restart etcd without its metrics port"),
                    {Command::program({QStringLiteral("systemctl"), QStringLiteral("try-restart"), platform.etcdUnit})
                         .within(std::chrono::minutes(3))},
                    {QStringLiteral("etcd")}));
}

// Their metrics go too, or they would be reported as stale. The remaining collectors write theirs again.
bool removeUnusedCollectors(const QString &cluster, const HostFacts &facts, const QStringList &wanted,
                            StepBuilder &step)
{
    QStringList paths = allCollectorPaths(cluster);
    paths.removeIf(
        [&](const QString &path) { return wanted.contains(path) || facts.file(path).kind == FileKind::Absent; });
    if (!paths.isEmpty())
        step.add(Act::always(
            PlanText::tr("Remove the collectors that this host no longer needs"),
            {stopMonitoringUnits(allCollectorUnits(cluster)),
             removeMonitoringPaths({}, QStringList{MonitoringNames(cluster).textfileDirectory()} + paths)}));
    return !paths.isEmpty();
}

} // namespace howdah
