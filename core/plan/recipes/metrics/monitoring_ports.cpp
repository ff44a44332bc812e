#include "core/plan/recipes/metrics/monitoring_ports.h"

#include "core/facts/host/haproxy_instance.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/haproxy/shared_balancer.h"
#include "core/plan/recipes/unread_settings.h"

#include <QRegularExpression>

#include <algorithm>

namespace howdah {

namespace {

/// The service of the cluster that is to listen on a port, and the file that tells it to.
struct PortService {
    QString unit;
    QString file;
};

PortService serviceOfPort(const PlanContext &context, const Host &host, const NeededPort &port)
{
    const ClusterService &service = serviceWithPort(port.user);
    if (service.id == ServiceId::Etcd)
        return {context.platformOf(host).etcdUnit, context.platformOf(host).etcdEnvironmentFile};
    if (service.id == ServiceId::Haproxy) {
        const HaproxyInstance instance = haproxyInstance(context.project.cluster, context.factsOf(host));
        return {instance.unit, instance.config};
    }
    return {service.units(context.project).first(), service.files(context.project).last()};
}

/// A service that has not read its file yet may be listening on any port.
bool mayListenOn(int port, const PortService &service, const HostFacts &facts)
{
    const QString text = QString::fromUtf8(facts.file(service.file).content.value_or(Secret()).reveal());
    // etcd listens while it waits for a quorum, and is active only after that.
    const bool awaitsQuorum = facts.unit(service.unit).active == u"activating"
                              && std::ranges::any_of(facts.listeners, [&](const Listener &one) {
                                     return one.port == port && one.process == u"etcd";
                                 });
    return (facts.unit(service.unit).active == QLatin1String("active") || awaitsQuorum)
           && (text.contains(QRegularExpression(QStringLiteral(R"(:%1\b)").arg(port)))
               || UnreadSettings(facts, service.unit).isMarked()
               || UnreadSettings(facts, service.unit, UnreadSettings::Of::Program).isMarked());
}

/// "" if the port is free or the cluster's own.
QString otherUserOfPort(const PlanContext &context, const Host &host, const NeededPort &port)
{
    const HostFacts &facts = context.factsOf(host);
    const PortService service = serviceOfPort(context, host, port);
    if (mayListenOn(port.port, service, facts))
        return {};
    if (host.has(Role::Haproxy)) {
        QString other = otherHaproxyOn({PortUser::HaproxyPrimary, port.port}, context.project.cluster, facts);
        if (!other.isEmpty())
            return other;
    }
    const auto listener = std::ranges::find(facts.listeners, port.port, &Listener::port);
    if (listener == facts.listeners.end())
        return {};
    return listener->process.isEmpty() ? PlanText::tr("another process") : listener->process;
}

} // namespace

void refuseUsedMonitoringPorts(const PlanContext &context, const Host &host, PlanBuilder &plan)
{
    QStringList uses;
    QStringList fields;
    for (const NeededPort &port : neededPorts(context.project, host, context.factsOf(host))) {
        if (!servicePort(port.user).isForMonitoring())
            continue;
        if (const QString user = otherUserOfPort(context, host, port); !user.isEmpty()) {
            uses << PlanText::tr("%1 by %2").arg(QString::number(port.port), user);
            fields << QLatin1String(servicePort(port.user).field);
        }
    }
    if (!uses.isEmpty())
        plan.refuse(refusal("port-in-use",
                            PlanText::tr("monitoring ports on %1 are already in use: %2")
                                .arg(host.name, uses.join(QStringLiteral("; "))),
                            PlanText::tr("choose free ports in %1; clusters that share a host need different ports")
                                .arg(fields.join(QStringLiteral(", ")))));
}

} // namespace howdah
