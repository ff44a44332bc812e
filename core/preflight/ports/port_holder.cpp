#include "core/preflight/ports/port_holder.h"

#include "core/facts/host/haproxy_instance.h"
#include "core/facts/postgres/other_servers.h"
#include "core/plan/recipes/haproxy/shared_balancer.h"
#include "core/platform/platform.h"
#include "core/project/file/file_marks.h"

#include <QRegularExpression>

#include <algorithm>

namespace howdah {

namespace {

bool collides(const Listener &listener, const NeededPort &port)
{
    return listener.port == port.port
           && (port.bound.isEmpty() || isWildcard(listener.address) || port.bound.contains(listener.address));
}

bool holds(const FileFact &file, const QByteArray &mark)
{
    return file.content && file.content->reveal().contains(mark);
}

/// Do our files for this service lie on the host?
bool isDeployed(PortUser user, const Project &project, const HostFacts &facts)
{
    const ClusterService &service = serviceWithPort(user);
    if (service.id == ServiceId::Etcd) {
        const Result<Platform> platform = platformFor(project, facts.os);
        return platform && holds(facts.file(platform->etcdEnvironmentFile), etcdMark(project.cluster));
    }
    if (service.id == ServiceId::Haproxy)
        return haproxyInstance(project.cluster, facts).cluster == project.cluster;
    return facts.file(service.files(project).last()).kind == FileKind::File;
}

bool isProcessOf(PortUser user, const QString &process)
{
    if (process.isEmpty())
        return true; // the host does not tell; the files decide
    return process.contains(
        QRegularExpression(QRegularExpression::anchoredPattern(QLatin1String(servicePort(user).process))));
}

} // namespace

const Listener *listenerAt(const NeededPort &port, const HostFacts &facts)
{
    const auto found = std::find_if(facts.listeners.begin(), facts.listeners.end(),
                                    [&](const Listener &listener) { return collides(listener, port); });
    return found == facts.listeners.end() ? nullptr : &*found;
}

PortHolder holderOf(const NeededPort &port, const Project &project, const HostFacts &facts)
{
    const Listener *listener = listenerAt(port, facts);
    if (listener == nullptr)
        return PortHolder::Nobody;
    const bool isStranger = port.user == PortUser::Postgres
                                ? !strangerOn(port.port, project.patroniUnit(), facts).isEmpty()
                                : !otherHaproxyOn(port, project.cluster, facts).isEmpty();
    return isDeployed(port.user, project, facts) && isProcessOf(port.user, listener->process) && !isStranger
               ? PortHolder::Ours
               : PortHolder::Foreign;
}

} // namespace howdah
