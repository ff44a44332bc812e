#include "core/workflow/drill/drill_plan.h"

#include "core/base/task_table.h"
#include "core/cluster/alerts/what_if.h"
#include "core/cluster/ask_server.h"
#include "core/cluster/operation/operation_parts.h"
#include "core/plan/client_guard/client_guard.h"
#include "core/workflow/drill/drill_commands.h"
#include "core/workflow/workflow_text.h"

#include <algorithm>

namespace howdah {

namespace {

using namespace std::chrono_literals;

constexpr auto drillCrashStep = "drill-crash";
constexpr auto drillSwitchoverStep = "switchover";

struct PlannedSwitchover {
    QString step;
    PoolerPause pause;
    bool isConditional = false;
};

Change &appendDrillStep(Plan &plan, const QString &host, const char *name, const QString &title,
                        std::vector<Command> commands)
{
    Step &step = appendStep(plan, host, QLatin1String(name), title);
    return step.changes.emplace_back(Change{title, {}, std::move(commands), {}, {}});
}

Wait drillStatusWait(const Project &project, const QString &description, std::chrono::seconds limit,
                     const std::function<bool(const ClusterStatus &)> &holds)
{
    return {description, limit, [=](const WaitInput &input) {
                return WaitState{holds(clusterStatus(project, input.facts)) ? WaitState::Kind::Met
                                                                            : WaitState::Kind::Pending};
            }};
}

/// Fails at once if the step's request has failed.
Wait afterDrillRequest(Wait wait, const Error &error)
{
    wait.check = [check = wait.check, error](const WaitInput &input) {
        const std::optional<QString> failure = drillRequestFailure(input.output);
        return failure ? WaitState::failed({error.kind, error.what, error.hint, *failure, error.code}) : check(input);
    };
    return wait;
}

Wait healthyWithLeader(const Project &project, const QString &leader, std::chrono::seconds limit)
{
    return drillStatusWait(project, WorkflowText::tr("the cluster is healthy, and %1 is the leader").arg(leader), limit,
                           [=](const ClusterStatus &now) { return now.leader == leader && now.isHealthy(); });
}

Wait skipUnlessLeader(const Project &project, const QString &member)
{
    using Kind = WaitState::Kind;
    return {WorkflowText::tr("the leader is known; skip the switchover unless the leader is %1").arg(member), 120s,
            [=](const WaitInput &input) {
                const QString leader = clusterStatus(project, input.facts).leader;
                return WaitState{leader.isEmpty() ? Kind::Pending : leader == member ? Kind::Met : Kind::SkipStep};
            }};
}

/// Runs a change on whichever member is the leader by then.
Wait onRunningLeader(const Project &project, std::chrono::seconds limit)
{
    return {WorkflowText::tr("a leader is running"), limit, [=](const WaitInput &input) {
                const ClusterStatus now = clusterStatus(project, input.facts);
                const MemberStatus *leader = memberOf(now, now.leader);
                return leader != nullptr && leader->patroniAnswers && leader->state.acceptsConnections()
                           ? WaitState{WaitState::Kind::Met, {}, now.leader}
                           : WaitState{WaitState::Kind::Pending};
            }};
}

/// After pg_rewind, a member accepts connections only once the leader has written more WAL, which an idle leader does not do.
Change writeUntilHealthy(const Project &project, std::chrono::seconds limit)
{
    const QString title = WorkflowText::tr("Commit an empty transaction on the leader");
    Change change{
        title, {}, {serverQuery(project, QStringLiteral("SELECT txid_current();")).shownAs(title).request()}, {}, {}};
    change.when = onRunningLeader(project, limit);
    change.when->check = [project, onLeader = change.when->check](const WaitInput &input) {
        return clusterStatus(project, input.facts).isHealthy() ? WaitState{WaitState::Kind::SkipChange}
                                                               : onLeader(input);
    };
    change.until = Wait{WorkflowText::tr("the cluster is healthy"), limit, [project](const WaitInput &input) {
                            return WaitState{clusterStatus(project, input.facts).isHealthy() ? WaitState::Kind::Met
                                                                                             : WaitState::Kind::Repeat};
                        }};
    return change;
}

void appendDrillRoleRemoval(Plan &plan, const Project &project, const QString &host)
{
    appendDrillStep(plan, host, "drill-drop", WorkflowText::tr("Drop the temporary role and table"),
                    {dropDrillRole(project)})
        .when = onRunningLeader(project, 30s);
}

class DrillPlanner {
public:
    DrillPlanner(const Drill &drill, const OperationContext &context, const ClusterFacts &facts)
        : drill_(drill),
          context_(context),
          facts_(facts),
          project_(context.project),
          leader_(context.before.leader),
          writer_(drillWriterHost(drill, context.before)),
          settle_(handlerOf(Switchover{})->waitLimit(context.project))
    {}

    Plan build(const Secret &password)
    {
        addChecks();
        addWriter(password);
        if (drill_.isCrash)
            addCrash();
        else
            addSwitchover(drill_.candidate, {leader_});
        addMeasurement();
        addRejoin();
        addReturn();
        for (const PlannedSwitchover &switchover : switchovers_)
            protectClients(switchover);
        return plan_;
    }

private:
    void addChecks()
    {
        appendDrillStep(plan_, leader_, "drill-check", WorkflowText::tr("Check the leader"),
                        {checkDrillCommand(project_, drill_.isCrash)})
            .until =
            Wait{WorkflowText::tr("nothing prevents the drill"), 0s, [leader = leader_](const WaitInput &input) {
                     const std::optional<Error> blocker = drillBlocker(leader, input.output);
                     return blocker ? WaitState::failed(*blocker) : WaitState{WaitState::Kind::Met};
                 }};
        // A writer that is still logged in at a pooler would write into the new table.
        for (const MemberStatus &member : context_.before.members)
            appendDrillStep(plan_, member.name, "drill-reset",
                            WorkflowText::tr("Stop any earlier drill on %1").arg(member.name),
                            {stopDrillUnits(project_, {DrillUnit::Writer, DrillUnit::Crash, DrillUnit::Standbys})});
    }

    void addWriter(const Secret &password)
    {
        const std::chrono::seconds limit = settle_ + 300s;
        appendDrillStep(plan_, leader_, drill_step::role, WorkflowText::tr("Create a temporary role and table"),
                        {createDrillRole(project_, password, limit)});
        const Error refused = refusal(
            "drill-blocked",
            WorkflowText::tr("cannot run a drill: the test client on %1 could not write through %2")
                .arg(writer_, drillEndpoint(project_).description()),
            WorkflowText::tr("Check that the endpoint is up, and that postgres.hba allows the role howdah_drill to "
                             "connect to the database postgres."));
        appendDrillStep(plan_, writer_, "drill-writer", WorkflowText::tr("Start the test client"),
                        {startDrillWriter(project_, password, limit)})
            .until = afterDrillRequest(healthyWithLeader(project_, leader_, 20s), refused);
    }

    void addCrash()
    {
        const Wait promoted = drillStatusWait(
            project_, WorkflowText::tr("another member is the leader"), drillCrashLimit(context_.before),
            [old = leader_](const ClusterStatus &now) { return !now.leader.isEmpty() && now.leader != old; });
        Change &change = appendDrillStep(
            plan_, leader_, drillCrashStep,
            WorkflowText::tr("Kill Patroni and PostgreSQL on %1, and wait for the failover").arg(leader_),
            {crashMemberCommand(project_, drillCrashLimit(context_.before))});
        plan_.steps.back().interrupts = {leader_};
        change.restarts << project_.patroniUnit();
        change.until = afterDrillRequest(
            promoted,
            {ErrorKind::RemoteExit, WorkflowText::tr("could not simulate a crash on %1").arg(leader_), {}, {}});
    }

    /// The steps of `howdahctl switchover`. They name the leader, so if that is not known yet, there is a set for each member that it may be.
    void addSwitchover(const QString &candidate, const QStringList &leaders)
    {
        for (const QString &leader : leaders) {
            OperationContext context = context_;
            context.before.leader = leader;
            const OperationRequest request = operationRequest(Switchover{candidate}, context);
            PoolerPause pause{leader, {candidate}};
            const bool pauses = pausesPooler(project_, facts_);
            if (pauses)
                pause.preparation = request.beforePause();
            const Change change = pauses ? request.duringPause() : request.withoutPause();
            const bool isConditional = leaders.size() > 1;
            const QString title =
                isConditional ? WorkflowText::tr("If %1 is the leader, switch over to %2").arg(leader, candidate)
                              : change.summary;
            Step &step = appendStep(plan_, leader, QLatin1String(drillSwitchoverStep), title);
            step.changes.push_back(change);
            step.interrupts = {leader, candidate};
            switchovers_.push_back({step.id, pause, isConditional});
        }
    }

    void protectClients(const PlannedSwitchover &switchover)
    {
        const auto position = [&] { return std::ranges::find(plan_.steps, switchover.step, &Step::id); };
        const auto first = position() - plan_.steps.begin();
        const StepRange request{switchover.step, switchover.step};
        drainReplica(plan_, request, switchover.pause.successors.first(), project_, facts_);
        pausePooler(plan_, request, switchover.pause, project_, facts_);
        routeToNewLeader(plan_, request, switchover.pause, project_, facts_);
        if (!switchover.isConditional)
            return;
        for (auto step = plan_.steps.begin() + first; step <= position(); ++step)
            step->changes.front().when = skipUnlessLeader(project_, switchover.pause.leader);
    }

    void addMeasurement()
    {
        const auto check = [endpoint = drillEndpoint(project_).description()](const WaitInput &input) {
            const DrillResult result = parseDrillResult(input.output);
            if (result.figures.downtime && result.figures.rowsLost)
                return WaitState{WaitState::Kind::Met};
            return WaitState::failed(
                {ErrorKind::Timeout,
                 result.figures.downtime
                     ? WorkflowText::tr("the test client could not read its rows through %1").arg(endpoint)
                     : WorkflowText::tr("writes through %1 did not resume after the leader had changed").arg(endpoint),
                 advise(WorkflowText::tr("Applications may be affected too. Check the cluster with %1."),
                        {taskCommand(TaskId::Status)}),
                 result.lastError});
        };
        appendDrillStep(plan_, writer_, drill_step::measure, WorkflowText::tr("Measure downtime and lost rows"),
                        {measureDrillCommand(project_)})
            .until = Wait{WorkflowText::tr("the result is complete"), 0s, check};
        appendDrillStep(plan_, writer_, "drill-stop", WorkflowText::tr("Stop the test client"),
                        {stopDrillUnits(project_, {DrillUnit::Writer})});
    }

    void addRejoin()
    {
        // Crash recovery and pg_rewind come first.
        appendDrillStep(plan_, leader_, "drill-rejoin", WorkflowText::tr("Let %1 rejoin as a replica").arg(leader_),
                        drill_.isCrash ? std::vector{stopDrillUnits(project_, {DrillUnit::Crash})}
                                       : std::vector<Command>());
        plan_.steps.back().changes.push_back(writeUntilHealthy(project_, 600s));
        appendDrillRoleRemoval(plan_, project_, drill_.candidate);
    }

    void addReturn()
    {
        QStringList replicas;
        QStringList possibleLeaders{drill_.candidate};
        for (const MemberStatus &member : context_.before.members) {
            if (member.name == leader_)
                continue;
            replicas << member.name;
            if (drill_.isCrash && !isBarred(member, context_.before, Promotion::Election)
                && member.name != drill_.candidate)
                possibleLeaders << member.name;
        }
        std::vector<Command> raise;
        std::vector<Command> restore;
        if (needsMoreSynchronousStandbys(context_.before)) {
            raise.push_back(addSynchronousStandbys(project_, static_cast<int>(replicas.size())));
            restore.push_back(stopDrillUnits(project_, {DrillUnit::Standbys}));
        }
        const auto isCandidate = [old = leader_](const ClusterStatus &now) {
            return now.isHealthy()
                   && std::ranges::any_of(candidateVerdicts(now, now.leader),
                                          [&](const CandidateVerdict &one) { return one.can() && one.member == old; });
        };
        appendDrillStep(plan_, leader_, "drill-candidate", WorkflowText::tr("Prepare %1 for promotion").arg(leader_),
                        raise)
            .until =
            drillStatusWait(project_, WorkflowText::tr("%1 is eligible for promotion").arg(leader_), 300s, isCandidate);
        addSwitchover(leader_, possibleLeaders);
        appendDrillStep(plan_, leader_, "drill-verify", WorkflowText::tr("Verify the cluster"), restore).until =
            healthyWithLeader(project_, leader_, 300s);
    }

    const Drill &drill_;
    const OperationContext &context_;
    const ClusterFacts &facts_;
    const Project &project_;
    const QString leader_;
    const QString writer_;
    const std::chrono::seconds settle_;
    Plan plan_;
    std::vector<PlannedSwitchover> switchovers_;
};

} // namespace

Plan planDrill(const Drill &drill, const OperationContext &context, const ClusterFacts &facts, const Secret &password)
{
    return DrillPlanner(drill, context, facts).build(password);
}

Plan planDrillCleanup(const Drill &drill, const Project &project, const ClusterStatus &before, const RunReport &report)
{
    Plan plan;
    const bool isInterrupted = hasInterruptedLeader(report);
    if (isInterrupted && (drill.isCrash || needsMoreSynchronousStandbys(before)))
        appendDrillStep(plan, before.leader, "drill-undo",
                        WorkflowText::tr("Undo the changes on %1").arg(before.leader),
                        {stopDrillUnits(project, {DrillUnit::Crash, DrillUnit::Standbys})});
    const QString writer = drillWriterHost(drill, before);
    appendDrillStep(plan, writer, "drill-stop", WorkflowText::tr("Stop the test client"),
                    {stopDrillUnits(project, {DrillUnit::Writer})});
    if (isInterrupted)
        appendStep(plan, writer, QStringLiteral("drill-rejoin"), WorkflowText::tr("Wait for the cluster"))
            .changes.push_back(writeUntilHealthy(project, drillCrashLimit(before)));
    appendDrillRoleRemoval(plan, project, writer);
    for (Step &step : plan.steps)
        step.optional = true;
    return plan;
}

QString startedDrillStep(const RunReport &report, const char *name)
{
    const QString end = QLatin1Char('/') + QLatin1String(name);
    const auto found = std::ranges::find_if(report.startedSteps, [&](const QString &id) { return id.endsWith(end); });
    return found == report.startedSteps.end() ? QString() : *found;
}

bool hasInterruptedLeader(const RunReport &report)
{
    return !startedDrillStep(report, drillCrashStep).isEmpty()
           || !startedDrillStep(report, drillSwitchoverStep).isEmpty();
}

} // namespace howdah
