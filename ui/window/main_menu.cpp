#include "ui/window/main_menu.h"

#include "ui/document/files/recent_projects.h"
#include "ui/monitor/monitor_actions.h"
#include "ui/theme/icons.h"
#include "ui/window/help/context_help.h"
#include "ui/window/help/manual.h"
#include "ui/window/locator.h"

#include <QMenuBar>
#include <QUndoStack>

#include <algorithm>
#include <span>

namespace howdah::ui {

MainMenu::MainMenu(QMenuBar &bar, Workspace &workspace, MonitorActions &actions, QWidget *window)
    : QObject(window), bar_(bar), help_(new ContextHelp(window, [this] { return helpPage_ ? helpPage_() : QString(); }))
{
    fillFile(*bar_.addMenu(tr("&File")));
    fillEdit(*bar_.addMenu(tr("&Edit")), workspace);
    fillView(*bar_.addMenu(tr("&View")));
    fillOperations(workspace, actions);
    help_->fillMenu(*bar_.addMenu(tr("&Help")));
}

void MainMenu::setHasProject(bool hasProject)
{
    for (QAction *action : std::as_const(ofProject_))
        action->setEnabled(hasProject);
}

void MainMenu::setRecent(const RecentProjects &recent)
{
    constexpr std::size_t shown = 10;
    file_.recent->clear();
    for (const RecentProject &project : std::span(recent.all()).first(std::min(shown, recent.all().size())))
        connect(file_.recent->addAction(project.name), &QAction::triggered, this,
                [this, path = project.path] { Q_EMIT projectChosen(path); });
    file_.recent->setEnabled(!recent.all().empty());
}

std::vector<Target> MainMenu::targets() const
{
    std::vector<Target> found;
    for (const QAction *menu : bar_.actions()) {
        if (!menu->isEnabled())
            continue;
        for (QAction *action : menu->menu()->actions()) {
            if (action->isSeparator() || action->menu() != nullptr || !action->isEnabled() || !action->isVisible())
                continue;
            found.push_back({action->text().remove(QLatin1Char('&')),
                             action->shortcut().toString(QKeySequence::NativeText), [action] { action->trigger(); }});
        }
    }
    for (const QString &page : manualPages())
        found.push_back({manualTitle(page), tr("in the manual"), [this, page] { help_->open(page); }});
    return found;
}

QAction *MainMenu::add(QMenu &menu, const char *picture, const QString &text, const QKeySequence &shortcut)
{
    QAction *action = menu.addAction(icon(QLatin1String(picture)), text);
    action->setShortcut(shortcut);
    return action;
}

void MainMenu::fillFile(QMenu &menu)
{
    file_.create = add(menu, "document-new", tr("&New cluster"), QKeySequence::New);
    file_.open = add(menu, "document-open", tr("&Open…"), QKeySequence::Open);
    file_.recent = menu.addMenu(tr("Open &recent"));
    menu.addSeparator();
    file_.save = add(menu, "document-save", tr("&Save"), QKeySequence::Save);
    file_.saveAs = add(menu, "document-save", tr("Save &as…"), QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_S));
    file_.saveKit = add(menu, "lock", tr("Save recovery &kit…"));
    menu.addSeparator();
    file_.import = add(menu, "document-import", tr("&Import an inventory or patroni.yml…"));
    menu.addSeparator();
    file_.closeProject = add(menu, "window-close", tr("&Close project"), QKeySequence(Qt::CTRL | Qt::Key_W));
    file_.quit = add(menu, "application-exit", tr("&Quit"), QKeySequence(Qt::CTRL | Qt::Key_Q));
    ofProject_ << file_.save << file_.saveAs << file_.saveKit << file_.closeProject;
}

void MainMenu::fillEdit(QMenu &menu, Workspace &workspace)
{
    QUndoStack *undo = workspace.document.undoStack();
    QAction *undoAction = undo->createUndoAction(this, tr("&Undo"));
    undoAction->setShortcut(QKeySequence::Undo);
    undoAction->setIcon(icon(QStringLiteral("edit-undo")));
    QAction *redoAction = undo->createRedoAction(this, tr("&Redo"));
    redoAction->setShortcut(QKeySequence::Redo);
    redoAction->setIcon(icon(QStringLiteral("edit-redo")));
    menu.addActions({undoAction, redoAction});
    // What changes may be on another page.
    connect(undoAction, &QAction::triggered, this,
            [this, undo] { Q_EMIT told(tr("Undone: %1").arg(undo->redoText())); });
    connect(redoAction, &QAction::triggered, this,
            [this, undo] { Q_EMIT told(tr("Redone: %1").arg(undo->undoText())); });
    menu.addSeparator();
    connect(add(menu, "edit-find", tr("&Go to or run…"), QKeySequence(Qt::CTRL | Qt::Key_K)), &QAction::triggered, this,
            &MainMenu::locatorWanted);
    menu.addSeparator();
    connect(add(menu, "configure", tr("Se&ttings…"), QKeySequence(Qt::CTRL | Qt::Key_Comma)), &QAction::triggered, this,
            &MainMenu::settingsWanted);
}

void MainMenu::fillView(QMenu &menu)
{
    QAction *clusters = add(menu, "view-list-details", tr("All &clusters"), QKeySequence(Qt::CTRL | Qt::Key_0));
    connect(clusters, &QAction::triggered, this, &MainMenu::clustersChosen);
    QAction *setUp = add(menu, "tools-wizard", tr("&Set up"), QKeySequence(Qt::CTRL | Qt::Key_1));
    connect(setUp, &QAction::triggered, this, &MainMenu::setUpChosen);
    QAction *monitor = add(menu, "speedometer", tr("&Monitor"), QKeySequence(Qt::CTRL | Qt::Key_2));
    connect(monitor, &QAction::triggered, this, &MainMenu::monitorChosen);
    QAction *backups = add(menu, "backup", tr("&Backups"), QKeySequence(Qt::CTRL | Qt::Key_3));
    connect(backups, &QAction::triggered, this, &MainMenu::backupsChosen);
    ofProject_ << clusters << setUp << monitor << backups;
    menu.addSeparator();
    for (const Step step : allSteps) {
        QAction *action = menu.addAction(icon(iconName(step)), title(step));
        action->setShortcut(QKeySequence(Qt::ALT | static_cast<Qt::Key>(Qt::Key_1 + static_cast<int>(step))));
        connect(action, &QAction::triggered, this, [this, step] { Q_EMIT stepChosen(step); });
        ofProject_ << action;
    }
    menu.addSeparator();
    const auto addPane = [&](const QString &text, int key, PaneOrder order) {
        QAction *action = menu.addAction(text);
        action->setShortcut(QKeySequence(key));
        connect(action, &QAction::triggered, this, [this, order] { Q_EMIT paneWanted(order); });
    };
    addPane(tr("Ne&xt pane"), Qt::Key_F6, PaneOrder::Next);
    addPane(tr("&Previous pane"), int(Qt::SHIFT) | Qt::Key_F6, PaneOrder::Previous);
}

QMenu *MainMenu::addProjectMenu(const QString &title)
{
    QMenu *menu = bar_.addMenu(title);
    menu->setToolTipsVisible(true); // why an entry is off
    ofProject_ << menu->menuAction();
    return menu;
}

void MainMenu::fillMaintenance(QMenu &menu, const ProjectDocument &document)
{
    const auto offer = [&](const char *picture, const QString &text, Maintenance task) {
        QAction *action = add(menu, picture, text);
        connect(action, &QAction::triggered, this, [this, task] { Q_EMIT maintenanceChosen(task); });
        return action;
    };
    offer("view-refresh", tr("Update pac&kages…"), Maintenance::Update);
    offer("lock", tr("Rotate pass&words…"), Maintenance::RotatePasswords);
    QAction *renew = offer("view-refresh", tr("Re&new certificates…"), Maintenance::RenewCertificates);
    QAction *authority = offer("fingerprint", tr("Rotate the C&A…"), Maintenance::RotateAuthority);
    QAction *giveBack = offer("edit-undo", tr("Undo adoption of existin&g servers…"), Maintenance::GiveBack);
    offer("edit-delete", tr("Decommission cluster…"), Maintenance::Decommission);
    const auto follow = [&document, renew, authority, giveBack] {
        const Project &project = document.project();
        for (QAction *action : {renew, authority}) {
            action->setEnabled(project.security.tls);
            action->setToolTip(project.security.tls ? QString() : tr("TLS is not enabled for this cluster"));
        }
        giveBack->setVisible(project.hasAdoptedHost());
    };
    connect(&document, &ProjectDocument::changed, this, follow);
    follow();
}

void MainMenu::fillAlerting(QMenu &menu, const ProjectDocument &document)
{
    QAction *test = add(menu, "alerting", tr("Send a test alert…"));
    connect(test, &QAction::triggered, this, &MainMenu::testAlertChosen);
    QAction *exportFiles = add(menu, "document-export", tr("Export monitoring configuration…"));
    connect(exportFiles, &QAction::triggered, this, &MainMenu::monitoringExportChosen);
    const auto follow = [&document, test, exportFiles] {
        const Project &project = document.project();
        test->setEnabled(project.monitoring.prometheus);
        test->setToolTip(test->isEnabled() ? QString() : tr("Howdah does not deploy Prometheus for this cluster"));
        exportFiles->setEnabled(!project.isForeign());
        exportFiles->setToolTip(exportFiles->isEnabled() ? QString() : tr("Howdah did not set up this cluster"));
    };
    connect(&document, &ProjectDocument::changed, this, follow);
    follow();
}

void MainMenu::fillOperations(Workspace &workspace, MonitorActions &actions)
{
    QMenu *cluster = addProjectMenu(tr("&Cluster"));
    cluster->addActions({actions.switchover, actions.cancelSwitchover, actions.failover, actions.drill});
    cluster->addSeparator();
    cluster->addActions({actions.pause, actions.configure, actions.drift});
    cluster->addAction(actions.recover);
    cluster->addSeparator();
    cluster->addActions({actions.addReplica, actions.replaceHost});
    connect(add(*cluster, "list-remove", tr("Re&move host…")), &QAction::triggered, this,
            [this] { Q_EMIT maintenanceChosen(Maintenance::RemoveHost); });
    cluster->addSeparator();
    cluster->addAction(actions.upgrade);
    fillMaintenance(*cluster, workspace.document);
    cluster->addSeparator();
    cluster->addActions({actions.clients, actions.charts, actions.allLogs, actions.report});
    fillAlerting(*cluster, workspace.document);
    connect(cluster, &QMenu::aboutToShow, &actions, &MonitorActions::update); // work may have begun or ended since

    QMenu *member = addProjectMenu(tr("&Member"));
    member->addActions(
        {actions.restart, actions.cancelRestart, actions.reload, actions.reinitialize, actions.services});
    member->addSeparator();
    member->addActions(
        {actions.activity, actions.logs, actions.files, actions.terminal, actions.psql, actions.copyFacts});

    QMenu *backups = addProjectMenu(tr("&Backups"));
    backups->addActions({actions.backUp, actions.testRestore, actions.restore, actions.keptCopies});
    backups->addSeparator();
    QAction *settings = add(*backups, "view-calendar-day", tr("&Repository, schedule and retention"));
    connect(settings, &QAction::triggered, this, [this] { Q_EMIT stepChosen(Step::Backups); });
}

} // namespace howdah::ui
