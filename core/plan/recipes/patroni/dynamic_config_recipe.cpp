#include "core/base/task_table.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/etcd/etcd_order.h"
#include "core/plan/recipes/patroni/access_rules.h"
#include "core/plan/recipes/patroni/managed_settings.h"
#include "core/plan/recipes/patroni/settings_safety.h"
#include "core/plan/recipes/recipes.h"

#include "core/base/text_diff.h"
#include "core/facts/postgres/unmet_settings.h"
#include "core/plan/site/site_recipe.h"
#include "core/project/availability/withheld_slots.h"
#include "core/project/start_parameters.h"
#include "core/resource/act.h"
#include "core/tools/tool_calls.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>

namespace howdah {

namespace {

using namespace std::chrono_literals;

QString scalarText(const YamlNode &value)
{
    const YamlNode::Storage &storage = value.storage();
    if (const auto *flag = std::get_if<bool>(&storage))
        return *flag ? QStringLiteral("true") : QStringLiteral("false");
    if (const auto *number = std::get_if<qint64>(&storage))
        return QString::number(*number);
    if (const auto *text = std::get_if<QString>(&storage))
        return *text;
    return {};
}

/// An entry of a list, as it stands there.
YamlNode entryOf(const QJsonValue &found)
{
    if (!found.isObject())
        return found.toVariant().toString();
    YamlNode::Map map;
    const QJsonObject object = found.toObject();
    for (auto it = object.begin(); it != object.end(); ++it)
        map.emplace_back(it.key(), entryOf(it.value()));
    return map;
}

/// What the DCS holds under the keys that the project manages; further keys are the DBA's own.
YamlNode managedPart(const YamlNode &wanted, const QJsonValue &found)
{
    if (const auto *map = std::get_if<YamlNode::Map>(&wanted.storage())) {
        YamlNode::Map part;
        for (const auto &[key, value] : *map) {
            if (found.toObject().contains(key))
                part.emplace_back(key, managedPart(value, found[key]));
        }
        return part;
    }
    if (found.isArray()) {
        YamlNode::List list;
        for (const QJsonValue entry : found.toArray())
            list.push_back(entryOf(entry));
        return list;
    }
    // Patroni keeps "100" and 100 apart, PostgreSQL does not: what is equal as text is taken as wanted.
    if (found.toVariant().toString() == scalarText(wanted))
        return wanted;
    if (found.isBool())
        return YamlNode(found.toBool());
    if (found.isDouble() && std::holds_alternative<qint64>(wanted.storage()))
        return YamlNode(found.toInteger());
    return YamlNode(found.toVariant().toString());
}

constexpr auto serverPart = "postgresql";
constexpr QLatin1String archiveCommandKey("archive_command");

/// Of what the project wants: PostgreSQL's part, or the rest.
YamlNode::Map partOf(const YamlNode::Map &wanted, bool server)
{
    YamlNode::Map part;
    for (const auto &[key, value] : wanted) {
        if ((key == QLatin1String(serverPart)) == server)
            part.emplace_back(key, value);
    }
    return part;
}

/// The same with another value where the key stands.
YamlNode::Map with(YamlNode::Map map, const QString &key, const QString &value)
{
    for (auto &[name, node] : map) {
        if (name == key)
            node = value;
        else if (const auto *inner = std::get_if<YamlNode::Map>(&node.storage()))
            node = with(*inner, key, value);
    }
    return map;
}

/// The same without these keys, wherever they stand.
YamlNode::Map without(const YamlNode::Map &map, const QStringList &keys)
{
    YamlNode::Map rest;
    for (const auto &[name, node] : map) {
        const auto *inner = std::get_if<YamlNode::Map>(&node.storage());
        if (!keys.contains(name))
            rest.emplace_back(name, inner != nullptr ? YamlNode(without(*inner, keys)) : node);
    }
    return rest;
}

/// While every member is down, the DCS keeps to itself who archives, and whether a first backup is owed.
bool isArchivingUnknown(const PlanContext &context)
{
    const std::vector<const Host *> members = context.project.withRole(Role::Postgres);
    return context.initialized && std::none_of(members.begin(), members.end(), [&](const Host *member) {
               return context.factsOf(*member).patroniConfig.has_value();
           });
}

/// Only the DBA releases a withheld slot. While no member reports the configuration, any slot of existing data may be withheld.
void leaveWithheldSlots(const PlanContext &context, YamlNode::Map &wanted)
{
    const auto entry = std::ranges::find_if(wanted, [](const auto &pair) { return pair.first == declaredSlotsKey; });
    if (entry == wanted.end())
        return;
    bool isKnown = !context.initialized && !context.project.backup.startFromBackup;
    QStringList withheld;
    for (const HostFacts &host : context.facts) {
        isKnown = isKnown || host.patroniConfig;
        withheld += slotNames(withheldSlotsIn(host.patroniConfig.value_or(QJsonObject())));
    }
    YamlNode::Map rest = std::get<YamlNode::Map>(entry->second.storage());
    std::erase_if(rest, [&](const auto &slot) { return !isKnown || withheld.contains(slot.first); });
    if (rest.empty())
        wanted.erase(entry);
    else
        entry->second = rest;
}

YamlNode::Map wantedConfig(const PlanContext &context)
{
    YamlNode::Map wanted = dynamicConfig(context);
    leaveWithheldSlots(context, wanted);
    adjustDynamicConfigForSite(context, wanted);
    return wanted;
}

/// Is a running cluster archived into the repository for the first time, or again?
bool beginsToArchive(const PlanContext &context)
{
    return context.project.backup.type != RepositoryType::None && !archivesToRepository(context);
}

struct Difference {
    QByteArray before; ///< YAML
    QByteArray after;
};

Difference differenceOf(const YamlNode::Map &wanted, const HostFacts &facts)
{
    QByteArray before;
    if (facts.patroniConfig)
        before = emitYaml(std::get<YamlNode::Map>(managedPart(wanted, *facts.patroniConfig).storage()));
    return {before, emitYaml(wanted)};
}

Command editConfig(const PlanContext &context, const QByteArray &changes)
{
    return patronictlCall(context.paths.patroniConfig(),
                          {QStringLiteral("edit-config"), QStringLiteral("--apply"), QStringLiteral("-"),
                           QStringLiteral("--force"), context.project.cluster})
        .withInput(changes);
}

Act setConfig(const PlanContext &context, const Difference &config)
{
    const QString before = QString::fromUtf8(config.before);
    const QString after = QString::fromUtf8(config.after);
    return Act{PlanText::tr("Set the dynamic configuration in the DCS"),
               [same = before == after](const HostFacts &) { return same; },
               {editConfig(context, config.after)},
               {FileDiff{PlanText::tr("dynamic configuration of %1").arg(context.project.cluster), before, after,
                         unifiedDiff(before, after)}},
               {}};
}

/// The parameters that no longer apply, and still have Howdah's value in the DCS. Any other value is the DBA's own.
QStringList removedParameters(const PlanContext &context, const HostFacts &leader)
{
    QStringList names;
    for (const QString &entry : obsoleteParameters(context, leader.patroniConfig.value_or(QJsonObject())))
        names << entry.section(u'=', 0, 0);
    return names;
}

Act resetParameters(const PlanContext &context, const QStringList &names)
{
    QJsonObject parameters;
    for (const QString &name : names)
        parameters.insert(name, QJsonValue::Null);
    const QJsonObject patch{{QLatin1String(serverPart), QJsonObject{{QStringLiteral("parameters"), parameters}}}};
    return Act::always(PlanText::tr("Remove %1 from Patroni's configuration").arg(names.join(QStringLiteral(", "))),
                       {editConfig(context, QJsonDocument(patch).toJson(QJsonDocument::Compact))});
}

/// A plan without a restart must not be taken for one whose settings are in force at once.
std::vector<Note> awaitedRestart(const PlanContext &context, const HostFacts &leader)
{
    const QStringList waiting = parametersAwaitingRestart(context, leader);
    if (waiting.isEmpty())
        return {};
    return {{PlanText::tr("changes settings that require a restart: %1").arg(waiting.join(QStringLiteral(", "))),
             advise(PlanText::tr("run a rolling restart afterward, with %1"),
                    {taskCommand(TaskId::RollingRestart, "PROJECT")})}};
}

void planSettings(const PlanContext &context, YamlNode::Map part, PlanBuilder &plan)
{
    QMap<QString, QString> parameters = wantedParameters(context);
    if (beginsToArchive(context)) {
        part = with(std::move(part), archiveCommandKey, beginningArchiveCommand(context.project));
        parameters.insert(archiveCommandKey, beginningArchiveCommand(context.project));
    }
    const HostFacts &facts = context.factsOf(*context.leader);
    StepBuilder step(stepId(*context.leader, "settings"), facts,
                     PlanText::tr("Set PostgreSQL parameters and access rules"));
    step.needs({stepId(*context.leader, "patroni"), stepId(*context.leader, "repository")});
    step.needs(stepId(*context.leader, "users-remove"));
    step.needs(etcdIsSettled(context));
    step.needs(settingsPrerequisites(context));
    // The test of the logins must not mistake another reload for that of this step.
    for (const Host *host : context.project.withRole(Role::Postgres)) {
        if (saysRunning(context.factsOf(*host)) && !needsSettingsRepair(context, *host)
            && context.factsOf(*host).control.contains(context.dataDirectory(*host)))
            step.needs(stepId(*host, "patroni"));
    }
    std::vector<Change> changes;
    const auto add = [&](const Act &act, const std::vector<Note> &notes) {
        if (Check check = act.check(facts); std::holds_alternative<Change>(check))
            changes.emplace_back(std::get<Change>(std::move(check))).notes = notes;
    };
    std::vector<Note> notes = lostRules(context);
    std::ranges::copy(bypassNotes(context), std::back_inserter(notes));
    add(setConfig(context, differenceOf(part, facts)), notes);
    if (const QStringList removed = removedParameters(context, facts); !removed.isEmpty())
        add(resetParameters(context, removed), {});
    if (!changes.empty())
        addGuardedReload(context, std::move(changes), parameters, step);
    step.note(awaitedRestart(context, facts));
    plan.add(std::move(step));
}

} // namespace

QStringList settingsPrerequisites(const PlanContext &context)
{
    QStringList steps;
    for (const Host *host : context.project.withRole(Role::Postgres)) {
        // A member that has the rules of LDAP users, but not their options, could not start; nor could one without its certificate.
        steps << stepId(*host, "ldap") << stepId(*host, "server-files");
        // A member that is restarted must find the libraries that are named in them, and each member the archive commands.
        steps << stepId(*host, "packages") << stepId(*host, "member-check");
        // No member could start with a logical slot and a lower wal_level.
        steps << stepId(*host, "trial") << stepId(*host, "drop-slots");
    }
    return steps;
}

bool settingsComeFirst(const PlanContext &context)
{
    if (!context.initialized || context.leader == nullptr || !saysLeader(context.factsOf(*context.leader))
        || !context.factsOf(*context.leader).patroniConfig)
        return false;
    const Difference server = differenceOf(partOf(wantedConfig(context), true), context.factsOf(*context.leader));
    return server.before != server.after || !removedParameters(context, context.factsOf(*context.leader)).isEmpty();
}

void planDynamicConfig(const PlanContext &context, PlanBuilder &plan)
{
    if (context.leader == nullptr)
        return;
    if (const HostFacts &leader = context.factsOf(*context.leader);
        context.initialized && saysLeader(leader) && !leader.patroniConfig) {
        plan.postpone(refusal(
            "host-unreadable", PlanText::tr("could not read Patroni's dynamic configuration on %1").arg(leader.host),
            advise(PlanText::tr("check etcd and Patroni with %1, then try again"), {taskCommand(TaskId::Status)})));
        return;
    }
    YamlNode::Map wanted = wantedConfig(context);
    if (settingsComeFirst(context)) {
        planSettings(context, partOf(wanted, true), plan);
        wanted = partOf(wanted, false);
        if (beginsToArchive(context)) // the first backup is made by then
            wanted.emplace_back(QLatin1String(serverPart),
                                YamlNode::Map{{QStringLiteral("parameters"),
                                               YamlNode::Map{{archiveCommandKey, archiveCommand(context.project)}}}});
    }
    if (isArchivingUnknown(context)) // what stands there stays, and the next plan sees it
        wanted = without(wanted, {QStringLiteral("archive_mode"), archiveCommandKey, QStringLiteral("recovery_conf")});
    const HostFacts &facts = context.factsOf(*context.leader);
    StepBuilder step(stepId(*context.leader, "dynamic-config"), facts, PlanText::tr("Set the dynamic configuration"));
    for (const Host *host : context.project.withRole(Role::Postgres))
        step.needs({stepId(*host, "patroni"), stepId(*host, "drop-slots")});
    step.needs(stepId(*context.leader, "first-backup"));
    step.needs(etcdIsAtRest(context));
    const Act change = setConfig(context, differenceOf(wanted, facts));
    if (Check check = change.check(facts); changesSynchronousMode(context) && std::holds_alternative<Change>(check))
        addGuardedReload(context, {std::get<Change>(std::move(check))}, wantedParameters(context), step);
    else
        step.add(change);
    if (step.changes() && !settingsComeFirst(context))
        step.note(lostRules(context));
    plan.add(std::move(step));
}

QStringList parametersAwaitingRestart(const PlanContext &context, const HostFacts &leader)
{
    const QMap<QString, QString> found = parametersIn(leader.patroniConfig.value_or(QJsonObject()));
    QMap<QString, QString> wanted = wantedParameters(context);
    wanted.remove(QStringLiteral("shared_preload_libraries")); // new libraries have their restart in the plan
    QStringList waiting = removedParameters(context, leader);
    waiting.removeIf([](const QString &name) { return !needsRestart(name); });
    for (const auto &[name, value] : wanted.asKeyValueRange()) {
        const ParameterForm form = leader.settings ? leader.settings->inForce.value(name).form : ParameterForm();
        if (needsRestart(name) && !isSameValue(found.value(name), value, form))
            waiting << name;
    }
    return waiting;
}

} // namespace howdah
