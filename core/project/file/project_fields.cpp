#include "core/project/file/field.h"
#include "core/project/file/patroni_fields.h"
#include "core/project/file/project_file.h"

#include <algorithm>

namespace howdah {

namespace {

constexpr bool alwaysWritten = true;

template <typename Item> Field::Items itemsOf(std::vector<Item> &list, Fields (*fields)(Item &))
{
    return {[&list, fields] {
                std::vector<Fields> all(list.size());
                std::ranges::transform(list, all.begin(), fields);
                return all;
            },
            [&list, fields] { return fields(list.emplace_back()); }};
}

Fields joinedFields(std::initializer_list<Fields> parts)
{
    Fields all;
    for (const Fields &part : parts)
        all.insert(all.end(), part.begin(), part.end());
    return all;
}

Fields fieldsOf(SshAccess &ssh)
{
    return {{"user", &ssh.user}, {"port", &ssh.port}, {"key", &ssh.key}, {"jump_host", &ssh.jumpHost}};
}

Fields fieldsOf(Host &host)
{
    return {
        {"name", &host.name, alwaysWritten},
        {"address", &host.address, alwaysWritten},
        {"cluster_address", &host.clusterAddress},
        {"roles", &host.roles, alwaysWritten},
        {"ssh", fieldsOf(host.ssh)},
        {"devices", &host.devices},
        {"adopt", &host.adopt},
        {"tags", Fields{{"nofailover", &host.tags.noFailover},
                        {"failover_priority", &host.tags.failoverPriority},
                        {"nosync", &host.tags.noSync},
                        {"noloadbalance", &host.tags.noLoadBalance},
                        {"clonefrom", &host.tags.cloneFrom}}},
    };
}

Fields fieldsOf(OsSettings &os)
{
    return {{"upgrade", &os.upgrade}, {"allow_reboot", &os.allowReboot}, {"time_sync", &os.timeSync}};
}

Fields fieldsOf(WipePermission &permission)
{
    return {{"host", &permission.host, alwaysWritten}, {"device", &permission.deviceId, alwaysWritten}};
}

Fields fieldsOf(DiskSettings &disks)
{
    using enum DiskMode;
    return {
        {"mode", oneOf(disks.mode, {{"none", None}, {"ownership", OwnershipOnly}, {"format", FormatAndMount}})},
        {"filesystem", oneOf(disks.filesystem, {{"xfs", Filesystem::Xfs}, {"ext4", Filesystem::Ext4}})},
        {"mount_points", &disks.mountPoints},
        {"allow_wipe", itemsOf(disks.allowWipe, fieldsOf)},
    };
}

Fields fieldsOf(AdditionalRepository &repository)
{
    return {{"name", &repository.name, alwaysWritten},
            {"definition", &repository.definition, alwaysWritten},
            {"key", &repository.key},
            {"extensions", &repository.extensions}};
}

Fields fieldsOf(PackageSettings &packages)
{
    using enum PackageSource;
    return {
        {"source", oneOf(packages.source, {{"distribution", Distribution}, {"pgdg", Pgdg}, {"custom", Custom}})},
        {"repository", Fields{{"definition", &packages.repository.definition},
                              {"key_file", &packages.repository.keyFile},
                              {"names", &packages.repository.packageNames},
                              {"bin_dir", &packages.repository.binDir},
                              {"user", &packages.repository.user}}},
        {"additional", itemsOf(packages.additional, fieldsOf)},
        {"proxy", &packages.proxy},
        {"folder", &packages.folder},
        {"extra", &packages.extra},
    };
}

Fields fieldsOf(Tablespace &tablespace)
{
    return {{"name", &tablespace.name, alwaysWritten}, {"parent", &tablespace.parent, alwaysWritten}};
}

Fields fieldsOf(Database &database)
{
    return {{"name", &database.name, alwaysWritten}, {"owner", &database.owner}, {"extensions", &database.extensions}};
}

Fields fieldsOf(DatabaseUser &user)
{
    return {
        {"name", &user.name, alwaysWritten},
        {"access", &user.access},
        {"connection_limit", &user.connectionLimit},
        {"settings", &user.settings},
        {"networks", &user.networks},
        {"authentication",
         oneOf(user.authentication, {{"password", Authentication::Password}, {"ldap", Authentication::Ldap}})},
        {"adopt", &user.adopt},
        {"login", oneOf(user.login, {{"first", UserLogin::First}, {"second", UserLogin::Second}})},
        {"rotating", &user.rotating},
    };
}

Fields fieldsOf(LdapSettings &ldap)
{
    using enum LdapEncryption;
    return {
        {"servers", &ldap.servers},
        {"port", &ldap.port},
        {"encryption", oneOf(ldap.encryption, {{"ldaps", Ldaps}, {"starttls", StartTls}, {"none", None}})},
        {"ca_file", &ldap.caFile},
        {"base_dn", &ldap.baseDn},
        {"bind_dn", &ldap.bindDn},
        {"filter", &ldap.filter},
    };
}

Fields fieldsOf(LogicalSlot &slot)
{
    return {{"name", &slot.name, alwaysWritten}, {"database", &slot.database, alwaysWritten}, {"plugin", &slot.plugin}};
}

Fields fieldsOf(ServerToStop &server)
{
    return {{"host", &server.host, alwaysWritten}, {"cluster", &server.cluster, alwaysWritten}};
}

Fields fieldsOf(PostgresSettings &postgres)
{
    return {
        {"version", &postgres.version},
        {"pgdg_version", &postgres.pgdgVersion},
        {"port", &postgres.port},
        {"data_parent", &postgres.dataParent},
        {"wal_parent", &postgres.walParent},
        {"temp_parent", &postgres.tempParent},
        {"tablespaces", itemsOf(postgres.tablespaces, fieldsOf)},
        {"tablespace_cluster", &postgres.tablespaceCluster},
        {"extensions", &postgres.extensions},
        {"postgis_exclude", &postgres.postgisExclude},
        {"pg_stat_statements", &postgres.statementStatistics},
        {"databases", itemsOf(postgres.databases, fieldsOf)},
        {"private_databases", &postgres.privateDatabases},
        {"users", itemsOf(postgres.users, fieldsOf)},
        {"ldap", fieldsOf(postgres.ldap)},
        {"slots", itemsOf(postgres.logicalSlots, fieldsOf)},
        {"parameters", &postgres.parameters},
        {"unmanaged_parameters", &postgres.unmanagedParameters},
        {"huge_pages", &postgres.hugePages},
        {"client_networks", &postgres.clientNetworks},
        {"hba", &postgres.hba},
        {"superuser_clients", &postgres.superuserClients},
        {"listen", oneOf(postgres.listen, {{"cluster", Listen::Cluster}, {"all", Listen::All}})},
        {"data_checksums", &postgres.dataChecksums},
        {"locale", &postgres.locale},
        {"first_leader", &postgres.firstLeader},
        {"adopted", &postgres.adopted},
        {"stop_other_servers", itemsOf(postgres.stopOtherServers, fieldsOf)},
    };
}

Fields fieldsOf(EtcdSettings &etcd)
{
    return {
        {"client_port", &etcd.clientPort},
        {"peer_port", &etcd.peerPort},
        {"own_service", &etcd.ownService},
        {"data_parent", &etcd.dataParent},
    };
}

Field uriStyleField(S3UriStyle &style)
{
    return {"uri_style", oneOf(style, {{"host", S3UriStyle::Host}, {"path", S3UriStyle::Path}})};
}

Fields fieldsOf(S3Settings &s3)
{
    using enum S3Credentials;
    return {
        {"bucket", &s3.bucket},
        {"endpoint", &s3.endpoint},
        {"port", &s3.port},
        {"region", &s3.region},
        uriStyleField(s3.uriStyle),
        {"credentials", oneOf(s3.credentials, {{"keys", Keys}, {"instance-role", InstanceRole}})},
        {"ca_file", &s3.caFile},
        {"kms_key_id", &s3.kmsKeyId},
    };
}

Fields fieldsOf(AzureSettings &azure)
{
    return {
        {"account", &azure.account},
        {"container", &azure.container},
        {"endpoint", &azure.endpoint},
        {"port", &azure.port},
        uriStyleField(azure.uriStyle),
        {"key_type", oneOf(azure.keyType, {{"shared", AzureKeyType::Shared}, {"sas", AzureKeyType::Sas}})},
        {"ca_file", &azure.caFile},
    };
}

Fields fieldsOf(SftpSettings &sftp)
{
    return {{"host", &sftp.host}, {"port", &sftp.port}, {"user", &sftp.user}, {"host_key", &sftp.hostKey}};
}

Fields locationFields(RepositorySettings &repository)
{
    using enum RepositoryType;
    return {
        {"type",
         oneOf(repository.type,
               {{"none", None}, {"s3", S3}, {"posix", Posix}, {"azure", Azure}, {"sftp", Sftp}, {"host", Host}})},
        {"s3", fieldsOf(repository.s3)},
        {"azure", fieldsOf(repository.azure)},
        {"sftp", fieldsOf(repository.sftp)},
        {"host", &repository.host.name},
        {"path", &repository.path},
        {"encrypt", &repository.encrypt},
    };
}

Fields peerLocationFields(RepositorySettings &repository)
{
    Fields fields = locationFields(repository);
    std::erase_if(fields, [](const Field &field) { return QLatin1String(field.key) == u"host"; });
    return fields;
}

Fields scheduleFields(RepositorySettings &repository)
{
    return {
        {"retain_days", &repository.retainDays},
        {"retain_differential", &repository.retainDifferential},
        {"full_schedule", &repository.fullSchedule},
        {"differential_schedule", &repository.differentialSchedule},
        {"incremental_schedule", &repository.incrementalSchedule},
    };
}

Fields fieldsOf(CloneSource &source)
{
    using enum TargetKind;
    const Fields own{
        {"host_address", &source.repository.host.address},
        {"host_port", &source.repository.host.port},
        {"cluster", &source.cluster},
        {"target_type",
         oneOf(source.target.kind,
               {{"latest", Latest}, {"time", Time}, {"lsn", Lsn}, {"xid", Xid}, {"name", Name}, {"backup", Backup}})},
        {"target", &source.target.value},
        {"target_exclusive", &source.target.exclusive},
        {"isolated", &source.isIsolated},
    };
    return joinedFields({locationFields(source.repository), own});
}

/// The type of the first repository has no default.
Fields firstLocationFields(BackupSettings &backup)
{
    Fields fields = locationFields(backup);
    auto &type = std::get<Field::Choice>(fields.front().value);
    type.get = [&backup, get = type.get] {
        return backup.type == RepositoryType::None && !backup.isDeclined ? QString() : get();
    };
    type.set = [&backup, set = type.set](const QString &word) {
        set(word);
        backup.isDeclined = backup.type == RepositoryType::None;
    };
    return fields;
}

Fields fieldsOf(BackupSettings &backup)
{
    const Fields own{
        {"replicas_from_backup", &backup.replicasFromBackup},
        {"from_replica", &backup.fromReplica},
        {"server_port", &backup.serverPort},
        {"options", &backup.options},
        {"restore_objective_minutes", Field::Bounded{&backup.restoreObjectiveMinutes, 0, 100'000}},
        {"start_from_backup", &backup.startFromBackup},
        {"start_from_repository", &backup.startFromRepository},
        {"start_from_path", &backup.startFrom.path},
        {"start_from_time", &backup.startFrom.time},
        {"second", joinedFields({locationFields(backup.second), scheduleFields(backup.second)})},
        {"source", fieldsOf(backup.source)},
        {"test", Fields{{"schedule", &backup.test.schedule},
                        {"host", &backup.test.host},
                        {"sql", &backup.test.sql},
                        {"database", &backup.test.database},
                        {"directory", &backup.test.directory},
                        {"time_limit_minutes", Field::Bounded{&backup.test.timeLimitMinutes, 1, 100'000}}}},
    };
    return joinedFields({firstLocationFields(backup), scheduleFields(backup), own});
}

Fields fieldsOf(HaproxySettings &haproxy)
{
    return {
        {"primary_port", &haproxy.primaryPort},
        {"replica_port", &haproxy.replicaPort},
        {"stats_port", &haproxy.statsPort},
        {"stats_bind", &haproxy.statsBind},
        {"stats_user", &haproxy.statsUser},
        {"maximum_replica_lag", &haproxy.maximumReplicaLag},
        {"maximum_replica_delay", &haproxy.maximumReplicaDelay},
        {"read_fallback", &haproxy.readFallback},
        {"virtual_ip", &haproxy.virtualIp},
        {"virtual_router_id", &haproxy.virtualRouterId},
    };
}

Fields fieldsOf(PoolerSettings &pooler)
{
    return {
        {"enabled", &pooler.enabled},
        {"mode", oneOf(pooler.mode, {{"transaction", PoolMode::Transaction}, {"session", PoolMode::Session}})},
        {"primary_port", &pooler.primaryPort},
        {"replica_port", &pooler.replicaPort},
        {"pool_size", &pooler.poolSize},
        {"max_clients", &pooler.maxClients},
    };
}

Fields fieldsOf(SecuritySettings &security)
{
    return {
        {"tls", &security.tls},
        {"plain_clients", &security.plainClients},
        {"names", &security.names},
        {"ca_file", &security.caFile},
        {"ca_key_file", &security.caKeyFile},
        {"certificates", oneOf(security.certificates,
                               {{"cluster", ServerCertificates::Cluster}, {"company", ServerCertificates::Company}})},
        {"firewall", oneOf(security.firewall, {{"open", FirewallSetting::Open}, {"leave", FirewallSetting::Leave}})},
    };
}

Fields fieldsOf(MonitoringSettings &monitoring)
{
    // It is read after the two keys that overrule it.
    const auto isOff = [&monitoring] { return !monitoring.prometheus && monitoring.scrapers.isEmpty(); };
    const auto none = QStringLiteral("none");
    const Field::Choice alerting{{none},
                                 [=, &monitoring] { return monitoring.isDeclined && isOff() ? none : QString(); },
                                 [=, &monitoring](const QString &) { monitoring.isDeclined = isOff(); }};
    return {
        {"scrapers", &monitoring.scrapers},
        {"prometheus", &monitoring.prometheus},
        {"alerting", alerting},
        {"hosts", &monitoring.hosts},
        {"retain_days", &monitoring.retainDays},
        {"retain_mb", &monitoring.retainMegabytes},
        {"email", Fields{{"to", &monitoring.email.to},
                         {"from", &monitoring.email.from},
                         {"server", &monitoring.email.server},
                         {"port", &monitoring.email.port},
                         {"user", &monitoring.email.user},
                         {"tls", &monitoring.email.tls}}},
        {"webhook", &monitoring.webhook},
        {"slack", &monitoring.slack},
        {"pagerduty", &monitoring.pagerDuty},
        {"heartbeat", &monitoring.heartbeat},
        {"ca_file", &monitoring.caFile},
        {"ports", Fields{{"node", &monitoring.ports.node},
                         {"etcd", &monitoring.ports.etcd},
                         {"haproxy", &monitoring.ports.haproxy},
                         {"prometheus", &monitoring.ports.prometheus},
                         {"alertmanager", &monitoring.ports.alertmanager}}},
    };
}

Fields peerHostFields(Host &host)
{
    return {{"name", &host.name, alwaysWritten},
            {"address", &host.address, alwaysWritten},
            {"roles", &host.roles, alwaysWritten}};
}

Fields fieldsOf(PeerSite &site)
{
    return {
        {"cluster", &site.cluster},
        {"id", &site.id},
        {"hosts", itemsOf(site.hosts, peerHostFields)},
        {"networks", &site.networks},
        {"virtual_ip", &site.virtualIp},
        {"company_certificates", &site.companyCertificates},
        {"backup", peerLocationFields(site.repository)},
        {"second_backup", peerLocationFields(site.secondRepository)},
    };
}

Fields fieldsOf(AlertLimits &limits)
{
    Fields fields;
    for (const AlertThreshold &one : alertThresholds())
        fields.push_back({one.key, Field::Bounded{&(limits.*one.value), one.minimum, one.maximum}});
    return fields;
}

} // namespace

Fields projectFields(Project &project, int &format)
{
    return {
        {"howdah", Field::Bounded{&format, 1, projectFormat}, alwaysWritten},
        {"id", &project.id, alwaysWritten},
        {"cluster", &project.cluster, alwaysWritten},
        {"ssh", fieldsOf(project.ssh)},
        {"hosts", itemsOf(project.hosts, fieldsOf)},
        {"os", fieldsOf(project.os)},
        {"disks", fieldsOf(project.disks)},
        {"packages", fieldsOf(project.packages)},
        {"postgres", fieldsOf(project.postgres)},
        {"patroni", patroniFields(project.patroni)},
        {"etcd", fieldsOf(project.etcd)},
        {"backup", fieldsOf(project.backup)},
        {"haproxy", fieldsOf(project.haproxy)},
        {"pooler", fieldsOf(project.pooler)},
        {"security", fieldsOf(project.security)},
        {"monitoring", fieldsOf(project.monitoring)},
        {"thresholds", fieldsOf(project.thresholds)},
        {"peer_site", fieldsOf(project.peerSite)},
        {"accepted_warnings", &project.acceptedWarnings},
    };
}

} // namespace howdah
