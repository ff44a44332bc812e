#include "core/cluster/alerts/alert_rules.h"

#include "core/cluster/status/member_detail.h"
#include "core/facts/host/fstab.h"
#include "core/facts/postgres/other_servers.h"
#include "core/project/backup_host.h"
#include "core/project/layout/disk_layout.h"

#include <algorithm>

namespace howdah {

namespace {

void addPort(const AlertSight &sight, const MemberStatus &member, const HostFacts &facts, std::vector<Alert> &found)
{
    const int port = sight.input.project.postgres.port;
    const std::vector<PackagedCluster> rivals = rivalsFor(port, facts);
    const bool isDebians =
        std::any_of(rivals.begin(), rivals.end(), [](const PackagedCluster &rival) { return rival.runs; });
    const QString stranger = portRivalOn(sight.input, member.name);
    if (!stranger.isEmpty() && !member.state.acceptsConnections()) {
        found.push_back(
            alertOn(member.name, AlertKind::PortTaken, AlertLevel::Problem,
                    AlertText::tr("%1 cannot start: port %3 is in use by %2.").arg(member.name, stranger).arg(port),
                    AlertText::tr("that server does not belong to this cluster"),
                    isDebians ? byDeploying(AlertText::tr(
                        "Deploy again to stop the conflicting server and disable it at boot; its data is kept."))
                              : Advice(AlertText::tr("Stop the conflicting server and disable it at boot."))));
        return;
    }
    for (const PackagedCluster &rival : rivals)
        found.push_back(alertOn(
            member.name, AlertKind::PortTaken, AlertLevel::Warning,
            AlertText::tr("At the next boot of %1, PostgreSQL %2 will occupy port %3.")
                .arg(member.name, rival.name)
                .arg(port),
            AlertText::tr("Debian starts that server first, which prevents this cluster’s server from starting"),
            byDeploying(AlertText::tr("Deploy again to disable the conflicting server; its data is kept."))));
}

void addDisksNotAtBoot(const Project &project, const Host &host, const HostFacts &facts, std::vector<Alert> &found)
{
    if (!facts.file(QStringLiteral("/etc/fstab")).content)
        return;
    std::vector<Mount> mounts = host.has(Role::Postgres) ? dataMounts(project, facts) : std::vector<Mount>();
    if (const Mount *etcd = mountOf(etcdDataParent(project), facts);
        etcd != nullptr && host.has(Role::Etcd) && std::ranges::count(mounts, etcd->target, &Mount::target) == 0)
        mounts.push_back(*etcd);
    for (const Repository &repository : repositoriesOn(project, host)) {
        if (const Mount *own = mountOf(repository.path, facts);
            own != nullptr && std::ranges::count(mounts, own->target, &Mount::target) == 0)
            mounts.push_back(*own);
    }
    for (const Mount &mount : mounts) {
        const bool isManaged = formattedMountPoints(project, host).contains(mount.target);
        const bool needsEntry =
            isManaged || (mount.needsFstab && mount.source.startsWith(u"/dev/") && mount.target != u"/");
        if (!needsEntry || !fstabSource(mount.target, facts).isEmpty())
            continue;
        found.push_back(alertOn(
            host.name, AlertKind::NotAtBoot, AlertLevel::Warning,
            AlertText::tr("%1: %2 would not be mounted at boot.").arg(host.name, mount.target),
            AlertText::tr("/etc/fstab has no entry for it, so the cluster’s data would be missing after a reboot"),
            isManaged ? byDeploying(AlertText::tr("Deploy again to restore the entry."))
                      : Advice(AlertText::tr("Add an entry for %1 to /etc/fstab.").arg(mount.source))));
        found.back().subject = host.name + mount.target;
    }
}

/// What runs now and would not after a power cut.
void addBoot(const Project &project, const Host &host, const HostFacts &facts, std::vector<Alert> &found)
{
    const QStringList off{QStringLiteral("disabled"), QStringLiteral("masked"), QStringLiteral("masked-runtime")};
    QStringList units;
    for (const ClusterService *service : servicesOn(project, host))
        units << unitsOn(*service, project, facts);
    for (const QString &name : std::as_const(units)) {
        const UnitFact unit = facts.unit(name);
        if (unit.active != QLatin1String("active") || !off.contains(unit.enabled))
            continue;
        found.push_back(alertOn(host.name, AlertKind::NotAtBoot, AlertLevel::Warning,
                                AlertText::tr("%1: %2 is not enabled at boot.").arg(host.name, name),
                                AlertText::tr("the unit was disabled; it keeps running only until the next reboot"),
                                byDeploying(AlertText::tr("Deploy again to enable it."))));
        found.back().subject = host.name + name;
    }
    addDisksNotAtBoot(project, host, facts, found);
}

} // namespace

void addServers(const AlertSight &sight, std::vector<Alert> &found)
{
    for (const MemberStatus &member : sight.input.status.members) {
        const auto facts = sight.input.facts.constFind(member.name);
        if (facts == sight.input.facts.constEnd())
            continue;
        addPort(sight, member, *facts, found);
    }
    for (const Host &host : sight.input.project.hosts) {
        const auto facts = sight.input.facts.constFind(host.name);
        if (facts == sight.input.facts.constEnd())
            continue;
        addBoot(sight.input.project, host, *facts, found);
    }
}

QString portRivalOn(const AlertInput &input, const QString &member)
{
    return strangerOn(input.project.postgres.port, input.project.patroniUnit(), hostIn(input.facts, member));
}

} // namespace howdah
