#include "core/workflow/deploy/converging_workflow.h"

#include "core/base/pause.h"
#include "core/base/task_table.h"
#include "core/cluster/journal/served_mark.h"
#include "core/cluster/status/unhealthy_text.h"
#include "core/plan/site/site_recipe.h"
#include "core/project/availability/virtual_ip.h"
#include "core/run/engine/run_wait.h"
#include "core/workflow/deploy/verify_virtual_ip.h"
#include "core/workflow/member_wait.h"
#include "core/workflow/workflow_text.h"

namespace howdah {

namespace {

/// A stream that is running says nothing about the next connection, which needs the current password and CA.
Result<> verifyStandbySite(const ClusterStatus &status, const Project &project, Transport &leader,
                           const std::stop_token &stop)
{
    if (!status.site || status.site->peerLeader.isEmpty() || !status.site->detached.isEmpty())
        return {};
    const Result<CommandOutput> output = leader.run(siteControl(project, {QStringLiteral("check")}), stop);
    if (!output || output->status == 0)
        return output ? Result<>() : fail(output.error());
    return fail({ErrorKind::NotConverged,
                 WorkflowText::tr("%1 cannot open a new connection to the primary site %2")
                     .arg(project.cluster, status.site->peer),
                 advise(WorkflowText::tr("Update both with %1."), {taskCommand(TaskId::DeployBothSites)}),
                 QString::fromUtf8(output->err).remove(QStringLiteral("howdah-error ")).trimmed()});
}

} // namespace

Result<> ConvergingWorkflow::converged(const Snapshot &, const ClusterSession &, const std::stop_token &)
{
    return {};
}

Plan ConvergingWorkflow::remainingPlan(const Prepared &prepared, const ClusterFacts &facts)
{
    return plan({prepared.project, prepared.inputs, facts, {}, prepared.when});
}

/// Patroni reports the dynamic configuration as it last read it, up to loop_wait earlier, and hosts that have just built replicas or taken
/// a backup can be slow to answer. So a plan that is not empty, or a setting that is not in effect, gets some time.
Result<ClusterFacts> ConvergingWorkflow::awaitEmptyPlan(const Prepared &prepared, ClusterSession &session,
                                                        const std::stop_token &stop)
{
    using Clock = std::chrono::steady_clock;
    const Clock::time_point nextCycle = Clock::now() + std::chrono::seconds(prepared.project.patroni.loopWait + 5);
    const Clock::time_point limit = nextCycle + std::chrono::seconds(45);
    do {
        const Result<Survey> found = requireHostsInService(prepared.project, session.survey(surveyOptions(), stop));
        if (!found)
            return fail(found.error());
        Plan left = remainingPlan(prepared, found->facts);
        SettingsSeen settings = settingsSeen(found->facts);
        const bool mayArrive = settings.mayStillArrive() && Clock::now() <= nextCycle;
        if ((left.isEmpty() && !mayArrive) || Clock::now() > limit) {
            result_.left = std::move(left);
            result_.settings = std::move(settings);
            return found->facts;
        }
    } while (pauseFor(std::chrono::seconds(1), stop));
    return fail(ErrorKind::Cancelled, WorkflowText::tr("canceled while verifying the result"));
}

Result<> ConvergingWorkflow::verifyService(const Project &project, const ClusterFacts &facts, ClusterSession &session,
                                           const std::stop_token &stop)
{
    bool isFirst = true;
    const auto poll = [&](const std::stop_token &token) {
        return std::exchange(isFirst, false) ? facts : session.survey({.live = true}, token).value_or(Survey()).facts;
    };
    const WaitEnd last = runWait(waitUntilHealthy(project), {poll}, stop);
    if (stop.stop_requested())
        return fail(ErrorKind::Cancelled, WorkflowText::tr("canceled while verifying the result"));
    const ClusterStatus &status = result_.status.emplace(clusterStatus(project, last.facts));
    const std::shared_ptr<Transport> leader = session.transports().value(status.leader);
    if (!leader)
        return fail(
            {ErrorKind::NotConverged, WorkflowText::tr("cluster %1 has no leader").arg(project.cluster),
             advise(WorkflowText::tr("Find the cause with %1, then deploy again."), {taskCommand(TaskId::Status)}),
             last.state.error.evidence});
    markAsServed(project.id);
    const bool isStandby = status.site && status.site->role == SiteRole::Standby;
    Result<> served = isStandby ? verifyStandbySite(status, project, *leader, stop) : Result<>();
    std::vector<const Host *> balancers = project.withRole(Role::Haproxy);
    std::erase_if(balancers, [&](const Host *host) { return isStandby || status.isOutOfService(host->name); });
    for (const Host *balancer : balancers) {
        if (const Result<Proof> proof = proveService(project, *balancer, *leader, stop))
            result_.proofs.push_back(*proof);
        else if (served)
            served = fail(proof.error());
    }
    if (served && !balancers.empty() && hasVirtualIp(project)) {
        const Result<std::optional<Proof>> proof = verifyVirtualIp(project, facts, session, *leader, stop);
        if (!proof)
            return fail(proof.error());
        if (const std::optional<Proof> &login = *proof)
            result_.proofs.push_back(*login);
    }
    if (const QString why = unhealthyText(status); served && !why.isEmpty())
        return fail(
            {ErrorKind::NotConverged,
             WorkflowText::tr("every host matches the project, but %1 is not healthy: %2").arg(project.cluster, why),
             unhealthyHint(status, session.options().projectFile), last.state.error.evidence});
    return served;
}

/// Load balancers and member checks notice a change some seconds later, so a problem gets that time to clear.
Result<> ConvergingWorkflow::verifyStatus(const Prepared &prepared, ClusterSession &session,
                                          const std::stop_token &stop)
{
    using Clock = std::chrono::steady_clock;
    const Project &project = prepared.project;
    const Clock::time_point began = Clock::now();
    std::vector<Alert> caused;
    for (;;) {
        const StatusVerdict now = statusVerdict(project, session, stop);
        result_.problems = now.problems;
        result_.statusFacts = now.facts;
        if (now.status.isHealthy())
            result_.status = now.status;
        caused = before_ ? causedProblems(*before_, now) : std::vector<Alert>();
        const bool mayBeRepaired =
            !prepared.plan.isEmpty() && std::ranges::count(now.problems, AlertKind::StartFails, &Alert::kind) > 0;
        const std::chrono::seconds limit(!caused.empty() ? 2 * project.patroni.loopWait + 10 : mayBeRepaired ? 6 : 0);
        if (stop.stop_requested() || Clock::now() >= began + limit || !pauseFor(std::chrono::seconds(1), stop))
            break;
    }
    if (stop.stop_requested())
        return fail(ErrorKind::Cancelled, WorkflowText::tr("canceled while verifying the result"));
    if (caused.empty())
        return {};
    return fail({ErrorKind::NotConverged,
                 WorkflowText::tr("every host matches the project, but %1 has a new problem: %2")
                     .arg(project.cluster, caused.front().what),
                 caused.front().next, problemLines(caused)});
}

Outcome ConvergingWorkflow::verify(const Prepared &prepared, const RunReport &report, ClusterSession &session,
                                   const std::stop_token &stop)
{
    result_ = {};
    if (const std::optional<Error> failure = failureOf(report))
        return {failure};
    Result<ClusterFacts> facts = prepared.facts;
    if (prepared.plan.isEmpty() && session.isLockedSince(prepared.when)) {
        result_.left = prepared.plan;
        result_.settings = settingsSeen(prepared.facts);
    } else {
        facts = awaitEmptyPlan(prepared, session, stop);
    }
    if (!facts)
        return {facts.error()};
    if (!result_.left.value_or(Plan()).isEmpty())
        return {Error{ErrorKind::NotConverged,
                      WorkflowText::tr("all steps ran, but the hosts are not in the planned state"),
                      WorkflowText::tr(
                          "Run the command again. If the same steps remain, something on the hosts is reverting them."),
                      {}}};
    const Snapshot after{prepared.project, prepared.inputs, *facts, {}, prepared.when};
    if (const Result<> finished = converged(after, session, stop); !finished)
        return {finished.error()};
    session.unlock();
    if (const Result<> served = verifyService(prepared.project, *facts, session, stop); !served)
        return {served.error()};
    if (const Result<> judged = verifyStatus(prepared, session, stop); !judged)
        return {judged.error()};
    return {std::nullopt, WorkflowText::tr("done")};
}

} // namespace howdah
