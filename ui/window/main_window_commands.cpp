// The main window's menus, locator and help.

#include "ui/window/main_window.h"

#include "ui/document/files/recent_projects.h"
#include "ui/monitor/monitor_page.h"
#include "ui/start/seen_text.h"
#include "ui/start/start_page.h"
#include "ui/widgets/glyph.h"
#include "ui/widgets/panes.h"
#include "ui/window/locator.h"
#include "ui/window/main_menu.h"
#include "ui/window/project_bar.h"
#include "ui/window/project_files.h"
#include "ui/window/project_targets.h"
#include "ui/window/secret_manager_dialog.h"
#include "ui/window/settings_dialog.h"
#include "ui/window/status_line.h"
#include "ui/wizard/hosts/host_edits.h"
#include "ui/wizard/setup_view.h"

#include <QAction>
#include <QApplication>
#include <QMenu>
#include <QStackedWidget>

namespace howdah::ui {

void MainWindow::connectMenu()
{
    connect(menu_->file().create, &QAction::triggered, this, [this] {
        if (hasProject())
            Q_EMIT newProjectWanted();
        else
            files_->begin(suggestedProject(), false);
    });
    connect(menu_->file().open, &QAction::triggered, files_, &ProjectFiles::chooseFile);
    connect(files_, &ProjectFiles::fileChosen, this, &MainWindow::openProject);
    connect(menu_->file().save, &QAction::triggered, this, [this] { files_->save(); });
    connect(menu_->file().saveAs, &QAction::triggered, this, [this] { files_->saveAs(); });
    connect(menu_->file().closeProject, &QAction::triggered, this, &MainWindow::closeProject);
    connect(menu_->file().quit, &QAction::triggered, this, &QApplication::closeAllWindows);
    connect(projectBar_->switcher(), &QMenu::aboutToShow, this, &MainWindow::fillSwitcher);
    connect(menu_, &MainMenu::locatorWanted, this, [this] { locator_->setFocus(Qt::ShortcutFocusReason); });
    connect(menu_, &MainMenu::setUpChosen, this, [this] { showPlace(Place::SetUp); });
    connect(menu_, &MainMenu::clustersChosen, this, &MainWindow::showClusters);
    connect(menu_, &MainMenu::stepChosen, this, &MainWindow::goTo);
    connect(menu_, &MainMenu::monitorChosen, this, &MainWindow::showMonitor);
    connect(menu_, &MainMenu::backupsChosen, this, [this] { showPlace(Place::Backups); });
    connect(menu_, &MainMenu::eventsChosen, this, [this] { monitor_->showTab(MonitorTabs::Events); });
    connect(menu_, &MainMenu::tablesChosen, this, [this] { showPlace(Place::Tables); });
    connect(&menu_->production(), &QAction::triggered, this, [this](bool isOn) {
        recent_.update(workspace_->document.path(), [isOn](RecentProject &entry) { entry.isProduction = isOn; });
    });
    connect(menu_, &MainMenu::paneWanted, this, [this](PaneOrder order) { goToPane(this, order); });
    connect(menu_, &MainMenu::told, this, [this](const QString &text) { status_->say(State::Ok, text); });
    menu_->setHelpPage([this] { return helpPage(); });
    connect(menu_, &MainMenu::secretManagerWanted, this, [this] {
        auto *dialog = new SecretManagerDialog(*workspace_, this);
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        dialog->open();
    });
    connect(menu_, &MainMenu::settingsWanted, this, [this] {
        auto *dialog = new SettingsDialog(this);
        connect(dialog, &SettingsDialog::changed, this, &MainWindow::preferencesChanged);
        dialog->open();
    });
}

void MainWindow::fillSwitcher()
{
    constexpr qsizetype listed = 11;
    QMenu *menu = projectBar_->switcher();
    menu->clear();
    for (const RecentProject &project : recent_.all()) {
        if (project.path == workspace_->document.path() || menu->actions().size() == listed)
            continue;
        const QString text = QStringLiteral("%1\t%2").arg(
            project.name, project.unfinished.isEmpty() ? whenText(project, QDateTime::currentDateTimeUtc())
                                                       : tr("Interrupted: Resume…"));
        QAction *action = menu->addAction(stateIcon(project.state), QString(text).replace(u'&', QStringLiteral("&&")));
        connect(action, &QAction::triggered, this,
                [this, path = project.path, resumes = !project.unfinished.isEmpty()] {
                    if (resumes)
                        Q_EMIT start_->resumeRequested(path);
                    else
                        switchTo(path);
                });
    }
    menu->addSeparator();
    menu->addAction(&menu_->production());
    connect(menu->addAction(tr("All clusters")), &QAction::triggered, this, &MainWindow::showClusters);
}

QString MainWindow::helpPage() const
{
    if (stack_->currentWidget() == start_)
        return QStringLiteral("index");
    if (stack_->currentWidget() == tables_)
        return QStringLiteral("table-health");
    if (stack_->currentWidget() == setup_->page(Step::Databases))
        return QStringLiteral("users");
    if (showsClusterPage())
        return QStringLiteral("postgresql.md#parameters");
    if (stack_->currentWidget() != setup_)
        return stack_->currentWidget() == monitor_ ? QStringLiteral("monitor") : QStringLiteral("backups");
    switch (setup_->step()) {
    case Step::Hosts: return QStringLiteral("hosts");
    case Step::Disks: return QStringLiteral("disks");
    case Step::Postgres: return QStringLiteral("postgresql");
    case Step::Backups: return QStringLiteral("backups");
    case Step::Network: return QStringLiteral("network");
    case Step::Alerting: return QStringLiteral("alerting");
    case Step::Databases:
    case Step::Parameters:
    case Step::Review:
    case Step::Deploy: break;
    }
    const QString workflow = workspace_->deployment.info().name;
    return workflow == QLatin1String("update")         ? QStringLiteral("updates")
           : workflow == QLatin1String("remove")       ? QStringLiteral("scaling")
           : workflow == QLatin1String("decommission") ? QStringLiteral("decommission")
           : workflow == QLatin1String("give-back")    ? QStringLiteral("take-over")
                                                       : QStringLiteral("deploy");
}

std::vector<Target> MainWindow::targets()
{
    std::vector<Target> found = menu_->targets();
    for (const RecentProject &project : recent_.all())
        found.push_back({project.name, tr("project"), [this, path = project.path] { switchTo(path); }});
    if (hasProject()) {
        const auto go = [this](Step step) { goTo(step); };
        for (Target &target : projectTargets(workspace_->document.project(), *setup_, go))
            found.push_back(std::move(target));
        found.push_back({tr("Replication slots"), tr("in the leader's details in Monitor"), [this] { showMonitor(); }});
    }
    return found;
}

} // namespace howdah::ui
