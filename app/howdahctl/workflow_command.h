#pragma once

#include "app/howdahctl/exit_code.h"
#include "app/howdahctl/session.h"

#include "core/workflow/runner.h"

namespace howdah::ctl {

/// How one command presents its workflow.
struct WorkflowCommand {
    enum class Secrets {
        Mask,    ///< only to mask them in output: a store that cannot be read must not prevent a recovery
        Read,    ///< the stored ones are required
        Complete ///< missing ones are generated or asked for
    };

    /// Shows what will happen. An exit code ends the command there.
    std::function<std::optional<int>(const Prepared &)> preview;
    /// Shows the result, and returns the exit code.
    std::function<int(const Prepared &, const Outcome &)> conclude;
    /// Returns the exit code when the user does not agree.
    std::function<int()> declined = [] { return UsageError; };
    bool asks = true; ///< for confirmation, unless --yes is given
    Secrets secrets = Secrets::Mask;
    MaintenanceWindow window{};
    bool hasSummary = false; ///< --dry-run starts with the summary of a deployment
    /// Is called once the user has agreed. An error ends the command before the run.
    std::function<Result<>()> afterConsent{};
};

/// Plans, shows the preview, asks for consent, and runs with progress on stderr. Returns the exit code.
int runWorkflowCommand(const Session &session, Workflow &workflow, const WorkflowCommand &command);

/// The title and the effects of an operation.
void tellForecast(const Prepared &prepared);
/// Prints the summary and the details, or reports the error.
int printSummary(const Prepared &prepared, const Outcome &outcome);
/// As printSummary(); with JSON output, the result has the fields "done", "summary" and "details" instead.
int reportOutcome(const CommonOptions &common, const Prepared &prepared, const Outcome &outcome);
/// reportUnfinished() or reportOutcome(), whichever applies. The JSON result is the same for both.
int concludeSteps(const CommonOptions &common, const Prepared &prepared, const Outcome &outcome,
                  const QString &command);
/// Reports a deployment whose steps failed or were stopped, and that running `command` again continues it. Returns the exit code; absent
/// if every step succeeded or none ran.
[[nodiscard]] std::optional<int> reportUnfinished(const Prepared &prepared, const Outcome &outcome,
                                                  const QString &command);

} // namespace howdah::ctl
