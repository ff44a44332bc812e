#pragma once

#include "core/base/advice.h"

#include <QAnyStringView>

#include <span>

namespace howdah {

// GCC reports a scoped enumerator that has the name of a type, such as Restart.
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wshadow"
/// The tasks that the desktop app can open.
enum class TaskId : int {
    None,
    Acknowledge,
    Activity,
    Backup,
    CancelSwitchover,
    Certificates,
    Check,
    Config,
    Connect,
    Copies,
    Decommission,
    Deploy,
    DeployBothSites,
    Failover,
    GiveBack,
    History,
    Logs,
    Manual,
    Migrate,
    Ping,
    Plan,
    Pull,
    Reboot,
    Recover,
    Reinit,
    ReleaseSlots,
    Remove,
    Renew,
    Restart,
    Restore,
    Resume,
    Return,
    Revert,
    RollingRestart,
    Rotate,
    RotateAuthority,
    SaveKit,
    SiteAdd,
    SitePromote,
    SiteRejoin,
    SiteRelease,
    SiteSwitch,
    SiteWithdraw,
    Start,
    Status,
    Stop,
    Switchover,
    TakeOut,
    Update,
    Upgrade,
    Users,
    Verify,
    ShowSetting ///< its subject is a key of the project file; keep it last
};
#pragma GCC diagnostic pop

/// What an operation can take down or change while it runs. Each value includes the one before it.
enum class OperationReach {
    Nothing,
    Members, ///< PostgreSQL, and the clients' connections to it
    Data,    ///< also the pause, versions, settings and the archive
    Hosts    ///< also etcd, and the hosts themselves
};

/// An operation: any combination of a command of `howdahctl`, a task of the desktop app, and a workflow. Texts are untranslated.
struct TaskRow {
    /// WorkflowInfo::name or WorkflowInfo::activity, if it is a workflow. Stored in run logs and host locks, so it never changes.
    const char *name = "";

    TaskId id = TaskId::None;
    const char *title = ""; ///< of the task's button

    const char *runTitle = ""; ///< by which `status` and Monitor name the workflow; %1 is its member
    OperationReach reach = OperationReach::Nothing;
    bool runsAtStandbySite = false;

    const char *command = "";  ///< with the arguments that select this operation: "site PROJECT promote"
    const char *group = "";    ///< its heading in `howdahctl --help`
    const char *examples = ""; ///< one per line, without "howdahctl"
};

/// In the order of `howdahctl --help`.
[[nodiscard]] std::span<const TaskRow> taskTable();
/// An empty row if there is none.
[[nodiscard]] const TaskRow &taskRow(TaskId id);
[[nodiscard]] const TaskRow &taskRow(QStringView name);

/// Translated: "Reinitialize".
[[nodiscard]] QString taskTitle(TaskId id);
/// Translated: "Reinitialization of pg2". A workflow of a later release gets a title with its name.
[[nodiscard]] QString runTitle(const QString &name, const QString &member);

/// The command line of a task, as a part for advise(). `arguments` follow the row's command, and %1 in them is `subject`:
/// `taskCommand(TaskId::Reinit, "PROJECT %1", "pg2")` is "howdahctl reinit PROJECT pg2".
[[nodiscard]] Advice taskCommand(TaskId id, QAnyStringView arguments = {}, const QString &subject = {});

/// One sentence and its action: "Stop the member now. Run howdahctl stop PROJECT pg2 patroni."
[[nodiscard]] Advice withCommand(const QString &sentence, const Advice &command);
/// The sentence of withCommand(), for a place that shows the action by itself. Other advice is returned whole.
[[nodiscard]] QString withoutCommand(const Advice &advice);

/// The arguments of taskCommand(), for constant tables.
struct TaskCall {
    TaskId id = TaskId::None;
    const char *arguments = "";

    /// Empty without a task.
    [[nodiscard]] Advice command() const { return id == TaskId::None ? Advice() : taskCommand(id, arguments); }
};

/// Joins the parts that are not empty, and collects the tasks of all.
[[nodiscard]] Advice joinAdvice(const std::vector<Advice> &parts, QChar separator = u' ');

} // namespace howdah
