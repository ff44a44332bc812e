#include "core/workflow/update/update_workflow.h"

#include "core/base/pause.h"
#include "core/base/task_table.h"
#include "core/cluster/operation/downtime.h"
#include "core/cluster/operation/leader_stop.h"
#include "core/plan/context.h"
#include "core/project/availability/member_check_names.h"
#include "core/workflow/update/update.h"
#include "core/workflow/workflow_text.h"

#include <algorithm>

namespace howdah {

namespace {

using namespace std::chrono_literals;

/// Something that ends by itself and has not taken too long yet; "" = nothing.
QString stillRunning(const ClusterFacts &facts, std::chrono::steady_clock::duration waited)
{
    for (const HostFacts &host : facts) {
        if (host.packageManagerBusy && waited < 15min)
            return WorkflowText::tr("waiting for %1 on %2 to finish").arg(host.packageManagerHolder, host.host);
        if (host.patroni && !saysRunning(host) && waited < 1min)
            return WorkflowText::tr("waiting for PostgreSQL on %1 to start").arg(host.host);
    }
    return {};
}

Result<> refreshPackageLists(ClusterSession &session, const std::stop_token &stop)
{
    const Result<Survey> found = requireAllHosts(session.project(), session.survey({.timeSync = false}, stop));
    if (!found)
        return fail(found.error());
    const Result<RunReport> refreshed =
        execute(planRefresh(session.project(), found->facts, {}), found->transports, Consent(), Redactor(), {}, stop);
    if (!refreshed)
        return fail(refreshed.error());
    if (refreshed->errors.empty())
        return {};
    const Error &first = refreshed->errors.front();
    return fail(Error{ErrorKind::Blocked, first.what, first.hint, first.evidence, first.code});
}

} // namespace

OperationForecast UpdateWorkflow::forecast(const Snapshot &snapshot, const Plan &plan) const
{
    OperationForecast seen = ConvergingWorkflow::forecast(snapshot, plan);
    if (plan.steps.empty())
        return seen;
    seen.downtime = WorkflowText::tr("Writes stop for a few seconds if the leader or a load balancer must restart");
    seen.warn(leaderStopDelays(snapshot.project, snapshot.facts));
    const ClusterStatus status = clusterStatus(snapshot.project, snapshot.facts);
    for (const MemberStatus &member : status.members) {
        if (member.name != status.leader && member.state.acceptsConnections())
            addStrictStop(seen, member.name, status);
    }
    return seen;
}

WorkflowInfo UpdateWorkflow::info(const Project &project) const
{
    return {QStringLiteral("update"),
            QStringLiteral("updates cluster %1").arg(project.cluster),
            WorkflowInfo::Locks::AllHosts,
            true,
            false,
            WorkflowText::tr("Update")};
}

SurveyOptions UpdateWorkflow::surveyOptions() const
{
    return {.candidates = true};
}

Result<Survey> UpdateWorkflow::survey(ClusterSession &session, const std::stop_token &stop) const
{
    if (!session.project().packages.folder.isEmpty())
        return fail(
            refusal("unsupported-request",
                    WorkflowText::tr(
                        "An update requires package repositories, but this project installs packages from a folder"),
                    advise(WorkflowText::tr("Install the newer packages on the hosts, then run %1."),
                           {taskCommand(TaskId::RollingRestart)})));
    if (const Result<> refreshed = refreshPackageLists(session, stop); !refreshed)
        return fail(refreshed.error());
    const auto began = std::chrono::steady_clock::now();
    for (QString shown;;) {
        Result<Survey> found = requireAllHosts(session.project(), session.surveyWhenStable(surveyOptions(), stop));
        if (!found)
            return found;
        const QString busy = stillRunning(found->facts, std::chrono::steady_clock::now() - began);
        if (busy.isEmpty()) {
            // For the logical replication slots that the switchover would lose, and the services that would not start again.
            const QString report = MemberCheckNames{session.project().cluster}.stateFile();
            for (const HostFacts &polled : session.poll(stop)) {
                HostFacts &host = found->facts[polled.host];
                host.live = polled.live;
                host.unitFaults = polled.unitFaults;
                host.files.insert(report, polled.file(report));
            }
            return found;
        }
        if (std::exchange(shown, busy) != busy)
            session.notify(busy);
        (void)pauseFor(3s, stop);
    }
}

Plan UpdateWorkflow::plan(const Snapshot &snapshot) const
{
    return planUpdate(snapshot.project, snapshot.facts, snapshot.inputs, system_);
}

Result<> UpdateWorkflow::confirm(const Prepared &reviewed, const Prepared &current) const
{
    const std::vector<PackageUpdate> seen = packageUpdates(reviewed.project, reviewed.facts);
    for (const PackageUpdate &update : packageUpdates(current.project, current.facts)) {
        const auto isIt = [&](const PackageUpdate &one) {
            return one.package == update.package && one.to == update.to;
        };
        if (std::ranges::none_of(seen, isIt))
            return fail(refusal(
                "plan-changed",
                WorkflowText::tr(
                    "package %1 version %2 has become available since the update was reviewed; nothing was changed")
                    .arg(update.package, update.to),
                WorkflowText::tr("Review the new plan, then try again.")));
    }
    return scheduled_ ? Result<>() : requireReviewedSteps(reviewed.plan, current.plan);
}

} // namespace howdah
