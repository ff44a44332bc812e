#include "core/workflow/host/evacuation.h"

#include "core/plan/client_guard/guard_steps.h"
#include "core/plan/etcd_member_commands.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/patroni/await_member.h"
#include "core/plan/recipes/patroni/configured_patroni.h"
#include "core/plan/recipes/postgres/requirements_recipe.h"
#include "core/workflow/operation/operation_change.h"
#include "core/workflow/operation/switchover_commands.h"
#include "core/workflow/operation/switchover_proof.h"

#include <algorithm>

namespace howdah {

namespace {

std::vector<Note> slotsLeftBehind(const PlanContext &context)
{
    const HostFacts &leader = context.factsOf(*context.leader);
    QStringList names = leader.live ? leader.live->logicalSlots : QStringList();
    for (const LogicalSlot &slot : context.project.postgres.logicalSlots)
        names.removeAll(slot.name);
    if (names.isEmpty())
        return {};
    return {{PlanText::tr("leaves these logical replication slots behind on %1: %2")
                 .arg(context.leader->name, names.join(QStringLiteral(", "))),
             PlanText::tr("to move the slots to the new leader, add them to postgres.slots and deploy first")}};
}

std::vector<Note> notesOfSwitchover(const PlanContext &context)
{
    std::vector<Note> notes = poolerPauseNotes(context.leader->name, context.project, context.facts);
    std::ranges::copy(switchoverNotes(context), std::back_inserter(notes));
    std::ranges::copy(slotsLeftBehind(context), std::back_inserter(notes));
    return notes;
}

Step stepOf(const Host &host, const char *name, const QString &title, Change change)
{
    Step step;
    step.id = stepId(host, name);
    step.host = host.name;
    step.title = title;
    step.changes.push_back(std::move(change));
    return step;
}

/// Without its condition the request is still safe: it names the leader, and Patroni refuses it if that is another member by then.
PoolerPause addPausedSwitchover(Plan &plan, const PlanContext &context, const Evacuation &evacuation)
{
    const Host &host = evacuation.host;
    PoolerPause pause{host.name, {}, evacuation.checks};
    for (const Host *member : context.project.withRole(Role::Postgres)) {
        if (member != &host)
            pause.successors << member->name;
    }
    const OperationRequest request = switchoverIfLeader(context.project, host.name, evacuation.restPassword);
    pause.preparation.push_back(awaitSwitchoverCandidate(context.project));
    std::ranges::copy(request.beforePause(), std::back_inserter(pause.preparation));
    Change switchover = request.duringPause();
    switchover.summary = PlanText::tr("Switch over; clients of the pooler wait for a few seconds");
    switchover.notes = notesOfSwitchover(context);
    Step step = stepOf(host, "switchover", PlanText::tr("Switch over"), switchover);
    step.interrupts = Interruption{host.name};
    insertStepsBefore(plan, evacuation.step, {step});
    return pause;
}

std::vector<Change> leavingChanges(const PlanContext &context, const Evacuation &evacuation, bool switchesHere)
{
    const Host &host = evacuation.host;
    std::vector<Change> changes = evacuation.checks;
    if (evacuation.stopsMember) {
        Change switchover = switchoverIfLeader(context.project, host.name, evacuation.restPassword).withoutPause();
        switchover.summary = switchesHere ? PlanText::tr("Switch over; writes are interrupted for a few seconds")
                                          : PlanText::tr("Switch over if this member has become the leader");
        switchover.notes = switchesHere ? notesOfSwitchover(context) : std::vector<Note>();
        changes.push_back(switchover);
        changes.push_back({PlanText::tr("Wait for the member to rejoin as a replica"),
                           {},
                           {awaitMember(context, host, MemberStart::Election, false)},
                           {},
                           {}});
    }
    if (evacuation.stopsMember && &host == context.leader && !evacuation.switchover)
        changes.push_back(compareWithFork(context.project, host.name, context.facts));
    if (evacuation.stopsEtcd)
        changes.push_back(
            {PlanText::tr("Move the leader of etcd away"), {}, {moveEtcdLeaderAway(context.project)}, {}, {}});
    return changes;
}

} // namespace

void evacuate(Plan &plan, const PlanContext &context, const Evacuation &evacuation)
{
    if (plan.find(evacuation.step) == nullptr)
        return;
    const Host &host = evacuation.host;
    const Project &project = context.project;
    const bool letsPatroniChoose = evacuation.stopsMember && &host == context.leader && !evacuation.switchover;
    std::optional<PoolerPause> pause;
    if (evacuation.switchover)
        insertOperationBefore(
            plan, evacuation.step, *evacuation.switchover,
            {project, clusterStatus(project, context.facts), evacuation.restPassword, {}, context.facts});
    if (letsPatroniChoose) // a maintenance window that ends during this step keeps the next one from starting
        insertStepsBefore(
            plan, evacuation.step,
            {stepOf(host, "backup-wait", PlanText::tr("Wait for a running backup"), awaitBackup(project))});
    if (letsPatroniChoose && pausesPooler(project, context.facts))
        pause = addPausedSwitchover(plan, context, evacuation);

    std::vector<Change> &changes = std::ranges::find(plan.steps, evacuation.step, &Step::id)->changes;
    const std::vector<Change> leaving = leavingChanges(context, evacuation, letsPatroniChoose && !pause);
    changes.insert(changes.begin(), leaving.begin(), leaving.end());
    if (!evacuation.stopsMember)
        return;
    const QString first = pause ? stepId(host, "switchover") : evacuation.step;
    drainReplica(plan, {first, evacuation.step}, host.name, project, context.facts, evacuation.staysDown);
    if (&host != context.leader)
        addNotes(plan, evacuation.step, replicaDrainNotes(host.name, project, context.facts));
    if (pause)
        pausePooler(plan, {first, first}, *pause, project, context.facts);
}

Change requireOtherMembers(const PlanContext &context, const Host &host)
{
    return {PlanText::tr("Check that the other members are running"), {}, {awaitOtherMembers(context, host)}, {}, {}};
}

Change requireAllEtcdMembers(const Project &project)
{
    return {PlanText::tr("Check that all etcd members are healthy"), {}, {awaitAllVoters(project)}, {}, {}};
}

Secret configuredRestPassword(const PlanContext &context, const Host &member)
{
    const YamlValue config = configuredPatroni(context, member);
    const YamlValue *value = &config;
    for (const char *key : {"restapi", "authentication", "password"})
        value = value == nullptr ? nullptr : value->find(QLatin1String(key));
    return value == nullptr ? Secret() : Secret(value->text.toUtf8());
}

} // namespace howdah
