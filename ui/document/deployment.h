#pragma once

#include "core/run/event.h"
#include "core/run/report.h"
#include "core/workflow/deploy/converging_workflow.h"
#include "ui/document/comparison.h"

#include <QTimer>

#include <mutex>

namespace howdah::ui {

/// How a run of the Deploy page ended. The DeploymentResult is empty unless the workflow is a ConvergingWorkflow.
struct DeploymentEnd : Outcome, DeploymentResult {
    QString nextStep; ///< what the user must do now; "" = nothing

    /// A new plan is empty, and the cluster is healthy.
    [[nodiscard]] bool isProven() const;
    /// The workflow reports success, whatever it verified.
    [[nodiscard]] bool hasSucceeded() const { return !error && !summary.isEmpty(); }
};

/// Runs the workflow of a ComparedPlan in the background. Its events arrive in batches, 25 times a second, whatever their number.
class Deployment final : public QObject {
    Q_OBJECT

public:
    Deployment(TransportFactory factory, QString knownHostsFile, QObject *parent = nullptr);
    ~Deployment() override;

    /// Not while one is running. `compared` must have a workflow. An empty plan is only verified.
    void start(std::shared_ptr<const ComparedPlan> compared, const Consent &consent);
    /// Shows a run as start() does, without carrying anything out: one of the past, from its journal. Without an end it is unfinished.
    void replay(std::shared_ptr<const ComparedPlan> compared, const std::vector<RunEvent> &events,
                std::optional<DeploymentEnd> end);
    /// Forgets the last run. Not while one is running.
    void clear();
    /// Steps under way are ended cleanly.
    void requestStop();
    [[nodiscard]] bool isRunning() const { return work_.isRunning(); }
    /// Running, but scheduled for later: no step has started yet.
    [[nodiscard]] bool isScheduled() const { return isRunning() && compared_->window.from.isValid(); }

    /// Of this or the last run; null: none yet.
    [[nodiscard]] std::shared_ptr<const ComparedPlan> compared() const { return compared_; }
    /// What the workflow of compared() says about itself.
    [[nodiscard]] WorkflowInfo info() const;
    [[nodiscard]] const RunSummary &summary() const { return summary_; }
    /// What the run is waiting for before its first step; "" = nothing.
    [[nodiscard]] const QString &notice() const { return notice_; }
    [[nodiscard]] const std::optional<DeploymentEnd> &end() const { return end_; }

Q_SIGNALS:
    /// A scheduled run emits it again when it is due, because compared() then has the current plan.
    void started();
    /// In the order in which they happened; at most 25 signals a second.
    void events(const std::vector<howdah::RunEvent> &events);
    void noticeChanged();
    void finished();
    void cleared();

private:
    /// What the worker has reported since the last drain().
    struct Pending {
        std::optional<QString> notice;
        std::optional<Plan> plan;
        std::vector<RunEvent> events;
    };

    void drain();
    [[nodiscard]] DeploymentEnd run(const ComparedPlan &compared, const Consent &consent, const std::stop_token &stop);

    TransportFactory connect_;
    QString knownHostsFile_;
    std::shared_ptr<const ComparedPlan> compared_;
    RunSummary summary_;
    QString notice_;
    std::optional<DeploymentEnd> end_;
    QTimer drainTimer_;
    std::mutex mutex_;
    Pending pending_;
    Background work_; // last: its thread ends first
};

} // namespace howdah::ui
