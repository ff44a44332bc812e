#pragma once

#include "core/cluster/journal/cluster_journal.h"
#include "core/cluster/operation/conditions.h"
#include "core/cluster/operation/operation.h"
#include "core/plan/planner.h"
#include "core/workflow/alerting/planned_silence.h"
#include "core/workflow/cluster_session.h"
#include "core/workflow/snippet.h"

namespace howdah {

/// Everything that a plan is made from.
struct Snapshot {
    Project project;
    PlanInputs inputs;
    ClusterFacts facts;
    QMap<QString, Error> failures; ///< hosts that did not answer
    QDateTime when;                ///< UTC
};

/// A plan that is ready for review.
struct Prepared : Snapshot {
    Plan plan;
    OperationForecast forecast; ///< its title, its effects, and the name to type if it loses data
};

/// How a workflow ended.
struct Outcome {
    /// Absent: success. Blocked: refused, and nothing was changed. NotConverged: the steps ran, but the result could not be confirmed.
    std::optional<Error> error{};
    Advice summary{};      ///< one line: "backed up: 20261123-101500F"
    QStringList details{}; ///< further lines

    std::optional<DrillRecord> drill{}; ///< for the event history
    std::vector<Snippet> snippets{};    ///< `details` has the line() of each

    // Filled in by the runner.
    std::optional<RunReport> run{};      ///< absent if no step ran
    QString runLog{};                    ///< path of the file
    QString runLogError{};               ///< why that file is missing or incomplete
    std::optional<JournalEntry> event{}; ///< what was added to the cluster's event history
    std::chrono::milliseconds took{0};

    [[nodiscard]] double seconds() const { return std::chrono::duration<double>(took).count(); }
    void add(const Snippet &snippet)
    {
        details << snippet.line();
        snippets.push_back(snippet);
    }
};

struct WorkflowInfo {
    enum class Locks { AllHosts, ReachableHosts, None };

    QString name; ///< in the file name of the run log: "restore"
    QString task; ///< what another Howdah is told while the hosts are locked, in English: "restores cluster prod"
    Locks locks = Locks::ReachableHosts;
    /// Listed in the audit report, and used for time estimates, by its run log. Other workflows add to the event history instead.
    bool isDeployment = false;
    bool isRestore = false; ///< counts as a test of a backup
    QString title{};        ///< heading of the Deploy page, translated: "Update"; "" = a plain deployment
    /// Howdah's files are gone from the hosts afterwards, so a successful run adds nothing to the history there.
    bool removesHowdah = false;
    QString leavingHost{}; ///< the history is not written there, because the run removes it from that host
    /// "KIND [MEMBER]", by which `status` and Monitor name the run (task_table.cpp); "" = `name`.
    QString activity{};
    bool isUrgent = false; ///< the run does not wait again for a host that was unreachable in the review
    std::optional<OperationIntent> stop{}; ///< for the table of conditions, if the run only stops a service
};

/// One kind of change to a cluster. The runner (runner.h) calls these functions in the order below. An object serves one run, and keeps
/// whatever result is specific to its kind.
class Workflow {
public:
    Workflow() = default;
    Workflow(const Workflow &) = delete;
    Workflow &operator=(const Workflow &) = delete;
    virtual ~Workflow() = default;

    [[nodiscard]] virtual WorkflowInfo info(const Project &project) const = 0;
    /// For ClusterSession::Options::peer, if the workflow changes both sites.
    [[nodiscard]] virtual std::optional<Project> peerSite() const { return std::nullopt; }
    /// Gathers the facts that plan() needs.
    [[nodiscard]] virtual Result<Survey> survey(ClusterSession &session, const std::stop_token &stop) const = 0;
    /// Once, before the first plan: makes the choices that a second plan must not make differently, such as new passwords.
    [[nodiscard]] virtual Result<> decide(Snapshot &snapshot, ClusterSession &session, const std::stop_token &stop);
    /// Pure. A refusal is an entry of Plan::blocked.
    [[nodiscard]] virtual Plan plan(const Snapshot &snapshot) const = 0;
    /// Pure. By default the cluster's name confirms the losses of the plan.
    [[nodiscard]] virtual OperationForecast forecast(const Snapshot &snapshot, const Plan &plan) const;
    /// Pure. The alerts that the run is expected to trigger. By default only a workflow with WorkflowInfo::isDeployment has any.
    [[nodiscard]] virtual std::optional<PlannedSilence> silence(const Snapshot &snapshot, const Plan &plan) const;
    /// Pure. How the plan reduces durability, retention or access, a sentence each. By default it does not.
    [[nodiscard]] virtual QStringList reductions(const Prepared &prepared) const;
    /// May the current plan run in place of the one that was reviewed? By default only if it has the same commands. Pure. Error: Blocked.
    [[nodiscard]] virtual Result<> confirm(const Prepared &reviewed, const Prepared &current) const;
    /// Reads what verify() compares its result with. Also called for an empty plan.
    virtual void observe(const Prepared &prepared, ClusterSession &session, const std::stop_token &stop);
    /// Saves what must exist on this computer before any host is changed.
    [[nodiscard]] virtual Result<> beforeRun(const Prepared &prepared);
    /// Stores on the hosts what other users must know even if the run is interrupted.
    virtual void announce(const Prepared &prepared, const ClusterSession &session, const std::stop_token &stop);
    /// Checks the result against the cluster. Also called after a run that failed, to explain it, and for an empty plan.
    [[nodiscard]] virtual Outcome verify(const Prepared &prepared, const RunReport &report, ClusterSession &session,
                                         const std::stop_token &stop) = 0;
};

/// The first error of a run, or that it was cancelled. Absent if it succeeded.
[[nodiscard]] std::optional<Error> failureOf(const RunReport &report);
/// Appends a step that starts after the plan's last step. A repeated id gets a number.
Step &appendStep(Plan &plan, const QString &host, const QString &name, const QString &title);
/// All commands of a step, in order.
[[nodiscard]] std::vector<Command> commandsOf(const Step &step);
/// Succeeds if `current` has no step and no command that `reviewed` lacks. Otherwise planIsStale().
[[nodiscard]] Result<> requireReviewedSteps(const Plan &reviewed, const Plan &current);
/// The refusal for a plan that is out of date.
[[nodiscard]] Error planIsStale();

} // namespace howdah
