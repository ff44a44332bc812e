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

#include <map>

#include <QStackedWidget>

namespace howdah::ui {

void MainWindow::customEvent(QEvent *event)
{
    if (const auto *request = dynamic_cast<const TaskEvent *>(event); request != nullptr && hasProject())
        openTask(request->task);
}

QAction *MainWindow::actionFor(const Task &task) const
{
    const MonitorActions &actions = monitor_->actions();
    const std::map<QStringView, QAction *> known{
        {u"activity", actions.activity},
        {u"backup", actions.backUp},
        {u"config", actions.configure},
        {u"connect", actions.clients},
        {u"copies", actions.keptCopies},
        {u"failover", actions.failover},
        {u"logs", task.subject.isEmpty() ? actions.allLogs : actions.logs},
        {u"migrate", actions.migrate},
        {u"recover", actions.recover},
        {u"reinit", actions.reinitialize},
        {u"release-slots", actions.releaseSlot},
        {u"restart", actions.restart},
        {u"restore", actions.restore},
        {u"start", actions.services},
        {u"stop", actions.services},
        {u"switchover", actions.switchover},
        {u"switchover --cancel", actions.cancelSwitchover},
        {u"upgrade", actions.upgrade},
        {u"users", actions.users},
        {u"resume", workspace_->monitor.status().paused ? actions.pause : nullptr}};
    const auto found = known.find(task.command);
    return found == known.end() ? nullptr : found->second;
}

void MainWindow::openTask(const Task &task)
{
    const std::map<QStringView, Maintenance> maintenance{
        {u"decommission", Maintenance::Decommission}, {u"give-back", Maintenance::GiveBack},
        {u"renew", Maintenance::RenewCertificates},   {u"renew --authority", Maintenance::RotateAuthority},
        {u"rotate", Maintenance::RotatePasswords},    {u"update", Maintenance::Update}};
    if (const auto found = maintenance.find(task.command); found != maintenance.end()) {
        flow_->open(found->second);
    } else if (QAction *ofSites = sites_->actionFor(task.command)) {
        if (ofSites->isEnabled())
            ofSites->trigger();
        else
            status_->say(State::Warning, QStringLiteral("%1: %2").arg(task.title, ofSites->toolTip()));
    } else if (task.command == u"remove") {
        flow_->removeHost({task.subject});
    } else if (task.command == u"field") {
        setup_->showField(task.subject);
    } else if (task.command == u"certificates") {
        setup_->showField(QStringLiteral("security.certificates"));
    } else if (task.command == u"ping") {
        workspace_->monitor.lookAgain();
    } else if (task.command == u"pull") {
        menu_->file().pull->trigger();
    } else if (task.command == u"check" || task.command == u"deploy" || task.command == u"plan") {
        Q_EMIT monitor_->actions().reviewRequested();
    } else {
        if (stack_->currentWidget() != monitor_)
            showMonitor();
        if (workspace_->monitor.project().findHost(task.subject) != nullptr)
            monitor_->select(task.subject);
        QAction *action = actionFor(task);
        if (task.command == u"restart --role")
            monitor_->actions().restartAll();
        else if (action != nullptr && !action->isEnabled())
            status_->say(State::Warning, QStringLiteral("%1: %2").arg(task.title, action->toolTip()));
        else if (action != nullptr)
            monitor_->actions().trigger(action, task.subject);
    }
}

} // namespace howdah::ui
