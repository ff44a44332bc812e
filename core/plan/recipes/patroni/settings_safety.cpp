#include "core/plan/recipes/patroni/settings_safety.h"

#include "core/facts/postgres/output_plugins.h"
#include "core/facts/postgres/unmet_settings.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/adoption/take_over.h"
#include "core/plan/recipes/etcd/etcd_order.h"
#include "core/plan/recipes/patroni/managed_settings.h"
#include "core/plan/recipes/patroni/patroni_files.h"
#include "core/plan/recipes/patroni/planned_patroni.h"
#include "core/plan/recipes/patroni/reload_guard.h"
#include "core/plan/recipes/patroni/settings_program.h"
#include "core/plan/recipes/patroni/slot_removal.h"
#include "core/plan/recipes/recipes.h"
#include "core/plan/site/site_recipe.h"
#include "core/project/availability/patroni_keys.h"
#include "core/resource/files.h"

#include <QJsonArray>

#include <algorithm>

namespace howdah {

namespace {

QJsonObject parametersJson(const QMap<QString, QString> &parameters)
{
    QJsonObject json;
    for (const auto &[name, value] : parameters.asKeyValueRange())
        json.insert(name.toLower(), value);
    return json;
}

bool isExistingMember(const PlanContext &context, const Host &member)
{
    const HostFacts &facts = context.factsOf(member);
    return context.initialized && facts.control.contains(context.dataDirectory(member))
           && facts.file(context.paths.patroniConfig()).kind == FileKind::File && !awaitsTakeOver(context, member)
           && !mayBeIncomplete(context, member);
}

/// The ALTER SYSTEM settings that the deployment resets. A server that is down can have any.
QStringList overridesToReset(const PlanContext &context, const HostFacts &facts)
{
    const QMap<QString, QString> wanted = wantedParameters(context);
    QStringList names = facts.settings || saysRunning(facts) ? QStringList() : parametersJson(wanted).keys();
    for (const UnmetSetting &setting : unmetSettings(wanted, facts)) {
        if (setting.why == UnmetSetting::Why::Overridden)
            names << setting.name;
    }
    names.removeAll(outputPluginsParameter);
    return names;
}

/// The keys of patch_in() in howdah/settings/request.py. Archiving is left to the steps that know the state of the repository.
QJsonObject settingsPatch(const PlanContext &context, const HostFacts &facts)
{
    QJsonObject parameters = parametersJson(wantedParameters(context));
    parameters.remove(u"archive_command");
    parameters.remove(u"archive_mode");
    return {{"set", parameters},
            {"unset", QJsonArray::fromStringList(obsoleteParameters(context, presentConfig(context)))},
            {"hba", QJsonArray::fromStringList(hbaRulesToDeploy(context).value_or(QStringList()))},
            {"reset", QJsonArray::fromStringList(overridesToReset(context, facts))}};
}

bool changesServer(const QJsonObject &patch, const std::optional<QJsonObject> &present)
{
    if (!present || !patch[u"unset"].toArray().isEmpty() || !patch[u"reset"].toArray().isEmpty()
        || (!patch[u"hba"].toArray().isEmpty() && patch[u"hba"] != (*present)[u"postgresql"][u"pg_hba"]))
        return true;
    const QJsonObject found = parametersJson(parametersIn(*present));
    const QJsonObject wanted = patch[u"set"].toObject();
    return std::ranges::any_of(wanted.keys(), [&](const QString &name) { return found[name] != wanted[name]; });
}

/// Empty if nothing changes on this member.
QJsonObject trialRequest(const PlanContext &context, const Host &member)
{
    const HostFacts &facts = context.factsOf(member);
    const std::optional<QJsonObject> present = presentConfig(context);
    QJsonObject request = settingsPatch(context, facts);
    if (!changesServer(request, present))
        request = {};
    const auto addIfChanged = [&](const char *key, const QString &path, const Secret &text) {
        if (const std::optional<Secret> &old = facts.file(path).content; old && *old != text)
            request.insert(QLatin1String(key), QString::fromUtf8(text.reveal()));
    };
    addIfChanged("patroni", context.paths.patroniConfig(), Secret(patroniFileText(context, member)));
    for (const ManagedFile &file : backupFiles(context, member)) {
        if (file.path == QLatin1String(ClusterPaths::pgbackrestConfig))
            addIfChanged("pgbackrest", file.path, file.content);
    }
    if (!request.isEmpty() && present)
        request.insert(u"before", (*present)[u"postgresql"]);
    if (!request.isEmpty())
        request.insert(u"dropped_slots", QJsonArray::fromStringList(slotsToDrop(context)));
    return request;
}

/// The keys of patch_in() that undo the deployment of `parameters`.
QJsonObject reversePatch(const PlanContext &context, const QMap<QString, QString> &parameters)
{
    const QJsonObject present = presentConfig(context).value_or(QJsonObject());
    QJsonObject keys;
    // The automatic timing and lag are safe only in synchronous mode, so they are undone with it.
    for (const char *key : {"synchronous_mode", "synchronous_mode_strict", "synchronous_node_count", "ttl", "loop_wait",
                            "retry_timeout", "primary_start_timeout", "maximum_lag_on_failover"}) {
        if (changesSynchronousMode(context))
            keys.insert(QLatin1String(key),
                        present.contains(QLatin1String(key)) ? present[QLatin1String(key)] : QJsonValue());
    }
    const QMap<QString, QString> found = parametersIn(present);
    QJsonObject former;
    QJsonArray added;
    for (const auto &[name, value] : parameters.asKeyValueRange()) {
        if (!found.contains(name.toLower()))
            added.append(name.toLower() + u'=' + value);
        else if (found[name.toLower()] != value)
            former.insert(name.toLower(), found[name.toLower()]);
    }
    for (const QString &entry : obsoleteParameters(context, present))
        former.insert(entry.section(u'=', 0, 0), entry.section(u'=', 1));
    return {{"set", former}, {"unset", added}, {"hba", present[u"postgresql"][u"pg_hba"]}, {"keys", keys}};
}

void addTrialStep(const PlanContext &context, const Host &member, const char *name, const QStringList &needs,
                  QJsonObject request, PlanBuilder &plan)
{
    request.insert(u"is_step", true);
    StepBuilder step(stepId(member, name), context.factsOf(member), PlanText::tr("Try the new configuration"));
    step.needs(needs);
    step.addChange({PlanText::tr("Start PostgreSQL with it in a scratch directory"),
                    {},
                    {trySettings(context.project, request)},
                    {},
                    {}});
    plan.add(std::move(step));
}

} // namespace

void planTrials(const PlanContext &context, PlanBuilder &plan)
{
    for (const Host *member : context.project.withRole(Role::Postgres)) {
        QJsonObject request = isExistingMember(context, *member) ? trialRequest(context, *member) : QJsonObject();
        if (request.isEmpty())
            continue;
        QStringList prerequisites;
        for (const char *name : {"os", "packages", "requirements", "huge-pages", "ldap", "server-files"})
            prerequisites << stepId(*member, name);
        if (plan.changesAny(prerequisites))
            addTrialStep(context, *member, "trial", prerequisites, request, plan);
        else
            plan.addTrial({member->name, trySettings(context.project, request)});
    }
}

void planFirstTrial(const PlanContext &context, const Host &member, PlanBuilder &plan)
{
    const HostFacts &facts = context.factsOf(member);
    if (facts.control.contains(context.dataDirectory(member)) || awaitsTakeOver(context, member))
        return;
    QJsonObject request = settingsPatch(context, facts);
    request.remove(u"unset");
    request.remove(u"reset");
    request.insert(u"is_new", true);
    addTrialStep(context, member, "first-trial", {stepId(member, "patroni-files"), stepId(member, "requirements")},
                 request, plan);
}

bool changesSynchronousMode(const PlanContext &context)
{
    const PatroniSettings wanted = plannedPatroni(context);
    const std::optional<QJsonObject> present = presentConfig(context);
    const PatroniSettings live = liveSettings(wanted, present.value_or(QJsonObject()));
    return present && wanted.synchronousMode != SynchronousMode::Off
           && (live.synchronousMode != wanted.synchronousMode || live.quorumCommit != wanted.quorumCommit
               || (wanted.synchronousNodeCount && live.synchronousNodeCount != wanted.synchronousNodeCount));
}

bool needsSettingsRepair(const PlanContext &context, const Host &member)
{
    const HostFacts &facts = context.factsOf(member);
    return isExistingMember(context, member) && (!saysRunning(facts) || facts.postgres.fault());
}

void planSettingsRepair(const PlanContext &context, PlanBuilder &plan)
{
    const std::vector<const Host *> members = context.project.withRole(Role::Postgres);
    for (const Host *member : members) {
        const HostFacts &facts = context.factsOf(*member);
        if (!needsSettingsRepair(context, *member))
            continue;
        const bool hasLeader = !nobodyLeads(context) && !needsSettingsRepair(context, *context.leader);
        QJsonObject request = settingsPatch(context, facts);
        if (saysRunning(facts) && !(presentConfig(context) && changesServer(request, presentConfig(context))))
            continue;
        request.insert(u"may_stop", !hasLeader);
        StepBuilder step(stepId(*member, "repair-settings"), facts,
                         PlanText::tr("Set PostgreSQL parameters without a running server"));
        step.makeOptional(); // the next step may repair what this one needs, such as Patroni's file
        step.needs(etcdIsSettled(context));
        step.needs(settingsPrerequisites(context));
        if (hasLeader)
            step.needs(stepId(*context.leader, "settings"));
        step.addChange(
            {PlanText::tr(
                 "Write the parameters and access rules to the DCS, and reset those that ALTER SYSTEM overrides"),
             {},
             {settingsProgram(context.project, QStringLiteral("apply"))
                  .withInput(settingsRequest(request))
                  .shownAs(PlanText::tr("update the dynamic configuration and postgresql.auto.conf, then reload"))},
             {},
             {}});
        plan.add(std::move(step));
    }
}

void addGuardedReload(const PlanContext &context, std::vector<Change> changes, const QMap<QString, QString> &parameters,
                      StepBuilder &step)
{
    if (isExistingMember(context, *context.leader) && !needsSettingsRepair(context, *context.leader)) {
        const ReloadGuard guard =
            reloadGuard(context.project, context.facts, context.leader->name, reversePatch(context, parameters), true);
        changes.front().commands.insert(changes.front().commands.begin(), guard.before);
        changes.back().commands.push_back(guard.after);
        step.setWayBack(guard.wayBack);
    }
    for (Change &change : changes)
        step.addChange(std::move(change));
}

} // namespace howdah
