#pragma once

#include "core/cluster/alerts/alerts.h"

namespace howdah {

/// What Monitor offers next to an alert.
enum class AlertAction {
    None,
    Logs,
    Activity,
    Review,
    ResumeOperation,
    Resume,
    CancelSwitchover,
    RollingRestart,
    Restart,
    Reinitialize,
    ReleaseSlot,
    Backup,
    TestRestore,
    KeptCopies
};

/// When a planned operation silences the alert. That matters if it keeps a service down for about a minute or longer.
enum class AlertSilence {
    Never,
    InClusterOperations, ///< but not in an operation on one replica
    InAllOperations
};

/// An alert of `status` and Monitor, of Prometheus, or of both.
struct AlertDefinition {
    std::optional<AlertKind> kind; ///< absent: only Prometheus raises it
    const char *name;              ///< in JSON, the rules and the manual
    AlertAction action = AlertAction::None;
    AlertSilence silence = AlertSilence::Never;
    const char *whyNoRule = nullptr; ///< null: templates/monitoring has a rule
};

[[nodiscard]] const std::vector<AlertDefinition> &alertDefinitions();
[[nodiscard]] const AlertDefinition &definitionOf(AlertKind kind);

/// Monitor neither emphasizes nor notifies an expected alert, unless it means that the cluster cannot accept writes.
[[nodiscard]] inline bool isMuted(const Alert &alert)
{
    return alert.isExpected
           && (alert.isBrief || (alert.kind != AlertKind::NoLeader && alert.kind != AlertKind::QuorumLost));
}

} // namespace howdah
