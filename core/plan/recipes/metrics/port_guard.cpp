#include "core/plan/recipes/metrics/port_guard.h"

#include "core/plan/firewall_rules.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/unread_settings.h"
#include "core/project/monitoring/monitoring.h"
#include "core/render/text_template.h"
#include "core/resource/act.h"
#include "core/resource/files.h"
#include "core/resource/service.h"

#include <QRegularExpression>

namespace howdah {

namespace {

/// The wanted ports, and the former ones that still have a listener and that no other service of the cluster is to use.
std::set<int> portsDuringDeployment(const PlanContext &context, const Host &host)
{
    static const QRegularExpression rule(QStringLiteral(R"(tcp dport \{([0-9, ]+)\})"));
    const HostFacts &facts = context.factsOf(host);
    const Secret present = facts.file(PortGuardNames(context.project.cluster).rules()).content.value_or(Secret());
    std::set<int> ports = scrapedPorts(context.project, host);
    for (const QString &word : rule.match(QString::fromUtf8(present.reveal())).captured(1).split(QLatin1Char(','))) {
        if (facts.isListening(word.toInt()))
            ports.insert(word.toInt());
    }
    for (const ServicePort *port : portsOn(context.project, host)) {
        if (!port->isForMonitoring())
            ports.erase(port->number.read(context.project));
    }
    return ports;
}

TemplateValues guardValues(const Project &project)
{
    const PortGuardNames names(project.cluster);
    TemplateValues values;
    values.text = {{QStringLiteral("cluster"), project.cluster},
                   {QStringLiteral("table"), names.table()},
                   {QStringLiteral("rules"), names.rules()},
                   {QStringLiteral("nft"), QLatin1String(PortGuardNames::nft)},
                   {QStringLiteral("etcd_unit"), project.etcdUnit()}};
    return values;
}

ManagedFile guardRules(const PlanContext &context, const Host &host, const std::set<int> &ports)
{
    TemplateValues values = guardValues(context.project);
    QStringList numbers;
    for (const int port : ports)
        numbers << QString::number(port);
    values.text.insert(QStringLiteral("ports"), numbers.join(QStringLiteral(", ")));
    std::vector<QMap<QString, QString>> &sources = values.lists[QStringLiteral("sources")];
    for (const QString &source : scraperSources(context.project, host, context.facts))
        sources.push_back({{QStringLiteral("family"),
                            source.contains(QLatin1Char(':')) ? QStringLiteral("ip6") : QStringLiteral("ip")},
                           {QStringLiteral("source"), source}});
    return {.path = PortGuardNames(context.project.cluster).rules(),
            .content = Secret(renderTemplate(QStringLiteral("metrics/metrics_guard_CLUSTER.nft"), values)),
            .check = QStringLiteral("%1 -c -f").arg(QLatin1String(PortGuardNames::nft))};
}

/// Writes and loads the rules.
void addGuardRules(const PortGuardNames &names, const ManagedFile &rules, const HostFacts &facts, StepBuilder &step)
{
    const Check check = Files{{rules}}.check(facts);
    const auto *change = std::get_if<Change>(&check);
    UnreadSettings unread(facts, names.timer());
    unread.expect(step, change != nullptr);
    if (change != nullptr)
        step.addChange(*change);
    else if (const auto *blocked = std::get_if<Blocked>(&check))
        step.refuse(blocked->error);
    if (unread.any() || facts.unit(names.timer()).active != QLatin1String("active"))
        step.add(
            Act::always(PlanText::tr("Load the nftables table %1").arg(names.table()),
                        {Command::program({QLatin1String(PortGuardNames::nft), QStringLiteral("-f"), names.rules()})}));
    unread.settle(step);
}

} // namespace

QStringList PortGuardNames::files() const
{
    return {UnreadSettings::markOf(timer()), dropIn(), ClusterPaths::unitFile(timer()),
            ClusterPaths::unitFile(service()), rules()};
}

void planPortGuard(const PlanContext &context, const Host &host, PlanBuilder &plan)
{
    const HostFacts &facts = context.factsOf(host);
    const PortGuardNames names(context.project.cluster);
    StepBuilder step(stepId(host, "metrics-guard"), facts, PlanText::tr("Restrict the metrics ports to the scrapers"));
    step.needs(stepId(host, "packages"));
    addGuardRules(names, guardRules(context, host, portsDuringDeployment(context, host)), facts, step);

    const TemplateValues values = guardValues(context.project);
    const auto rendered = [&](const QString &path, const char *name) {
        return ManagedFile{path, Secret(renderTemplate(QStringLiteral("metrics/") + QLatin1String(name), values))};
    };
    const bool unitsChange =
        step.add(Files{{rendered(ClusterPaths::unitFile(names.service()), "metrics_guard_CLUSTER.service"),
                        rendered(ClusterPaths::unitFile(names.timer()), "metrics_guard_CLUSTER.timer"),
                        rendered(names.dropIn(), "nftables_metrics_guard.conf")}});
    if (facts.unit(names.service()).enabled != QLatin1String("enabled"))
        step.add(Act::always(PlanText::tr("Load the table at boot"),
                             {Command::program({QStringLiteral("systemctl"), QStringLiteral("enable"),
                                                QStringLiteral("--no-reload"), names.service()})}));
    step.add(Service{.unit = names.timer(), .unitFileChanged = unitsChange});
    plan.add(std::move(step));
}

void releaseFormerPorts(const PlanContext &context, const Host &host, StepBuilder &step)
{
    const std::set<int> during = portsDuringDeployment(context, host);
    const std::set<int> wanted = scrapedPorts(context.project, host);
    if (during == wanted)
        return;
    const PortGuardNames names(context.project.cluster);
    HostFacts guarded = context.factsOf(host); // as the step of the guard leaves it
    guarded.files[names.rules()].content = guardRules(context, host, during).content;
    guarded.files.remove(UnreadSettings::markOf(names.timer()));
    guarded.units[names.timer()].active = QStringLiteral("active");
    addGuardRules(names, guardRules(context, host, wanted), guarded, step);
}

} // namespace howdah
