#include "core/plan/recipes/patroni/patroni_files.h"

#include "core/facts/postgres/output_plugins.h"
#include "core/plan/firewall_rules.h"
#include "core/plan/host_size.h"
#include "core/plan/recipes/adoption/take_over.h"
#include "core/plan/recipes/company_ca_recipe.h"
#include "core/plan/recipes/layout/layout_recipe.h"
#include "core/plan/recipes/patroni/access_rules.h"
#include "core/plan/recipes/patroni/managed_settings.h"
#include "core/plan/recipes/patroni/member_tags.h"
#include "core/plan/recipes/patroni/planned_patroni.h"
#include "core/plan/recipes/postgres/allowed_plugins.h"
#include "core/plan/recipes/recipes.h"
#include "core/plan/site/site_recipe.h"
#include "core/project/availability/member_check_names.h"
#include "core/project/availability/withheld_slots.h"
#include "core/project/layout/disk_layout.h"
#include "core/project/required_secrets.h"
#include "core/project/site/peer_site.h"
#include "core/project/tls_names.h"

#include <QJsonArray>
#include <QJsonObject>

#include <algorithm>
#include <optional>

namespace howdah {

namespace {

using Map = YamlNode::Map;
using List = YamlNode::List;

constexpr auto archivesNothing = "/bin/true";

QString pushCommand(const Project &project)
{
    return QStringLiteral("%1 %2 archive-push %p").arg(MemberCheckNames::walProgram, project.cluster);
}

/// The cluster's archive_command, with the direct call of earlier releases replaced by pushCommand().
QString normalizedArchiveCommand(const PlanContext &context)
{
    return presentArchiveCommand(context).replace(
        QStringLiteral("pgbackrest --stanza=%1 archive-push %p").arg(context.project.cluster),
        pushCommand(context.project));
}

/// Without backups of ours, somebody else may see to them: their archive is not touched.
bool othersArchive(const PlanContext &context)
{
    const QString present = normalizedArchiveCommand(context);
    // That of a server which was taken over stands in its postgresql.base.conf.
    return context.project.backup.type == RepositoryType::None && (!present.isEmpty() || isAdopted(context.project))
           && present != QLatin1String(archivesNothing) && !present.startsWith(pushCommand(context.project));
}

HostSize smallestMember(const PlanContext &context)
{
    std::optional<HostSize> smallest;
    for (const Host *host : context.project.withRole(Role::Postgres)) {
        const HostSize own = sizeOf(context.project, *host, context.factsOf(*host));
        smallest = smallest ? smallerOf(*smallest, own) : own;
    }
    return smallest.value_or(HostSize());
}

bool anyMemberCollectsLogs(const PlanContext &context)
{
    const std::vector<const Host *> members = context.project.withRole(Role::Postgres);
    return std::any_of(members.begin(), members.end(), [&](const Host *member) {
        const Result<Platform> platform = platformFor(context.project, context.factsOf(*member).os);
        return platform && platform->collectsLogs;
    });
}

/// Patroni takes one address, and both the load balancers and the host itself ask it.
QString restListenOn(const Host &host)
{
    return host.memberAddress().contains(QLatin1Char(':')) ? QStringLiteral("[::]") : QStringLiteral("0.0.0.0");
}

Map credentials(const char *user, const QString &password)
{
    return {{QStringLiteral("username"), user}, {QStringLiteral("password"), password}};
}

/// Of a role with which a member connects to another one. verify-ca: before PostgreSQL 15, libpq finds no address in a certificate.
Map memberCredentials(const PlanContext &context, const char *user, const char *secret)
{
    Map map = credentials(user, context.secret(secret));
    if (context.project.security.tls) {
        // The company's CA also signs for other servers.
        const bool verifiesName = usesServerTrust(context.project, context.facts);
        const QString &cluster = context.project.cluster;
        map.emplace_back(QStringLiteral("sslmode"), verifiesName ? "verify-full" : "verify-ca");
        map.emplace_back(QStringLiteral("sslrootcert"), verifiesName                   ? tlsServerTrustFile(cluster)
                                                        : hasPeerSite(context.project) ? tlsSiteTrustFile(cluster)
                                                                                       : tlsAuthorityFile(cluster));
    }
    return map;
}

/// Whoever may write there has commands run as postgres: its password alone is not to be enough.
List restCallers(const PlanContext &context)
{
    List callers{"127.0.0.1", "::1"};
    for (const Host *member : context.project.withRole(Role::Postgres)) {
        const QStringList sources = sourcesOf(*member, context.facts);
        for (const QString &source : sources.isEmpty() ? QStringList{member->memberAddress()} : sources)
            callers.emplace_back(source);
    }
    return callers;
}

Map restApi(const PlanContext &context, const Host &host)
{
    const Project &project = context.project;
    const QString port = QString::number(project.patroni.restPort);
    Map map{{QStringLiteral("listen"), restListenOn(host) + QLatin1Char(':') + port},
            {QStringLiteral("connect_address"), inUrl(host.memberAddress()) + QLatin1Char(':') + port}};
    if (project.security.tls) {
        const QString postgres = QStringLiteral("postgres");
        map.emplace_back(QStringLiteral("certfile"), tlsCertificateFile(project.cluster, postgres));
        map.emplace_back(QStringLiteral("keyfile"), tlsKeyFile(project.cluster, postgres));
        map.emplace_back(QStringLiteral("cafile"), tlsAuthorityFile(project.cluster));
    }
    map.emplace_back(QStringLiteral("authentication"), credentials("patroni", context.secret(secret_name::restApi)));
    map.emplace_back(QStringLiteral("allowlist"), restCallers(context));
    return map;
}

Map etcdClient(const Project &project)
{
    List hosts;
    for (const Host *voter : project.withRole(Role::Etcd))
        hosts.emplace_back(QStringLiteral("%1:%2").arg(inUrl(voter->memberAddress())).arg(project.etcd.clientPort));
    Map map{{QStringLiteral("hosts"), hosts}};
    if (project.security.tls) {
        const QString postgres = QStringLiteral("postgres");
        map.emplace_back(QStringLiteral("protocol"), "https");
        map.emplace_back(QStringLiteral("cacert"), tlsAuthorityFile(project.cluster));
        map.emplace_back(QStringLiteral("cert"), tlsCertificateFile(project.cluster, postgres));
        map.emplace_back(QStringLiteral("key"), tlsKeyFile(project.cluster, postgres));
    }
    return map;
}

const char *watchdogMode(WatchdogMode mode)
{
    switch (mode) {
    case WatchdogMode::Off: return "off";
    case WatchdogMode::Required: return "required";
    case WatchdogMode::Automatic:
    case WatchdogMode::Softdog: break;
    }
    return "automatic";
}

/// After one failure to open the device, a running Patroni tries again only if the device settings change. Naming the default device is such
/// a change; without it, a leader that ran with "automatic" and no device would demote itself on reload.
Map watchdogSection(WatchdogMode mode)
{
    Map section{{QStringLiteral("mode"), watchdogMode(mode)}};
    if (mode == WatchdogMode::Required)
        section.emplace_back(QStringLiteral("device"), ClusterPaths::watchdog);
    return section;
}

YamlNode synchronousModeValue(const PatroniSettings &patroni)
{
    return patroni.quorumCommit == QuorumCommit::On ? YamlNode(QStringLiteral("quorum"))
                                                    : YamlNode(patroni.synchronousMode != SynchronousMode::Off);
}

/// An unmanaged key is omitted, so it keeps the value that it has in the DCS.
void addOptionalKeys(const PatroniSettings &patroni, Map &config)
{
    if (patroni.synchronousNodeCount)
        config.emplace_back(QStringLiteral("synchronous_node_count"), *patroni.synchronousNodeCount);
    if (patroni.primaryStartTimeout)
        config.emplace_back(QStringLiteral("primary_start_timeout"), *patroni.primaryStartTimeout);
    if (patroni.failsafeMode != FailsafeMode::Unmanaged)
        config.emplace_back(QStringLiteral("failsafe_mode"), patroni.failsafeMode == FailsafeMode::On);
}

/// Patroni drops whatever slot it does not know as soon as nobody reads from it, and a subscriber lacks what came since.
constexpr QLatin1String ignoredSlots("ignore_slots");

/// Slots that a DBA has Patroni leave alone are more than ours.
bool othersIgnoreSlots(const PlanContext &context)
{
    const QJsonArray allLogical{QJsonObject{{QStringLiteral("type"), QStringLiteral("logical")}}};
    const std::vector<const Host *> members = context.project.withRole(Role::Postgres);
    return std::any_of(members.begin(), members.end(), [&](const Host *member) {
        const std::optional<QJsonObject> &config = context.factsOf(*member).patroniConfig;
        const QJsonArray present = config ? config->value(ignoredSlots).toArray() : QJsonArray();
        return !present.isEmpty() && present != allLogical;
    });
}

Map permanentSlots(const std::vector<LogicalSlot> &logicalSlots)
{
    Map map;
    for (const LogicalSlot &slot : logicalSlots)
        map.emplace_back(slot.name, Map{{QStringLiteral("type"), "logical"},
                                        {QStringLiteral("database"), slot.database},
                                        {QStringLiteral("plugin"), slot.plugin}});
    return map;
}

QString restoreCommand(const Project &project)
{
    return QStringLiteral(R"(%1 %2 archive-get %f "%p")").arg(MemberCheckNames::walProgram, project.cluster);
}

} // namespace

bool listensElsewhere(const Host &host, const HostFacts &facts)
{
    const std::optional<QHostAddress> own = parseIpAddress(host.memberAddress());
    if (!own || !facts.settings)
        return false;
    const QStringList bound =
        facts.settings->inForce.value(QStringLiteral("listen_addresses")).value.split(QLatin1Char(','));
    return std::ranges::all_of(bound, [&](const QString &entry) {
        const std::optional<QHostAddress> address = parseIpAddress(entry.trimmed());
        return address && !isUnspecified(*address) && address != own;
    });
}

QString postgresListen(const Project &project, const Host &host, const HostFacts &facts)
{
    // Bound to the member's own address where the host has it; behind a NAT there is only "all".
    const QString &address = host.memberAddress();
    const bool bound = project.postgres.listen == Listen::Cluster && facts.addresses.contains(address);
    return QStringLiteral("%1:%2")
        .arg(bound ? QStringLiteral("127.0.0.1,") + address : QStringLiteral("*"))
        .arg(project.postgres.port);
}

QString archiveCommand(const Project &project)
{
    return pushCommand(project) + QStringLiteral(" || %1 $? %p").arg(QLatin1String(ClusterPaths::spareWal));
}

QString beginningArchiveCommand(const Project &project)
{
    return archiveCommand(project) + QStringLiteral(" # there is no full backup yet");
}

QString presentArchiveCommand(const PlanContext &context)
{
    for (const Host *member : context.project.withRole(Role::Postgres)) {
        if (const std::optional<QJsonObject> &config = context.factsOf(*member).patroniConfig)
            return (*config)[QLatin1String("postgresql")][QLatin1String("parameters")][QLatin1String("archive_command")]
                .toString();
    }
    return {};
}

bool archivesToRepository(const PlanContext &context)
{
    const QString present = normalizedArchiveCommand(context);
    return present == archiveCommand(context.project) || present == pushCommand(context.project);
}

static int runningVersion(const PlanContext &context)
{
    int version = context.project.postgres.version;
    for (const HostFacts &facts : context.facts) {
        for (const ControlData &control : facts.control)
            version = version > 0 ? version : control.majorVersion;
    }
    return context.leader != nullptr && version == 0 ? context.platformOf(*context.leader).postgresVersion : version;
}

QMap<QString, QString> wantedParameters(const PlanContext &context)
{
    const Project &project = context.project;
    const bool backups = project.backup.type != RepositoryType::None;
    QMap<QString, QString> parameters =
        tunedParameters(smallestMember(context), project.postgres, {runningVersion(context), project.packages.source});
    if (const QStringList kept = keptLibraries(context); !kept.isEmpty())
        parameters.insert(QStringLiteral("shared_preload_libraries"),
                          preloadedLibraries(project.postgres, kept).join(QLatin1Char(',')));
    if (backups && !parameters.contains(QStringLiteral("archive_timeout")))
        parameters.insert(QStringLiteral("archive_timeout"), QStringLiteral("60s"));
    if (!project.postgres.tempParent.isEmpty() && !parameters.contains(QStringLiteral("temp_tablespaces")))
        parameters.insert(QStringLiteral("temp_tablespaces"), QLatin1String(tempTablespace));
    if (const QString plugins = wantedOutputPlugins(project, context.facts); !plugins.isEmpty())
        parameters.insert(outputPluginsParameter, plugins);
    // Causes and logs are read from the journal.
    if (anyMemberCollectsLogs(context) && !parameters.contains(QStringLiteral("logging_collector")))
        parameters.insert(QStringLiteral("logging_collector"), QStringLiteral("off"));
    if (project.security.tls) {
        const QString postgres = QStringLiteral("postgres");
        parameters.insert(QStringLiteral("ssl"), QStringLiteral("on"));
        parameters.insert(QStringLiteral("ssl_ca_file"), tlsAuthorityFile(project.cluster));
        const QString key =
            tlsKeyFile(project.cluster, usesCompanyCa(project) ? QString(companyServerService) : postgres);
        parameters.insert(QStringLiteral("ssl_cert_file"),
                          usesCompanyCa(project) ? key : tlsCertificateFile(project.cluster, postgres));
        parameters.insert(QStringLiteral("ssl_key_file"), key);
    }
    if (!othersArchive(context)) {
        // On without backups, too: it takes a restart of every member, and they may be wanted later.
        parameters.insert(QStringLiteral("archive_mode"), QStringLiteral("on"));
        parameters.insert(QStringLiteral("archive_command"),
                          backups ? archiveCommand(project) : QLatin1String(archivesNothing));
    }
    return parameters;
}

static Map dynamicConfigWith(const PlanContext &context, const PatroniSettings &patroni,
                             const QMap<QString, QString> &wanted)
{
    const Project &project = context.project;

    Map parameters;
    for (auto it = wanted.begin(); it != wanted.end(); ++it)
        parameters.emplace_back(it.key(), it.value());
    List hba;
    for (const QString &rule : hbaRules(project, context.facts))
        hba.emplace_back(rule);

    Map postgresql = {{QStringLiteral("use_pg_rewind"), true},
                      {QStringLiteral("use_slots"), true},
                      {QStringLiteral("parameters"), parameters},
                      {QStringLiteral("pg_hba"), hba}};
    // Named without backups, too: what stands in the DCS stays until something else takes its place.
    if (!othersArchive(context))
        postgresql.emplace_back(QStringLiteral("recovery_conf"),
                                Map{{QStringLiteral("restore_command"), project.backup.type != RepositoryType::None
                                                                            ? restoreCommand(project)
                                                                            : QStringLiteral("/bin/false")}});

    Map config{
        {QStringLiteral("ttl"), patroni.ttl},
        {QStringLiteral("loop_wait"), patroni.loopWait},
        {QStringLiteral("retry_timeout"), patroni.retryTimeout},
        {QStringLiteral("maximum_lag_on_failover"), patroni.maximumLagOnFailover},
        // Without it whoever has the highest position wins, also one that a former election had left behind, and the rows since then
        // are lost.
        {QStringLiteral("check_timeline"), true},
        {QStringLiteral("synchronous_mode"), synchronousModeValue(patroni)},
        {QStringLiteral("synchronous_mode_strict"), patroni.synchronousMode == SynchronousMode::Strict},
        {QStringLiteral("postgresql"), postgresql}};
    addOptionalKeys(patroni, config);
    if (!othersIgnoreSlots(context))
        config.emplace_back(ignoredSlots, List{Map{{QStringLiteral("type"), "logical"}}});
    if (!project.postgres.logicalSlots.empty())
        config.emplace_back(declaredSlotsKey, permanentSlots(project.postgres.logicalSlots));
    return config;
}

Map dynamicConfig(const PlanContext &context)
{
    return dynamicConfigWith(context, plannedPatroni(context), wantedParameters(context));
}

/// Without the plugins of slots that are not in the project, so that creating such a slot does not change Patroni's file.
static QMap<QString, QString> bootstrapParameters(const PlanContext &context)
{
    QMap<QString, QString> parameters = wantedParameters(context);
    parameters.remove(outputPluginsParameter);
    if (const QString plugins = wantedOutputPlugins(context.project, {}); !plugins.isEmpty())
        parameters.insert(outputPluginsParameter, plugins);
    return parameters;
}

// Needs no first start of its own: without the archive's WAL, which a backup lacks, Patroni's crash recovery ends before it writes. What a copy of the
// leader left that was cut off goes with it. A Patroni that is stopped tells the shell alone, and then removes the directory: nobody may write there any more.
QString restoreReplicaCommand(const QString &cluster, const QString &data)
{
    return QStringLiteral(
               "sh -c 'cut() { kill -KILL $! -$!; wait; exit 1; }; trap cut TERM; "
               "setsid %3 restore %2 "
               "/usr/bin/pgbackrest --stanza=%1 --delta --type=standby restore & wait $! && rm -rf %2.copying && "
               "exec %4 %5'")
        .arg(cluster, data, QLatin1String(replicaLayoutPath), MemberCheckNames::catchUpProgram,
             MemberCheckNames{cluster}.settingsFile());
}

QByteArray patroniFileText(const PlanContext &context, const Host &host)
{
    return "# Patroni of " + host.name.toUtf8() + " in cluster " + context.project.cluster.toUtf8()
           + ". Written by Howdah.\n" + emitYaml(patroniConfig(context, host));
}

Map patroniConfig(const PlanContext &context, const Host &host)
{
    const Project &project = context.project;
    const Platform &platform = context.platformOf(host);
    const QString address = inUrl(host.memberAddress());
    const bool backups = project.backup.type != RepositoryType::None;

    const SiteRole firstRole = hasPeerSite(project) ? SiteRole::Standby : SiteRole::Primary;
    Map bootstrapDcs = dynamicConfigWith(context, plannedPatroni(context, firstRole), bootstrapParameters(context));
    for (auto &[key, value] : bootstrapDcs) {
        if (key == QLatin1String("loop_wait"))
            value = std::min(bootstrapLoopWait, project.patroni.loopWait);
        // Patroni reads a timeline as the replication role. Where the power goes before that is made, nobody could lead, and so nobody make it.
        if (key == QLatin1String("check_timeline"))
            value = false;
        // With quorum commit, Patroni 4.0 would write a synchronous_standby_names with which PostgreSQL cannot start.
        if (key == QLatin1String("synchronous_mode_strict"))
            value = false;
        if (key == declaredSlotsKey && project.backup.startFromBackup)
            key = withheldSlotsKey;
    }
    if (hasPeerSite(project))
        bootstrapDcs.emplace_back(QStringLiteral("standby_cluster"), standbyClusterConfig(project));
    // Messages stay English whatever the locale: the causes that are told are read from them.
    List initdb = {Map{{QStringLiteral("encoding"), "UTF8"}}, Map{{QStringLiteral("locale"), project.postgres.locale}},
                   Map{{QStringLiteral("lc-messages"), "C"}}, Map{{QStringLiteral("auth-host"), "scram-sha-256"}},
                   Map{{QStringLiteral("auth-local"), "peer"}}};
    if (project.postgres.dataChecksums)
        initdb.emplace_back("data-checksums");
    else if (platform.postgresVersion >= 18) // initdb enables them by default
        initdb.emplace_back("no-data-checksums");
    if (!project.postgres.walParent.isEmpty())
        initdb.emplace_back(Map{{QStringLiteral("waldir"), walDirectory(project)}});

    Map postgresql = {
        {QStringLiteral("listen"), postgresListen(project, host, context.factsOf(host))},
        {QStringLiteral("connect_address"), QStringLiteral("%1:%2").arg(address).arg(project.postgres.port)},
        {QStringLiteral("data_dir"), context.dataDirectory(host)},
        {QStringLiteral("bin_dir"), platform.binDir},
        {QStringLiteral("pgpass"), context.paths.pgpass(platform.postgresHome)},
        // To its own server Patroni needs no password, so that none can lock it out, whoever changes it when.
        {QStringLiteral("use_unix_socket"), true},
        {QStringLiteral("authentication"),
         Map{{QStringLiteral("superuser"), memberCredentials(context, "postgres", secret_name::superuser)},
             {QStringLiteral("replication"), memberCredentials(context, "replicator", secret_name::replication)},
             {QStringLiteral("rewind"), memberCredentials(context, "rewinder", secret_name::rewind)}}},
        {QStringLiteral("parameters"), Map{{QStringLiteral("unix_socket_directories"), "/var/run/postgresql"}}},
        {QStringLiteral("remove_data_directory_on_rewind_failure"), false},
        {QStringLiteral("remove_data_directory_on_diverged_timelines"), false},
    };
    if (usesServerTrust(project, context.facts)) // over TCP, Patroni would expect the name localhost
        postgresql.emplace_back(QStringLiteral("use_unix_socket_repl"), true);
    if (hasPeerSite(project))
        postgresql.emplace_back(QStringLiteral("pre_promote"),
                                siteControl(project, {QStringLiteral("pre-promote")}).shellWords());
    List replicaMethods;
    if (backups && project.backup.replicasFromBackup)
        replicaMethods.emplace_back("pgbackrest");
    // Not Patroni's own basebackup: the script says why.
    replicaMethods.emplace_back("copy_leader");
    postgresql.emplace_back(QStringLiteral("create_replica_methods"), replicaMethods);
    if (backups && project.backup.replicasFromBackup)
        postgresql.emplace_back(
            QStringLiteral("pgbackrest"),
            Map{{QStringLiteral("command"),
                 withLayoutEnvironment(project, restoreReplicaCommand(project.cluster, context.dataDirectory(host)))},
                {QStringLiteral("keep_data"), true},
                {QStringLiteral("no_params"), true}});
    postgresql.emplace_back(
        QStringLiteral("copy_leader"),
        Map{{QStringLiteral("command"), withLayoutEnvironment(project, QLatin1String(ClusterPaths::copyLeader)
                                                                           + QLatin1Char(' ') + platform.binDir)},
            {QStringLiteral("keep_data"), true}});

    return {
        {QStringLiteral("scope"), project.cluster},
        {QStringLiteral("name"), host.name},
        {QStringLiteral("restapi"), restApi(context, host)},
        {QStringLiteral("etcd3"), etcdClient(project)},
        {QStringLiteral("bootstrap"), Map{{QStringLiteral("dcs"), bootstrapDcs}, {QStringLiteral("initdb"), initdb}}},
        {QStringLiteral("postgresql"), postgresql},
        {QStringLiteral("watchdog"), watchdogSection(project.patroni.watchdog)},
        {QStringLiteral("tags"), memberTags(context, host)},
    };
}

} // namespace howdah
