// Where the buttons of hints lead.

#include "ui/window/main_window.h"

#include "ui/document/tasks.h"
#include "ui/monitor/monitor_actions.h"
#include "ui/monitor/monitor_page.h"
#include "ui/window/flows/deploy_flow.h"
#include "ui/window/flows/site_flow.h"
#include "ui/window/main_menu.h"
#include "ui/window/status_line.h"
#include "ui/wizard/setup_view.h"

#include <QStackedWidget>

namespace howdah::ui {

void MainWindow::customEvent(QEvent *event)
{
    if (const auto *request = dynamic_cast<const TaskEvent *>(event); request != nullptr && hasProject())
        openTask(request->task);
}

// The switch has no default, so a task that the window cannot open does not compile.
void MainWindow::openTask(const Task &task)
{
    MonitorActions &actions = monitor_->actions();
    const auto isEnabled = [&](const QAction *action) {
        if (!action->isEnabled())
            status_->say(State::Warning, QStringLiteral("%1: %2").arg(task.title(), action->toolTip()));
        return action->isEnabled();
    };
    const auto inMonitor = [&](QAction *action) {
        if (stack_->currentWidget() != monitor_)
            showMonitor();
        if (workspace_->monitor.project().findHost(task.subject) != nullptr)
            monitor_->select(task.subject);
        if (action != nullptr && isEnabled(action))
            actions.trigger(action, task.subject);
    };
    switch (task.id) {
    case TaskId::None: return;
    case TaskId::Acknowledge: return inMonitor(actions.acknowledge);
    case TaskId::Activity: return inMonitor(actions.activity);
    case TaskId::Backup: return inMonitor(actions.backUp);
    case TaskId::CancelSwitchover: return inMonitor(actions.cancelSwitchover);
    case TaskId::Config: return inMonitor(actions.configure);
    case TaskId::Connect: return inMonitor(actions.clients);
    case TaskId::Copies: return inMonitor(actions.keptCopies);
    case TaskId::Failover: return inMonitor(actions.failover);
    case TaskId::Migrate: return inMonitor(actions.migrate);
    case TaskId::Reboot: return inMonitor(actions.reboot);
    case TaskId::Return:
        return inMonitor(workspace_->monitor.status().isOutOfService(task.subject) ? actions.takeOut : nullptr);
    case TaskId::TakeOut: return inMonitor(actions.takeOut);
    case TaskId::Recover: return inMonitor(actions.recover);
    case TaskId::Reinit: return inMonitor(actions.reinitialize);
    case TaskId::ReleaseSlots: return inMonitor(actions.releaseSlot);
    case TaskId::Restart: return inMonitor(actions.restart);
    case TaskId::Restore: return inMonitor(actions.restore);
    case TaskId::Switchover: return inMonitor(actions.switchover);
    case TaskId::Upgrade: return inMonitor(actions.upgrade);
    case TaskId::Users: return inMonitor(actions.users);
    case TaskId::Verify: return inMonitor(actions.testRestore);
    case TaskId::Start:
    case TaskId::Stop: return inMonitor(actions.services);
    case TaskId::Logs: return inMonitor(task.subject.isEmpty() ? actions.allLogs : actions.logs);
    case TaskId::Resume: return inMonitor(workspace_->monitor.status().paused ? actions.pause : nullptr);
    case TaskId::History: inMonitor(nullptr); return monitor_->showTab(MonitorTabs::Events);
    case TaskId::Status: return inMonitor(nullptr);
    case TaskId::RollingRestart: inMonitor(nullptr); return actions.restartAll();
    case TaskId::Decommission: return flow_->open(Maintenance::Decommission);
    case TaskId::GiveBack: return flow_->open(Maintenance::GiveBack);
    case TaskId::Renew: return flow_->open(Maintenance::RenewCertificates);
    case TaskId::RotateAuthority: return flow_->open(Maintenance::RotateAuthority);
    case TaskId::Rotate: return flow_->open(Maintenance::RotatePasswords);
    case TaskId::Update: return flow_->open(Maintenance::Update);
    case TaskId::Remove: return flow_->removeHost({task.subject});
    case TaskId::DeployBothSites:
    case TaskId::SiteAdd:
    case TaskId::SitePromote:
    case TaskId::SiteRejoin:
    case TaskId::SiteRelease:
    case TaskId::SiteSwitch:
    case TaskId::SiteWithdraw:
        if (QAction *action = sites_->actionFor(task.id); isEnabled(action))
            action->trigger();
        return;
    case TaskId::ShowSetting: return setup_->showField(task.subject);
    case TaskId::Certificates: return setup_->showField(QStringLiteral("security.certificates"));
    case TaskId::SaveKit: return menu_->file().saveKit->trigger();
    case TaskId::Manual: return menu_->openManual(task.subject);
    case TaskId::Ping: return workspace_->monitor.lookAgain();
    case TaskId::Pull: return menu_->file().pull->trigger();
    case TaskId::Revert: return showHistory(task.subject.toInt());
    case TaskId::Deploy:
        if (showsClusterPage() && workspace_->hasServed())
            return applyChanges(std::nullopt);
        [[fallthrough]];
    case TaskId::Check:
    case TaskId::Plan: return Q_EMIT actions.reviewRequested();
    }
}

} // namespace howdah::ui
