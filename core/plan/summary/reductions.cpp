#include "core/base/amount.h"
#include "core/facts/postgres/unmet_settings.h"
#include "core/plan/recipes/adoption/take_over.h"
#include "core/plan/recipes/company_ca_recipe.h"
#include "core/plan/recipes/etcd/etcd_voters.h"
#include "core/plan/recipes/patroni/configured_patroni.h"
#include "core/plan/recipes/patroni/planned_patroni.h"
#include "core/plan/recipes/pgbackrest/configured_repository.h"
#include "core/plan/recipes/postgres/role_sql.h"
#include "core/plan/recipes/recipes.h"
#include "core/plan/recipes/users/access_changes.h"
#include "core/plan/summary/summary_parts.h"
#include "core/project/availability/expected_failover.h"
#include "core/project/availability/patroni_keys.h"
#include "core/project/layout/restore_test_names.h"

#include <algorithm>

namespace howdah {

namespace {

QJsonValue jsonOfYaml(const YamlValue &value)
{
    QJsonArray items;
    for (const YamlValue &item : value.items)
        items.append(jsonOfYaml(item));
    QJsonObject entries;
    for (const YamlEntry &entry : value.entries)
        entries.insert(entry.key, jsonOfYaml(entry.value));
    if (value.kind == YamlValue::Kind::Map)
        return entries;
    return value.kind == YamlValue::Kind::List ? QJsonValue(items) : QJsonValue(value.text);
}

/// The dynamic configuration. If no Patroni reports it, the copy that the last deployment wrote to the members' files.
QJsonObject presentDynamicConfig(const PlanContext &context)
{
    std::vector<const Host *> members = context.project.withRole(Role::Postgres);
    members.insert(members.begin(), context.leader);
    for (const Host *member : members) {
        if (const std::optional<QJsonObject> &config = context.factsOf(*member).patroniConfig)
            return *config;
    }
    for (const Host *member : members) {
        const QJsonValue file = jsonOfYaml(configuredPatroni(context, *member));
        if (const QJsonValue config = file[QLatin1String("bootstrap")][QLatin1String("dcs")]; config.isObject())
            return config.toObject();
    }
    return {};
}

QStringList failoverReductions(const PatroniSettings &wanted, const QJsonObject &config)
{
    const auto text = [&](const char *key) { return config.value(QLatin1String(key)).toVariant().toString(); };
    const PatroniSettings present = liveSettings({}, config);
    const bool isSynchronous = present.synchronousMode != SynchronousMode::Off;
    const bool isStrict = present.synchronousMode == SynchronousMode::Strict;
    QStringList lines;
    if (isSynchronous && wanted.synchronousMode == SynchronousMode::Off)
        lines << SummaryText::tr("Synchronous replication is turned off; a failover can lose committed transactions.");
    else if (isStrict && wanted.synchronousMode == SynchronousMode::On)
        lines << SummaryText::tr("Synchronous mode is no longer strict; while no synchronous standby is available, "
                                 "commits are not replicated.");
    const int standbys = present.synchronousNodeCount.value_or(defaultSynchronousNodeCount);
    if (const int count = wanted.synchronousNodeCount.value_or(standbys); count < standbys)
        lines << SummaryText::tr("synchronous_node_count is lowered from %1 to %2; fewer replicas confirm a commit.")
                     .arg(standbys)
                     .arg(count);
    const int timeout = present.primaryStartTimeout.value_or(defaultPrimaryStartTimeout);
    if (const int seconds = wanted.primaryStartTimeout.value_or(timeout);
        seconds < timeout && wanted.synchronousMode == SynchronousMode::Off)
        lines << SummaryText::tr("primary_start_timeout is lowered from %1 to %2 s; after a crash, a failover can lose "
                                 "commits that a restart would have kept.")
                     .arg(timeout)
                     .arg(seconds);
    bool isKnown = false;
    const qint64 lag = text("maximum_lag_on_failover").toLongLong(&isKnown);
    if (isKnown && wanted.maximumLagOnFailover > lag && wanted.synchronousMode == SynchronousMode::Off)
        lines << SummaryText::tr("maximum_lag_on_failover is raised from %1 to %2; a failover can lose more data.")
                     .arg(bytesText(lag), bytesText(wanted.maximumLagOnFailover));
    return lines;
}

/// The values of synchronous_commit, weakest first. The Boolean parameters use two of them.
qsizetype durabilityRank(const QString &value)
{
    static const QStringList levels{QStringLiteral("off"), QStringLiteral("local"), QStringLiteral("remote_write"),
                                    QStringLiteral("on"), QStringLiteral("remote_apply")};
    if (const std::optional<bool> flag = postgresBool(value))
        return levels.indexOf(*flag ? QStringLiteral("on") : QStringLiteral("off"));
    return levels.indexOf(value.toLower());
}

QString durabilityRisk(const QString &parameter, const QString &value)
{
    if (parameter != u"synchronous_commit")
        return SummaryText::tr("a power failure can corrupt the database");
    if (durabilityRank(value) == 0)
        return SummaryText::tr("a crash can lose committed transactions");
    return SummaryText::tr("commits wait less for synchronous standbys");
}

/// A parameter that the project does not set keeps its value in the DCS.
QStringList parameterReductions(const PlanContext &context, const QJsonObject &config)
{
    static const QStringList watched{QStringLiteral("synchronous_commit"), QStringLiteral("fsync"),
                                     QStringLiteral("full_page_writes")};
    const QMap<QString, QString> configured = parametersIn(config);
    const ServerSettings server = context.factsOf(*context.leader).settings.value_or(ServerSettings());
    const QMap<QString, QString> wanted = wantedParameters(context);
    QStringList lines;
    for (auto each = wanted.cbegin(); each != wanted.cend(); ++each) {
        const QString name = each.key().toLower();
        if (!watched.contains(name))
            continue;
        const QString present = server.inForce.contains(name) ? server.inForce.value(name).value
                                                              : configured.value(each.key(), QStringLiteral("on"));
        if (const qsizetype rank = durabilityRank(*each); rank >= 0 && rank < durabilityRank(present))
            lines << SummaryText::tr("%1 is lowered from %2 to %3; %4.")
                         .arg(name, present, *each, durabilityRisk(name, *each));
    }
    return lines;
}

QStringList watchdogReductions(const PlanContext &context)
{
    const WatchdogMode wanted = context.project.patroni.watchdog;
    QStringList lines;
    for (const Host *member : context.project.withRole(Role::Postgres)) {
        const QJsonValue file = jsonOfYaml(configuredPatroni(context, *member));
        const QString mode = file[QLatin1String("watchdog")][QLatin1String("mode")].toString();
        if (wanted == WatchdogMode::Off && (mode == u"automatic" || mode == u"required"))
            lines << SummaryText::tr("The watchdog is turned off; if Patroni hangs on the leader, split-brain is "
                                     "possible.");
        else if (wanted != WatchdogMode::Required && mode == u"required")
            lines << SummaryText::tr("The watchdog is no longer required; a member without one can become the leader.");
        else if (wanted == WatchdogMode::Automatic && loadsSoftdog(context, *member))
            lines << SummaryText::tr("softdog is no longer loaded; after a reboot, only members with a hardware "
                                     "watchdog have one.");
    }
    return lines;
}

QStringList redundancyReductions(const PlanContext &context)
{
    QStringList lines;
    const std::vector<const Host *> members = context.project.withRole(Role::Postgres);
    const qsizetype present = removedMembers(context).size() + std::ranges::count_if(members, [&](const Host *member) {
                                  return context.factsOf(*member).control.contains(context.dataDirectory(*member));
                              });
    if (const qsizetype wanted = std::ssize(members); wanted < present)
        lines << (wanted == 1 ? SummaryText::tr("The number of replicas is reduced from %1 to %2; failover is no "
                                                "longer possible.")
                              : SummaryText::tr("The number of replicas is reduced from %1 to %2."))
                     .arg(present - 1)
                     .arg(wanted - 1);

    const EtcdVoters etcd = etcdVoters(context);
    if (const qsizetype wanted = std::ssize(context.project.withRole(Role::Etcd));
        !etcd.leaving.isEmpty() && wanted < etcd.running.size())
        lines << SummaryText::tr("The number of etcd members is reduced from %1 to %2; failures that etcd "
                                 "tolerates: %3.")
                     .arg(etcd.running.size())
                     .arg(wanted)
                     .arg((wanted - 1) / 2);
    return lines;
}

bool isScheduledOnAMember(const PlanContext &context, const QString &timer)
{
    return std::ranges::any_of(context.project.withRole(Role::Postgres), [&](const Host *member) {
        const UnitFact unit = context.factsOf(*member).unit(timer);
        return unit.enabled == u"enabled" || unit.active == u"active";
    });
}

QStringList repositoryReductions(const ConfiguredRepository &present, const Repository &wanted)
{
    if (present.type == RepositoryType::None)
        return {};
    if (wanted.type == RepositoryType::None)
        return {SummaryText::tr("The second repository (%1) is removed; it receives no more backups or WAL.")
                    .arg(locationText(present))};
    const bool isSecond = wanted.number == 2;
    QStringList lines;
    if (!present.isPlaceOf(wanted))
        lines << SummaryText::tr("The repository at %1 is replaced; restores no longer use its backups.")
                     .arg(locationText(present));
    if (wanted.retainDays < present.retainDays)
        lines << (isSecond ? SummaryText::tr("Backup retention in the second repository is reduced from %1 to %2 days; "
                                             "older backups expire after the next backup.")
                           : SummaryText::tr("Backup retention is reduced from %1 to %2 days; older backups expire "
                                             "after the next backup."))
                     .arg(present.retainDays)
                     .arg(wanted.retainDays);
    if (wanted.retainDifferential < present.retainDifferential)
        lines << (isSecond ? SummaryText::tr("The number of differential backups kept in the second repository is "
                                             "reduced from %1 to %2; older ones expire after the next backup.")
                           : SummaryText::tr("The number of differential backups kept is reduced from %1 to %2; older "
                                             "ones expire after the next backup."))
                     .arg(present.retainDifferential)
                     .arg(wanted.retainDifferential);
    return lines;
}

QStringList scheduleReductions(const PlanContext &context, const Repository &wanted)
{
    const auto ends = [&](const QString &schedule, const char *type) {
        return schedule.isEmpty()
               && isScheduledOnAMember(context, wanted.timer(context.project.cluster, QLatin1String(type)));
    };
    const bool isSecond = wanted.number == 2;
    QStringList lines;
    if (ends(wanted.fullSchedule, "full"))
        lines << (isSecond ? SummaryText::tr("Full backups to the second repository are no longer scheduled.")
                           : SummaryText::tr("Full backups are no longer scheduled."));
    if (ends(wanted.differentialSchedule, "diff"))
        lines << (isSecond ? SummaryText::tr("Differential backups to the second repository are no longer scheduled.")
                           : SummaryText::tr("Differential backups are no longer scheduled."));
    if (ends(wanted.incrementalSchedule, "incr"))
        lines << (isSecond ? SummaryText::tr("Incremental backups to the second repository are no longer scheduled.")
                           : SummaryText::tr("Incremental backups are no longer scheduled."));
    return lines;
}

QStringList backupReductions(const PlanContext &context)
{
    const Project &project = context.project;
    if (project.backup.type == RepositoryType::None) {
        const bool backsUp = archivesToRepository(context)
                             || isScheduledOnAMember(context, context.paths.backupTimer(QStringLiteral("full")));
        return backsUp ? QStringList{SummaryText::tr(
                   "Backups and WAL archiving are turned off; later changes cannot be restored.")}
                       : QStringList();
    }
    const std::vector<const Host *> members = project.withRole(Role::Postgres);
    QStringList lines;
    for (const int number : {1, 2}) {
        for (const Host *member : members) {
            const FileFact &file = context.factsOf(*member).file(QLatin1String(ClusterPaths::pgbackrestConfig));
            lines += repositoryReductions(configuredRepository(file, project.cluster, number),
                                          repositoryOf(project, number));
        }
    }
    for (const Repository &repository : repositoriesOf(project))
        lines += scheduleReductions(context, repository);
    if (isScheduledOnAMember(context, RestoreTestNames(project).timer())
        && std::ranges::none_of(members, [&](const Host *member) { return schedulesRestoreTests(project, *member); }))
        lines << SummaryText::tr("Restore tests are no longer scheduled; a backup that cannot be restored may go "
                                 "unnoticed.");
    return lines;
}

QStringList passwordReductions(const PlanContext &context, const Plan &plan)
{
    const Step *step = plan.find(stepId(*context.leader, "passwords"));
    QStringList roles;
    for (const PasswordRole &account : passwordRoles(context.project)) {
        if (step != nullptr
            && std::ranges::count(step->changes, newPasswordSummary(account.role), &Change::summary) > 0)
            roles << account.role;
    }
    if (roles.isEmpty())
        return {};
    return {(roles.size() == 1
                 ? SummaryText::tr("The password of role %1 changes; applications must use the new one.")
                 : SummaryText::tr("The passwords of the roles %1 change; applications must use the new ones."))
                .arg(commaList(roles))};
}

/// A first deployment creates the databases before it sets up their access. If it was interrupted in between, nobody loses any.
QStringList userReductions(const PlanContext &context)
{
    const std::optional<ClusterRecord> &record = context.record;
    const PostgresFacts *server = context.factsOf(*context.leader).postgres.found();
    const bool isFirst =
        record && std::ranges::none_of(record->revisions, &Revision::finished) && !isAdopted(context.project);
    return isFirst && server != nullptr && appliedAccess(*server).value_or(AccessState()) == AccessState()
               ? QStringList()
               : accessChanges(context).removed;
}

} // namespace

std::vector<Reduction> reductionsOf(const PlanContext &context, const Plan &plan)
{
    std::vector<Reduction> reductions;
    if (plan.isEmpty() || !context.initialized)
        return reductions;
    const auto add = [&](Reduction::Kind kind, QStringList lines) {
        lines.removeDuplicates();
        for (const QString &line : std::as_const(lines))
            reductions.push_back({kind, line});
    };
    const QJsonObject config = presentDynamicConfig(context);
    add(Reduction::Kind::Durability, failoverReductions(plannedPatroni(context), config)
                                         + parameterReductions(context, config) + watchdogReductions(context)
                                         + redundancyReductions(context));
    add(Reduction::Kind::Retention, backupReductions(context));
    QStringList access = ruleReductions(context, config);
    for (const QString &line : lostEndpointLines(context))
        access << line + QLatin1Char('.');
    add(Reduction::Kind::Access,
        userReductions(context) + access + passwordReductions(context, plan) + clientTrustChanges(plan));
    add(Reduction::Kind::Monitoring, alertingReductions(context));
    return reductions;
}

} // namespace howdah
