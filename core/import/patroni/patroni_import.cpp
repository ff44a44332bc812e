#include "core/import/patroni/patroni_import.h"

#include "core/import/import_text.h"
#include "core/import/patroni/member_tags.h"
#include "core/import/project_values.h"
#include "core/import/repository_options.h"
#include "core/import/topology.h"
#include "core/project/file/yaml_parser.h"
#include "core/project/network_address.h"

#include <algorithm>

namespace howdah::importing {

namespace {

constexpr std::size_t mostMembers = 500;

ImportFaults lenient()
{
    return ImportFaults(ImportFaults::Answer::LeaveOut);
}

QString scopeOf(const VariableFile &file)
{
    const YamlValue *scope = file.document.find(QStringLiteral("scope"));
    return scope == nullptr ? QString() : scope->text;
}

/// Every cluster that the files speak of.
QStringList clustersOf(const PatroniSource &source)
{
    QStringList names;
    for (const VariableFile &file : source.configurations)
        names << scopeOf(file);
    for (const ListedMember &member : source.members)
        names << member.cluster;
    names.removeAll(QString());
    names.removeDuplicates();
    return names;
}

Result<QString> chosen(const PatroniSource &source)
{
    const QStringList names = clustersOf(source);
    if (!source.cluster.isEmpty() && !names.isEmpty() && !names.contains(source.cluster))
        return fail(ErrorKind::Usage, ImportText::tr("cluster %1 was not found in the files").arg(source.cluster),
                    ImportText::tr("Available clusters: %1.").arg(fewOf(names)));
    if (source.cluster.isEmpty() && names.size() != 1)
        return fail(
            ErrorKind::Usage,
            names.isEmpty() ? ImportText::tr("no cluster name (scope) was found")
                            : ImportText::tr("the files describe several clusters: %1").arg(fewOf(names)),
            ImportText::tr("Specify the cluster to import: --cluster %1.").arg(names.value(0, QStringLiteral("NAME"))));
    return source.cluster.isEmpty() ? names.front() : source.cluster;
}

/// A loopback address does not identify a host, and a project has one client port. A list with other addresses stays unmarked.
void takeEtcdAddresses(const ForeignText &list, QStringList &hosts, EtcdSettings &etcd)
{
    bool isComplete = true;
    for (const QString &address : list.text.split(QLatin1Char(','), Qt::SkipEmptyParts)) {
        const QString host = hostOf(address);
        const std::optional<QHostAddress> ip = parseIpAddress(host);
        const int port = portOf(address);
        if (host.isEmpty() || host == QLatin1String("localhost") || (ip && ip->isLoopback())) {
            isComplete = false;
            continue;
        }
        if (port > 0 && hosts.isEmpty())
            etcd.clientPort = port;
        isComplete = isComplete && (port == 0 || port == etcd.clientPort);
        hosts << host;
    }
    if (isComplete)
        list.mark();
}

/// Adds the addresses of the etcd members that a configuration names.
void addEtcdMembers(const ValueReader &configuration, QStringList &hosts, EtcdSettings &etcd)
{
    for (const char *section : {"etcd3", "etcd"}) {
        const std::optional<ValueReader> found = configuration.map(QLatin1String(section));
        if (!found)
            continue;
        std::vector<ForeignText> lists = found->peekAll(QStringLiteral("hosts"));
        if (lists.empty())
            lists = found->peekAll(QStringLiteral("host"));
        for (const ForeignText &list : lists)
            takeEtcdAddresses(list, hosts, etcd);
    }
    hosts.removeDuplicates();
}

Host &member(Project &project, const QString &name, const QString &address)
{
    const auto found =
        std::find_if(project.hosts.begin(), project.hosts.end(), [&](const Host &host) { return host.name == name; });
    if (found != project.hosts.end())
        return *found;
    Host host;
    host.name = name;
    host.address = address.isEmpty() ? name : address;
    host.roles = {Role::Postgres};
    return project.hosts.emplace_back(host);
}

Result<> takeMember(const ValueReader &configuration, Gathered &gathered)
{
    Project &project = gathered.project;
    const auto address = [&](const char *section) {
        const std::optional<ValueReader> found = configuration.map(QLatin1String(section));
        return (found ? found->peek(QStringLiteral("connect_address")) : std::nullopt).value_or(ForeignText());
    };
    const std::optional<QString> name = configuration.text(QStringLiteral("name"));
    const ForeignText postgres = address("postgresql");
    const ForeignText api = address("restapi");
    const QString at = hostOf(hostOf(postgres.text).isEmpty() ? api.text : postgres.text);
    if (!name && at.isEmpty())
        return {};
    Host &host = member(project, name.value_or(at), at); // Patroni may have its name from the environment
    for (const auto &[given, port] : {std::pair{postgres, project.postgres.port}, {api, project.patroni.restPort}}) {
        if (hostOf(given.text) == host.address && (portOf(given.text) == 0 || portOf(given.text) == port))
            given.mark();
    }
    const std::optional<ValueReader> tags = configuration.map(QStringLiteral("tags"));
    return tags ? takeMemberTags(*tags, host, gathered.notes) : Result<>();
}

void placeVoters(const QStringList &voters, Gathered &gathered)
{
    Project &project = gathered.project;
    QStringList apart;
    for (const QString &voter : voters) {
        const auto found = std::find_if(project.hosts.begin(), project.hosts.end(),
                                        [&](const Host &host) { return host.address == voter || host.name == voter; });
        if (found != project.hosts.end())
            found->roles.insert(Role::Etcd);
        else
            apart << voter;
    }
    for (const QString &voter : apart) {
        Host host;
        host.name = parseIpAddress(voter) ? QStringLiteral("etcd%1").arg(apart.indexOf(voter) + 1) : voter;
        host.address = voter;
        host.roles = {Role::Etcd};
        project.hosts.push_back(host);
    }
    if (!apart.isEmpty())
        gathered.notes << ImportText::tr("These hosts run only etcd: %1. If other clusters use that etcd, remove these "
                                         "hosts from the project and assign the etcd role to the PostgreSQL hosts.")
                              .arg(apart.join(QStringLiteral(", ")));
    if (!voters.isEmpty())
        return;
    for (Host &host : project.hosts)
        host.roles.insert(Role::Etcd);
}

/// The current dynamic configuration takes precedence over the one that the cluster was created with.
ValueReader sharedSettings(const ValueReader &configuration, const PatroniSource &source, ImportFaults &faults)
{
    static const YamlValue nothing = YamlValue::ofMap({});
    if (!source.dynamicSettings.empty())
        return {source.dynamicSettings.front().document, source.dynamicSettings.front().name, {}, faults};
    const std::optional<ValueReader> bootstrap = configuration.map(QStringLiteral("bootstrap"));
    const std::optional<ValueReader> initial = bootstrap ? bootstrap->map(QStringLiteral("dcs")) : std::nullopt;
    return initial.value_or(ValueReader(nothing, configuration.file(), {}, faults));
}

/// A project with one member has no replica, so there a delay is only reported.
Result<> checkDelay(const ValueReader &settings, Gathered &gathered)
{
    const auto delay = QStringLiteral("recovery_min_apply_delay");
    const std::optional<ValueReader> postgresql = settings.map(QStringLiteral("postgresql"));
    for (const char *name : {"recovery_conf", "parameters", "parameters_replica"}) {
        const std::optional<ValueReader> section = postgresql ? postgresql->map(QLatin1String(name)) : std::nullopt;
        if (!section || !isConfigured(*section, delay))
            continue;
        if (gathered.project.hosts.size() > 1)
            return fail(unsupported(Topology::Delayed, section->find(delay), delay));
        gathered.notes << ImportText::tr(
            "Howdah does not support delayed replicas (recovery_min_apply_delay). The only "
            "member was imported as the leader; replicas that you add are not delayed.");
    }
    return {};
}

Result<> checkPatroniTopology(const ValueReader &configuration, const ValueReader &shared, Gathered &gathered)
{
    if (const auto citus = QStringLiteral("citus"); isConfigured(configuration, citus))
        return fail(unsupported(Topology::Citus, configuration.find(citus), citus));
    const auto standby = QStringLiteral("standby_cluster");
    if (const std::optional<ValueReader> upstream = shared.map(standby)) {
        for (const char *key : {"host", "port", "restore_command"}) {
            if (isConfigured(*upstream, QLatin1String(key)))
                return fail(unsupported(Topology::StandbyCluster, shared.find(standby), standby));
        }
    }
    if (Result<> checked = checkDelay(configuration, gathered); !checked)
        return checked;
    return checkDelay(shared, gathered);
}

Result<> takeListed(const ListedMember &listed, ImportFaults &faults, Gathered &gathered)
{
    if (listed.isCitus)
        return fail(unsupported(Topology::Citus, {nullptr, listed.file}, QStringLiteral("Group")));
    if (listed.isStandbyLeader)
        return fail(unsupported(Topology::StandbyCluster, {nullptr, listed.file}, QStringLiteral("Standby Leader")));
    Project &project = gathered.project;
    Host &host = member(project, listed.name, listed.address);
    if (listed.isLeader)
        project.postgres.firstLeader = host.name;
    if ((listed.port != 0 && listed.port != project.postgres.port)
        || (!listed.address.isEmpty() && listed.address != host.address))
        gathered.notes << ImportText::tr(
                              "%1 lists member %2 at address %3, port %4; the project uses address %5, port %6.")
                              .arg(listed.file, listed.name, listed.address,
                                   QString::number(listed.port == 0 ? project.postgres.port : listed.port),
                                   host.address, QString::number(project.postgres.port));
    return takeMemberTags(ValueReader(listed.tags, listed.file, {}, faults), host, gathered.notes);
}

Result<> takePatroniMembers(const std::vector<ValueReader> &configurations, const PatroniSource &source,
                            const QString &cluster, ImportFaults &faults, Gathered &gathered)
{
    for (const ValueReader &configuration : configurations) {
        if (Result<> taken = takeMember(configuration, gathered); !taken)
            return taken;
    }
    for (const ListedMember &listed : source.members) {
        if (!listed.cluster.isEmpty() && listed.cluster != cluster) {
            gathered.notes << ImportText::tr("The members of cluster %1 were not imported.").arg(listed.cluster);
            continue;
        }
        if (Result<> taken = takeListed(listed, faults, gathered); !taken)
            return taken;
    }
    for (const ValueReader &configuration : configurations) {
        if (Result<> checked =
                checkPatroniTopology(configuration, sharedSettings(configuration, source, faults), gathered);
            !checked)
            return checked;
    }
    return {};
}

/// Members repeat the settings of the first one, and bootstrap.dcs repeats the dynamic configuration.
void markRepeatedSettings(const std::vector<VariableFile> &files, const PatroniSource &source)
{
    const YamlValue &first = files.front().document;
    const YamlValue *bootstrap = first.find(QStringLiteral("bootstrap"));
    const YamlValue *initial = bootstrap == nullptr ? nullptr : bootstrap->find(QStringLiteral("dcs"));
    if (initial != nullptr && !source.dynamicSettings.empty())
        markRepeated(source.dynamicSettings.front().document, *initial);
    for (const VariableFile &file : files)
        markRepeated(first, file.document);
}

/// The settings of the cluster are those of the first configuration.
void takeWholeCluster(const ValueReader &configuration, const PatroniSource &source, ImportFaults &faults,
                      Gathered &gathered)
{
    if (!source.members.empty() && source.members.front().port > 0)
        gathered.project.postgres.port = source.members.front().port;
    takePatroniSettings(configuration, sharedSettings(configuration, source, faults), gathered);
    for (const char *other : {"consul", "zookeeper", "exhibitor", "kubernetes", "raft"}) {
        if (configuration.find(QLatin1String(other)).value != nullptr)
            gathered.notes << ImportText::tr("The new cluster uses etcd instead of %1.").arg(QLatin1String(other));
    }
}

} // namespace

Result<QString> importPatroni(const PatroniSource &source, Gathered &gathered)
{
    if (source.members.size() > mostMembers)
        return fail(ErrorKind::Usage, ImportText::tr("the member list has more than %1 members").arg(mostMembers),
                    ImportText::tr("Import the output of `patronictl list` for this cluster only."));
    const Result<QString> cluster = chosen(source);
    if (!cluster)
        return fail(cluster.error());
    Project &project = gathered.project;
    project.cluster = clusterNameOf(*cluster, gathered.notes);

    ImportFaults faults = lenient();
    std::vector<VariableFile> files;
    std::copy_if(source.configurations.begin(), source.configurations.end(), std::back_inserter(files),
                 [&](const VariableFile &file) { return scopeOf(file).isEmpty() || scopeOf(file) == *cluster; });
    if (files.empty())
        files.push_back({{}, YamlValue::ofMap({})});
    std::vector<ValueReader> configurations;
    QStringList voters;
    for (const VariableFile &file : files) {
        configurations.emplace_back(file.document, file.name, QString(), faults).mark(QStringLiteral("scope"));
        addEtcdMembers(configurations.back(), voters, project.etcd);
    }
    takeWholeCluster(configurations.front(), source, faults, gathered);
    markRepeatedSettings(files, source);
    if (const Result<> taken = takePatroniMembers(configurations, source, *cluster, faults, gathered); !taken)
        return fail(taken.error());
    if (project.hosts.empty())
        return fail(ErrorKind::Usage, ImportText::tr("no members of cluster %1 were found in the files").arg(*cluster),
                    ImportText::tr("Save the output of `patronictl list` and add it as a second file."));
    if (source.members.empty() && source.configurations.size() == 1)
        gathered.notes << ImportText::tr(
            "A patroni.yml describes only one member. To import the others, add the output of `patronictl list` as a "
            "second file, or add each member's patroni.yml.");
    placeVoters(voters, gathered);
    gathered.notes << ImportText::tr("The members' addresses are also used for SSH. Set the SSH user. If a host has a "
                                     "separate SSH address, enter that as its address.");
    gathered.notes << ImportText::tr("A Patroni configuration does not include databases or load balancers. Fill in "
                                     "postgres.databases and assign the haproxy role to a host.");
    noteMissingBackups(gathered);
    gathered.notes << faults.notes() << gathered.secrets.notes();
    return ImportText::tr("a Patroni configuration");
}

} // namespace howdah::importing
