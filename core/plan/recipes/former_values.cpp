#include "core/plan/recipes/former_values.h"

#include "core/base/task_table.h"
#include "core/facts/postgres/unmet_settings.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/patroni/dynamic_config.h"
#include "core/plan/recipes/patroni/managed_settings.h"
#include "core/plan/recipes/patroni/planned_patroni.h"
#include "core/project/availability/failover_preset.h"
#include "core/project/availability/member_check_names.h"
#include "core/project/availability/patroni_keys.h"
#include "core/project/availability/pool_size.h"
#include "core/project/layout/restore_test_names.h"
#include "core/record/cluster_record.h"

#include <algorithm>

namespace howdah {

namespace {

using FormerValues = std::vector<FormerValue>;

/// `deployed` is what the last deployment has set, and `live` what the cluster has now.
void addTiming(const Project &project, const PatroniSettings &effective, const PatroniSettings &deployed,
               const PatroniSettings &live, FormerValues &values)
{
    const PatroniSettings &wanted = project.patroni;
    const PatroniSettings standard;
    PatroniSettings former;
    applyPreset(FailoverPreset::None, former);
    const auto keep = [&](auto field) {
        return [field, value = live.*field](Project &into) {
            into.patroni.*field = value;
            into.patroni.hasAutomaticTiming = false;
        };
    };
    const auto add = [&](const char *key, auto field, const QString &text, const QString &effect) {
        const bool isSetByHand = live.*field != former.*field;
        if (wanted.*field == standard.*field && deployed.*field == former.*field && live.*field != effective.*field
            && (isSetByHand || !effect.isEmpty()))
            values.push_back({QLatin1String(key), text, isSetByHand ? QString() : effect, keep(field)});
    };
    // A longer loop_wait may be valid only with the cluster's other times.
    if (live.loopWait != former.loopWait && live.loopWait + 2 * wanted.retryTimeout > wanted.ttl) {
        add("patroni.ttl", &PatroniSettings::ttl, QString::number(live.ttl), {});
        add("patroni.retry_timeout", &PatroniSettings::retryTimeout, QString::number(live.retryTimeout), {});
    }
    add("patroni.loop_wait", &PatroniSettings::loopWait, QString::number(live.loopWait), {});
    add("patroni.failsafe_mode", &PatroniSettings::failsafeMode, QStringLiteral("false"), {});
    add("patroni.primary_start_timeout", &PatroniSettings::primaryStartTimeout,
        live.primaryStartTimeout ? QString::number(*live.primaryStartTimeout) : QStringLiteral("unmanaged"),
        effective.primaryStartTimeout == 0
            ? PlanText::tr("A leader that crashes is replaced by a synchronous standby, instead of being restarted.")
            : PlanText::tr(
                  "A leader that crashes gets %1 s to recover instead of 300 s. Then a replica is promoted, which "
                  "can lose commits if replication is asynchronous.")
                  .arg(standard.primaryStartTimeout.value_or(0)));
    if (hasShortenedTiming(project, effective) && !deployed.hasAutomaticTiming && deployed.ttl > effective.ttl)
        values.push_back(
            {QStringLiteral("patroni.ttl"), QString::number(wanted.ttl),
             PlanText::tr("A leader that is silent or hangs for 15 s can be replaced, without the loss of a commit. "
                          "HAProxy is reloaded, so its open sessions are closed an hour later."),
             [](Project &into) { into.patroni.hasAutomaticTiming = false; }});
}

void addReplicationMode(const PatroniSettings &wanted, const PatroniSettings &effective,
                        const PatroniSettings &deployed, FormerValues &values)
{
    if (deployed.synchronousMode == SynchronousMode::Off) {
        if (effective.synchronousMode == SynchronousMode::On)
            values.push_back({QStringLiteral("patroni.synchronous_mode"), QStringLiteral("off"),
                              PlanText::tr("Each commit waits for a replica, so that a failover loses none. Commits "
                                           "take one round trip longer, and pause if all replicas hang."),
                              [](Project &into) { setSynchronousMode(SynchronousMode::Off, into.patroni); }});
    } else if (deployed.quorumCommit == QuorumCommit::Off && wanted.quorumCommit == QuorumCommit::Automatic
               && effective.quorumCommit == QuorumCommit::On) {
        values.push_back({QStringLiteral("patroni.quorum_commit"), QStringLiteral("false"),
                          PlanText::tr("Any replica may confirm a commit. With three members, a failover then requires "
                                       "both replicas."),
                          [](Project &into) { into.patroni.quorumCommit = QuorumCommit::Off; }});
    }
}

/// Those that the last deployment did not have.
void addServices(const Project &project, const Project &deployed, FormerValues &values)
{
    if (project.patroni.selfFencing && !deployed.patroni.selfFencing)
        values.push_back({QStringLiteral("patroni.self_fencing"), QStringLiteral("false"),
                          PlanText::tr("A leader whose server or disk hangs, as during a long snapshot, is "
                                       "stopped. Then a replica is promoted, which can lose commits if replication is "
                                       "asynchronous."),
                          [](Project &into) { into.patroni.selfFencing = false; }});
    if (!project.withRole(Role::Haproxy).empty() && deployed.haproxy.maximumReplicaDelay == 0
        && project.haproxy.maximumReplicaDelay == HaproxySettings().maximumReplicaDelay)
        values.push_back({QStringLiteral("haproxy.maximum_replica_delay"), QStringLiteral("0"),
                          PlanText::tr("A replica that is more than %1 s behind loses its readers. If all are, the "
                                       "read-only port refuses clients, unless it has the read fallback.")
                              .arg(project.haproxy.maximumReplicaDelay),
                          [](Project &into) { into.haproxy.maximumReplicaDelay = 0; }});
    if (project.backup.type != RepositoryType::None && project.backup.test.schedule == RestoreTestSettings().schedule
        && deployed.backup.test.schedule.isEmpty())
        values.push_back({QStringLiteral("backup.test.schedule"), QStringLiteral("\"\""),
                          PlanText::tr("Every Sunday, a member downloads and restores a backup to test it. That takes "
                                       "disk space and I/O."),
                          [](Project &into) { into.backup.test.schedule.clear(); }});
    if (project.pooler.enabled && deployed.pooler.enabled && project.pooler.mode == PoolMode::Session
        && deployed.pooler.mode == PoolMode::Transaction)
        values.push_back({QStringLiteral("pooler.mode"), QStringLiteral("transaction"),
                          PlanText::tr("In session mode, a load balancer serves only %1 clients of a database at a "
                                       "time. Transaction mode is safe for several roles only with PgBouncer 1.26.2 or "
                                       "later.")
                              .arg(project.pooler.poolSize > 0 ? project.pooler.poolSize : safePoolSize(project)),
                          [](Project &into) { into.pooler.mode = PoolMode::Transaction; }});
    constexpr int formerMinutes = 7200;
    if (project.backup.type != RepositoryType::None && !deployed.backup.test.schedule.isEmpty()
        && project.backup.test.timeLimitMinutes == RestoreTestSettings().timeLimitMinutes
        && deployed.backup.test.timeLimitMinutes == formerMinutes)
        values.push_back({QStringLiteral("backup.test.time_limit_minutes"), QString::number(formerMinutes),
                          PlanText::tr("A restore test ends after one day instead of five."),
                          [](Project &into) { into.backup.test.timeLimitMinutes = formerMinutes; }});
}

/// For a cluster without a record. A server that is about to be adopted has no configuration of Howdah's yet, and no earlier release
/// computed log_parameter_max_length. Patroni's file has the parameters too, for its bootstrap.
bool isOfEarlierRelease(const PlanContext &context, const std::optional<QJsonObject> &config)
{
    const auto parameter = QStringLiteral("log_parameter_max_length");
    return std::ranges::any_of(context.facts, [&](const HostFacts &host) {
        const FileFact &file = host.file(context.paths.patroniConfig());
        return config ? file.kind != FileKind::Absent && !parametersIn(*config).contains(parameter)
                      : file.content && !file.content->reveal().contains(parameter.toUtf8());
    });
}

/// A first deployment that was interrupted has left the values of the bootstrap, which nobody has chosen.
PatroniSettings chosenSettings(const PatroniSettings &deployed, const QJsonObject &config)
{
    PatroniSettings live = liveSettings(deployed, config);
    if (live.loopWait == bootstrapLoopWait && config[u"check_timeline"] == QJsonValue(false))
        live.loopWait = deployed.loopWait;
    return live;
}

/// Why the values that were set by hand cannot all be read; "" = they can.
QString whyValuesAreUnread(const PlanContext &context)
{
    const std::optional<QJsonObject> config = presentConfig(context);
    if (context.record ? !context.record->hasFormerDefaults : !isOfEarlierRelease(context, config))
        return {};
    if (!config)
        return PlanText::tr("No Patroni responds, so these values cannot be read.");
    QStringList down;
    for (const Host *member : context.project.withRole(Role::Postgres)) {
        const HostFacts &facts = context.factsOf(*member);
        if (facts.control.contains(context.dataDirectory(*member)) && !facts.settings && !saysRunning(facts))
            down << member->name;
    }
    return down.isEmpty()
               ? QString()
               : PlanText::tr("PostgreSQL is not running on %1, so its values of ALTER SYSTEM cannot be read.")
                     .arg(down.join(u", "));
}

/// For a cluster without a record, as far as formerValues() needs it.
Project deployedWithoutRecord(Project project, const ClusterFacts &facts, const std::optional<QJsonObject> &config)
{
    applyPreset(FailoverPreset::None, project.patroni);
    const PatroniSettings live = liveSettings({}, config.value_or(QJsonObject()));
    project.patroni.synchronousMode = live.synchronousMode;
    project.patroni.quorumCommit = live.quorumCommit;
    project.haproxy.maximumReplicaDelay = 0;
    project.patroni.selfFencing = std::ranges::any_of(facts, [&](const HostFacts &host) {
        const FileFact &settings = host.file(MemberCheckNames{project.cluster}.settingsFile());
        return settings.content && settings.content->reveal().contains(R"("self_fencing": true)");
    });
    const QString timer = ClusterPaths::unitFile(RestoreTestNames(project).timer());
    if (std::ranges::all_of(facts, [&](const HostFacts &host) { return host.file(timer).kind == FileKind::Absent; }))
        project.backup.test.schedule.clear();
    return project;
}

/// The value of ALTER SYSTEM on any member, which a deployment resets for the parameters that it sets.
QString overridingValue(const QString &name, const QString &wanted, const ClusterFacts &facts)
{
    for (const HostFacts &host : facts) {
        for (const UnmetSetting &setting : unmetSettings({{name, wanted}}, host)) {
            if (setting.why == UnmetSetting::Why::Overridden)
                return setting.next.isEmpty() ? setting.inForce : setting.next;
        }
    }
    return {};
}

void addParameters(const PlanContext &context, const QJsonObject &config, const ClusterRecord &record,
                   FormerValues &values)
{
    struct Computed {
        QString name;
        QString former{}; ///< PostgreSQL's default, if the computed value has an effect
        QString effect{};
    };
    const QString fewerWorkers = PlanText::tr("A statement uses at most 8 parallel workers.");
    const std::vector<Computed> newlyComputed{
        {"autovacuum_vacuum_cost_limit", "-1", PlanText::tr("Autovacuum works faster, with more I/O.")},
        {"autovacuum_work_mem", "-1",
         PlanText::tr("Autovacuum workers get less memory, so large tables can take longer.")},
        {"wal_compression", "off", PlanText::tr("Full-page writes are compressed, which takes CPU time.")},
        {"hot_standby_feedback", "off",
         PlanText::tr("VACUUM keeps the rows that queries on replicas need, so a long query there causes bloat.")},
        {"temp_file_limit", "-1", PlanText::tr("A query fails if its temporary files take a quarter of their disk.")},
        {"client_connection_check_interval", "0", PlanText::tr("A statement is canceled when its client disconnects.")},
        {"io_workers"},
        {"io_max_workers"},
        {"log_min_error_statement"},
        {"log_parameter_max_length"},
        {"pg_stat_statements.track_utility"}};
    const QMap<QString, QString> present = parametersIn(config);
    QMap<QString, QString> wanted = deployedParameters(context.project, context.facts);
    const bool hasManyCores = wanted.value(QStringLiteral("max_parallel_workers")).toInt() > 16;
    for (const QString &name : context.project.postgres.parameters.keys() + record.project.postgres.parameters.keys())
        wanted.remove(name);
    const auto add = [&](const QString &name, const QString &value, const QString &effect) {
        values.push_back({QStringLiteral("postgres.parameters.") + name, value, effect,
                          [name, value](Project &project) { project.postgres.parameters.insert(name, value); }});
    };
    for (const auto &[name, former, effect] : newlyComputed) {
        if (!wanted.contains(name)
            || record.managed.value_or(QStringList()).contains(name + u'=' + present.value(name)))
            continue;
        if (const QString own = overridingValue(name, wanted.value(name), context.facts); !own.isEmpty())
            add(name, own, {});
        else if (present.contains(name) && present.value(name) != wanted.value(name))
            add(name, present.value(name), {});
        else if (!present.contains(name) && !effect.isEmpty())
            add(name, former, effect);
    }
    for (const QString name : {"max_parallel_workers_per_gather", "max_parallel_maintenance_workers"}) {
        if (wanted.value(name) == u"8" && present.value(name).toInt() > 8)
            add(name, present.value(name), fewerWorkers);
    }
    // It is shared out over those workers.
    const auto workMem = QStringLiteral("work_mem");
    const auto megabytes = [](QString size) { return size.remove(QStringLiteral("MB")).toInt(); };
    if (hasManyCores && megabytes(present.value(workMem)) > 0
        && megabytes(present.value(workMem)) < megabytes(wanted.value(workMem)))
        add(workMem, present.value(workMem), PlanText::tr("Each sort or hash of a statement can use more memory."));
}

} // namespace

std::vector<FormerValue> formerValues(const Project &project, const ClusterFacts &facts)
{
    const std::optional<ClusterRecord> record = recordIn(facts, project.cluster).record;
    Project reached = project;
    std::erase_if(reached.hosts, [&](const Host &host) { return !facts.contains(host.name); });
    const PlanInputs none;
    const PlanContext context{reached, facts, none, {}, ClusterPaths(project.cluster), true, nullptr};
    const std::optional<QJsonObject> config = presentConfig(context);
    if (record ? !record->wasOfFormat1 : !isOfEarlierRelease(context, config))
        return {};
    const Project deployed = record ? record->project : deployedWithoutRecord(project, facts, config);
    const bool isFirst = !record || record->hasFormerDefaults;
    FormerValues values;
    // Later deployments too: a colleague's file of format 1 lacks the values that the first one has kept.
    addServices(project, deployed, values);
    const PatroniSettings effective = effectivePatroni(project, plannedEnvironment(project, facts));
    addReplicationMode(project.patroni, effective, deployed.patroni, values);
    addTiming(project, effective, deployed.patroni,
              config && isFirst ? chosenSettings(deployed.patroni, *config) : deployed.patroni, values);
    if (config && isFirst)
        addParameters(context, *config, record.value_or(ClusterRecord()), values);
    return values;
}

QString nameForNewDefaults(const Peril &peril)
{
    return std::ranges::all_of(peril.losses, &Loss::isFormerDefault) ? peril.name : QString();
}

void guardFormerValues(const PlanContext &context, Plan &plan)
{
    if (!context.initialized || plan.steps.empty())
        return;
    std::vector<Loss> &losses = plan.ownLosses;
    // A repair must not wait for a Patroni that answers.
    if (const QString unread = whyValuesAreUnread(context); !unread.isEmpty())
        losses.push_back(
            {.what = PlanText::tr("any value that was set by hand and has a new default"),
             .facts = {unread, PlanText::tr("The changelog lists the settings; write your values into the project.")},
             .hasCommits = false,
             .isFormerDefault = true});
    QStringList setByHand;
    for (const FormerValue &former : formerValues(context.project, context.facts)) {
        if (former.isSetByHand())
            setByHand << former.setting();
        else
            losses.push_back(
                {.what = PlanText::tr("the former default of %1").arg(former.key),
                 .facts = {former.effect, PlanText::tr("To keep the former value, set %1").arg(former.setting())},
                 .hasCommits = false,
                 .isFormerDefault = true});
    }
    if (!setByHand.isEmpty())
        plan.blocked.push_back(refusal(
            "set-by-hand",
            PlanText::tr("new defaults would replace values that were set by hand in cluster %1")
                .arg(context.project.cluster),
            advise(PlanText::tr("Copy these values into the project with %1."), {taskCommand(TaskId::Pull, "PROJECT")}),
            setByHand.join(u'\n')));
}

} // namespace howdah
