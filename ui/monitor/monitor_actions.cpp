#include "ui/monitor/monitor_actions.h"

#include "core/workflow/operation/operation_handler.h"
#include "ui/document/connection_dialog.h"
#include "ui/document/tasks.h"
#include "ui/monitor/alerts/acknowledge_dialog.h"
#include "ui/monitor/backups/backup_dialog.h"
#include "ui/monitor/backups/recovery_dialog.h"
#include "ui/monitor/backups/restore_point_dialog.h"
#include "ui/monitor/backups/restore_test_dialog.h"
#include "ui/monitor/copies/kept_copies_dialog.h"
#include "ui/monitor/drill/drill_dialog.h"
#include "ui/monitor/history/report_window.h"
#include "ui/monitor/history/support_bundle_dialog.h"
#include "ui/monitor/inspector/ssh_terminal.h"
#include "ui/monitor/maintenance/host_dialogs.h"
#include "ui/monitor/migration/migration_dialog.h"
#include "ui/monitor/operations/config_dialog.h"
#include "ui/monitor/operations/drift_dialog.h"
#include "ui/monitor/operations/failover_dialog.h"
#include "ui/monitor/operations/pause_dialog.h"
#include "ui/monitor/operations/reinitialize_dialog.h"
#include "ui/monitor/operations/restart_dialog.h"
#include "ui/monitor/operations/service_dialog.h"
#include "ui/monitor/operations/switchover_dialog.h"
#include "ui/monitor/restore/restore_dialog.h"
#include "ui/monitor/scaling/new_host_dialog.h"
#include "ui/monitor/upgrade/upgrade_dialog.h"
#include "ui/theme/icons.h"
#include "ui/widgets/confirmation.h"
#include "ui/widgets/text.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QPushButton>
#include <QToolBar>

#include <algorithm>

namespace howdah::ui {

MonitorActions::MonitorActions(Workspace &workspace, QWidget *window)
    : QObject(window), workspace_(workspace), window_(window), pauseKeeper_(workspace)
{
    switchover = make(QStringLiteral("swap-panels"), tr("&Switchover…"),
                      [this] { open(new SwitchoverDialog(workspace_, window_)); });
    failover = make(QStringLiteral("flag"), tr("Failover…"), [this] { failOverTo({}); });
    drill = make(QStringLiteral("speedometer"), tr("Failover drill…"),
                 [this] { open(new DrillDialog(workspace_, window_)); });
    upgrade = make(QStringLiteral("server-database"), tr("Major upgrade…"), [this] { upgradeCluster(); });
    migrate = make(QStringLiteral("document-import"), tr("Migrate databases…"), [this] { migrateDatabases(); });
    pause = make(QStringLiteral("media-playback-pause"), tr("&Pause…"), [this] {
        if (workspace_.monitor.status().paused)
            ask(Resume{});
        else
            pauseFailover();
    });
    cancelSwitchover =
        make(QStringLiteral("window-close"), tr("&Cancel switchover…"), [this] { ask(CancelSwitchover{}); });
    releaseSlot = make(QStringLiteral("media-playback-start"), tr("Release slot…"), [this] { ask(ReleaseSlots{}); });
    acknowledge = make(QStringLiteral("task-complete"), tr("Acknowledge loss…"),
                       [this] { open(new AcknowledgeDialog(workspace_, window_)); });
    configure =
        make(QStringLiteral("document-edit"), tr("&Edit Patroni configuration…"), [this] { editConfiguration(); });
    parameters = make(QStringLiteral("configure"), tr("Parameters"), [this] {
        if (workspace_.document.project().isForeign())
            configure->trigger();
        else
            Q_EMIT parametersRequested();
    });
    parameters->setToolTip(tr("Show and change the parameters of PostgreSQL"));
    users = make(QStringLiteral("users"), tr("Databases and users"), [this] { Q_EMIT usersRequested(); });
    users->setToolTip(tr("Show and change databases, users and their access"));
    operations = make(QStringLiteral("view-list-details"), tr("Operations"), [this] { Q_EMIT operationsRequested(); });
    operations->setToolTip(tr("Show running and past operations"));
    restart = make(QStringLiteral("system-reboot"), tr("&Restart…"), [this] {
        const Host *host = workspace_.monitor.project().findHost(member_);
        open(
            new RestartDialog(workspace_, host != nullptr && host->has(Role::Postgres) ? member_ : QString(), window_));
    });
    cancelRestart =
        make(QStringLiteral("window-close"), tr("Cancel rest&art…"), [this] { ask(CancelRestart{member_}); });
    clients = make(QStringLiteral("network-connect"), tr("Connec&t…"),
                   [this] { open(new ConnectionDialog(workspace_, window_)); });
    clients->setProperty("changesHosts", false);
    clients->setToolTip(tr("Show connection strings for applications"));
    drift = make(QStringLiteral("task-complete"), tr("&Drift…"), [this] {
        auto *dialog = new DriftDialog(workspace_, readOnly_, window_);
        connect(dialog, &DriftDialog::reviewRequested, this, &MonitorActions::reviewRequested);
        open(dialog);
    });
    recover = make(QStringLiteral("system-reboot"), tr("Reco&ver…"), [this] {
        auto *dialog = new RecoveryDialog(workspace_, window_);
        open(dialog);
        dialog->replan();
    });
    addReplica = make(QStringLiteral("list-add"), tr("Add repl&ica…"), [this] { askForNewHost(false); });
    replaceHost = make(QStringLiteral("server-database"), tr("Replace h&ost…"), [this] { askForNewHost(true); });
    recover->setProperty("changesHosts", false);
    recover->setToolTip(tr("Inspect all hosts and recover the cluster after a power failure or loss of etcd quorum"));
    drift->setProperty("changesHosts", false);
    drift->setToolTip(tr("Show configuration drift between the cluster and the project"));
    terminal = make(QStringLiteral("dialog-scripts"), tr("SSH &terminal"), [this] { openShell(sshCommand); });
    terminal->setProperty("changesHosts", false);
    psql = make(QStringLiteral("dialog-scripts"), tr("Open ps&ql"), [this] { openShell(psqlCommand); });
    psql->setProperty("changesHosts", false);
    connect(&pauseKeeper_, &PauseKeeper::resumed, this,
            [this](const QString &text) { Q_EMIT told(tr("Resuming automatic failover: %1").arg(text)); });
    reload = make(QStringLiteral("view-refresh"), tr("Re&load…"), [this] { ask(Reload{member_}); });
    reinitialize = make(QStringLiteral("edit-clear-history"), tr("Reinitialize…"),
                        [this] { open(new ReinitializeDialog(workspace_, member_, window_)); });
    services = make(QStringLiteral("configure"), tr("Start or stop ser&vices…"),
                    [this] { open(new ServiceDialog(workspace_, member_, window_)); });
    takeOut = make(QStringLiteral("media-playback-pause"), tr("Take o&ut of service…"), [this] {
        if (workspace_.monitor.status().isOutOfService(member_))
            openAndPlan(new ReturnDialog(workspace_, member_, window_));
        else
            openAndPlan(new TakeOutDialog(workspace_, member_, window_));
    });
    reboot = make(QStringLiteral("system-reboot"), tr("Rolling re&boot…"),
                  [this] { openAndPlan(new RebootDialog(workspace_, {}, window_)); });
    backUp =
        make(QStringLiteral("backup"), tr("&Back up now…"), [this] { open(new BackupDialog(workspace_, window_)); });
    restorePoint = make(QStringLiteral("backup"), tr("&Create restore point…"),
                        [this] { open(new RestorePointDialog(workspace_, window_)); });
    testRestore = make(QStringLiteral("backup"), tr("Te&st restore…"),
                       [this] { open(new RestoreTestDialog(workspace_, window_)); });
    restore = make(QStringLiteral("edit-undo"), tr("Poin&t-in-time recovery…"), [this] { restoreTo({}); });
    recoverTable = make(QStringLiteral("edit-undo"), tr("Recover a table or &database…"), [this] {
        restoreTo({});
        if (auto *dialog = qobject_cast<RestoreDialog *>(dialog_))
            dialog->choose(RestoreDialog::Choice::Extract);
    });
    keptCopies = make(QStringLiteral("document-open"), tr("&Kept copies…"), [this] {
        auto *dialog = new KeptCopiesDialog(workspace_, window_);
        open(dialog);
        dialog->reload();
    });
    keptCopies->setProperty("changesHosts", false);
    logs = make(QStringLiteral("view-list-details"), tr("Lo&gs"), [this] { Q_EMIT logsRequested(member_); });
    files =
        make(QStringLiteral("document-open"), tr("C&onfiguration files"), [this] { Q_EMIT filesRequested(member_); });
    activity = make(QStringLiteral("server-database"), tr("Activit&y"), [this] { Q_EMIT activityRequested(); });
    copyFacts = make(QStringLiteral("edit-copy"), tr("Copy host in&fo"), [this] { Q_EMIT copyRequested(); });
    allLogs = make(QStringLiteral("view-list-details"), tr("&Logs of all hosts"), [this] { Q_EMIT logsRequested({}); });
    report = make(QStringLiteral("document-export"), tr("A&udit report…"), [this] {
        auto *dialog = new ReportWindow(workspace_, window_);
        open(dialog);
        dialog->look();
    });
    supportBundle = make(QStringLiteral("document-export"), tr("Support &bundle…"),
                         [this] { open(new SupportBundleDialog(workspace_, window_)); });
    charts = make(QStringLiteral("speedometer"), tr("Charts"), [this] { Q_EMIT chartsRequested(); });
    for (QAction *action :
         {logs, files, activity, copyFacts, charts, allLogs, report, supportBundle, parameters, users, operations})
        action->setProperty("changesHosts", false);
    // None for what interrupts clients: a habit of another program must move no leader.
    parameters->setShortcut(QKeySequence(Qt::CTRL | Qt::Key_E));
    operations->setShortcut(QKeySequence(Qt::CTRL | Qt::Key_J));
    logs->setShortcut(QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_L));
}

QAction *MonitorActions::make(const QString &icon, const QString &text, const std::function<void()> &ask)
{
    auto *action = new QAction(ui::icon(icon), text, this);
    action->setProperty("changesHosts", true);
    connect(action, &QAction::triggered, this, ask);
    return action;
}

void MonitorActions::fill(QToolBar *bar)
{
    bar->addActions({switchover, cancelSwitchover, failover, pause, backUp, operations});
    bar->addSeparator();
    memberTitle_ = boldLabel(); // last, so that a longer name moves no other button
    memberTitle_->setContentsMargins(10, 0, 4, 0);
    bar->addWidget(memberTitle_);
    bar->addActions({restart, cancelRestart, reinitialize});
}

void MonitorActions::setMember(const QString &host)
{
    member_ = host;
    if (memberTitle_ != nullptr)
        memberTitle_->setText(memberTitle_->fontMetrics().elidedText(host, Qt::ElideMiddle, 120));
    update();
}

void MonitorActions::setReadOnly(bool readOnly)
{
    readOnly_ = readOnly;
    update();
}

void MonitorActions::setWatching(bool watching)
{
    watching_ = watching;
    tried_ = watching ? tried_ : QDateTime(); // the next one may be another cluster's
    update();
}

void MonitorActions::openAndPlan(WorkflowDialog *dialog)
{
    open(dialog);
    dialog->replan();
}

void MonitorActions::trigger(QAction *action, const QString &subject)
{
    if (action == releaseSlot && action->isEnabled())
        ask(ReleaseSlots{subject.isEmpty() ? QStringList() : QStringList{subject}});
    else if (action == reboot && action->isEnabled())
        openAndPlan(new RebootDialog(workspace_, subject.split(u' ', Qt::SkipEmptyParts), window_));
    else if (action == failover && !subject.isEmpty())
        failOverTo(subject);
    else
        action->trigger();
}

void MonitorActions::failOverTo(const QString &candidate)
{
    if (failover->isEnabled())
        open(new FailoverDialog(workspace_, candidate, window_));
}

void MonitorActions::restoreTo(const QDateTime &moment)
{
    auto *dialog = new RestoreDialog(workspace_, moment.isValid() ? moment : tried_, window_);
    connect(dialog, &RestoreDialog::looked, this, [this](const QDateTime &to) { tried_ = to; });
    open(dialog);
    dialog->replan();
}

void MonitorActions::ask(const Operation &operation)
{
    const QString text = std::holds_alternative<Resume>(operation)          ? tr("&Resume failover")
                         : std::holds_alternative<ReleaseSlots>(operation)  ? tr("&Release")
                         : std::holds_alternative<Reload>(operation)        ? tr("&Reload")
                         : std::holds_alternative<CancelRestart>(operation) ? tr("Cancel &restart")
                                                                            : tr("Cancel &switchover");
    open(new OperationDialog(workspace_, operation, text, window_));
}

void MonitorActions::pauseFailover()
{
    auto *dialog = new PauseDialog(workspace_, window_);
    connect(dialog, &WorkflowDialog::started, this, [this, dialog](Run *run) {
        connect(run, &Run::finished, this, [this, run, resumes = dialog->resumesLater()] {
            if (!run->end().value_or(RunEnd()).hasSucceeded())
                return;
            if (resumes)
                pauseKeeper_.resumeAfter(std::chrono::minutes(pauseMinutes));
            else
                pauseKeeper_.forget();
        });
    });
    open(dialog);
}

void MonitorActions::upgradeCluster()
{
    auto *dialog = new UpgradeDialog(workspace_, window_);
    connect(dialog, &WorkflowDialog::started, this, [this, dialog](Run *run) {
        if (dialog->stage() < UpgradeDialog::Stage::Upgrade)
            run->setFollowUp({tr("Continue the upgrade…"), [this] { upgrade->trigger(); }});
    });
    open(dialog);
    dialog->replan();
}

void MonitorActions::migrateDatabases()
{
    auto *dialog = new MigrationDialog(workspace_, window_);
    connect(dialog, &WorkflowDialog::started, this, [this, dialog](Run *run) {
        if (dialog->order().action < MigrationOrder::Action::Cutover)
            run->setFollowUp({tr("Continue the migration…"), [this] { migrate->trigger(); }});
    });
    open(dialog);
    dialog->replan();
}

void MonitorActions::editConfiguration()
{
    auto *dialog = new ConfigDialog(workspace_, window_);
    connect(dialog, &WorkflowDialog::started, this, [this, dialog](Run *run) {
        if (dialog->requiresRestart())
            run->setFollowUp({tr("Rolling restart…"), [this] { restartAll(); }});
    });
    open(dialog);
}

void MonitorActions::restartAll()
{
    open(new RestartDialog(workspace_, {}, window_));
}

void MonitorActions::askForNewHost(bool replaces)
{
    using Kind = NewHostDialog::Task;
    auto *dialog = new NewHostDialog(workspace_, replaces ? Kind::ReplaceHost : Kind::AddReplica, member_, window_);
    connect(dialog, &NewHostDialog::reviewRequested, this, &MonitorActions::reviewRequested);
    connect(dialog, &NewHostDialog::replacementRequested, this, &MonitorActions::replacementRequested);
    connect(dialog, &NewHostDialog::switchoverRequested, switchover, &QAction::trigger);
    open(dialog);
}

void MonitorActions::openShell(QStringList (*commandFor)(const Project &, const Host &, const QString &))
{
    const Project &project = workspace_.monitor.project();
    const Host *host = project.findHost(member_);
    if (host == nullptr)
        return;
    const QStringList command = commandFor(project, *host, workspace_.access().knownHostsFile);
    if (openTerminal(command))
        return;
    auto *box = new Confirmation(tr("SSH terminal"), tr("No terminal emulator was found on this computer."),
                                 tr("To connect to %1, run:\n%2").arg(host->name, typed(command)), window_);
    QPushButton *copy = box->addAnswer(tr("Cop&y command"));
    connect(copy, &QPushButton::clicked, this, [command] { QGuiApplication::clipboard()->setText(typed(command)); });
    box->open();
}

void MonitorActions::open(QDialog *dialog)
{
    if (dialog_)
        dialog_->close();
    dialog_ = dialog;
    if (qobject_cast<OperationFrame *>(dialog) != nullptr)
        OperationRun::stopWaitingInAll(workspace_);
    dialog->open();
}

} // namespace howdah::ui
