#include "core/plan/client_guard/client_guard.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/adoption/take_over.h"
#include "core/plan/recipes/etcd/etcd_order.h"
#include "core/plan/recipes/patroni/managed_settings.h"
#include "core/plan/recipes/patroni/patroni_files.h"
#include "core/plan/recipes/patroni/settings_program.h"
#include "core/plan/recipes/recipes.h"
#include "core/resource/act.h"
#include "core/tools/host_script.h"

#include <algorithm>

namespace howdah {

namespace {

constexpr QLatin1String librariesKey("shared_preload_libraries");

QStringList listOf(const QString &libraries)
{
    QStringList names;
    for (const QString &name : libraries.split(QLatin1Char(','), Qt::SkipEmptyParts))
        names << name.trimmed();
    return names;
}

/// What the member's server has yet to load. Of one that does not tell, nothing is known.
QStringList missingOn(const HostFacts &facts, const QString &wanted)
{
    QStringList missing;
    if (!facts.settings || !facts.settings->inForce.contains(librariesKey))
        return missing;
    const QStringList loaded = listOf(facts.settings->inForce[librariesKey].value);
    for (const QString &library : listOf(wanted)) {
        if (!loaded.contains(library))
            missing << library;
    }
    return missing;
}

/// A setting that PostgreSQL reads when it starts, and without which the deployment cannot go on.
struct NeededRestart {
    const Host *member;
    const char *step;
    QString title;
    QString summary;
    QString setting;
    QString value;
    QString newAddress{};
};

Command restartCommand(const PlanContext &context, const NeededRestart &restart, const QStringList &more = {})
{
    const Project &project = context.project;
    const Host &host = *restart.member;
    return Command::script(
               hostScript("restart_for_setting.sh"),
               QStringList{restart.setting, restart.value, context.platformOf(host).binDir + QStringLiteral("/psql"),
                           QString::number(project.postgres.port), context.paths.patroniConfig(), project.cluster,
                           host.name, restart.newAddress, QString::number(project.patroni.loopWait + 30)}
                   + more)
        .as(QStringLiteral("postgres"))
        .within(std::chrono::seconds(project.patroni.loopWait + 400))
        .shownAs(PlanText::tr("patronictl restart %1 %2, after Patroni has loaded the new %3")
                     .arg(project.cluster, host.name, restart.setting));
}

/// For each reason the leader comes last.
std::vector<NeededRestart> neededRestarts(const PlanContext &context)
{
    std::vector<const Host *> members = context.project.withRole(Role::Postgres);
    std::erase_if(members, [&](const Host *host) { return awaitsTakeOver(context, *host); });
    std::stable_partition(members.begin(), members.end(), [&](const Host *host) { return host != context.leader; });
    std::vector<NeededRestart> restarts;
    for (const Host *host : members) {
        const HostFacts &facts = context.factsOf(*host);
        if (listensElsewhere(*host, facts))
            restarts.push_back({host, "address", PlanText::tr("Restart PostgreSQL on its new address"),
                                PlanText::tr("Listen on %1").arg(host->memberAddress()),
                                QStringLiteral("listen_addresses"),
                                postgresListen(context.project, *host, facts).section(QLatin1Char(':'), 0, -2),
                                host->memberAddress()});
    }
    const QString libraries = wantedParameters(context).value(librariesKey);
    for (const Host *host : members) {
        if (const QStringList missing = missingOn(context.factsOf(*host), libraries); !missing.isEmpty())
            restarts.push_back({host, "libraries", PlanText::tr("Restart PostgreSQL to load new libraries"),
                                PlanText::tr("Load %1").arg(missing.join(QStringLiteral(", "))), librariesKey,
                                libraries});
    }
    return restarts;
}

/// A load balancer that is busy would delay the pause, and a reload of HAProxy would discard the drain. Only the steps that are listed earlier
/// are sure not to need this one.
void needBalancerSteps(const Project &project, const QString &id, Plan &plan)
{
    const auto restart = std::ranges::find(plan.steps, id, &Step::id);
    for (auto step = plan.steps.begin(); step != restart; ++step) {
        const Host *host = project.findHost(step->host);
        if (host != nullptr && host->has(Role::Haproxy) && !restart->needs.contains(step->id))
            restart->needs << step->id;
    }
}

} // namespace

void planRestarts(const PlanContext &context, PlanBuilder &plan)
{
    if (context.leader == nullptr || !context.initialized || nobodyLeads(context))
        return;
    QStringList before = etcdIsAtRest(context);
    before << stepId(*context.leader, "settings");
    for (const NeededRestart &restart : neededRestarts(context)) {
        const Host &host = *restart.member;
        StepBuilder step(stepId(host, restart.step), context.factsOf(host), restart.title);
        step.needs(before);
        step.needs({stepId(host, "patroni"), stepId(host, "own-settings")});
        step.add(Act::always(restart.summary, {restartCommand(context, restart)}, {QStringLiteral("PostgreSQL")}));
        if (restart.setting == librariesKey) {
            const QString loaded =
                context.factsOf(host).settings.value_or(ServerSettings()).inForce.value(librariesKey).value;
            step.setWayBack(
                {takeBackAfterRestart(context.project, host.name, wantedEntries(context) + managedEntries(context),
                                      {{librariesKey, loaded}})});
        }
        before = QStringList{step.id()}; // one after another
        plan.add(std::move(step));
    }
}

void protectClientsFromRestarts(const PlanContext &context, Plan &plan, const PlanOptions &options)
{
    for (const NeededRestart &restart : neededRestarts(context)) {
        const QString &member = restart.member->name;
        const QString id = stepId(*restart.member, restart.step);
        if (plan.find(id) == nullptr)
            continue;
        if (drainsReplicas(context.project, context.facts) || pausesPooler(context.project, context.facts))
            needBalancerSteps(context.project, id, plan);
        if (restart.member != context.leader) {
            addNotes(plan, id, replicaDrainNotes(member, context.project, context.facts));
            drainReplica(plan, {id, id}, member, context.project, context.facts);
            continue;
        }
        if (restart.setting == librariesKey && options.switchOverBefore && options.switchOverBefore(context, plan, id))
            continue;
        const QString waiting = PlanText::tr("Wait until Patroni has loaded the new %1").arg(restart.setting);
        const Command wait = restartCommand(context, restart, {QStringLiteral("wait")})
                                 .shownAs(PlanText::tr("poll pg_file_settings for %1").arg(restart.setting));
        addNotes(plan, id, poolerPauseNotes(member, context.project, context.facts));
        pausePooler(plan, {id, id}, {member, {member}, {Change{waiting, {}, {wait}, {}, {}}}}, context.project,
                    context.facts);
    }
}

} // namespace howdah
