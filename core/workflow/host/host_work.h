#pragma once

#include "core/facts/host/out_of_service.h"
#include "core/workflow/host/evacuation.h"
#include "core/workflow/workflow.h"

namespace howdah {

// What the workflows on whole hosts share.

/// The facts of `status` without the repository, and with Patroni's configuration. Some host must answer.
[[nodiscard]] Result<Survey> surveyServices(ClusterSession &session, const std::stop_token &stop);
/// The facts of a deployment, of these hosts only.
[[nodiscard]] Result<Survey> surveySetupOf(const QStringList &hosts, ClusterSession &session,
                                           const std::stop_token &stop);

/// Why no step can run on that host; absent if one can.
[[nodiscard]] std::optional<Error> refusalOfHost(const Snapshot &snapshot, const QString &host);

/// Those of the services that a host which is out of service must not run.
[[nodiscard]] QStringList heldUnits(const Project &project, const Host &host, const HostFacts &facts);

/// Appends a step that starts when all steps so far have ended.
Step &appendAfterAll(Plan &plan, const QString &host, const QString &name, const QString &title);
/// Optional steps that give every other host that has answered a copy of the record, after the step `after`.
void addRecordCopies(Plan &plan, const QString &after, const Snapshot &snapshot, const OutOfServiceRecord &record);

/// For a step that stops everything on the host. `switchover` applies if the host is the leader.
[[nodiscard]] Evacuation evacuationOf(const PlanContext &context, const ClusterStatus &status, const Host &host,
                                      const QString &step, const Switchover &switchover);
/// Adds the effects of that evacuation, or its refusal.
void addEvacuationEffects(OperationForecast &forecast, const Snapshot &snapshot, const ClusterStatus &status,
                          const Host &host, const Switchover &switchover);

[[nodiscard]] Change stopService(ServiceId service, const Project &project, const HostFacts &facts);
/// The sessions are closed before the virtual IP address moves. Afterwards their clients could not be told, and would wait for a timeout.
[[nodiscard]] std::vector<Change> stopBalancer(const Project &project, const Host &host, const HostFacts &facts,
                                               const ClusterStatus &status);

/// Which services of a host that is starting to wait for.
struct AwaitedServices {
    bool etcd = false;
    bool member = false;
    bool balancer = false;
};
[[nodiscard]] std::vector<Change> awaitServices(const PlanContext &context, const Host &host,
                                                const AwaitedServices &services);

} // namespace howdah
