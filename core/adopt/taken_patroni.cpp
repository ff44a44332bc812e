#include "core/adopt/adoption_parts.h"

#include "core/cluster/config/live_settings.h"
#include "core/plan/context.h"

#include <QSet>

#include <algorithm>

namespace howdah {

namespace {

/// Nothing of before is stopped or set anew to make room: it may serve others, and it is the way back.
void stepAside(const std::vector<FoundHost> &hosts, Project &project)
{
    QSet<int> taken;
    for (const FoundHost &host : hosts) {
        for (const Listener &listener : host.facts.listeners) {
            taken << listener.port;
            project.etcd.ownService = project.etcd.ownService || listener.process == u"etcd";
        }
    }
    for (int *port : {&project.patroni.restPort, &project.etcd.clientPort, &project.etcd.peerPort}) {
        while (taken.contains(*port))
            ++*port;
        taken << *port;
    }
}

MemberTags tagsOf(const QJsonValue &listed)
{
    const auto has = [&](const char16_t *name) { return listed[QStringView(name)].toVariant().toBool(); };
    const int priority = listed[u"failover_priority"].toInt(1);
    const bool never = has(u"nofailover") || priority < 1;
    return {never, never ? 1 : priority, has(u"nosync"), has(u"noloadbalance"), has(u"clonefrom")};
}

void takeMembers(const FoundPatroni &leader, const std::vector<FoundHost> &hosts, Adoption &adoption)
{
    for (const QJsonValue member : leader.members) {
        const QString name = member[u"Member"].toString();
        const auto host = std::find_if(hosts.begin(), hosts.end(),
                                       [&](const FoundHost &one) { return one.server.patroni.member == name; });
        if (host != hosts.end())
            adoption.project.hosts[static_cast<std::size_t>(host - hosts.begin())].tags = tagsOf(member[u"Tags"]);
        else
            adoption.obstacles.push_back(
                {ErrorKind::Blocked,
                 AdoptText::tr("the member %1 (%2) would stay behind, and could come to lead beside the others")
                     .arg(name, member[u"Host"].toString()),
                 AdoptText::tr("Name its host, too, with its server running; or stop and disable its Patroni."),
                 {}});
    }
}

} // namespace

void takePatroni(const FoundHost &primary, const std::vector<FoundHost> &hosts, Adoption &adoption)
{
    Project &project = adoption.project;
    stepAside(hosts, project);
    if (project.etcd.ownService)
        adoption.notes
            << AdoptText::tr(
                   "The etcd that runs there is left alone. The cluster gets one beside it: %1, at ports %2 and %3.")
                   .arg(project.etcdUnit())
                   .arg(project.etcd.clientPort)
                   .arg(project.etcd.peerPort);
    const FoundPatroni &old = primary.server.patroni;
    if (old.unit.isEmpty())
        return;
    if (old.unit == project.patroniUnit() || old.file == ClusterPaths(project.cluster).patroniConfig())
        adoption.obstacles.push_back(
            {ErrorKind::Blocked,
             AdoptText::tr("%1 runs with %2, as a cluster called %3 would").arg(old.unit, old.file, project.cluster),
             AdoptText::tr(
                 "If Howdah made it, open its project. Else choose another name: howdahctl adopt --cluster NAME."),
             {}});
    takeMembers(old, hosts, adoption);
    const SynchronousMode waited = project.patroni.synchronousMode; // also where that was set past Patroni
    project.patroni = liveSettings(project.patroni, old.config);
    project.patroni.synchronousMode = std::max(waited, project.patroni.synchronousMode);
    adoption.notes << AdoptText::tr(
                          "%1 runs it now. That cluster is paused, and must stay so; its members move one by one, the "
                          "leader first. "
                          "Timing, synchronous mode and tags come along. Callbacks and all else in %2 do not.")
                          .arg(old.unit, old.file)
                   << AdoptText::tr("Load balancers and monitors that ask Patroni have to ask port %1, with TLS. Give "
                                    "your HAProxy a second line for each "
                                    "member beforehand, and it follows by itself: server NAME-new ADDRESS:%2 check "
                                    "port %1 check-ssl verify none")
                          .arg(project.patroni.restPort)
                          .arg(project.postgres.port);
}

} // namespace howdah
