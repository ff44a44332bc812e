#pragma once

#include "ui/document/workspace.h"

namespace howdah::ui {

/// The monitor's latest facts, from which planWorkflow() makes a preview without contacting a host.
[[nodiscard]] Snapshot monitorSnapshot(const Workspace &workspace);
[[nodiscard]] ComparedPlan planFromMonitor(const Workspace &workspace, const std::shared_ptr<Workflow> &workflow);

/// A run among the workspace's Operations, which own it. If an Operation ends unconfirmed, finished() is emitted again when the monitor sees
/// its result.
class OperationRun final : public Run {
    Q_OBJECT

public:
    /// `reviewed` is the plan that the user has seen.
    static OperationRun &launch(Workspace &workspace, ComparedPlan reviewed, const Consent &consent = {});
    /// Plans it from the monitor's facts.
    static OperationRun &launch(Workspace &workspace, const Operation &operation, const Consent &consent = {});
    /// A reinitialization can take a day. Such runs stop waiting for their result, so that they unlock the hosts for another operation.
    static void stopWaitingInAll(Workspace &workspace);

    explicit OperationRun(Workspace &workspace);

    void requestStop() override;

private:
    [[nodiscard]] bool stopWaiting();
    void complete(RunEnd &end) override;
    void report(const RunEnd &end);
    void confirmFromMonitor();
    [[nodiscard]] QString elapsedText() const;

    Workspace &workspace_;
    std::optional<Operation> operation_;
    ClusterStatus before_;
};

} // namespace howdah::ui
