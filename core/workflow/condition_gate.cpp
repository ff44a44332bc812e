#include "core/workflow/condition_gate.h"

#include "core/base/pause.h"
#include "core/cluster/operation/conditions.h"
#include "core/cluster/operation/operation_parts.h"
#include "core/plan/out_of_service.h"
#include "core/workflow/workflow_text.h"

#include <algorithm>

namespace howdah {

namespace {

/// For services that an earlier step of an update or a reboot has restarted.
constexpr std::chrono::seconds maintenanceSettles{60};

OperationClass classOf(const WorkflowInfo &info)
{
    return operationClassOf(info.name).value_or(OperationClass::Harmless);
}

/// A rolling restart or a reboot can include a switchover.
OperationIntent intentOf(const WorkflowInfo &info, const Interruption &interruption)
{
    const OperationClass kind = classOf(info);
    const bool switchesOver =
        !interruption.successor.isEmpty() && (kind == OperationClass::Restart || kind == OperationClass::TakeOut);
    return {switchesOver ? OperationClass::Switchover : kind, interruption.host, interruption.successor};
}

Loss riskOf(const Condition &condition, const Project &project)
{
    if (!condition.downtime.isEmpty())
        return {WorkflowText::tr("the availability of %1, until %2 is back").arg(project.cluster, condition.host),
                {},
                false};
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

/// Only the workflows that manage such a host may change it. Others would start its services, which systemd then skips.
std::optional<Error> refusalWhileOutOfService(const WorkflowInfo &info, const Prepared &prepared)
{
    static const QStringList managing{"take-out", "return", "reboot", "stop", "remove", "decommission", "site-release"};
    if (classOf(info) == OperationClass::Harmless || managing.contains(info.name))
        return {};
    for (const QString &host : hostsOutOfService(prepared.project, prepared.facts)) {
        const auto changesIt = [&](const Step &step) { return step.host == host && !step.optional; };
        if (classOf(info) == OperationClass::Maintenance || std::ranges::any_of(prepared.plan.steps, changesIt))
            return refusalOfOutOfService(host, WorkflowText::tr("this operation needs that host"));
    }
    return {};
}

void refusePrepared(Prepared &prepared, const Error &error)
{
    prepared.plan = {{}, {error}};
    prepared.forecast = {.title = prepared.forecast.title, .effects = {}, .refused = error};
}

void addCondition(const Condition &condition, const WorkflowInfo &info, Prepared &prepared)
{
    Plan &plan = prepared.plan;
    OperationForecast &forecast = prepared.forecast;
    if (!forecast.warnings.contains(condition.what)) {
        if (condition.downtime.isEmpty()) {
            forecast.warn(condition.what);
        } else {
            forecast.effects.prepend(condition.what);
            forecast.warnings.prepend(condition.what);
            forecast.downtime = condition.downtime;
        }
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

} // namespace

// The cluster is judged without the other site's hosts, and without the lock of this run, which would excuse its alerts.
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

void applyConditions(const WorkflowInfo &info, Prepared &prepared)
{
    if (const std::optional<Error> refused = refusalWhileOutOfService(info, prepared))
        return refusePrepared(prepared, *refused);
    const Plan &plan = prepared.plan;
    std::vector<OperationIntent> intents;
    for (const Step &step : plan.steps) {
        if (step.interrupts)
            intents.push_back(intentOf(info, *step.interrupts));
    }
    if (classOf(info) == OperationClass::Maintenance)
        intents = {{OperationClass::Maintenance}};
    if (info.stop)
        intents = {*info.stop};
    if (intents.empty() || plan.steps.empty() || !plan.blocked.empty())
        return;
    for (const Condition &condition : conditionsIn(prepared.project, prepared.facts, prepared.when, intents)) {
        if (condition.gate == Gate::Refuse)
            return refusePrepared(prepared, refusalFor(condition));
        addCondition(condition, info, prepared);
    }
}

Result<> recheckConditions(const WorkflowInfo &info, const Prepared &prepared, const Step &step,
                           ClusterSession &session, const std::stop_token &stop)
{
    const OperationIntent intent = intentOf(info, step.interrupts.value_or(Interruption()));
    if (intent.kind == OperationClass::Repair)
        return {};
    const std::vector<Loss> accepted = prepared.plan.losses();
    const auto stopsRun = [&](const Condition &condition) {
        return condition.gate == Gate::Refuse
               || (condition.gate == Gate::Confirm
                   && std::ranges::count(accepted, riskOf(condition, prepared.project)) == 0);
    };
    const bool maySettle = classOf(info) == OperationClass::Maintenance || classOf(info) == OperationClass::TakeOut;
    const auto deadline = std::chrono::steady_clock::now() + (maySettle ? maintenanceSettles : std::chrono::seconds(0));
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
