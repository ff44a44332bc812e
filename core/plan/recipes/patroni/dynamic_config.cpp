#include "core/plan/recipes/patroni/dynamic_config.h"

#include "core/facts/postgres/output_plugins.h"
#include "core/plan/host_size.h"
#include "core/plan/recipes/adoption/take_over.h"
#include "core/plan/recipes/company_ca_recipe.h"
#include "core/plan/recipes/layout/layout_recipe.h"
#include "core/plan/recipes/patroni/access_rules.h"
#include "core/plan/recipes/patroni/managed_settings.h"
#include "core/plan/recipes/patroni/planned_patroni.h"
#include "core/plan/recipes/postgres/allowed_plugins.h"
#include "core/plan/recipes/recipes.h"
#include "core/plan/site/site_recipe.h"
#include "core/project/availability/member_check_names.h"
#include "core/project/availability/withheld_slots.h"
#include "core/project/layout/disk_layout.h"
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
        // Otherwise a member on an earlier timeline can win an election by its LSN, which loses the later commits.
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

Map bootstrapConfig(const PlanContext &context)
{
    const Project &project = context.project;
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
    return bootstrapDcs;
}

} // namespace howdah
