#include "core/workflow/alerting/test_alert.h"

#include "core/facts/gather.h"
#include "core/plan/recipes/alerting/alerting_recipe.h"
#include "core/project/monitoring/monitoring.h"
#include "core/project/validation.h"
#include "core/workflow/alerting/test_delivery.h"
#include "core/workflow/workflow_text.h"

#include <QUuid>

#include <thread>

namespace howdah {

namespace {

Result<> requireTestableReceivers(const Project &project, const PlanInputs &inputs)
{
    if (monitorHosts(project).empty() || receiversOf(project.monitoring).empty())
        return fail(ErrorKind::Usage,
                    WorkflowText::tr("cluster %1 has no monitor host or no receiver for alerts").arg(project.cluster),
                    WorkflowText::tr("Turn on monitoring.prometheus, and add a receiver."));
    for (const RequiredSecret &secret : monitoringSecrets(project)) {
        if (inputs.secrets.value(secret.name).isEmpty())
            return fail(ErrorKind::Usage, WorkflowText::tr("the %1 is missing").arg(secret.label),
                        WorkflowText::tr("Store it as \"%1\" in the secrets.").arg(secret.name));
    }
    for (const Finding &finding : validate(project)) {
        if (finding.severity == Severity::Problem && finding.field.startsWith(u"monitoring.email.")
            && !project.monitoring.email.to.isEmpty())
            return fail(Error{ErrorKind::Usage, finding.text, finding.hint, {}});
    }
    const std::vector<Error> errors = receiverErrors(project, inputs);
    return errors.empty() ? Result<>() : fail(errors.front());
}

std::vector<TestAlertResult> testFromMonitor(const Project &project, const PlanInputs &inputs, const Host &host,
                                             const ClusterSession::Options &options, const std::stop_token &stop)
{
    FactRequest request;
    request.timeSync = false;
    askForAlerting(project, host, request);
    const auto transport = options.connect(addressOf(project, host, options.knownHostsFile), stop);
    const Result<HostFacts> facts =
        transport ? gatherFacts(host.name, request, **transport, stop) : Result<HostFacts>(fail(transport.error()));
    const bool direct = facts && !hasDeployedReceivers(project, inputs, *facts);
    const auto deliver = direct ? deliverDirectly : deliverThroughAlertmanager;
    std::vector<TestAlertResult> results;
    for (const Receiver receiver : receiversOf(project.monitoring)) {
        const TestDelivery delivery{project, inputs, host.name, receiver, QUuid::createUuid().toString(QUuid::Id128)};
        const Result<> delivered = facts ? deliver(delivery, **transport, stop) : Result<>(fail(facts.error()));
        results.push_back({host.name, receiver, direct, delivered ? std::nullopt : std::optional(delivered.error())});
    }
    return results;
}

} // namespace

Result<std::vector<TestAlertResult>> sendTestAlert(const Project &project, const PlanInputs &inputs,
                                                   const ClusterSession::Options &options, const std::stop_token &stop)
{
    if (const Result<> testable = requireTestableReceivers(project, inputs); !testable)
        return fail(testable.error());
    const std::vector<const Host *> monitors = monitorHosts(project);
    std::vector<std::vector<TestAlertResult>> byHost(monitors.size());
    std::vector<std::jthread> threads;
    threads.reserve(monitors.size());
    for (std::size_t i = 0; i < monitors.size(); ++i)
        threads.emplace_back([&, i] { byHost[i] = testFromMonitor(project, inputs, *monitors[i], options, stop); });
    threads.clear();
    if (stop.stop_requested())
        return fail(ErrorKind::Cancelled, WorkflowText::tr("the test was canceled"));
    std::vector<TestAlertResult> results;
    for (const std::vector<TestAlertResult> &ofHost : byHost)
        results.insert(results.end(), ofHost.begin(), ofHost.end());
    return results;
}

} // namespace howdah
