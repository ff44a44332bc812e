#include "core/project/file/project_writer.h"

#include "core/project/file/project_file.h"
#include "core/project/file/project_words.h"

namespace howdah {

namespace {

YamlValue listOf(const QStringList &texts)
{
    YamlValue list = YamlValue::ofList({});
    for (const QString &text : texts)
        list.items.push_back(YamlValue::ofText(text));
    return list;
}

YamlValue mapOf(const QMap<QString, QString> &texts)
{
    YamlValue map = YamlValue::ofMap({});
    for (auto it = texts.begin(); it != texts.end(); ++it)
        map.entries.push_back({it.key(), {}, YamlValue::ofText(it.value())});
    return map;
}

template <typename Enum> QString wordOf(Enum value, words::Table<Enum> table)
{
    for (const auto &[word, meaning] : table) {
        if (meaning == value)
            return QLatin1String(word);
    }
    return {};
}

/// A map under construction; add() skips what equals the default.
class MapWriter {
public:
    void always(const QString &key, YamlValue value) { map_.entries.push_back({key, {}, std::move(value)}); }
    void always(const QString &key, const QString &value) { always(key, YamlValue::ofText(value)); }
    void always(const QString &key, qint64 value) { always(key, QString::number(value)); }

    void add(const QString &key, const QString &value, const QString &standard = {})
    {
        if (value != standard)
            always(key, value);
    }
    void add(const QString &key, qint64 value, qint64 standard)
    {
        if (value != standard)
            always(key, value);
    }
    void addOptional(const QString &key, std::optional<int> value, std::optional<int> standard)
    {
        if (value && value != standard)
            always(key, *value);
    }
    void addSwitch(const QString &key, bool value, bool standard)
    {
        if (value != standard)
            always(key, value ? QStringLiteral("true") : QStringLiteral("false"));
    }
    template <typename Enum> void add(const QString &key, Enum value, Enum standard, words::Table<Enum> table)
    {
        if (value != standard)
            always(key, wordOf(value, table));
    }
    void add(const QString &key, const QStringList &value)
    {
        if (!value.isEmpty())
            always(key, listOf(value));
    }
    void add(const QString &key, const QMap<QString, QString> &value)
    {
        if (!value.isEmpty())
            always(key, mapOf(value));
    }
    void add(const QString &key, const MapWriter &inner)
    {
        if (!inner.map_.entries.empty())
            always(key, inner.map_);
    }
    void add(const QString &key, std::vector<YamlValue> items)
    {
        if (!items.empty())
            always(key, YamlValue::ofList(std::move(items)));
    }

    [[nodiscard]] const YamlValue &value() const { return map_; }

private:
    YamlValue map_ = YamlValue::ofMap({});
};

MapWriter sshMap(const SshAccess &ssh)
{
    MapWriter map;
    map.add(QStringLiteral("user"), ssh.user);
    map.add(QStringLiteral("port"), ssh.port, 0);
    map.add(QStringLiteral("key"), ssh.key);
    map.add(QStringLiteral("jump_host"), ssh.jumpHost);
    return map;
}

MapWriter tagsMap(const MemberTags &tags)
{
    const MemberTags standard;
    MapWriter map;
    map.addSwitch(QStringLiteral("nofailover"), tags.noFailover, standard.noFailover);
    map.add(QStringLiteral("failover_priority"), tags.failoverPriority, standard.failoverPriority);
    map.addSwitch(QStringLiteral("nosync"), tags.noSync, standard.noSync);
    map.addSwitch(QStringLiteral("noloadbalance"), tags.noLoadBalance, standard.noLoadBalance);
    map.addSwitch(QStringLiteral("clonefrom"), tags.cloneFrom, standard.cloneFrom);
    return map;
}

YamlValue hostMap(const Host &host)
{
    MapWriter map;
    map.always(QStringLiteral("name"), host.name);
    map.always(QStringLiteral("address"), host.address);
    map.add(QStringLiteral("cluster_address"), host.clusterAddress);
    QStringList roles;
    for (const Role role : host.roles)
        roles.append(name(role));
    map.always(QStringLiteral("roles"), listOf(roles));
    map.add(QStringLiteral("ssh"), sshMap(host.ssh));
    map.add(QStringLiteral("devices"), host.devices);
    map.add(QStringLiteral("adopt"), host.adopt);
    map.add(QStringLiteral("tags"), tagsMap(host.tags));
    return map.value();
}

MapWriter osMap(const OsSettings &os)
{
    const OsSettings standard;
    MapWriter map;
    map.addSwitch(QStringLiteral("upgrade"), os.upgrade, standard.upgrade);
    map.addSwitch(QStringLiteral("allow_reboot"), os.allowReboot, standard.allowReboot);
    map.addSwitch(QStringLiteral("time_sync"), os.timeSync, standard.timeSync);
    return map;
}

MapWriter disksMap(const DiskSettings &disks)
{
    const DiskSettings standard;
    MapWriter map;
    map.add(QStringLiteral("mode"), disks.mode, standard.mode, words::diskMode);
    map.add(QStringLiteral("filesystem"), disks.filesystem, standard.filesystem, words::filesystem);
    map.add(QStringLiteral("mount_points"), disks.mountPoints);
    std::vector<YamlValue> permissions;
    for (const WipePermission &permission : disks.allowWipe) {
        MapWriter item;
        item.always(QStringLiteral("host"), permission.host);
        item.always(QStringLiteral("device"), permission.deviceId);
        permissions.push_back(item.value());
    }
    map.add(QStringLiteral("allow_wipe"), std::move(permissions));
    return map;
}

MapWriter packagesMap(const PackageSettings &packages)
{
    MapWriter repository;
    repository.add(QStringLiteral("definition"), packages.repository.definition);
    repository.add(QStringLiteral("key_file"), packages.repository.keyFile);
    repository.add(QStringLiteral("names"), packages.repository.packageNames);
    repository.add(QStringLiteral("bin_dir"), packages.repository.binDir);
    repository.add(QStringLiteral("user"), packages.repository.user);
    MapWriter map;
    map.always(QStringLiteral("source"), wordOf(packages.source, words::packageSource));
    map.add(QStringLiteral("repository"), repository);
    map.add(QStringLiteral("proxy"), packages.proxy);
    map.add(QStringLiteral("folder"), packages.folder);
    map.add(QStringLiteral("extra"), packages.extra);
    return map;
}

MapWriter postgresMap(const PostgresSettings &postgres)
{
    const PostgresSettings standard;
    MapWriter map;
    map.add(QStringLiteral("version"), postgres.version, standard.version);
    map.always(QStringLiteral("port"), postgres.port);
    map.add(QStringLiteral("data_parent"), postgres.dataParent);
    map.add(QStringLiteral("wal_parent"), postgres.walParent);
    map.add(QStringLiteral("temp_parent"), postgres.tempParent);
    std::vector<YamlValue> tablespaces;
    for (const Tablespace &tablespace : postgres.tablespaces) {
        MapWriter item;
        item.always(QStringLiteral("name"), tablespace.name);
        item.always(QStringLiteral("parent"), tablespace.parent);
        tablespaces.push_back(item.value());
    }
    map.add(QStringLiteral("tablespaces"), std::move(tablespaces));
    map.add(QStringLiteral("extensions"), postgres.extensions);
    map.add(QStringLiteral("postgis_exclude"), postgres.postgisExclude);
    std::vector<YamlValue> databases;
    for (const Database &database : postgres.databases) {
        MapWriter item;
        item.always(QStringLiteral("name"), database.name);
        item.add(QStringLiteral("owner"), database.owner);
        item.add(QStringLiteral("extensions"), database.extensions);
        databases.push_back(item.value());
    }
    map.add(QStringLiteral("databases"), std::move(databases));
    std::vector<YamlValue> logicalSlots;
    for (const LogicalSlot &slot : postgres.logicalSlots) {
        MapWriter item;
        item.always(QStringLiteral("name"), slot.name);
        item.always(QStringLiteral("database"), slot.database);
        item.add(QStringLiteral("plugin"), slot.plugin, LogicalSlot().plugin);
        logicalSlots.push_back(item.value());
    }
    map.add(QStringLiteral("slots"), std::move(logicalSlots));
    map.add(QStringLiteral("parameters"), postgres.parameters);
    map.add(QStringLiteral("client_networks"), postgres.clientNetworks);
    map.add(QStringLiteral("hba"), postgres.hba);
    map.add(QStringLiteral("listen"), postgres.listen, standard.listen, words::listen);
    map.addSwitch(QStringLiteral("data_checksums"), postgres.dataChecksums, standard.dataChecksums);
    map.add(QStringLiteral("locale"), postgres.locale, standard.locale);
    map.add(QStringLiteral("first_leader"), postgres.firstLeader);
    map.addSwitch(QStringLiteral("adopted"), postgres.adopted, standard.adopted);
    std::vector<YamlValue> servers;
    for (const ServerToStop &server : postgres.stopOtherServers) {
        MapWriter item;
        item.always(QStringLiteral("host"), server.host);
        item.always(QStringLiteral("cluster"), server.cluster);
        servers.push_back(item.value());
    }
    map.add(QStringLiteral("stop_other_servers"), std::move(servers));
    return map;
}

MapWriter patroniMap(const PatroniSettings &patroni)
{
    const FailoverPreset preset = presetOf(patroni);
    PatroniSettings standard;
    applyPreset(preset, standard);
    MapWriter map;
    map.add(QStringLiteral("rest_port"), patroni.restPort, standard.restPort);
    map.add(QStringLiteral("failover_preset"), preset, FailoverPreset::None, words::failoverPreset);
    map.add(QStringLiteral("ttl"), patroni.ttl, standard.ttl);
    map.add(QStringLiteral("loop_wait"), patroni.loopWait, standard.loopWait);
    map.add(QStringLiteral("retry_timeout"), patroni.retryTimeout, standard.retryTimeout);
    map.addOptional(QStringLiteral("primary_start_timeout"), patroni.primaryStartTimeout, standard.primaryStartTimeout);
    map.add(QStringLiteral("failsafe_mode"), patroni.failsafeMode, standard.failsafeMode, words::failsafeMode);
    map.add(QStringLiteral("maximum_lag_on_failover"), patroni.maximumLagOnFailover, standard.maximumLagOnFailover);
    map.add(QStringLiteral("synchronous_mode"), patroni.synchronousMode, standard.synchronousMode,
            words::synchronousMode);
    map.addSwitch(QStringLiteral("quorum_commit"), patroni.quorumCommit, standard.quorumCommit);
    map.addSwitch(QStringLiteral("self_fencing"), patroni.selfFencing, standard.selfFencing);
    map.addOptional(QStringLiteral("synchronous_node_count"), patroni.synchronousNodeCount,
                    standard.synchronousNodeCount);
    map.add(QStringLiteral("watchdog"), patroni.watchdog, standard.watchdog, words::watchdog);
    MapWriter foreign;
    foreign.add(QStringLiteral("unit"), patroni.foreign.unit);
    foreign.add(QStringLiteral("data_dir"), patroni.foreign.dataDirectory);
    foreign.add(QStringLiteral("rest_user"), patroni.foreign.restUser, standard.foreign.restUser);
    map.add(QStringLiteral("foreign"), foreign);
    return map;
}

MapWriter etcdMap(const EtcdSettings &etcd)
{
    const EtcdSettings standard;
    MapWriter map;
    map.add(QStringLiteral("client_port"), etcd.clientPort, standard.clientPort);
    map.add(QStringLiteral("peer_port"), etcd.peerPort, standard.peerPort);
    map.addSwitch(QStringLiteral("own_service"), etcd.ownService, standard.ownService);
    map.add(QStringLiteral("data_parent"), etcd.dataParent);
    return map;
}

MapWriter s3Map(const S3Settings &s3)
{
    const S3Settings standard;
    MapWriter map;
    map.add(QStringLiteral("bucket"), s3.bucket);
    map.add(QStringLiteral("endpoint"), s3.endpoint);
    map.add(QStringLiteral("port"), s3.port, standard.port);
    map.add(QStringLiteral("region"), s3.region);
    map.add(QStringLiteral("uri_style"), s3.uriStyle, standard.uriStyle, words::uriStyle);
    map.add(QStringLiteral("credentials"), s3.credentials, standard.credentials, words::credentials);
    map.add(QStringLiteral("ca_file"), s3.caFile);
    return map;
}

MapWriter azureMap(const AzureSettings &azure)
{
    const AzureSettings standard;
    MapWriter map;
    map.add(QStringLiteral("account"), azure.account);
    map.add(QStringLiteral("container"), azure.container);
    map.add(QStringLiteral("endpoint"), azure.endpoint, standard.endpoint);
    map.add(QStringLiteral("port"), azure.port, standard.port);
    map.add(QStringLiteral("uri_style"), azure.uriStyle, standard.uriStyle, words::uriStyle);
    map.add(QStringLiteral("key_type"), azure.keyType, standard.keyType, words::azureKeyType);
    map.add(QStringLiteral("ca_file"), azure.caFile);
    return map;
}

MapWriter sftpMap(const SftpSettings &sftp)
{
    MapWriter map;
    map.add(QStringLiteral("host"), sftp.host);
    map.add(QStringLiteral("port"), sftp.port, SftpSettings().port);
    map.add(QStringLiteral("user"), sftp.user);
    map.add(QStringLiteral("host_key"), sftp.hostKey);
    return map;
}

/// `alwaysType`: also write "type: none".
MapWriter repositoryMap(const RepositorySettings &repository, bool alwaysType = false)
{
    const RepositorySettings standard;
    MapWriter map;
    if (alwaysType || repository.type != standard.type)
        map.always(QStringLiteral("type"), wordOf(repository.type, words::repositoryType));
    map.add(QStringLiteral("s3"), s3Map(repository.s3));
    map.add(QStringLiteral("azure"), azureMap(repository.azure));
    map.add(QStringLiteral("sftp"), sftpMap(repository.sftp));
    map.add(QStringLiteral("path"), repository.path, standard.path);
    map.addSwitch(QStringLiteral("encrypt"), repository.encrypt, standard.encrypt);
    map.add(QStringLiteral("retain_days"), repository.retainDays, standard.retainDays);
    map.add(QStringLiteral("retain_differential"), repository.retainDifferential, standard.retainDifferential);
    map.add(QStringLiteral("full_schedule"), repository.fullSchedule, standard.fullSchedule);
    map.add(QStringLiteral("differential_schedule"), repository.differentialSchedule, standard.differentialSchedule);
    return map;
}

MapWriter cloneSourceMap(const CloneSource &source)
{
    MapWriter map = repositoryMap(source.repository);
    map.add(QStringLiteral("cluster"), source.cluster);
    map.add(QStringLiteral("target_type"), source.target.kind, TargetKind::Latest, words::targetKind);
    map.add(QStringLiteral("target"), source.target.value);
    map.addSwitch(QStringLiteral("target_exclusive"), source.target.exclusive, false);
    return map;
}

MapWriter restoreTestMap(const RestoreTestSettings &test)
{
    MapWriter map;
    map.add(QStringLiteral("schedule"), test.schedule);
    map.add(QStringLiteral("host"), test.host);
    map.add(QStringLiteral("sql"), test.sql);
    map.add(QStringLiteral("database"), test.database, RestoreTestSettings().database);
    return map;
}

MapWriter backupMap(const BackupSettings &backup)
{
    const BackupSettings standard;
    MapWriter map = repositoryMap(backup, true);
    map.addSwitch(QStringLiteral("replicas_from_backup"), backup.replicasFromBackup, standard.replicasFromBackup);
    map.addSwitch(QStringLiteral("start_from_backup"), backup.startFromBackup, standard.startFromBackup);
    map.add(QStringLiteral("start_from_repository"), backup.startFromRepository, standard.startFromRepository);
    map.add(QStringLiteral("second"), repositoryMap(backup.second));
    map.add(QStringLiteral("source"), cloneSourceMap(backup.source));
    map.add(QStringLiteral("test"), restoreTestMap(backup.test));
    return map;
}

MapWriter haproxyMap(const HaproxySettings &haproxy)
{
    const HaproxySettings standard;
    MapWriter map;
    map.always(QStringLiteral("primary_port"), haproxy.primaryPort);
    map.always(QStringLiteral("replica_port"), haproxy.replicaPort);
    map.add(QStringLiteral("stats_port"), haproxy.statsPort, standard.statsPort);
    map.add(QStringLiteral("stats_bind"), haproxy.statsBind, standard.statsBind);
    map.add(QStringLiteral("stats_user"), haproxy.statsUser);
    map.add(QStringLiteral("maximum_replica_lag"), haproxy.maximumReplicaLag, standard.maximumReplicaLag);
    map.addSwitch(QStringLiteral("read_fallback"), haproxy.readFallback, standard.readFallback);
    map.add(QStringLiteral("virtual_ip"), haproxy.virtualIp);
    map.add(QStringLiteral("virtual_router_id"), haproxy.virtualRouterId, standard.virtualRouterId);
    return map;
}

MapWriter poolerMap(const PoolerSettings &pooler)
{
    const PoolerSettings standard;
    MapWriter map;
    map.addSwitch(QStringLiteral("enabled"), pooler.enabled, standard.enabled);
    map.add(QStringLiteral("mode"), pooler.mode, standard.mode, words::poolMode);
    map.add(QStringLiteral("primary_port"), pooler.primaryPort, standard.primaryPort);
    map.add(QStringLiteral("replica_port"), pooler.replicaPort, standard.replicaPort);
    map.add(QStringLiteral("pool_size"), pooler.poolSize, standard.poolSize);
    map.add(QStringLiteral("max_clients"), pooler.maxClients, standard.maxClients);
    return map;
}

MapWriter securityMap(const SecuritySettings &security)
{
    const SecuritySettings standard;
    MapWriter map;
    map.addSwitch(QStringLiteral("tls"), security.tls, standard.tls);
    map.addSwitch(QStringLiteral("plain_clients"), security.plainClients, standard.plainClients);
    map.add(QStringLiteral("names"), security.names);
    map.add(QStringLiteral("ca_file"), security.caFile);
    map.add(QStringLiteral("ca_key_file"), security.caKeyFile);
    map.add(QStringLiteral("firewall"), security.firewall, standard.firewall, words::firewall);
    return map;
}

MapWriter emailMap(const EmailReceiver &email)
{
    const EmailReceiver standard;
    MapWriter map;
    map.add(QStringLiteral("to"), email.to);
    map.add(QStringLiteral("from"), email.from);
    map.add(QStringLiteral("server"), email.server);
    map.add(QStringLiteral("port"), email.port, standard.port);
    map.add(QStringLiteral("user"), email.user);
    map.addSwitch(QStringLiteral("tls"), email.tls, standard.tls);
    return map;
}

MapWriter monitoringPortsMap(const MonitoringPorts &ports)
{
    const MonitoringPorts standard;
    MapWriter map;
    map.add(QStringLiteral("node"), ports.node, standard.node);
    map.add(QStringLiteral("etcd"), ports.etcd, standard.etcd);
    map.add(QStringLiteral("haproxy"), ports.haproxy, standard.haproxy);
    map.add(QStringLiteral("prometheus"), ports.prometheus, standard.prometheus);
    map.add(QStringLiteral("alertmanager"), ports.alertmanager, standard.alertmanager);
    return map;
}

MapWriter monitoringMap(const MonitoringSettings &monitoring)
{
    const MonitoringSettings standard;
    MapWriter map;
    map.add(QStringLiteral("scrapers"), monitoring.scrapers);
    map.addSwitch(QStringLiteral("prometheus"), monitoring.prometheus, standard.prometheus);
    map.add(QStringLiteral("hosts"), monitoring.hosts);
    map.add(QStringLiteral("retain_days"), monitoring.retainDays, standard.retainDays);
    map.add(QStringLiteral("retain_mb"), monitoring.retainMegabytes, standard.retainMegabytes);
    map.add(QStringLiteral("email"), emailMap(monitoring.email));
    map.addSwitch(QStringLiteral("webhook"), monitoring.webhook, standard.webhook);
    map.addSwitch(QStringLiteral("slack"), monitoring.slack, standard.slack);
    map.addSwitch(QStringLiteral("pagerduty"), monitoring.pagerDuty, standard.pagerDuty);
    map.addSwitch(QStringLiteral("heartbeat"), monitoring.heartbeat, standard.heartbeat);
    map.add(QStringLiteral("ca_file"), monitoring.caFile);
    map.add(QStringLiteral("ports"), monitoringPortsMap(monitoring.ports));
    return map;
}

} // namespace

YamlValue projectDocument(const Project &project)
{
    MapWriter map;
    map.always(QStringLiteral("howdah"), projectFormat);
    map.always(QStringLiteral("id"), project.id);
    map.always(QStringLiteral("cluster"), project.cluster);
    map.add(QStringLiteral("ssh"), sshMap(project.ssh));
    std::vector<YamlValue> hosts;
    for (const Host &host : project.hosts)
        hosts.push_back(hostMap(host));
    map.add(QStringLiteral("hosts"), std::move(hosts));
    map.add(QStringLiteral("os"), osMap(project.os));
    map.add(QStringLiteral("disks"), disksMap(project.disks));
    map.add(QStringLiteral("packages"), packagesMap(project.packages));
    map.add(QStringLiteral("postgres"), postgresMap(project.postgres));
    map.add(QStringLiteral("patroni"), patroniMap(project.patroni));
    map.add(QStringLiteral("etcd"), etcdMap(project.etcd));
    map.add(QStringLiteral("backup"), backupMap(project.backup));
    map.add(QStringLiteral("haproxy"), haproxyMap(project.haproxy));
    map.add(QStringLiteral("pooler"), poolerMap(project.pooler));
    map.add(QStringLiteral("security"), securityMap(project.security));
    map.add(QStringLiteral("monitoring"), monitoringMap(project.monitoring));
    map.add(QStringLiteral("accepted_warnings"), project.acceptedWarnings);
    return map.value();
}

} // namespace howdah
