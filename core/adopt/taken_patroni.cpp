#include "core/adopt/adoption_parts.h"

#include "core/plan/context.h"
#include "core/project/availability/failover_preset.h"
#include "core/project/availability/patroni_keys.h"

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
            adoption.obstacles.push_back(refusal(
                "member-not-in-project",
                AdoptText::tr(
                    "member %1 (%2) would remain in the old cluster and could be promoted, causing split-brain")
                    .arg(name, member[u"Host"].toString()),
                AdoptText::tr(
                    "Add its host to the list of hosts, with PostgreSQL running, or stop and disable Patroni on it.")));
    }
}

} // namespace

void takePatroni(const FoundHost &primary, const std::vector<FoundHost> &hosts, Adoption &adoption)
{
    Project &project = adoption.project;
    stepAside(hosts, project);
    if (project.etcd.ownService)
        adoption.notes << AdoptText::tr("The existing etcd is not changed. The cluster gets a separate etcd instance, "
                                        "%1, on ports %2 and %3.")
                              .arg(project.etcdUnit())
                              .arg(project.etcd.clientPort)
                              .arg(project.etcd.peerPort);
    adoption.notes << AdoptText::tr("A leader whose server or disk hangs will be stopped, and a replica promoted. "
                                    "To prevent this, set patroni.self_fencing to false.");
    const FoundPatroni &old = primary.server.patroni;
    if (old.unit.isEmpty())
        return;
    if (old.unit == project.patroniUnit() || old.file == ClusterPaths(project.cluster).patroniConfig())
        adoption.obstacles.push_back(
            refusal("adoption-blocked",
                    AdoptText::tr("the existing Patroni (%1, configured in %2) conflicts with the "
                                  "unit or configuration file of a cluster named %3")
                        .arg(old.unit, old.file, project.cluster),
                    AdoptText::tr("If Howdah deployed that cluster, open its project. Otherwise, "
                                  "choose another name: howdahctl adopt --cluster NAME.")));
    takeMembers(old, hosts, adoption);
    applyPreset(FailoverPreset::None, project.patroni); // for the keys that its configuration omits
    project.patroni = liveSettings(project.patroni, old.config);
    const bool waitsForStandby = !primary.server.settings.value(QStringLiteral("synchronous_standby_names")).isEmpty();
    if (project.patroni.synchronousMode == SynchronousMode::Off
        && (waitsForStandby || !old.config.contains(u"synchronous_mode")))
        project.patroni.synchronousMode = SynchronousMode::On;
    adoption.notes
        << AdoptText::tr(
               "PostgreSQL is currently managed by %1. The adoption pauses that Patroni cluster; do not "
               "resume it. Its members are moved one at a time, the leader first. Timing settings, "
               "failsafe mode, a stated synchronous mode and tags are carried over. Callbacks and all other settings "
               "in %2 are not.")
               .arg(old.unit, old.file)
        << AdoptText::tr("Load balancers and monitoring tools that query Patroni must use port %1 with TLS. "
                         "To have your HAProxy switch automatically, add a second line for each member "
                         "beforehand: server NAME-new ADDRESS:%2 check port %1 check-ssl verify none")
               .arg(project.patroni.restPort)
               .arg(project.postgres.port);
}

} // namespace howdah
