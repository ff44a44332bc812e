#include "core/import/ansible/ansible_settings.h"

#include "core/import/import_text.h"
#include "core/import/repository_options.h"
#include "core/project/file/yaml_parser.h"

namespace howdah::importing {

namespace {

const auto playbookKey = QStringLiteral("postgresql_cluster");

/// postgresql_cluster is a map in some versions of the playbook, a list of one map or of one map a key in others.
Result<YamlValue> clusterMap(const ValueReader::Found &found)
{
    const auto hint = ImportText::tr(
        "The keys of postgresql_cluster are name, primary_port, replica_port, patroni_port and datadir_parent.");
    const YamlValue &value = *found.value;
    if (value.kind == YamlValue::Kind::Map)
        return value;
    YamlValue merged = YamlValue::ofMap({});
    merged.position = value.position;
    for (const YamlValue &item : value.items) {
        if (item.kind != YamlValue::Kind::Map)
            return fail(errorAt(found.file, item.position,
                                ImportText::tr("the items of postgresql_cluster must be maps"), hint));
        for (const YamlEntry &entry : item.entries) {
            if (merged.find(entry.key) != nullptr)
                return fail(errorAt(
                    found.file, entry.position, ImportText::tr("postgresql_cluster defines more than one cluster"),
                    ImportText::tr("A project describes one cluster. Import each cluster from a separate file.")));
            merged.entries.push_back(entry);
        }
    }
    if (value.kind != YamlValue::Kind::List)
        return fail(
            errorAt(found.file, value.position, ImportText::tr("postgresql_cluster must be a map or a list"), hint));
    return merged;
}

Result<> takeCluster(const VariableView &variables, ImportFaults &faults, Gathered &gathered)
{
    const ValueReader::Found found = ValueReader(variables, faults).find(playbookKey);
    const Result<YamlValue> map = clusterMap(found);
    if (!map)
        return fail(map.error());
    Project &project = gathered.project;
    const ValueReader cluster(*map, found.file, playbookKey + QLatin1Char('.'), faults, &variables);
    const std::optional<QString> name = cluster.text(QStringLiteral("name"));
    cluster.port(QStringLiteral("primary_port"), project.haproxy.primaryPort);
    cluster.port(QStringLiteral("replica_port"), project.haproxy.replicaPort);
    cluster.port(QStringLiteral("patroni_port"), project.patroni.restPort);
    const std::optional<QString> parent = cluster.text(QStringLiteral("datadir_parent"));
    if (faults.error())
        return fail(*faults.error());
    if (!name)
        return fail(errorAt(found.file, map->position, ImportText::tr("postgresql_cluster has no name"),
                            ImportText::tr("Add a cluster name, such as prod.")));
    project.cluster = clusterNameOf(*name, gathered.notes);
    project.postgres.dataParent = withoutTrailingSlash(parent.value_or(QString()).trimmed());
    return {};
}

std::vector<FoundDisk> takeDisks(const ValueReader &variables, bool ownershipOnly)
{
    std::vector<FoundDisk> disks;
    for (const ValueReader &disk : variables.maps(QStringLiteral("disk_list"))) {
        const std::optional<QString> point = disk.text(QStringLiteral("mount_point"));
        if (!point)
            disk.refuse({}, ImportText::tr("a disk has no mount_point"),
                        ImportText::tr("Each disk needs mount_point, device_raw and device_formatted."));
        const ValueReader devices = ownershipOnly ? disk.withoutMarking() : disk;
        // lsblk shows "xvdb", the playbook's users write either form.
        QString device = devices.text(QStringLiteral("device_raw")).value_or(QString());
        if (device.isEmpty())
            device = devices.text(QStringLiteral("device_formatted")).value_or(QString());
        if (!device.isEmpty() && !device.startsWith(QLatin1Char('/')))
            device.prepend(QLatin1String("/dev/"));
        disks.push_back({withoutTrailingSlash(point.value_or(QString())), device});
    }
    return disks;
}

} // namespace

Result<FoundSettings> takePlaybook(const VariableView &variables, Gathered &gathered)
{
    ImportFaults faults(ImportFaults::Answer::Stop);
    const ValueReader reader(variables, faults);
    FoundSettings settings;
    settings.etcdOnBalancers = reader.flag(QStringLiteral("use_external_dcs")).value_or(false);
    const bool addDisk = reader.flag(QStringLiteral("add_disk")).value_or(false);
    const bool addDisks = reader.flag(QStringLiteral("add_disks")).value_or(false);
    const ValueReader diskReader = addDisk || addDisks ? reader : reader.withoutMarking();
    const bool ownershipOnly = diskReader.flag(QStringLiteral("only_change_disk_permissions")).value_or(false);
    const std::vector<FoundDisk> disks = takeDisks(diskReader, ownershipOnly);
    if (faults.error())
        return fail(*faults.error());
    if (const Result<> cluster = takeCluster(variables, faults, gathered); !cluster)
        return fail(cluster.error());

    Project &project = gathered.project;
    if ((addDisk || addDisks) && !disks.empty()) {
        project.disks.mode = ownershipOnly ? DiskMode::OwnershipOnly : DiskMode::FormatAndMount;
        settings.disks = disks;
    } else if (addDisk || addDisks) {
        gathered.notes << ImportText::tr("add_disk is enabled but disk_list is empty, so no disks were imported.");
    }
    project.postgres.extensions = {QStringLiteral("postgis")};
    gathered.notes << ImportText::tr(
        "PostGIS will be installed, as in the playbook. For TimescaleDB, add \"timescaledb\" to postgres.extensions.");
    noteMissingBackups(gathered);
    gathered.notes << ImportText::tr(
        "Clients other than the project's hosts can connect only from the networks in postgres.client_networks.");
    gathered.notes << ImportText::tr("The playbook upgraded the operating system and rebooted the hosts. To do the "
                                     "same, enable os.upgrade and os.allow_reboot.");
    return settings;
}

} // namespace howdah::importing
