#pragma once

#include "core/cluster/operation/conditions.h"
#include "core/cluster/operation/operation.h"
#include "core/cluster/rest_request.h"
#include "core/plan/plan.h"
#include "core/workflow/alerting/planned_silence.h"

#include <memory>
#include <stop_token>

namespace howdah {

/// What the steps of one operation are made from.
struct OperationContext {
    Project project;
    ClusterStatus before;
    Secret restPassword;
    std::stop_token abandon{}; ///< ends the wait for the result; the operation itself continues in the cluster
    ClusterFacts facts{};      ///< from which `before` was derived
};

/// The properties of an operation that do not depend on the cluster.
struct OperationTraits {
    QString command;     ///< its name in the table of tasks: "restart"
    QString description; ///< in English, because it is written on hosts: "restart of pg1"
    QString activity{};  ///< see WorkflowInfo
    QDateTime at{};      ///< when Patroni runs it; invalid = now
    bool isUrgent = false;
    bool isObservable = false;  ///< the cluster's state shows whether it has happened; otherwise only the answer does
    bool runsOnHost = false;    ///< its request is a command, and not a call of Patroni
    bool returnsConfig = false; ///< Patroni answers with the whole dynamic configuration
    bool isDoneWhenAccepted = false; ///< the status 202 does not mean that it is scheduled
    bool canOutlastAnswer = false;   ///< the status 503 does not mean that it is refused
    bool readsBackups = false;
    bool readsRecord = false;
    std::optional<OperationIntent> stop{}; ///< see WorkflowInfo
};

/// Which host gets the request, and what it is.
struct OperationCall {
    QString member;
    RestRequest request{};            ///< to Patroni there
    std::optional<Command> command{}; ///< with OperationTraits::runsOnHost
};

enum class Answered {
    Done,
    Scheduled,
    Refused, ///< nothing was changed
    Unsure   ///< the cluster's state must show whether it has happened
};

struct OperationAnswer {
    Answered answered = Answered::Unsure;
    QString text; ///< Patroni's own words
};

/// The clients that an operation interrupts, now or at its scheduled time.
struct InterruptedClients {
    QString leader{};         ///< the leader, if its PostgreSQL stops
    QString replica{};        ///< that loses its readers, because it restarts or is promoted
    QStringList successors{}; ///< the members that can be the leader afterward
};

/// One request with the commands that precede it. A pause of the pooler must include as little of it as possible.
struct OperationRequest {
    Change change;                      ///< the request, and the wait for its result
    std::vector<Command> preparation{}; ///< can take long
    std::vector<Command> checks{};      ///< run again during a pause, which can wait for seconds

    [[nodiscard]] Change withoutPause() const;
    /// For PoolerPause::preparation.
    [[nodiscard]] std::vector<Change> beforePause() const;
    [[nodiscard]] Change duringPause() const;
};

/// One poll of the cluster after the request.
struct OperationPoll {
    const OperationAnswer &answer;
    const ClusterFacts &facts;
    const ClusterStatus &now;
};

/// Everything that is particular to one operation: its forecast, request, wait and silence. All functions are pure.
class OperationHandler {
public:
    OperationHandler() = default;
    OperationHandler(const OperationHandler &) = delete;
    OperationHandler &operator=(const OperationHandler &) = delete;
    virtual ~OperationHandler() = default;

    [[nodiscard]] virtual OperationTraits traits() const = 0;
    [[nodiscard]] virtual OperationForecast forecast(const Project &project, const ClusterStatus &status) const = 0;
    /// With the choices that were left open, so that the user confirms them.
    [[nodiscard]] virtual Operation decided(const ClusterStatus &status) const = 0;
    /// The operations of which it consists, in order: usually only itself. The functions below are called for each of them.
    [[nodiscard]] virtual std::vector<Operation> turns(const ClusterStatus &status) const = 0;
    /// Absent if it interrupts nothing, or is an emergency.
    [[nodiscard]] virtual std::optional<PlannedSilence> silence(const QString & /*leader*/) const { return {}; }

    /// Only for an operation that is not refused.
    [[nodiscard]] virtual OperationCall call(const ClusterStatus &status) const = 0;
    [[nodiscard]] virtual InterruptedClients clients(const ClusterStatus & /*status*/) const { return {}; }
    /// The member whose PostgreSQL it stops, if `leader` is the leader; "" = none.
    [[nodiscard]] virtual QString stoppedMember(const QString & /*leader*/) const { return {}; }
    virtual void addStepsBefore(Plan & /*plan*/, const OperationContext & /*context*/) const {}
    virtual void prepareRequest(OperationRequest & /*request*/, const OperationContext & /*context*/) const {}
    /// For the step that has the request.
    virtual void completeStep(Step & /*step*/, const OperationContext & /*context*/) const {}
    virtual void addStepsAfter(Plan & /*plan*/, const OperationContext & /*context*/) const {}

    [[nodiscard]] virtual std::chrono::seconds waitLimit(const Project &project) const;
    /// Whether the cluster shows the result.
    [[nodiscard]] virtual bool isSettled(const ClusterStatus & /*before*/, const ClusterStatus & /*now*/) const
    {
        return true;
    }
    /// As OperationTraits::isObservable, for this cluster.
    [[nodiscard]] virtual bool canBeObserved(const ClusterStatus & /*before*/) const { return traits().isObservable; }
    /// The state of the wait, where isSettled() does not decide it.
    [[nodiscard]] virtual std::optional<WaitState> waitState(const OperationPoll & /*poll*/,
                                                             const OperationContext & /*context*/) const
    {
        return {};
    }
    /// What the user has yet to do after it has succeeded; "" = nothing.
    [[nodiscard]] virtual QString leftOpen(const ClusterStatus & /*now*/) const { return {}; }
    /// What could not be verified; "" = nothing.
    [[nodiscard]] virtual QString doubt(const OperationContext & /*context*/, const ClusterFacts & /*after*/) const
    {
        return {};
    }

    [[nodiscard]] OperationAnswer answerTo(const RestAnswer &answer) const;
    [[nodiscard]] OperationAnswer answerIn(const Result<CommandOutput> &output) const;
};

[[nodiscard]] std::shared_ptr<const OperationHandler> handlerOf(const Operation &operation);

[[nodiscard]] OperationForecast forecast(const Operation &operation, const Project &project,
                                         const ClusterStatus &status);
[[nodiscard]] Operation decided(const Operation &operation, const ClusterStatus &status);

} // namespace howdah
