#pragma once

#include "core/plan/trial.h"
#include "core/resource/change.h"

#include <QString>
#include <QStringList>

#include <optional>
#include <vector>

namespace howdah {

/// Enough of several steps, where a majority is as good as all of them.
struct StepQuorum {
    QStringList of; ///< step ids
    int atLeast = 0;
};

/// The host that a step takes out of service; without a name, the whole cluster.
struct Interruption {
    QString host;
    QString successor{}; ///< of a switchover, if it is named
};

/// One thing that is done on one host.
struct Step {
    QString id;                      ///< unique and stable: "pg1/patroni"
    QString host;                    ///< the project's name
    QString title;                   ///< "Start Patroni as leader"; for people, in their language
    QStringList needs;               ///< ids of steps (of any host) that must have ended well before
    std::vector<StepQuorum> quorums; ///< and so many of these
    std::vector<Change> changes;     ///< never empty in a plan
    /// Run when a command of the step fails, to find the cause in the host's own logs: read-only, short. Absent = the output says it.
    std::optional<Command> diagnose;
    bool startsFirstLeader = false; ///< of a cluster that is made by this plan
    bool optional = false;          ///< its failure is a warning, and the steps that need it still run
    /// Once the first such step has started, a request to stop waits until the last one has ended.
    bool uninterruptible = false;
    /// If the run fails, these run for every step that had started, latest step first. They must cope with a step that is half done.
    std::vector<Command> undo{};
    /// The point of no return: once it has finished, nothing is undone. Without undo commands of its own, that holds once it has started.
    bool endsUndo = false;
    /// Runs at once if this step fails, unless it was refused or has lost its host. It cannot be canceled, and continues after an error.
    std::vector<Change> wayBack{};
    /// Before such a step, the runner checks the cluster again, and reports the host in the locks.
    std::optional<Interruption> interrupts{};

    [[nodiscard]] QStringList restarts() const;
    [[nodiscard]] std::vector<Loss> losses() const;
    [[nodiscard]] std::vector<Note> notes() const;
};

/// Everything that would be done, in an order that can be read from top to bottom (needs before their users).
/// Empty = the hosts are as the project wants them.
struct Plan {
    std::vector<Step> steps;
    std::vector<Error> blocked;    ///< with any of these nothing may run
    std::vector<Trial> trials{};   ///< that have yet to run; they come before the first step
    std::vector<Loss> ownLosses{}; ///< that belong to no single change
    std::vector<Note> ownNotes{};

    [[nodiscard]] bool isEmpty() const { return steps.empty() && blocked.empty(); }
    /// Its own, and those of its steps.
    [[nodiscard]] std::vector<Loss> losses() const;
    [[nodiscard]] std::vector<Note> notes() const;
    [[nodiscard]] const Step *find(const QString &id) const;
};

} // namespace howdah
