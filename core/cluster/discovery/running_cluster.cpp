#include "core/cluster/discovery/running_cluster.h"

#include "core/cluster/cluster_text.h"
#include "core/facts/member/member_role.h"
#include "core/facts/postgres/patroni_file.h"
#include "core/project/availability/failover_preset.h"
#include "core/project/availability/patroni_keys.h"
#include "core/project/found_databases.h"
#include "core/project/layout/disk_layout.h"
#include "core/project/tls_names.h"

#include <QJsonArray>
#include <QRegularExpression>
#include <QUrl>

#include <algorithm>

namespace howdah {

namespace {

/// Is this member the host that was asked?
bool isAsked(const QJsonValue &member, const HostFacts &facts, const QString &address)
{
    const QString name = member[QLatin1String("name")].toString();
    const QString own = (*facts.patroni)[QLatin1String("patroni")][QLatin1String("name")].toString();
    if (!own.isEmpty())
        return own == name;
    const QString host = member[QLatin1String("host")].toString();
    return host == address || facts.addresses.contains(host) || facts.hostname == name
           || facts.hostname.section(QLatin1Char('.'), 0, 0) == name;
}

void takeSettings(Project &project, const HostFacts &facts)
{
    const QJsonValue info = (*facts.patroni)[QLatin1String("patroni")];
    project.cluster =
        facts.patroniCluster->value(QLatin1String("scope")).toString(info[QLatin1String("scope")].toString());
    project.postgres.version = facts.patroni->value(QLatin1String("server_version")).toInt() / 10000;
    if (facts.patroniConfig)
        project.patroni = liveSettings(project.patroni, *facts.patroniConfig);
}

QString hostOf(const QJsonValue &urls)
{
    return QUrl(urls.toArray().first().toString()).host();
}

void addEtcd(RunningCluster &running, const HostFacts &facts)
{
    Project &project = running.project;
    if (!facts.etcdMembers || facts.etcdMembers->isEmpty()) {
        running.notes << ClusterText::tr("etcd is not monitored: it does not run on this host, or requires credentials "
                                         "that Howdah does not have. Patroni still reports whether it can reach etcd.");
        return;
    }
    for (const QJsonValue member : *facts.etcdMembers) {
        if (member[QLatin1String("isLearner")].toBool())
            continue;
        const QString name = member[QLatin1String("name")].toString();
        const QString address = hostOf(member[QLatin1String("peerURLs")]);
        const auto known = std::find_if(project.hosts.begin(), project.hosts.end(), [&](const Host &host) {
            return host.name == name || host.address == address || host.memberAddress() == address;
        });
        if (known != project.hosts.end()) {
            known->roles.insert(Role::Etcd);
            continue;
        }
        Host host;
        host.name = name.isEmpty() ? address : name;
        host.address = address;
        host.roles = {Role::Etcd};
        project.hosts.push_back(host);
    }
    const int port = QUrl((*facts.etcdMembers)[0][QLatin1String("clientURLs")].toArray().first().toString()).port();
    if (port > 0)
        project.etcd.clientPort = port;
}

/// pgBackRest's options of one repository, without their prefix ("repo1-"). Those of one command, "[global:check]", say nothing of where it is.
QMap<QString, QString> repositoryOptions(const QByteArray &pgbackrestFile, const char *prefix)
{
    QMap<QString, QString> options;
    bool isOfACommand = false;
    for (const QString &line : QString::fromUtf8(pgbackrestFile).split(QLatin1Char('\n'))) {
        const QString name = line.section(QLatin1Char('='), 0, 0).trimmed();
        if (name.startsWith(QLatin1Char('[')))
            isOfACommand = name.contains(QLatin1Char(':'));
        else if (!isOfACommand && name.startsWith(QLatin1String(prefix)))
            options.insert(name.mid(6), line.section(QLatin1Char('='), 1).trimmed());
    }
    return options;
}

void takeAzure(AzureSettings &azure, const QMap<QString, QString> &options)
{
    azure.account = options.value(QStringLiteral("azure-account"));
    azure.container = options.value(QStringLiteral("azure-container"));
    azure.endpoint = options.value(QStringLiteral("azure-endpoint"), azure.endpoint);
    azure.port = options.value(QStringLiteral("storage-port"), QString::number(azure.port)).toInt();
    if (options.value(QStringLiteral("azure-uri-style")) == QLatin1String("path"))
        azure.uriStyle = S3UriStyle::Path;
    if (options.value(QStringLiteral("azure-key-type")) == QLatin1String("sas"))
        azure.keyType = AzureKeyType::Sas;
}

/// False: there is none that Howdah could keep on using.
bool takeRepository(RepositorySettings &backup, const QMap<QString, QString> &options)
{
    static const QMap<QString, RepositoryType> types{{QStringLiteral("s3"), RepositoryType::S3},
                                                     {QStringLiteral("posix"), RepositoryType::Posix},
                                                     {QStringLiteral("azure"), RepositoryType::Azure},
                                                     {QStringLiteral("sftp"), RepositoryType::Sftp}};
    const QString type = options.value(QStringLiteral("type"), QStringLiteral("posix"));
    if (options.isEmpty() || !types.contains(type) || options.value(QStringLiteral("host-type")) == u"tls")
        return false;
    backup.type = types.value(type);
    backup.path = options.value(QStringLiteral("path"), backup.path);
    backup.encrypt = options.value(QStringLiteral("cipher-type"), QStringLiteral("none")) != QLatin1String("none");
    backup.retainDays = options.value(QStringLiteral("retention-full"), QString::number(backup.retainDays)).toInt();
    backup.retainDifferential =
        options.value(QStringLiteral("retention-diff"), QString::number(backup.retainDifferential)).toInt();
    if (backup.type == RepositoryType::Azure)
        takeAzure(backup.azure, options);
    if (backup.type == RepositoryType::Sftp)
        backup.sftp = {options.value(QStringLiteral("sftp-host")),
                       options.value(QStringLiteral("sftp-host-port"), QStringLiteral("22")).toInt(),
                       options.value(QStringLiteral("sftp-host-user")),
                       {}};
    if (backup.type != RepositoryType::S3)
        return true;
    S3Settings &s3 = backup.s3;
    s3.bucket = options.value(QStringLiteral("s3-bucket"));
    s3.endpoint = options.value(QStringLiteral("s3-endpoint"));
    s3.region = options.value(QStringLiteral("s3-region"));
    s3.port = options.value(QStringLiteral("storage-port"), QString::number(s3.port)).toInt();
    s3.uriStyle =
        options.value(QStringLiteral("s3-uri-style")) == QLatin1String("path") ? S3UriStyle::Path : S3UriStyle::Host;
    s3.credentials = options.value(QStringLiteral("s3-key-type")) == QLatin1String("auto") ? S3Credentials::InstanceRole
                                                                                           : S3Credentials::Keys;
    return true;
}

void takeDataDisk(const HostFacts &member, Project &project)
{
    for (const Mount &mount : member.mounts) {
        if (mount.target == project.postgres.dataParent) {
            project.disks.mode = DiskMode::OwnershipOnly;
            project.disks.mountPoints = {mount.target};
        }
    }
}

/// The declared directories are in the commands of Patroni's replica creation methods, and in etcd's settings.
void takeLayout(const QString &patroniFile, const HostFacts &member, Project &project)
{
    const QString cluster = QRegularExpression::escape(project.cluster);
    project.postgres.walParent =
        QRegularExpression(QStringLiteral(R"(HOWDAH_WAL=(\S+)/wal_%1 )").arg(cluster)).match(patroniFile).captured(1);
    static const QRegularExpression list(QStringLiteral(R"(HOWDAH_TABLESPACES=(\S+))"));
    const QRegularExpression tablespace(QStringLiteral(R"(([^:]+)/tablespace_%1_(\w+)(?::|\z))").arg(cluster));
    for (auto found = tablespace.globalMatch(list.match(patroniFile).captured(1)); found.hasNext();) {
        const QRegularExpressionMatch match = found.next();
        if (match.captured(2) == QLatin1String(tempTablespace))
            project.postgres.tempParent = match.captured(1);
        else
            project.postgres.tablespaces.push_back({match.captured(2), match.captured(1)});
    }
    const QRegularExpression etcd(QStringLiteral(R"(\nETCD_DATA_DIR=(\S+)/%1\.etcd\n)").arg(cluster));
    for (const FileFact &file : member.files) {
        const QString parent = etcd.match(QString::fromUtf8(file.content.value_or(Secret()).reveal())).captured(1);
        if (!parent.isEmpty() && parent != etcdDataParent(project))
            project.etcd.dataParent = parent;
    }
}

/// Whom Howdah's rules let in behind the members.
void takeClients(RunningCluster &running, const HostFacts &facts)
{
    const QJsonObject config = facts.patroniConfig.value_or(QJsonObject());
    const QJsonArray rules = config[QLatin1String("postgresql")][QLatin1String("pg_hba")].toArray();
    static const QRegularExpression client(QStringLiteral(R"(\Ahost(?:ssl)? all all ((\S+)/(\d+)) scram-sha-256\z)"));
    for (auto rule = std::find(rules.begin(), rules.end(),
                               QJsonValue(QLatin1String("host all replicator,rewinder all reject")));
         rule != rules.end(); ++rule) {
        const QRegularExpressionMatch match = client.match(rule->toString());
        if (!match.hasMatch())
            continue;
        running.project.postgres.clientNetworks << match.captured(1);
        if (match.captured(3).toInt() == (match.captured(2).contains(QLatin1Char(':')) ? 128 : 32))
            running.possibleBalancers << match.captured(2);
    }
    if (running.possibleBalancers.isEmpty())
        running.notes << ClusterText::tr(
            "No load balancers were found in the Patroni configuration. Add them on the Hosts page.");
}

void takeMemberDatabases(RunningCluster &running, const HostFacts &member)
{
    const PostgresFacts *server = member.postgres.found();
    if (server == nullptr) {
        running.notes << ClusterText::tr("Could not read the list of databases. Add them on the PostgreSQL page.");
        return;
    }
    std::vector<Database> found;
    found.reserve(server->databases.size());
    for (const DatabaseFact &database : server->databases) {
        const QStringList *extensions = database.extensions.found();
        found.push_back({database.name, database.owner, extensions != nullptr ? *extensions : QStringList()});
        if (extensions == nullptr)
            running.notes << ClusterText::tr(
                                 "Could not read the extensions of database %1. Add them on the PostgreSQL page.")
                                 .arg(database.name);
    }
    takeDatabases(found, running.project);
}

void takeForeignPlaces(const HostFacts &member, Project &project)
{
    for (const Listener &listener : member.listeners) {
        if (listener.port != project.postgres.port || listener.unit.isEmpty() || listener.directory.isEmpty())
            continue;
        project.patroni.foreign.unit = listener.unit;
        project.patroni.foreign.dataDirectory = listener.directory;
    }
}

} // namespace

FactRequest memberRequest(int restPort, int etcdClientPort)
{
    FactRequest request;
    request.restPort = restPort;
    request.etcdClientPort = etcdClientPort;
    request.tlsDirectory = tlsDirectory(QStringLiteral("*"));
    request.foreign = true;
    return request;
}

Result<RunningCluster> projectFromMembers(const HostFacts &facts, const QString &address, const SshAccess &access,
                                          int restPort)
{
    if (!facts.patroniCluster || !facts.patroni)
        return fail(
            ErrorKind::Connect,
            ClusterText::tr("Patroni is not responding on port %1 of %2.").arg(restPort).arg(address),
            facts.patroni ? ClusterText::tr(
                "Patroni responds but does not list the cluster members. Check that it is version 3 or later.")
                          : ClusterText::tr(
                              "Check that this host is a cluster member and that the port is Patroni’s REST API port."),
            facts.patroniFailure);
    const QJsonArray members = facts.patroniCluster->value(QLatin1String("members")).toArray();
    if (std::any_of(members.begin(), members.end(), [](const QJsonValue &member) {
            return parseMemberRole(member[QLatin1String("role")].toString()) == MemberRole::StandbyLeader;
        }))
        return fail(
            refusal("cluster-unmanaged", ClusterText::tr("%1 is a member of a standby cluster.").arg(address),
                    ClusterText::tr("Standby clusters are not supported. Connect to the primary cluster instead.")));
    RunningCluster running{newProject(), {}};
    Project &project = running.project;
    project.ssh = access;
    // The project describes the cluster, which may have none of these.
    applyPreset(FailoverPreset::None, project.patroni);
    project.patroni.selfFencing = false;
    project.patroni.synchronousMode = SynchronousMode::Off;
    project.postgres.privateDatabases = false;
    project.postgres.statementStatistics = false;
    project.backup.test.schedule.clear();
    project.backup.isDeclined = true;
    project.monitoring.isDeclined = true;
    project.patroni.restPort = restPort;
    takeSettings(project, facts);

    QStringList elsewhere;
    for (const QJsonValue member : members) {
        Host host;
        host.name = member[QLatin1String("name")].toString();
        const QString inside = member[QLatin1String("host")].toString();
        if (host.name.isEmpty() || inside.isEmpty())
            continue;
        host.address = inside;
        host.roles = {Role::Postgres};
        if (isAsked(member, facts, address)) {
            host.address = address;
            host.clusterAddress = inside == address ? QString() : inside;
        } else {
            elsewhere << QStringLiteral("%1 (%2)").arg(host.name, inside);
        }
        if (parseMemberRole(member[QLatin1String("role")].toString()) == MemberRole::Leader) {
            project.postgres.firstLeader = host.name;
            project.postgres.port = member[QLatin1String("port")].toInt(project.postgres.port);
        }
        project.security.tls = member[QLatin1String("api_url")].toString().startsWith(QLatin1String("https:"));
        project.hosts.push_back(host);
    }
    if (project.hosts.empty())
        return fail(ErrorKind::Parse, ClusterText::tr("Patroni on %1 lists no members.").arg(address));
    addEtcd(running, facts);

    if (project.cluster.isEmpty())
        running.notes << ClusterText::tr("Patroni does not report the cluster name. Enter it on the Hosts page.");
    if (project.postgres.firstLeader.isEmpty())
        running.notes << ClusterText::tr("The cluster currently has no leader.");
    if (!elsewhere.isEmpty())
        running.notes << ClusterText::tr("Howdah connects to %1 at the addresses that the cluster uses internally. If "
                                         "this computer needs different addresses, change them on the Hosts page.")
                             .arg(elsewhere.join(QStringLiteral(", ")));
    takeClients(running, facts);
    return running;
}

void takeMemberFiles(RunningCluster &running, const FileFact &patroniFile, const FileFact &pgbackrestFile,
                     const HostFacts &member)
{
    const auto contentOf = [](const FileFact &file) { return file.content ? file.content->reveal() : QByteArray(); };
    Project &project = running.project;
    const QString data = dataDirectoryIn(contentOf(patroniFile));
    const QString usual = QStringLiteral("/data_") + project.cluster;
    if (data.endsWith(usual)) {
        project.postgres.dataParent = data.chopped(usual.size());
        takeDataDisk(member, project);
        takeLayout(QString::fromUtf8(contentOf(patroniFile)), member, project);
    } else {
        takeForeignPlaces(member, project);
        project.security.tls = project.security.tls && !project.isForeign(); // its certificates are not Howdah's
        running.notes << ClusterText::tr("This cluster was not deployed by Howdah. You can monitor and manage it, but "
                                         "you cannot deploy to it until you adopt it.");
    }
    takeMemberDatabases(running, member);
    const QStringList rules =
        member.patroniConfig.value_or(QJsonObject()).value(u"postgresql")[u"pg_hba"].toVariant().toStringList();
    project.postgres.superuserClients =
        rules.contains(u"host all replicator,rewinder all reject") && !rules.contains(u"host all postgres all reject");
    // The package's own file names a repository, too, and no stanza.
    const QByteArray backups = '\n' + contentOf(pgbackrestFile);
    const QMap<QString, QString> first = repositoryOptions(backups, "repo1-");
    if (!backups.contains("\n[" + project.cluster.toUtf8() + ']') || !takeRepository(project.backup, first)) {
        running.notes << ClusterText::tr("No pgBackRest stanza named %1 was found. If the cluster has backups, "
                                         "configure them on the Backups page.")
                             .arg(project.cluster);
        return;
    }
    project.backup.isDeclined = false;
    takeRepository(project.backup.second, repositoryOptions(backups, "repo2-"));
    if (const QString host = first.value(QStringLiteral("host")); !host.isEmpty())
        running.notes << ClusterText::tr("The backups are on the repository host %1. Howdah lists them, but takes "
                                         "none: run pgBackRest on that host.")
                             .arg(host);
}

} // namespace howdah
