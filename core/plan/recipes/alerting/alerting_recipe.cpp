#include "core/plan/recipes/alerting/alerting_recipe.h"

#include "core/monitoring/alertmanager_config.h"
#include "core/monitoring/prometheus_files.h"
#include "core/plan/plan_builder.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/metrics/monitoring_removal.h"
#include "core/plan/recipes/tls_files.h"
#include "core/plan/recipes/unread_settings.h"
#include "core/project/monitoring/monitoring.h"
#include "core/project/monitoring/monitoring_names.h"
#include "core/render/text_template.h"
#include "core/resource/directory.h"
#include "core/resource/files.h"
#include "core/resource/originals.h"
#include "core/resource/service.h"
#include "core/tls/certificate.h"
#include "core/tools/host_script.h"

#include <algorithm>

namespace howdah {

namespace {

QString loopbackAddress(int port)
{
    return QStringLiteral("127.0.0.1:%1").arg(port);
}

/// Prometheus or Alertmanager.
struct MonitoringServer {
    QString program; ///< "Prometheus"
    QString unit;
    int port = 0;
    QString dataDirectory;
    QStringList command;
    std::vector<ManagedFile> reloaded; ///< in the order in which they refer to each other
    std::optional<ManagedFile> ca{};   ///< read only at the start
};

/// As Files, but also masks the secrets that the files had before.
struct MonitoringFiles {
    Files files;

    [[nodiscard]] Check check(const HostFacts &facts) const
    {
        Check result = files.check(facts);
        if (auto *change = std::get_if<Change>(&result)) {
            for (FileDiff &diff : change->diffs) {
                for (QString *text : {&diff.before, &diff.after, &diff.unified})
                    *text = maskAlertmanagerConfig(*text);
            }
        }
        return result;
    }
};

ManagedFile serverFile(const QString &path, const Secret &content, const MonitoringPrograms &programs,
                       const QString &check = {})
{
    return {path, content, QStringLiteral("root"), programs.user, 0640, check};
}

MonitoringServer alertmanagerServer(const Project &project, const PlanInputs &inputs, const QString &host,
                                    const MonitoringPrograms &programs)
{
    const MonitoringNames names(project.cluster);
    const int port = project.monitoring.ports.alertmanager;
    // An empty cluster address disables clustering, which would listen on all addresses.
    MonitoringServer server{QStringLiteral("Alertmanager"),
                            names.alertmanagerUnit(),
                            port,
                            names.alertmanagerData(),
                            {programs.alertmanager, QStringLiteral("--config.file=") + names.alertmanagerConfig(),
                             QStringLiteral("--storage.path=") + names.alertmanagerData(),
                             QStringLiteral("--web.listen-address=") + loopbackAddress(port),
                             QStringLiteral("--cluster.listen-address=")},
                            {serverFile(names.alertmanagerConfig(), alertmanagerConfig(project, host, inputs.secrets),
                                        programs, programs.amtool + QStringLiteral(" check-config"))}};
    if (!inputs.receiverCa.isEmpty())
        server.ca = serverFile(names.receiverCa(), Secret(inputs.receiverCa), programs);
    return server;
}

Secret prometheusConfig(const Project &project, const QString &host)
{
    using Map = YamlNode::Map;
    const MonitoringNames names(project.cluster);
    const auto listOf = [](YamlNode item) { return YamlNode::List{std::move(item)}; };
    const Map target{{"targets", listOf(loopbackAddress(project.monitoring.ports.alertmanager))}};
    // With its own label, one monitor cannot resolve a PagerDuty incident that the other still reports.
    const Map global{
        {"scrape_interval", "15s"}, {"evaluation_interval", "15s"}, {"external_labels", Map{{"monitor", host}}}};
    return Secret(
        QByteArray("# Written by Howdah. Changes are overwritten by the next deployment.\n"
                   + emitYaml({{"global", global},
                               {"alerting", Map{{"alertmanagers", listOf(Map{{"static_configs", listOf(target)}})}}},
                               {"rule_files", listOf(names.alertRules())},
                               {"scrape_configs", scrapeConfigs(project, names.clusterCa(), true)}})));
}

MonitoringServer prometheusServer(const PlanContext &context, const Host &host)
{
    const Project &project = context.project;
    const MonitoringSettings &settings = project.monitoring;
    const MonitoringNames names(project.cluster);
    const MonitoringPrograms &programs = context.platformOf(host).monitoring;
    std::vector<ManagedFile> files;
    if (project.security.tls)
        files.push_back(serverFile(names.clusterCa(), tlsAuthority(context).content, programs));
    files.push_back(serverFile(names.alertRules(), Secret(alertRules(project, true)), programs,
                               programs.promtool + QStringLiteral(" check rules")));
    files.push_back(serverFile(names.prometheusConfig(), prometheusConfig(project, host.name), programs,
                               programs.promtool + QStringLiteral(" check config")));
    return {QStringLiteral("Prometheus"),
            names.prometheusUnit(),
            settings.ports.prometheus,
            names.prometheusData(),
            {programs.prometheus, QStringLiteral("--config.file=") + names.prometheusConfig(),
             QStringLiteral("--storage.tsdb.path=") + names.prometheusData(),
             QStringLiteral("--storage.tsdb.retention.time=%1d").arg(settings.retainDays),
             QStringLiteral("--storage.tsdb.retention.size=%1MB").arg(settings.retainMegabytes),
             QStringLiteral("--web.listen-address=") + loopbackAddress(settings.ports.prometheus)},
            files};
}

/// The files whose change requires a restart. The unit is the last one.
std::vector<ManagedFile> startupFiles(const QString &cluster, const MonitoringServer &server,
                                      const MonitoringPrograms &programs)
{
    TemplateValues values;
    values.text = {{QStringLiteral("program"), server.program},
                   {QStringLiteral("cluster"), cluster},
                   {QStringLiteral("user"), programs.user},
                   {QStringLiteral("ca_file"), server.ca ? server.ca->path : QString()},
                   {QStringLiteral("command"), server.command.join(QStringLiteral(" \\\n    "))},
                   {QStringLiteral("state"), server.dataDirectory.section(QLatin1Char('/'), -1)}};
    std::vector<ManagedFile> files;
    if (server.ca)
        files.push_back(*server.ca);
    files.push_back({ClusterPaths::unitFile(server.unit),
                     Secret(renderTemplate(QStringLiteral("monitoring_CLUSTER.service"), values))});
    return files;
}

bool filesDiffer(const std::vector<ManagedFile> &files, const HostFacts &facts)
{
    return !std::holds_alternative<Unchanged>(Files{files}.check(facts));
}

/// Howdah would replace the unit, and later delete the data directory.
void refuseForeignServer(const HostFacts &facts, const MonitoringServer &server, StepBuilder &step)
{
    const QString unitFile = ClusterPaths::unitFile(server.unit);
    const bool hasUnit = facts.file(unitFile).kind != FileKind::Absent;
    if (originals::hasHeader(facts.file(unitFile)) || (!hasUnit && facts.file(server.dataDirectory).empty))
        return;
    step.refuse(refusal(
        "path-conflict",
        PlanText::tr("%1 on %2 was not written by Howdah").arg(hasUnit ? unitFile : server.dataDirectory, facts.host),
        PlanText::tr(
            "rename it, or choose other hosts in monitoring.hosts; Howdah needs the name for the cluster's own %1")
            .arg(server.program)));
}

void addMonitoringServer(const PlanContext &context, const Host &host, const MonitoringServer &server,
                         StepBuilder &step)
{
    const HostFacts &facts = context.factsOf(host);
    refuseForeignServer(facts, server, step);
    const std::vector<ManagedFile> startup =
        startupFiles(context.project.cluster, server, context.platformOf(host).monitoring);
    UnreadSettings reload(facts, server.unit);
    UnreadSettings restart(facts, server.unit, UnreadSettings::Of::Program);
    reload.expect(step, filesDiffer(server.reloaded, facts));
    restart.expect(step, filesDiffer(startup, facts));
    // The unit comes first: by it, a removal recognizes an interrupted installation.
    const bool unitChanges = step.add(Files{startup});
    step.add(MonitoringFiles{{server.reloaded}});
    const OnChange onChange = restart.any() ? OnChange::Restart : reload.any() ? OnChange::Reload : OnChange::Nothing;
    if (step.add(Service{.unit = server.unit, .onChange = onChange, .unitFileChanged = unitChanges}))
        step.follow(PlanText::tr("Wait until %1 is ready").arg(server.program),
                    Command::script(hostScript("await_monitoring.sh"), {server.unit, QString::number(server.port)})
                        .within(std::chrono::seconds(180))
                        .shownAs(QStringLiteral("GET http://%1/-/ready").arg(loopbackAddress(server.port))));
    reload.settle(step);
    restart.settle(step);
}

bool isUnitActive(const HostFacts &facts, const QString &unit)
{
    return facts.unit(unit).active == QLatin1String("active");
}

} // namespace

AlertingFootprint alertingFootprint(const QString &cluster)
{
    const MonitoringNames names(cluster);
    // Alertmanager stops first: without Prometheus, it would report every alert as resolved.
    AlertingFootprint footprint{{names.alertmanagerUnit(), names.prometheusUnit()},
                                {},
                                {names.configDirectory(), names.prometheusData(), names.alertmanagerData()}};
    for (const QString &unit : std::as_const(footprint.units))
        footprint.files << ClusterPaths::unitFile(unit) << UnreadSettings::markOf(unit)
                        << UnreadSettings::markOf(unit, UnreadSettings::Of::Program);
    return footprint;
}

void askForAlerting(const Project &project, const Host &host, FactRequest &request)
{
    // Also of other hosts: they may have been monitor hosts.
    const AlertingFootprint footprint = alertingFootprint(project.cluster);
    request.units << footprint.units;
    request.files << footprint.files;
    request.directories << footprint.directories;
    const MonitoringNames names(project.cluster);
    if (isMonitorHost(project, host))
        request.files << names.alertmanagerConfig() << names.receiverCa() << names.prometheusConfig()
                      << names.alertRules() << names.clusterCa();
}

std::vector<Error> receiverErrors(const Project &project, const PlanInputs &inputs)
{
    std::vector<Error> errors;
    for (const RequiredSecret &secret : monitoringSecrets(project)) {
        // `check` also runs without secrets.
        if (!inputs.secrets.contains(secret.name))
            continue;
        if (const std::optional<Error> error = receiverSecretError(secret.name, inputs.secrets.value(secret.name)))
            errors.push_back(*error);
    }
    const QByteArray &ca = inputs.receiverCa;
    if (!ca.isEmpty() && (certificatesIn(ca).isEmpty() || ca.contains("PRIVATE KEY")))
        errors.push_back({ErrorKind::Usage,
                          PlanText::tr("%1 (monitoring.ca_file) contains no certificate, or contains a private key")
                              .arg(project.monitoring.caFile),
                          PlanText::tr("Use a PEM file with only the certificate of the CA."),
                          {}});
    return errors;
}

bool hasDeployedReceivers(const Project &project, const PlanInputs &inputs, const HostFacts &facts)
{
    const Result<Platform> platform = platformFor(project, facts.os);
    if (!platform)
        return false;
    const MonitoringServer server = alertmanagerServer(project, inputs, facts.host, platform->monitoring);
    return !filesDiffer(server.reloaded, facts)
           && !filesDiffer(startupFiles(project.cluster, server, platform->monitoring), facts)
           && !UnreadSettings(facts, server.unit).any()
           && !UnreadSettings(facts, server.unit, UnreadSettings::Of::Program).any();
}

void planAlerting(const PlanContext &context, PlanBuilder &plan)
{
    const Project &project = context.project;
    for (Error error : receiverErrors(project, context.inputs)) {
        error.kind = ErrorKind::Blocked;
        plan.refuse(error);
    }
    const MonitoringNames names(project.cluster);
    const QStringList earlier = plan.stepIds();
    for (const Host *host : monitorHosts(project)) {
        const MonitoringPrograms &programs = context.platformOf(*host).monitoring;
        StepBuilder step(stepId(*host, "alerting"), context.factsOf(*host),
                         PlanText::tr("Configure and start Prometheus and Alertmanager"));
        step.needs(earlier);
        step.add(Directory{names.configDirectory(), QStringLiteral("root"), programs.user, 0750});
        addMonitoringServer(context, *host, alertmanagerServer(project, context.inputs, host->name, programs), step);
        addMonitoringServer(context, *host, prometheusServer(context, *host), step);
        step.diagnoseWith(
            Command::script(hostScript("monitoring_log.sh"), alertingFootprint(project.cluster).units)
                .shownAs(
                    QStringLiteral("journalctl -u %1 -u %2").arg(names.alertmanagerUnit(), names.prometheusUnit())));
        plan.add(std::move(step));
    }
}

void planAlertingRemoval(const PlanContext &context, PlanBuilder &plan)
{
    for (const Host &host : context.project.hosts) {
        if (isMonitorHost(context.project, host))
            continue;
        const HostFacts &facts = context.factsOf(host);
        StepBuilder step(stepId(host, "alerting"), facts, PlanText::tr("Remove Prometheus and Alertmanager"));
        const MonitoringRemoval removal(context.project.cluster, facts, MonitoringRemoval::Scope::Alerting);
        removal.stopServices(step);
        removal.removeFiles(step);
        plan.add(std::move(step));
    }
}

QStringList stepsToSilence(const Project &project, const ClusterFacts &facts, const Plan &plan)
{
    const QString unit = MonitoringNames(project.cluster).alertmanagerUnit();
    const auto runsAlertmanager = [&](const Host *host) { return isUnitActive(facts.value(host->name), unit); };
    if (std::ranges::none_of(monitorHosts(project), runsAlertmanager))
        return {};
    static const QStringList brief{QStringLiteral("haproxy"), QStringLiteral("metrics"), QStringLiteral("alerting")};
    QStringList ids;
    for (const Step &step : plan.steps) {
        // A new host is not scraped yet. An upgrade of the system may restart anything.
        const QString kind = step.id.section(QLatin1Char('/'), 1);
        const bool isScraped =
            isUnitActive(facts.value(step.host), MonitoringNames(project.cluster).nodeExporterUnit());
        if (isScraped && (kind == u"os" || (!brief.contains(kind) && !step.restarts().isEmpty())))
            ids << step.id;
    }
    return ids;
}

QString silenceNotice()
{
    return PlanText::tr("The alerts that this operation can trigger are silenced until shortly after it ends.");
}

} // namespace howdah
