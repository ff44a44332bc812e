#include "core/plan/recipes/virtual_ip/configured_keepalived.h"

#include "core/project/network_address.h"
#include "core/project/services.h"
#include "core/resource/originals.h"

#include <QRegularExpression>

namespace howdah {

ConfiguredKeepalived configuredKeepalived(const Project &project, const HostFacts &facts)
{
    constexpr auto multiline = QRegularExpression::MultilineOption;
    static const QRegularExpression address(QStringLiteral(R"(^ +([0-9.]+)/(\d+) dev (\S+))"), multiline);
    static const QRegularExpression routerId(QStringLiteral(R"(^ +virtual_router_id (\d+))"), multiline);
    static const QRegularExpression peer(QStringLiteral(R"(^ +([0-9.]+) # (\S+)$)"), multiline);
    const FileFact &file = facts.file(keepalivedConfig(project));
    if (!originals::hasHeader(file))
        return {};
    const QString config = QString::fromUtf8(file.content.value_or(Secret()).reveal());
    const QRegularExpressionMatch match = address.match(config);
    ConfiguredKeepalived found{match.captured(1),
                               match.captured(2).toInt(),
                               match.captured(3),
                               routerId.match(config).captured(1).toInt(),
                               {}};
    for (const QRegularExpressionMatch &line : peer.globalMatch(config))
        found.peers.insert(line.captured(2), line.captured(1));
    return found;
}

// Only the name is dropped, so that the file still differs from the wanted one.
void forgetVrrpPeer(const Project &project, const QString &host, ClusterFacts &facts)
{
    const NetworkFacts leaving = facts.value(host).network;
    const QStringList hardware = leaving.hardware.values();
    for (HostFacts &other : facts) {
        if (std::optional<SubnetProbe> &probe = other.network.probe) {
            probe->answeredBy.removeIf([&](const QString &owner) { return hardware.contains(owner); });
            std::erase_if(probe->advertised, [&](const VrrpInstance &one) { return leaving.holds(one.source); });
        }
        if (!configuredKeepalived(project, other).peers.contains(host))
            continue;
        std::optional<Secret> &content = other.files[keepalivedConfig(project)].content;
        QByteArray config = content.value_or(Secret()).reveal();
        content = Secret(config.replace(QStringLiteral(" # %1\n").arg(host).toUtf8(), QByteArray("\n")));
    }
}

std::optional<InterfaceAddress> vrrpEndpoint(const Project &project, const HostFacts &facts)
{
    const std::optional<QHostAddress> wanted = parseIpAddress(project.haproxy.virtualIp);
    std::optional<InterfaceAddress> best;
    for (const InterfaceAddress &own : facts.network.interfaces) {
        const bool contains = wanted && wanted->isInSubnet(QHostAddress(own.address), own.prefix);
        if (contains && !own.isVirtual && !own.secondary && own.address != project.haproxy.virtualIp
            && (!best || own.prefix > best->prefix))
            best = own;
    }
    return best;
}

QMap<QString, InterfaceAddress> vrrpPeers(const Project &project, const Host &host, const ClusterFacts &facts)
{
    QMap<QString, InterfaceAddress> peers;
    if (!clusterService(ServiceId::Keepalived).runsOn(project, host))
        return peers;
    for (const Host *other : project.withRole(Role::Haproxy)) {
        const auto found = facts.constFind(other->name);
        if (other->name == host.name || found == facts.constEnd())
            continue;
        if (const std::optional<InterfaceAddress> endpoint = vrrpEndpoint(project, *found))
            peers.insert(other->name, *endpoint);
    }
    return peers;
}

bool runsKeepalived(const Project &project, const HostFacts &facts)
{
    const QString state = facts.unit(keepalivedUnit(project)).active;
    return state == u"active" || state == u"reloading";
}

} // namespace howdah
