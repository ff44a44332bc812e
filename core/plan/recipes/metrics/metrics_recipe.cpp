#include "core/plan/recipes/metrics/metrics_recipe.h"

#include "core/facts/host/haproxy_instance.h"
#include "core/facts/postgres/running_versions.h"
#include "core/monitoring/collector.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/metrics/monitoring_packages.h"
#include "core/plan/recipes/metrics/monitoring_ports.h"
#include "core/plan/recipes/metrics/monitoring_removal.h"
#include "core/plan/recipes/metrics/port_guard.h"
#include "core/plan/recipes/os/other_updaters.h"
#include "core/plan/recipes/unread_settings.h"
#include "core/project/availability/pooler.h"
#include "core/project/backup_host.h"
#include "core/project/monitoring/monitoring.h"
#include "core/project/monitoring/monitoring_names.h"
#include "core/project/tls_names.h"
#include "core/render/text_template.h"
#include "core/resource/act.h"
#include "core/resource/files.h"
#include "core/resource/originals.h"
#include "core/resource/service.h"
#include "core/tools/host_script.h"

namespace howdah {

namespace {

ManagedFile nodeExporterUnitFile(const PlanContext &context, const Host &host)
{
    const Project &project = context.project;
    const MonitoringNames names(project.cluster);
    const MonitoringPrograms &programs = context.platformOf(host).monitoring;
    TemplateValues values;
    values.text = {{QStringLiteral("cluster"), project.cluster},
                   {QStringLiteral("user"), programs.user},
                   {QStringLiteral("program"), programs.nodeExporter},
                   {QStringLiteral("port"), QString::number(project.monitoring.ports.node)},
                   {QStringLiteral("textfiles"), names.textfileDirectory()},
                   {QStringLiteral("nft"), QLatin1String(PortGuardNames::nft)},
                   {QStringLiteral("rules"), PortGuardNames(project.cluster).rules()}};
    return {ClusterPaths::unitFile(names.nodeExporterUnit()),
            Secret(renderTemplate(QStringLiteral("metrics/node_exporter_CLUSTER.service"), values))};
}

void addNodeExporter(const PlanContext &context, const Host &host, StepBuilder &step)
{
    const HostFacts &facts = context.factsOf(host);
    const QString unit = MonitoringNames(context.project.cluster).nodeExporterUnit();
    const Files file{{nodeExporterUnitFile(context, host)}};
    if (const QString &path = file.files.front().path; originals::isExpected(path, facts.file(path)))
        step.refuse(
            refusal("path-conflict", PlanText::tr("%1 on %2 was not written by Howdah").arg(path, host.name),
                    PlanText::tr("rename that unit; Howdah needs the name for the cluster's own node_exporter")));
    UnreadSettings unread(facts, unit);
    unread.expect(step, std::holds_alternative<Change>(file.check(facts)));
    const bool changes = step.add(file);
    if (step.add(Service{unit, unread.any() ? OnChange::Restart : OnChange::Nothing, changes})) {
        const QString port = QString::number(context.project.monitoring.ports.node);
        step.follow(PlanText::tr("Wait until node_exporter is listening"),
                    Command::script(hostScript("await_node_exporter.sh"), {port})
                        .shownAs(PlanText::tr("wait for port %1").arg(port)));
    }
    unread.settle(step);
}

CollectorInputs collectorInputsOf(const PlanContext &context, const Host &host)
{
    const QString &cluster = context.project.cluster;
    CollectorInputs inputs{context.platformOf(host).binDir, {}};
    for (const ClusterService *service : servicesOn(context.project, host))
        inputs.units << service->units(context.project);
    inputs.packages = packagesOfCluster(context.project, host, context.platformOf(host));
    if (inputs.units.removeOne(packagedHaproxy().unit)) {
        const HaproxyInstance instance = haproxyInstance(cluster, context.factsOf(host));
        inputs.units << instance.unit;
        inputs.haproxyConfig = instance.config;
    }
    if (!context.project.security.tls)
        return inputs;
    for (const auto &[role, service] : {std::pair{Role::Postgres, "postgres"}, std::pair{Role::Etcd, "etcd"}}) {
        if (host.has(role))
            inputs.certificates << tlsCertificateFile(cluster, QLatin1String(service));
    }
    if (runsPooler(context.project, host))
        inputs.certificates << tlsCertificateFile(cluster, poolerTlsService);
    if (isBackupHost(context.project, host))
        inputs.certificates << tlsCertificateFile(cluster, backupTlsService);
    if (usesCompanyCa(context.project) && host.has(Role::Postgres))
        inputs.certificates << tlsCertificateFile(cluster, companyServerService);
    if (usesCompanyCa(context.project) && runsPooler(context.project, host))
        inputs.certificates << tlsCertificateFile(cluster, companyPoolerService);
    if (!inputs.certificates.isEmpty())
        inputs.certificates << tlsAuthorityFile(cluster);
    return inputs;
}

void addCollectors(const PlanContext &context, const Host &host, StepBuilder &step)
{
    const Project &project = context.project;
    const CollectorInputs inputs = collectorInputsOf(context, host);
    Files files;
    QStringList paths;
    for (const CollectorFile &file : collectorFiles(project, host, inputs)) {
        files.files.push_back({.path = file.path, .content = Secret(file.content), .mode = file.mode});
        paths << file.path;
    }
    HostFacts facts = context.factsOf(host);
    const QStringList timers = collectorTimers(project, host);
    if (removeUnusedCollectors(project.cluster, facts, paths, step)) {
        step.add(Act::always(
            PlanText::tr("Recreate the directory of the collectors"),
            {Command::program({QStringLiteral("install"), QStringLiteral("-d"), QStringLiteral("-m"),
                               QStringLiteral("0755"), MonitoringNames(project.cluster).textfileDirectory()})}));
        for (const QString &timer : timers)
            facts.units.remove(timer);
    }
    const bool changes = step.add(files);
    // A restart of a timer only runs the collector early, so it is not reported as an interruption.
    Check check = Service{.unit = timers.front(),
                          .onChange = changes ? OnChange::Restart : OnChange::Nothing,
                          .unitFileChanged = changes,
                          .alike = timers.mid(1)}
                      .check(facts);
    if (auto *change = std::get_if<Change>(&check)) {
        change->restarts.clear();
        step.addChange(std::move(*change));
    } else if (const auto *blocked = std::get_if<Blocked>(&check)) {
        step.refuse(blocked->error);
    }
}

/// After these steps, the host's other services listen on their new metrics ports, or on none.
QStringList stepsOfOtherExporters(const Host &host)
{
    return {stepId(host, "etcd-health"), stepId(host, "etcd-stop"), stepId(host, "haproxy")};
}

/// Older versions lack the metric patroni_primary, so the rules would report that there is no leader.
void refuseOldPatroni(const HostFacts &facts, PlanBuilder &plan)
{
    const QVersionNumber version = runningPatroni(facts);
    if (!version.isNull() && version.majorVersion() < 3)
        plan.refuse(refusal(
            "version-too-old",
            PlanText::tr("monitoring requires Patroni 3.0 or later, but %1 has %2").arg(facts.host, version.toString()),
            PlanText::tr("update Patroni first, or remove the monitoring section")));
}

void planExporters(const PlanContext &context, const Host &host, PlanBuilder &plan)
{
    if (host.has(Role::Postgres))
        refuseOldPatroni(context.factsOf(host), plan);
    refuseUsedMonitoringPorts(context, host, plan);
    planPortGuard(context, host, plan);
    StepBuilder step(stepId(host, "metrics"), context.factsOf(host), PlanText::tr("Export metrics"));
    step.needs({stepId(host, "metrics-guard"), stepId(host, "firewall"), stepId(host, "patroni")});
    step.needs(stepsOfOtherExporters(host));
    addNodeExporter(context, host, step);
    addCollectors(context, host, step);
    releaseFormerPorts(context, host, step);
    step.diagnoseWith(Command::program({QStringLiteral("journalctl"), QStringLiteral("-u"),
                                        MonitoringNames(context.project.cluster).nodeExporterUnit(),
                                        QStringLiteral("-n"), QStringLiteral("40"), QStringLiteral("--no-pager"),
                                        QStringLiteral("-o"), QStringLiteral("cat")}));
    plan.add(std::move(step));
}

void planExporterRemoval(const PlanContext &context, const Host &host, PlanBuilder &plan)
{
    const HostFacts &facts = context.factsOf(host);
    const MonitoringRemoval removal(context.project.cluster, facts, MonitoringRemoval::Scope::Metrics);
    if (!removal.isDue())
        return;
    StepBuilder step(stepId(host, "metrics"), facts, PlanText::tr("Stop exporting metrics"));
    step.needs(stepsOfOtherExporters(host));
    removal.stopServices(step);
    removal.removeFiles(step);
    plan.add(std::move(step));
}

} // namespace

void askForMetrics(const Project &project, const Host &host, FactRequest &request)
{
    const QString exporter = MonitoringNames(project.cluster).nodeExporterUnit();
    const PortGuardNames guard(project.cluster);
    request.files << ClusterPaths::unitFile(exporter) << UnreadSettings::markOf(exporter) << guard.files()
                  << allCollectorPaths(project.cluster);
    if (!exportsMetrics(project))
        return;
    request.units << guard.service() << guard.timer()
                  << allCollectorUnits(project.cluster).filter(QStringLiteral(".timer"));
    askForMonitoringPackages(project, host, request);
}

void planMetrics(const PlanContext &context, PlanBuilder &plan)
{
    for (const Host &host : context.project.hosts) {
        if (exportsMetrics(context.project))
            planExporters(context, host, plan);
        else
            planExporterRemoval(context, host, plan);
    }
}

} // namespace howdah
