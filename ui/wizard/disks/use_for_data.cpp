#include "ui/wizard/disks/use_for_data.h"

#include "ui/wizard/disks/choose_alike.h"
#include "ui/wizard/disks/device_class.h"

#include <algorithm>

namespace howdah::ui {

namespace {

/// The innermost mount point that contains the data directory; empty if none does.
QString mountPointOfData(const Project &project)
{
    const QString parent = project.postgres.dataParent + QLatin1Char('/');
    QString found;
    for (const QString &point : project.disks.mountPoints) {
        if (parent.startsWith(point + QLatin1Char('/')) && point.size() > found.size())
            found = point;
    }
    return found;
}

QString unusedMountPoint(const Project &project, const ClusterFacts &facts)
{
    for (int number = 1;; ++number) {
        const QString point = QStringLiteral("/data%1").arg(number);
        const auto isMounted = [&](const HostFacts &host) { return host.mountAt(point) != nullptr; };
        if (!project.disks.mountPoints.contains(point) && purposesOf(project, point).empty()
            && std::none_of(facts.begin(), facts.end(), isMounted))
            return point;
    }
}

/// The mount point of the data, which is added if there is none; empty if deployed data would have to move.
QString addDataMountPoint(Project &project, const ClusterFacts &facts, bool deployed)
{
    QString point = mountPointOfData(project);
    if ((point.isEmpty() || project.disks.mode == DiskMode::None) && deployed)
        return {};
    if (point.isEmpty()) {
        if (project.postgres.dataParent.isEmpty())
            project.postgres.dataParent = unusedMountPoint(project, facts);
        point = project.postgres.dataParent;
        project.disks.mountPoints << point;
    }
    return point;
}

/// Empty if the purpose has a directory already.
QString addMountPoint(Project &project, const ClusterFacts &facts, DiskPurpose purpose)
{
    if ((purpose == DiskPurpose::Wal && !project.postgres.walParent.isEmpty())
        || (purpose == DiskPurpose::Temp && !project.postgres.tempParent.isEmpty())
        || (purpose == DiskPurpose::Etcd && !project.etcd.dataParent.isEmpty()))
        return {};
    QString point = unusedMountPoint(project, facts);
    project.disks.mountPoints << point;
    setPurpose(project, point, purpose);
    return point;
}

} // namespace

ClusterFacts memberFacts(const Workspace &workspace)
{
    ClusterFacts facts;
    for (const Host *host : workspace.document.project().withRole(Role::Postgres)) {
        if (const HostFacts *known = workspace.knowledge.facts(host->name))
            facts.insert(host->name, *known);
    }
    return facts;
}

bool isDeployed(const Workspace &workspace)
{
    const std::vector<Host> &hosts = workspace.document.project().hosts;
    return workspace.hasServed() || std::any_of(hosts.begin(), hosts.end(), [&](const Host &host) {
               const HostFacts *facts = workspace.knowledge.facts(host.name);
               return !host.adopt.isEmpty() || (facts != nullptr && (facts->patroni || !facts->control.isEmpty()));
           });
}

std::optional<DataDiskOffer> dataDiskOffer(const Workspace &workspace, const QString &hostName, const QString &path,
                                           DiskPurpose purpose)
{
    Project project = workspace.document.project();
    const Host *host = project.findHost(hostName);
    const HostFacts *own = workspace.knowledge.facts(hostName);
    const BlockDevice *device = own == nullptr ? nullptr : own->device(path);
    if (host == nullptr || device == nullptr || project.disks.mode == DiskMode::OwnershipOnly
        || classOf(*device, project, *host, *own) != DeviceClass::Blank || !chosenFor(*device, *host, *own).isEmpty())
        return std::nullopt;

    const ClusterFacts facts = memberFacts(workspace);
    const QString point = purpose == DiskPurpose::Data ? addDataMountPoint(project, facts, isDeployed(workspace))
                                                       : addMountPoint(project, facts, purpose);
    if (point.isEmpty() || host->devices.contains(point))
        return std::nullopt;
    project.disks.mode = DiskMode::FormatAndMount;
    for (Host &one : project.hosts) {
        if (one.name == hostName)
            one.devices.insert(point, storedName(*device));
    }
    Project onlyData = project;
    onlyData.disks.mountPoints = QStringList{point};
    project.hosts = chooseAlike(onlyData, facts);

    DataDiskOffer offer{project, point, {}, {}};
    for (const Host *member : project.withRole(Role::Postgres)) {
        const Host *before = workspace.document.project().findHost(member->name);
        const HostFacts *known = workspace.knowledge.facts(member->name);
        const BlockDevice *chosen = known == nullptr ? nullptr : known->device(member->devices.value(point));
        if (!member->devices.contains(point))
            offer.unmatched << member->name;
        else if (chosen != nullptr && !before->devices.contains(point))
            offer.devices << QStringLiteral("%1: %2").arg(member->name, shortName(*chosen));
    }
    return offer;
}

} // namespace howdah::ui
