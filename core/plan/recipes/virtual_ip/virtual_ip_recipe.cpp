#include "core/plan/recipes/virtual_ip/virtual_ip_recipe.h"

#include "core/facts/host/haproxy_instance.h"
#include "core/facts/host/network_parser.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/unread_settings.h"
#include "core/plan/recipes/virtual_ip/configured_keepalived.h"
#include "core/project/availability/pooler.h"
#include "core/project/availability/virtual_ip.h"
#include "core/project/network_address.h"
#include "core/render/text_template.h"
#include "core/resource/act.h"
#include "core/resource/files.h"
#include "core/resource/originals.h"
#include "core/resource/packages.h"
#include "core/resource/service.h"
#include "core/tools/host_script.h"

#include <algorithm>

namespace howdah {

namespace {

/// Different priorities make the standbys wait for different times, so that only one takes the address.
int vrrpPriority(const Project &project, const Host &host)
{
    const std::vector<const Host *> balancers = project.withRole(Role::Haproxy);
    const auto position = static_cast<int>(std::ranges::find(balancers, &host) - balancers.begin());
    return std::max(1, 200 - 20 * position);
}

TemplateValues keepalivedValues(const PlanContext &context, const Host &host, const InterfaceAddress &endpoint)
{
    const Project &project = context.project;
    QStringList services{haproxyInstance(project.cluster, context.factsOf(host)).unit};
    std::vector<QMap<QString, QString>> poolers;
    for (const PoolerInstance &pooler : hasPooler(project) ? poolerInstances(project) : std::vector<PoolerInstance>()) {
        services << pooler.unit;
        poolers.push_back({{QStringLiteral("directory"), pooler.socketDirectory},
                           {QStringLiteral("port"), QString::number(pooler.port)}});
    }
    std::vector<QMap<QString, QString>> peers;
    const QMap<QString, InterfaceAddress> others = vrrpPeers(project, host, context.facts);
    for (auto other = others.begin(); other != others.end(); ++other)
        peers.push_back({{QStringLiteral("name"), other.key()}, {QStringLiteral("address"), other->address}});
    const KeepalivedFiles files(project);
    TemplateValues values;
    values.lists = {{QStringLiteral("poolers"), poolers}, {QStringLiteral("peers"), peers}};
    values.text = {
        {QStringLiteral("cluster"), project.cluster},
        {QStringLiteral("check"), files.check},
        {QStringLiteral("config"), files.config},
        {QStringLiteral("services"), services.join(QLatin1Char(' '))},
        {QStringLiteral("haproxy_socket"), QStringLiteral("/run/haproxy_%1.admin.sock").arg(project.cluster)},
        {QStringLiteral("primary_port"), QString::number(project.haproxy.primaryPort)},
        {QStringLiteral("pooler_port"), hasPooler(project) ? QString::number(project.pooler.primaryPort) : QString()},
        {QStringLiteral("pg_port"), QString::number(context.project.postgres.port)},
        {QStringLiteral("priority"), QString::number(vrrpPriority(project, host))},
        {QStringLiteral("router_id"), QString::number(virtualRouterId(project))},
        {QStringLiteral("virtual_ip"), project.haproxy.virtualIp},
        {QStringLiteral("prefix"), QString::number(endpoint.prefix)},
        {QStringLiteral("interface"), endpoint.interface},
        {QStringLiteral("label"), virtualIpLabel(endpoint.interface)},
        {QStringLiteral("source"), endpoint.address},
    };
    return values;
}

/// keepalived ignores advertisements with another address or router id, so an old and a new configuration must never run at the same time.
bool hasOtherVrrpInstance(const Project &project, const HostFacts &facts)
{
    const ConfiguredKeepalived present = configuredKeepalived(project, facts);
    const InterfaceAddress endpoint = vrrpEndpoint(project, facts).value_or(InterfaceAddress());
    return !present.address.isEmpty()
           && (present.address != project.haproxy.virtualIp || present.routerId != virtualRouterId(project)
               || present.prefix != endpoint.prefix || present.interface != endpoint.interface);
}

bool keepsKeepalivedRunning(const Project &project, const HostFacts &facts)
{
    return runsKeepalived(project, facts) && !hasOtherVrrpInstance(project, facts);
}

Act stopKeepalived(const Project &project)
{
    const QString unit = keepalivedUnit(project);
    return Act::always(PlanText::tr("Stop and disable %1, which releases the virtual IP address").arg(unit),
                       {Command::script(hostScript("stop_services.sh"), {unit})
                            .within(std::chrono::minutes(3))
                            .shownAs(QStringLiteral("systemctl disable --now ") + unit)});
}

Act requireFreeVirtualIp(const PlanContext &context, const Host &host)
{
    const Project &project = context.project;
    const QString &address = project.haproxy.virtualIp;
    QStringList arguments{address, QString::number(virtualRouterId(project)), keepalivedUnit(project)};
    const QMap<QString, InterfaceAddress> peers = vrrpPeers(project, host, context.facts);
    for (auto peer = peers.begin(); peer != peers.end(); ++peer)
        arguments << peer->address << context.facts.value(peer.key()).network.hardware.value(peer->interface);
    return Act::always(PlanText::tr("Check that %1 is free, or that the advertisements for it arrive").arg(address),
                       {Command::script(hostScript("require_free_virtual_ip.sh"), arguments)
                            .within(std::chrono::seconds(90))
                            .shownAs(PlanText::tr("send ARP probes for %1, and listen for VRRP").arg(address))});
}

/// Debian's package enables its service, which would start as soon as somebody creates keepalived.conf.
void disableNewPackagedKeepalived(const PlanContext &context, const Host &host, StepBuilder &step)
{
    const HostFacts &facts = context.factsOf(host);
    if (!Packages{context.platformOf(host).packagesOf(Component::Keepalived)}.missing(facts).isEmpty()
        && facts.unit(packagedKeepalivedUnit).load == u"not-found")
        step.add(Act::always(
            PlanText::tr("Disable the package's %1").arg(packagedKeepalivedUnit),
            {Command::program({QStringLiteral("systemctl"), QStringLiteral("disable"), packagedKeepalivedUnit})}));
}

/// `facts` are those after the step "virtual-ip-stop".
void addKeepalived(const PlanContext &context, const Host &host, const HostFacts &facts, StepBuilder &step)
{
    const Project &project = context.project;
    const std::optional<InterfaceAddress> endpoint = vrrpEndpoint(project, facts);
    if (!endpoint) // refused
        return;
    const TemplateValues values = keepalivedValues(context, host, *endpoint);
    const auto render = [&](const char *name) {
        return Secret(renderTemplate(QStringLiteral("virtual_ip/") + QLatin1String(name), values));
    };
    const KeepalivedFiles paths(project);
    const QString root = QStringLiteral("root");
    const QString unit = keepalivedUnit(project);
    const bool starts = !runsKeepalived(project, facts);
    disableNewPackagedKeepalived(context, host, step);
    step.add(Files{{{paths.check, render("check_CLUSTER"), root, root, 0755}}});
    const Files config{{{paths.config, render("keepalived_CLUSTER.conf"), root, root, 0644,
                         QStringLiteral("keepalived --config-test --use-file")}}};
    UnreadSettings settings(facts, unit);
    settings.expect(step, std::holds_alternative<Change>(config.check(facts)));
    step.add(config);
    const bool unitFileChanged = step.add(Files{{{paths.unit, render("keepalived_CLUSTER.service")}}});
    if (starts)
        step.add(requireFreeVirtualIp(context, host));
    // A reload keeps the address where it is.
    step.add(Service{.unit = unit,
                     .onChange = settings.any() ? OnChange::Reload : OnChange::Nothing,
                     .unitFileChanged = unitFileChanged});
    settings.settle(step);
    if (starts)
        step.follow(PlanText::tr("Wait until a load balancer has %1").arg(project.haproxy.virtualIp),
                    awaitVirtualIp(project));
    step.diagnoseWith(Command::program({QStringLiteral("journalctl"), QStringLiteral("-u"), unit, QStringLiteral("-n"),
                                        QStringLiteral("40"), QStringLiteral("--no-pager"), QStringLiteral("-o"),
                                        QStringLiteral("cat")}));
}

/// What must be ready before keepalived stops or starts anywhere.
QStringList virtualIpPrerequisites(const Project &project)
{
    QStringList steps = virtualIpRemovalSteps(project);
    for (const Host *balancer : project.withRole(Role::Haproxy)) {
        steps << stepId(*balancer, "packages") << stepId(*balancer, "firewall") << stepId(*balancer, "haproxy");
        if (hasPooler(project))
            steps << stepId(*balancer, "pooler");
    }
    return steps;
}

/// Returns the ids of its steps.
QStringList planVirtualIpStops(const PlanContext &context, PlanBuilder &plan)
{
    const Project &project = context.project;
    QStringList ids;
    for (const Host *host : project.withRole(Role::Haproxy)) {
        const HostFacts &facts = context.factsOf(*host);
        if (!hasOtherVrrpInstance(project, facts))
            continue;
        StepBuilder step(stepId(*host, "virtual-ip-stop"), facts, PlanText::tr("Release the virtual IP address"));
        step.needs(virtualIpPrerequisites(project));
        for (const Host *member : project.withRole(Role::Postgres)) // their certificates name the new address
            step.needs(stepId(*member, "patroni"));
        step.add(stopKeepalived(project));
        ids << step.id();
        plan.add(std::move(step));
    }
    return ids;
}

} // namespace

void askForVirtualIp(const Project &project, const Host &host, FactRequest &request)
{
    request.files << KeepalivedFiles(project).all();
    if (!hasVirtualIp(project) || !host.has(Role::Haproxy))
        return;
    request.units << packagedKeepalivedUnit;
    request.packages << QStringLiteral("ufw");
    if (parseIpAddress(project.haproxy.virtualIp)) {
        request.virtualIp = project.haproxy.virtualIp;
        request.virtualRouterId = virtualRouterId(project);
        request.virtualIpCluster = project.cluster;
    }
}

QStringList virtualIpRemovalSteps(const Project &project)
{
    QStringList ids;
    for (const Host &host : project.hosts)
        ids << stepId(host, "virtual-ip-remove");
    return ids;
}

void removeVirtualIp(const Project &project, const HostFacts &facts, StepBuilder &step)
{
    QStringList files = KeepalivedFiles(project).all();
    files.removeIf([&](const QString &path) { return !originals::hasHeader(facts.file(path)); });
    if (files.isEmpty())
        return;
    step.add(stopKeepalived(project));
    step.add(Act::always(PlanText::tr("Remove the keepalived files of the cluster"),
                         {Command::program(QStringList{QStringLiteral("rm"), QStringLiteral("-f")} + files),
                          Command::program({QStringLiteral("systemctl"), QStringLiteral("daemon-reload")})}));
}

// One load balancer at a time, the running ones first: a new one must get their advertisements before it starts.
void planVirtualIp(const PlanContext &context, PlanBuilder &plan)
{
    const Project &project = context.project;
    for (const Host &host : project.hosts) {
        if (hasVirtualIp(project) && host.has(Role::Haproxy))
            continue;
        StepBuilder step(stepId(host, "virtual-ip-remove"), context.factsOf(host),
                         PlanText::tr("Remove the virtual IP address"));
        removeVirtualIp(project, context.factsOf(host), step);
        plan.add(std::move(step));
    }
    if (!hasVirtualIp(project))
        return;
    QStringList before = virtualIpPrerequisites(project) + planVirtualIpStops(context, plan);
    std::vector<const Host *> balancers = project.withRole(Role::Haproxy);
    std::stable_partition(balancers.begin(), balancers.end(),
                          [&](const Host *host) { return keepsKeepalivedRunning(project, context.factsOf(*host)); });
    for (const Host *host : balancers) {
        HostFacts facts = context.factsOf(*host);
        if (hasOtherVrrpInstance(project, facts))
            facts.units.remove(keepalivedUnit(project));
        StepBuilder step(stepId(*host, "virtual-ip"), facts, PlanText::tr("Configure the virtual IP address"));
        step.needs(before);
        addKeepalived(context, *host, facts, step);
        before = QStringList{step.id()};
        plan.add(std::move(step));
    }
}

QStringList lostVirtualIpLines(const PlanContext &context)
{
    const Project &project = context.project;
    QStringList lines;
    for (const Host &host : project.hosts) {
        const HostFacts &facts = context.factsOf(host);
        const QString present = configuredKeepalived(project, facts).address;
        if (present.isEmpty())
            continue;
        if (!hasVirtualIp(project))
            lines << PlanText::tr("Clients can no longer connect through the virtual IP address %1").arg(present);
        else if (present != project.haproxy.virtualIp)
            lines << PlanText::tr("Clients of the virtual IP address %1 must change to %2")
                         .arg(present, project.haproxy.virtualIp);
        else if (host.has(Role::Haproxy) ? hasOtherVrrpInstance(project, facts) : facts.network.holds(present))
            lines << PlanText::tr("Connections through the virtual IP address %1 are interrupted").arg(present);
    }
    lines.removeDuplicates();
    return lines;
}

Command awaitVirtualIp(const Project &project)
{
    return Command::script(hostScript("await_virtual_ip.sh"), {project.haproxy.virtualIp})
        .within(std::chrono::seconds(90))
        .shownAs(PlanText::tr("poll ip address and ARP for %1").arg(project.haproxy.virtualIp));
}

} // namespace howdah
