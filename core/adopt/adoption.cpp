#include "core/adopt/adoption.h"

#include "core/adopt/adoption_parts.h"
#include "core/project/validation.h"

#include <algorithm>

namespace howdah {

namespace {

void addHosts(const AdoptionWish &wish, const std::vector<FoundHost> &hosts, Project &project)
{
    const std::size_t voters = hosts.size() >= 3 ? 3 : 1;
    for (const FoundHost &found : hosts) {
        Host host;
        host.name = found.facts.hostname.section(QLatin1Char('.'), 0, 0);
        if (host.name.isEmpty() || host.name == QLatin1String("localhost") || project.findHost(host.name) != nullptr)
            host.name = QStringLiteral("host%1").arg(project.hosts.size() + 1);
        host.address = found.address;
        if (!found.facts.addresses.contains(found.address)) // a name, or a NAT's address
            host.clusterAddress = found.facts.addresses.value(0);
        host.adopt = found.server.data;
        if (wish.members.contains(found.address))
            host.roles.insert(Role::Postgres);
        if (wish.balancers.contains(found.address))
            host.roles.insert(Role::Haproxy);
        if (project.hosts.size() < voters)
            host.roles.insert(Role::Etcd);
        project.hosts.push_back(host);
    }
}

Error withoutPrimary(const AdoptionWish &wish, const std::vector<FoundHost> &hosts)
{
    QStringList ports;
    for (const FoundHost &host : hosts) {
        if (host.server.standby)
            return refusal(
                "adoption-blocked",
                AdoptText::tr("%1 is a standby, and its primary is not among the specified hosts").arg(host.address),
                AdoptText::tr("Add the primary to the list of hosts."));
        ports << host.server.otherPorts;
    }
    ports.removeDuplicates();
    return refusal(
        "adoption-blocked",
        AdoptText::tr("PostgreSQL is not running on port %1 on any of the specified hosts").arg(wish.port),
        ports.isEmpty()
            ? AdoptText::tr("Start PostgreSQL. Only a running server can be inspected.")
            : AdoptText::tr("Specify the port of a running server: %1.").arg(ports.join(QStringLiteral(", "))));
}

void checkStandbys(const FoundHost &primary, const std::vector<FoundHost> &hosts, std::vector<Error> &obstacles)
{
    const auto add = [&](const QString &what, const QString &hint) {
        obstacles.push_back(refusal("adoption-blocked", what, hint));
    };
    QStringList coming;
    for (const FoundHost &host : hosts) {
        const FoundServer &server = host.server;
        if (&host == &primary || server.identifier.isEmpty())
            continue;
        coming << host.facts.addresses;
        const QString anew = AdoptText::tr(
            "Omit the host whose data you do not need, or stop its server so that it is initialized as a new replica.");
        if (!server.standby)
            add(AdoptText::tr("%1 and %2 are both primaries").arg(primary.address, host.address), anew);
        else if (server.identifier != primary.server.identifier || !server.streams)
            add(AdoptText::tr("%1 is not streaming from %2").arg(host.address, primary.address), anew);
    }
    const QMap<QString, QString> &physical = primary.server.physicalSlots;
    for (auto slot = physical.begin(); slot != physical.end(); ++slot) {
        if (!coming.contains(slot.value()))
            add(AdoptText::tr(
                    "replication slot %1 is not used by any of the specified standbys, and Patroni would drop it")
                    .arg(slot.key()),
                AdoptText::tr("Add the standby that uses the slot to the list of hosts, or reconfigure its consumer to "
                              "work without a slot and drop the slot."));
    }
}

} // namespace

Adoption adoptionOf(const AdoptionWish &wish, const std::vector<FoundHost> &hosts)
{
    Adoption adoption{newProject(), {}, {}};
    Project &project = adoption.project;
    project.cluster = wish.cluster;
    project.ssh = wish.ssh;
    project.postgres.port = wish.port;
    addHosts(wish, hosts, project);
    for (const FoundHost &host : hosts) {
        for (const Error &obstacle : host.server.obstacles)
            adoption.obstacles.push_back(
                {obstacle.kind, host.address + QStringLiteral(": ") + obstacle.what, obstacle.hint, {}, obstacle.code});
    }
    const auto primary = std::find_if(hosts.begin(), hosts.end(), [](const FoundHost &host) {
        return !host.server.identifier.isEmpty() && !host.server.standby;
    });
    if (primary == hosts.end()) {
        if (adoption.obstacles.empty())
            adoption.obstacles.push_back(withoutPrimary(wish, hosts));
        return adoption;
    }
    checkStandbys(*primary, hosts, adoption.obstacles);
    takeServer(*primary, adoption);
    takeAccess(*primary, hosts, adoption);
    takePatroni(*primary, hosts, adoption);
    if (adoption.project.patroni.synchronousMode == SynchronousMode::On)
        adoption.notes << AdoptText::tr(
            "Commits will wait for one replica, if there is one. To block commits without a replica, set "
            "patroni.synchronous_mode to strict; to replicate asynchronously, set it to off.");
    addAdoptionNotes(*primary, hosts, adoption);
    for (const Finding &finding : validate(project)) {
        if (finding.rule == QLatin1String(backupUnansweredRule)
            || finding.rule == QLatin1String(alertingUnansweredRule))
            adoption.notes << AdoptText::tr("Before you deploy: %1").arg(finding.hint);
        else if (finding.severity == Severity::Problem)
            adoption.obstacles.push_back(
                refusal("invalid-setting", finding.field + QStringLiteral(": ") + finding.text, finding.hint));
    }
    return adoption;
}

} // namespace howdah
