#include "core/workflow/condition_gate.h"

#include "core/base/pause.h"
#include "core/cluster/operation/conditions.h"
#include "core/cluster/operation/operation_parts.h"
#include "core/workflow/workflow_text.h"

#include <algorithm>

namespace howdah {

namespace {

/// For services that an earlier step of an update has restarted.
constexpr std::chrono::seconds maintenanceSettles{60};

OperationClass classOf(const WorkflowInfo &info)
{
    return operationClassOf(info.name).value_or(OperationClass::Harmless);
}

/// The cluster is judged without the other site's hosts, and without the lock of this run, which would excuse its alerts.
std::vector<Condition> conditionsIn(const Project &project, ClusterFacts facts, const QDateTime &now,
                                    const std::vector<OperationIntent> &intents)
{
    facts.removeIf([&](const ClusterFacts::iterator &host) { return project.findHost(host.key()) == nullptr; });
    for (HostFacts &host : facts)
        host.operations.runs.clear();
    const ClusterStatus status = clusterStatus(project, facts);
    const QMap<QString, Error> failures;
    const AlertInput input{project, status, facts, failures, now};
    const std::vector<Alert> alerts = alertsOf(input);
    std::vector<Condition> found;
    for (const OperationIntent &intent : intents)
        std::ranges::move(conditionsFor(intent, input, alerts), std::back_inserter(found));
    std::ranges::stable_sort(found, std::greater(), &Condition::gate);
    return found;
}

Loss riskOf(const Condition &condition, const Project &project)
{
    return {WorkflowText::tr("the service of %1, which may not return (%2)")
                .arg(condition.host.isEmpty() ? project.cluster : condition.host, condition.name),
            {},
            false};
}

Error refusalFor(const Condition &condition)
{
    return refusal("cluster-unsafe", WorkflowText::tr("this operation is unsafe now: %1").arg(condition.what),
                   condition.next);
}

} // namespace

void applyConditions(const WorkflowInfo &info, Prepared &prepared)
{
    Plan &plan = prepared.plan;
    OperationForecast &forecast = prepared.forecast;
    std::vector<OperationIntent> intents;
    for (const Step &step : plan.steps) {
        if (step.interrupts)
            intents.push_back({classOf(info), step.interrupts->host, step.interrupts->successor});
    }
    if (classOf(info) == OperationClass::Maintenance)
        intents = {{OperationClass::Maintenance}};
    if (intents.empty() || plan.steps.empty() || !plan.blocked.empty())
        return;
    for (const Condition &condition : conditionsIn(prepared.project, prepared.facts, prepared.when, intents)) {
        if (condition.gate == Gate::Refuse) {
            plan = {{}, {refusalFor(condition)}};
            forecast = {.title = forecast.title, .effects = {}, .refused = plan.blocked.front()};
            return;
        }
        if (!forecast.warnings.contains(condition.what)) {
            forecast.warn(condition.what);
            if (info.isDeployment) // its preview shows the plan instead of the forecast
                plan.ownNotes.push_back(
                    {WorkflowText::tr("runs despite a problem: %1").arg(condition.what), condition.next});
        }
        const Loss risk = riskOf(condition, prepared.project);
        if (condition.gate == Gate::Confirm && std::ranges::count(plan.ownLosses, risk) == 0) {
            plan.ownLosses.push_back(risk);
            forecast.peril.losses.push_back(risk);
            forecast.peril.name = prepared.project.cluster;
            forecast.danger = 3;
        }
    }
}

Result<> recheckConditions(const WorkflowInfo &info, const Prepared &prepared, const Step &step,
                           ClusterSession &session, const std::stop_token &stop)
{
    const Interruption interruption = step.interrupts.value_or(Interruption());
    const OperationIntent intent{classOf(info), interruption.host, interruption.successor};
    if (intent.kind == OperationClass::Repair)
        return {};
    const std::vector<Loss> accepted = prepared.plan.losses();
    const auto stopsRun = [&](const Condition &condition) {
        return condition.gate == Gate::Refuse
               || (condition.gate == Gate::Confirm
                   && std::ranges::count(accepted, riskOf(condition, prepared.project)) == 0);
    };
    const auto deadline = std::chrono::steady_clock::now()
                          + (intent.kind == OperationClass::Maintenance ? maintenanceSettles : std::chrono::seconds(0));
    for (;;) {
        const std::vector<Condition> found =
            conditionsIn(prepared.project, session.poll(stop), QDateTime::currentDateTimeUtc(), {intent});
        const auto obstacle = std::ranges::find_if(found, stopsRun);
        if (stop.stop_requested())
            return fail(ErrorKind::Cancelled, WorkflowText::tr("canceled while checking the cluster"));
        if (obstacle == found.end())
            return {};
        if (std::chrono::steady_clock::now() >= deadline)
            return fail(refusalFor(*obstacle));
        static_cast<void>(pauseFor(std::chrono::seconds(2), stop));
    }
}

QStringList interruptedFromStart(const WorkflowInfo &info, const Prepared &prepared)
{
    const std::vector<Step> &steps = prepared.plan.steps;
    const bool deploys = info.name == u"deploy";
    const bool reportsSteps = std::ranges::any_of(steps, [](const Step &step) { return step.interrupts.has_value(); });
    if (!deploys && !reportsSteps && info.name != u"restore")
        return {};
    const ClusterStatus status = clusterStatus(prepared.project, prepared.facts);
    if (status.leader.isEmpty())
        return {};
    QStringList hosts{noInterruptedHost};
    for (const Step &step : deploys ? steps : std::vector<Step>()) {
        const MemberStatus *member = memberOf(status, step.host);
        if (!step.restarts().isEmpty() || (member != nullptr && !member->state.isHealthy()))
            hosts << step.host;
    }
    hosts.removeDuplicates();
    return hosts.size() > 1 ? hosts.mid(1) : hosts;
}

} // namespace howdah
