#include "core/project/file/reader_v1.h"

#include "core/project/calendar.h"
#include "core/project/file/map_reader.h"
#include "core/project/file/project_words.h"

#include <algorithm>

namespace howdah {

namespace {

void readSsh(MapReader &map, SshAccess &ssh)
{
    map.text(QStringLiteral("user"), ssh.user);
    map.integer(QStringLiteral("port"), ssh.port);
    map.text(QStringLiteral("key"), ssh.key);
    map.text(QStringLiteral("jump_host"), ssh.jumpHost);
}

void readRoles(MapReader &map, Host &host)
{
    QStringList names;
    map.texts(QStringLiteral("roles"), names);
    for (const QString &name : names) {
        if (const std::optional<Role> role = roleFromName(name))
            host.roles.insert(*role);
        else
            map.complain(QStringLiteral("roles"), ReaderText::tr("unknown role \"%1\"").arg(name),
                         ReaderText::tr("Valid roles are postgres, etcd and haproxy."));
    }
}

void readTags(MapReader &map, MemberTags &tags)
{
    map.boolean(QStringLiteral("nofailover"), tags.noFailover);
    map.integer(QStringLiteral("failover_priority"), tags.failoverPriority);
    map.boolean(QStringLiteral("nosync"), tags.noSync);
    map.boolean(QStringLiteral("noloadbalance"), tags.noLoadBalance);
    map.boolean(QStringLiteral("clonefrom"), tags.cloneFrom);
}

void readHost(MapReader &map, Host &host)
{
    map.text(QStringLiteral("name"), host.name);
    map.text(QStringLiteral("address"), host.address);
    map.text(QStringLiteral("cluster_address"), host.clusterAddress);
    readRoles(map, host);
    map.map(QStringLiteral("ssh"), [&](MapReader &ssh) { readSsh(ssh, host.ssh); });
    map.textMap(QStringLiteral("devices"), host.devices);
    map.text(QStringLiteral("adopt"), host.adopt);
    map.map(QStringLiteral("tags"), [&](MapReader &tags) { readTags(tags, host.tags); });
}

void readOs(MapReader &map, OsSettings &os)
{
    map.boolean(QStringLiteral("upgrade"), os.upgrade);
    map.boolean(QStringLiteral("allow_reboot"), os.allowReboot);
    map.boolean(QStringLiteral("time_sync"), os.timeSync);
}

void readDisks(MapReader &map, DiskSettings &disks)
{
    map.choice(QStringLiteral("mode"), disks.mode, words::diskMode);
    map.choice(QStringLiteral("filesystem"), disks.filesystem, words::filesystem);
    map.texts(QStringLiteral("mount_points"), disks.mountPoints);
    map.maps(QStringLiteral("allow_wipe"), [&](MapReader &item) {
        WipePermission permission;
        item.text(QStringLiteral("host"), permission.host);
        item.text(QStringLiteral("device"), permission.deviceId);
        disks.allowWipe.push_back(permission);
    });
}

void readPackages(MapReader &map, PackageSettings &packages)
{
    map.choice(QStringLiteral("source"), packages.source, words::packageSource);
    map.map(QStringLiteral("repository"), [&](MapReader &repository) {
        repository.text(QStringLiteral("definition"), packages.repository.definition);
        repository.text(QStringLiteral("key_file"), packages.repository.keyFile);
        repository.textMap(QStringLiteral("names"), packages.repository.packageNames);
        repository.text(QStringLiteral("bin_dir"), packages.repository.binDir);
        repository.text(QStringLiteral("user"), packages.repository.user);
    });
    map.text(QStringLiteral("proxy"), packages.proxy);
    map.text(QStringLiteral("folder"), packages.folder);
    map.texts(QStringLiteral("extra"), packages.extra);
}

void readPostgres(MapReader &map, PostgresSettings &postgres)
{
    map.integer(QStringLiteral("version"), postgres.version);
    map.integer(QStringLiteral("port"), postgres.port);
    map.text(QStringLiteral("data_parent"), postgres.dataParent);
    map.text(QStringLiteral("wal_parent"), postgres.walParent);
    map.text(QStringLiteral("temp_parent"), postgres.tempParent);
    map.maps(QStringLiteral("tablespaces"), [&](MapReader &item) {
        Tablespace tablespace;
        item.text(QStringLiteral("name"), tablespace.name);
        item.text(QStringLiteral("parent"), tablespace.parent);
        postgres.tablespaces.push_back(tablespace);
    });
    map.texts(QStringLiteral("extensions"), postgres.extensions);
    map.texts(QStringLiteral("postgis_exclude"), postgres.postgisExclude);
    map.maps(QStringLiteral("databases"), [&](MapReader &item) {
        Database database;
        item.text(QStringLiteral("name"), database.name);
        item.text(QStringLiteral("owner"), database.owner);
        item.texts(QStringLiteral("extensions"), database.extensions);
        postgres.databases.push_back(database);
    });
    map.maps(QStringLiteral("slots"), [&](MapReader &item) {
        LogicalSlot slot;
        item.text(QStringLiteral("name"), slot.name);
        item.text(QStringLiteral("database"), slot.database);
        item.text(QStringLiteral("plugin"), slot.plugin);
        postgres.logicalSlots.push_back(slot);
    });
    map.textMap(QStringLiteral("parameters"), postgres.parameters);
    map.texts(QStringLiteral("client_networks"), postgres.clientNetworks);
    map.texts(QStringLiteral("hba"), postgres.hba);
    map.choice(QStringLiteral("listen"), postgres.listen, words::listen);
    map.boolean(QStringLiteral("data_checksums"), postgres.dataChecksums);
    map.text(QStringLiteral("locale"), postgres.locale);
    map.text(QStringLiteral("first_leader"), postgres.firstLeader);
    map.boolean(QStringLiteral("adopted"), postgres.adopted);
    map.maps(QStringLiteral("stop_other_servers"), [&](MapReader &item) {
        ServerToStop server;
        item.text(QStringLiteral("host"), server.host);
        item.text(QStringLiteral("cluster"), server.cluster);
        postgres.stopOtherServers.push_back(server);
    });
}

void readPatroni(MapReader &map, PatroniSettings &patroni)
{
    map.integer(QStringLiteral("rest_port"), patroni.restPort);
    FailoverPreset preset = FailoverPreset::None;
    map.choice(QStringLiteral("failover_preset"), preset, words::failoverPreset);
    applyPreset(preset, patroni);
    map.integer(QStringLiteral("ttl"), patroni.ttl);
    map.integer(QStringLiteral("loop_wait"), patroni.loopWait);
    map.integer(QStringLiteral("retry_timeout"), patroni.retryTimeout);
    map.integer(QStringLiteral("primary_start_timeout"), patroni.primaryStartTimeout);
    map.choice(QStringLiteral("failsafe_mode"), patroni.failsafeMode, words::failsafeMode);
    map.integer(QStringLiteral("maximum_lag_on_failover"), patroni.maximumLagOnFailover);
    map.choice(QStringLiteral("synchronous_mode"), patroni.synchronousMode, words::synchronousMode);
    map.boolean(QStringLiteral("quorum_commit"), patroni.quorumCommit);
    map.boolean(QStringLiteral("self_fencing"), patroni.selfFencing);
    map.integer(QStringLiteral("synchronous_node_count"), patroni.synchronousNodeCount);
    map.choice(QStringLiteral("watchdog"), patroni.watchdog, words::watchdog);
    map.map(QStringLiteral("foreign"), [&](MapReader &foreign) {
        foreign.text(QStringLiteral("unit"), patroni.foreign.unit);
        foreign.text(QStringLiteral("data_dir"), patroni.foreign.dataDirectory);
        foreign.text(QStringLiteral("rest_user"), patroni.foreign.restUser);
    });
}

void readS3(MapReader &map, S3Settings &s3)
{
    map.text(QStringLiteral("bucket"), s3.bucket);
    map.text(QStringLiteral("endpoint"), s3.endpoint);
    map.integer(QStringLiteral("port"), s3.port);
    map.text(QStringLiteral("region"), s3.region);
    map.choice(QStringLiteral("uri_style"), s3.uriStyle, words::uriStyle);
    map.choice(QStringLiteral("credentials"), s3.credentials, words::credentials);
    map.text(QStringLiteral("ca_file"), s3.caFile);
}

/// Until days took their place, a number of full backups was kept. As many days keep at least as many.
void carryOverRetention(MapReader &map, BackupSettings &backup)
{
    const auto former = QStringLiteral("retain_full");
    const std::optional<int> fulls = map.formerInteger(former);
    if (!fulls)
        return;
    const QString what = ReaderText::tr("\"backup.retain_full\" has been replaced by retain_days");
    if (map.has(QStringLiteral("retain_days"))) {
        map.replaced(former, what, ReaderText::tr("Remove the line: it has no effect."));
        return;
    }
    backup.retainDays = std::clamp(*fulls, 1, 1000) * mostDaysBetween(backup.fullSchedule);
    map.replaced(
        former, what,
        ReaderText::tr("Full backups are now retained by age. For equivalent retention, write retain_days: %1.")
            .arg(backup.retainDays));
}

void readAzure(MapReader &map, AzureSettings &azure)
{
    map.text(QStringLiteral("account"), azure.account);
    map.text(QStringLiteral("container"), azure.container);
    map.text(QStringLiteral("endpoint"), azure.endpoint);
    map.integer(QStringLiteral("port"), azure.port);
    map.choice(QStringLiteral("uri_style"), azure.uriStyle, words::uriStyle);
    map.choice(QStringLiteral("key_type"), azure.keyType, words::azureKeyType);
    map.text(QStringLiteral("ca_file"), azure.caFile);
}

void readSftp(MapReader &map, SftpSettings &sftp)
{
    map.text(QStringLiteral("host"), sftp.host);
    map.integer(QStringLiteral("port"), sftp.port);
    map.text(QStringLiteral("user"), sftp.user);
    map.text(QStringLiteral("host_key"), sftp.hostKey);
}

void readRepository(MapReader &map, RepositorySettings &repository)
{
    map.choice(QStringLiteral("type"), repository.type, words::repositoryType);
    map.map(QStringLiteral("s3"), [&](MapReader &s3) { readS3(s3, repository.s3); });
    map.map(QStringLiteral("azure"), [&](MapReader &azure) { readAzure(azure, repository.azure); });
    map.map(QStringLiteral("sftp"), [&](MapReader &sftp) { readSftp(sftp, repository.sftp); });
    map.text(QStringLiteral("path"), repository.path);
    map.boolean(QStringLiteral("encrypt"), repository.encrypt);
}

void readRetentionAndSchedules(MapReader &map, RepositorySettings &repository)
{
    map.integer(QStringLiteral("retain_days"), repository.retainDays);
    map.integer(QStringLiteral("retain_differential"), repository.retainDifferential);
    map.text(QStringLiteral("full_schedule"), repository.fullSchedule);
    map.text(QStringLiteral("differential_schedule"), repository.differentialSchedule);
}

void readCloneSource(MapReader &map, CloneSource &source)
{
    map.text(QStringLiteral("cluster"), source.cluster);
    readRepository(map, source.repository);
    map.choice(QStringLiteral("target_type"), source.target.kind, words::targetKind);
    map.text(QStringLiteral("target"), source.target.value);
    map.boolean(QStringLiteral("target_exclusive"), source.target.exclusive);
}

void readBackup(MapReader &map, BackupSettings &backup)
{
    readRepository(map, backup);
    readRetentionAndSchedules(map, backup);
    carryOverRetention(map, backup);
    map.boolean(QStringLiteral("replicas_from_backup"), backup.replicasFromBackup);
    map.boolean(QStringLiteral("start_from_backup"), backup.startFromBackup);
    map.integer(QStringLiteral("start_from_repository"), backup.startFromRepository);
    map.map(QStringLiteral("second"), [&](MapReader &second) {
        readRepository(second, backup.second);
        readRetentionAndSchedules(second, backup.second);
    });
    map.map(QStringLiteral("source"), [&](MapReader &source) { readCloneSource(source, backup.source); });
    map.map(QStringLiteral("test"), [&](MapReader &test) {
        test.text(QStringLiteral("schedule"), backup.test.schedule);
        test.text(QStringLiteral("host"), backup.test.host);
        test.text(QStringLiteral("sql"), backup.test.sql);
        test.text(QStringLiteral("database"), backup.test.database);
    });
}

void readHaproxy(MapReader &map, HaproxySettings &haproxy)
{
    map.integer(QStringLiteral("primary_port"), haproxy.primaryPort);
    map.integer(QStringLiteral("replica_port"), haproxy.replicaPort);
    map.integer(QStringLiteral("stats_port"), haproxy.statsPort);
    map.text(QStringLiteral("stats_bind"), haproxy.statsBind);
    map.text(QStringLiteral("stats_user"), haproxy.statsUser);
    map.integer(QStringLiteral("maximum_replica_lag"), haproxy.maximumReplicaLag);
    map.boolean(QStringLiteral("read_fallback"), haproxy.readFallback);
    map.text(QStringLiteral("virtual_ip"), haproxy.virtualIp);
    map.integer(QStringLiteral("virtual_router_id"), haproxy.virtualRouterId);
}

void readPooler(MapReader &map, PoolerSettings &pooler)
{
    map.boolean(QStringLiteral("enabled"), pooler.enabled);
    map.choice(QStringLiteral("mode"), pooler.mode, words::poolMode);
    map.integer(QStringLiteral("primary_port"), pooler.primaryPort);
    map.integer(QStringLiteral("replica_port"), pooler.replicaPort);
    map.integer(QStringLiteral("pool_size"), pooler.poolSize);
    map.integer(QStringLiteral("max_clients"), pooler.maxClients);
}

void readSecurity(MapReader &map, SecuritySettings &security)
{
    map.boolean(QStringLiteral("tls"), security.tls);
    map.boolean(QStringLiteral("plain_clients"), security.plainClients);
    map.texts(QStringLiteral("names"), security.names);
    map.text(QStringLiteral("ca_file"), security.caFile);
    map.text(QStringLiteral("ca_key_file"), security.caKeyFile);
    map.choice(QStringLiteral("firewall"), security.firewall, words::firewall);
}

void readMonitoring(MapReader &map, MonitoringSettings &monitoring)
{
    map.texts(QStringLiteral("scrapers"), monitoring.scrapers);
    map.boolean(QStringLiteral("prometheus"), monitoring.prometheus);
    map.texts(QStringLiteral("hosts"), monitoring.hosts);
    map.integer(QStringLiteral("retain_days"), monitoring.retainDays);
    map.integer(QStringLiteral("retain_mb"), monitoring.retainMegabytes);
    map.map(QStringLiteral("email"), [&](MapReader &email) {
        email.texts(QStringLiteral("to"), monitoring.email.to);
        email.text(QStringLiteral("from"), monitoring.email.from);
        email.text(QStringLiteral("server"), monitoring.email.server);
        email.integer(QStringLiteral("port"), monitoring.email.port);
        email.text(QStringLiteral("user"), monitoring.email.user);
        email.boolean(QStringLiteral("tls"), monitoring.email.tls);
    });
    map.boolean(QStringLiteral("webhook"), monitoring.webhook);
    map.boolean(QStringLiteral("slack"), monitoring.slack);
    map.boolean(QStringLiteral("pagerduty"), monitoring.pagerDuty);
    map.boolean(QStringLiteral("heartbeat"), monitoring.heartbeat);
    map.text(QStringLiteral("ca_file"), monitoring.caFile);
    map.map(QStringLiteral("ports"), [&](MapReader &ports) {
        ports.integer(QStringLiteral("node"), monitoring.ports.node);
        ports.integer(QStringLiteral("etcd"), monitoring.ports.etcd);
        ports.integer(QStringLiteral("haproxy"), monitoring.ports.haproxy);
        ports.integer(QStringLiteral("prometheus"), monitoring.ports.prometheus);
        ports.integer(QStringLiteral("alertmanager"), monitoring.ports.alertmanager);
    });
}

/// Of a host without roles, an unknown key was perhaps meant to name them: without it a member is missing, and nobody may decide who leads.
void findHiddenMembers(ProjectReading &reading)
{
    for (ReadFault &fault : reading.faults) {
        for (std::size_t i = 0; i < reading.project.hosts.size(); ++i) {
            const QString host = QStringLiteral("hosts[%1].").arg(i);
            if (reading.project.hosts[i].roles.empty() && fault.finding.rule == QLatin1String(unknownKeyRule)
                && fault.finding.field.startsWith(host)) {
                fault.finding.rule = QLatin1String(wrongValueRule);
                fault.finding.field = host + QStringLiteral("roles");
            }
        }
    }
}

} // namespace

ProjectReading readProjectV1(const YamlValue &document, const QString &fileName)
{
    Project project;
    ReadFaults faults(fileName);
    MapReader file(document, {}, faults);
    int format = 0;
    file.integer(QStringLiteral("howdah"), format);
    file.text(QStringLiteral("id"), project.id);
    file.text(QStringLiteral("cluster"), project.cluster);
    file.map(QStringLiteral("ssh"), [&](MapReader &map) { readSsh(map, project.ssh); });
    file.maps(QStringLiteral("hosts"), [&](MapReader &map) { readHost(map, project.hosts.emplace_back()); });
    file.map(QStringLiteral("os"), [&](MapReader &map) { readOs(map, project.os); });
    file.map(QStringLiteral("disks"), [&](MapReader &map) { readDisks(map, project.disks); });
    file.map(QStringLiteral("packages"), [&](MapReader &map) { readPackages(map, project.packages); });
    file.map(QStringLiteral("postgres"), [&](MapReader &map) { readPostgres(map, project.postgres); });
    file.map(QStringLiteral("patroni"), [&](MapReader &map) { readPatroni(map, project.patroni); });
    file.map(QStringLiteral("etcd"), [&](MapReader &map) {
        map.integer(QStringLiteral("client_port"), project.etcd.clientPort);
        map.integer(QStringLiteral("peer_port"), project.etcd.peerPort);
        map.boolean(QStringLiteral("own_service"), project.etcd.ownService);
        map.text(QStringLiteral("data_parent"), project.etcd.dataParent);
    });
    file.map(QStringLiteral("backup"), [&](MapReader &map) { readBackup(map, project.backup); });
    file.map(QStringLiteral("haproxy"), [&](MapReader &map) { readHaproxy(map, project.haproxy); });
    file.map(QStringLiteral("pooler"), [&](MapReader &map) { readPooler(map, project.pooler); });
    file.map(QStringLiteral("security"), [&](MapReader &map) { readSecurity(map, project.security); });
    file.map(QStringLiteral("monitoring"), [&](MapReader &map) { readMonitoring(map, project.monitoring); });
    file.texts(QStringLiteral("accepted_warnings"), project.acceptedWarnings);
    file.finish();
    ProjectReading reading{std::move(project), faults.take()};
    findHiddenMembers(reading);
    return reading;
}

} // namespace howdah
