#include "ui/window/main_menu.h"

#include "core/manual/manual.h"
#include "ui/monitor/monitor_actions.h"
#include "ui/theme/icons.h"
#include "ui/window/help/context_help.h"
#include "ui/window/locator.h"

#include <QMenuBar>
#include <QUndoStack>

namespace howdah::ui {

namespace {

constexpr auto keywordsProperty = "keywords";

/// The other words by which the locator finds the entry.
QAction *withKeywords(QAction *action, const QString &keywords)
{
    action->setProperty(keywordsProperty, keywords);
    return action;
}

void addTargets(QList<QAction *> entries, std::vector<Target> &found)
{
    while (!entries.isEmpty()) {
        QAction *action = entries.takeFirst();
        if (action->isSeparator() || !action->isEnabled() || !action->isVisible())
            continue;
        if (action->menu() == nullptr)
            found.push_back({action->text().remove(QLatin1Char('&')),
                             action->shortcut().toString(QKeySequence::NativeText), [action] { action->trigger(); },
                             action->property(keywordsProperty).toString()});
        else
            entries = action->menu()->actions() + entries;
    }
}

} // namespace

MainMenu::MainMenu(QMenuBar &bar, Workspace &workspace, MonitorActions &actions, QWidget *window)
    : QObject(window),
      bar_(bar),
      unlisted_(new QMenu(window)),
      help_(new ContextHelp(window, [this] { return helpPage_ ? helpPage_() : QString(); }))
{
    fillFile(*bar_.addMenu(tr("&File")));
    fillEdit(*bar_.addMenu(tr("&Edit")), workspace);
    fillPlaces(actions);
    fillOperations(workspace, actions);
    help_->fillMenu(*bar_.addMenu(tr("&Help")));
    window->addActions(unlisted_->actions()); // for their shortcuts
}

void MainMenu::setHasProject(bool hasProject)
{
    for (QAction *action : std::as_const(ofProject_))
        action->setEnabled(hasProject);
}

void MainMenu::openManual(const QString &topic)
{
    help_->open(topic);
}

std::vector<Target> MainMenu::targets() const
{
    std::vector<Target> found;
    addTargets(bar_.actions() + unlisted_->actions(), found);
    for (const QString &page : manualPages())
        found.push_back({manualTitle(page), tr("in the manual"), [this, page] { help_->open(page); }, {}, true});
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
    QAction *clusters = add(menu, "view-list-details", tr("A&ll clusters"), QKeySequence(Qt::CTRL | Qt::Key_0));
    connect(clusters, &QAction::triggered, this, &MainMenu::clustersChosen);
    menu.addSeparator();
    file_.save = add(menu, "document-save", tr("&Save"), QKeySequence::Save);
    file_.saveAs = add(menu, "document-save", tr("Save &as…"), QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_S));
    file_.saveKit = add(menu, "lock", tr("Save recovery &kit…"));
    menu.addSeparator();
    file_.pull = withKeywords(add(menu, "view-refresh", tr("&Update project from the cluster")),
                              tr("pull or merge changes and secrets"));
    file_.import = add(*unlisted_, "document-import", tr("&Import an inventory or patroni.yml…"));
    menu.addSeparator();
    file_.closeProject = add(menu, "window-close", tr("&Close project"), QKeySequence(Qt::CTRL | Qt::Key_W));
    file_.quit = add(menu, "application-exit", tr("&Quit"), QKeySequence(Qt::CTRL | Qt::Key_Q));
    ofProject_ << clusters << file_.save << file_.saveAs << file_.saveKit << file_.pull << file_.closeProject;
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
    QAction *history = withKeywords(add(menu, "view-list-details", tr("Deployment &history…")),
                                    tr("revert or roll back a change, revisions, who changed"));
    connect(history, &QAction::triggered, this, &MainMenu::historyChosen);
    ofProject_ << history;
    menu.addSeparator();
    connect(add(menu, "edit-find", tr("&Go to or run…"), QKeySequence(Qt::CTRL | Qt::Key_K)), &QAction::triggered, this,
            &MainMenu::locatorWanted);
    menu.addSeparator();
    connect(withKeywords(add(menu, "lock", tr("Secret &manager…")),
                         tr("Vault, 1Password, AWS Secrets Manager, pass, keychain")),
            &QAction::triggered, this, &MainMenu::secretManagerWanted);
    QAction *settings = add(menu, "configure", tr("Se&ttings…"), QKeySequence(Qt::CTRL | Qt::Key_Comma));
    connect(withKeywords(settings, tr("dark theme, language, text size, UTC")), &QAction::triggered, this,
            &MainMenu::settingsWanted);
}

void MainMenu::fillPlaces(const MonitorActions &actions)
{
    QMenu &menu = *unlisted_;
    QAction *setUp = add(menu, "tools-wizard", tr("&Set up"), QKeySequence(Qt::CTRL | Qt::Key_1));
    connect(setUp, &QAction::triggered, this, &MainMenu::setUpChosen);
    QAction *monitor = add(menu, "speedometer", tr("&Monitor"), QKeySequence(Qt::CTRL | Qt::Key_2));
    connect(monitor, &QAction::triggered, this, &MainMenu::monitorChosen);
    QAction *backups = add(menu, "backup", tr("&Backups"), QKeySequence(Qt::CTRL | Qt::Key_3));
    connect(backups, &QAction::triggered, this, &MainMenu::backupsChosen);
    ofProject_ << setUp << monitor << backups;
    for (const auto &[page, key] : {std::pair(Step::Databases, Qt::Key_4), std::pair(Step::Parameters, Qt::Key_5)}) {
        QAction *action = add(menu, qPrintable(iconName(page)), title(page), QKeySequence(Qt::CTRL | key));
        if (page == Step::Databases)
            action->setShortcuts({action->shortcut(), QKeySequence(Qt::ALT | Qt::Key_9)});
        connect(action, &QAction::triggered, this, [this, chosen = page] { Q_EMIT stepChosen(chosen); });
        ofProject_ << action;
    }
    menu.addActions(
        {withKeywords(actions.charts, tr("graphs, metrics, history, performance, CPU, memory")),
         withKeywords(actions.allLogs, tr("journal, errors, messages, slow statements")),
         withKeywords(actions.activity, tr("sessions, locks, blocking or slow queries, kill or cancel a query")),
         withKeywords(actions.users,
                      tr("add a read-only user, role, grant, privileges, LDAP, rotate a password, pg_hba.conf")),
         withKeywords(actions.parameters, tr("change settings, configuration, postgresql.conf")), actions.logs,
         actions.copyFacts});
    QAction *tables =
        withKeywords(menu.addAction(tr("Table health")), tr("vacuum, analyze, bloat, sizes, unused indexes"));
    connect(tables, &QAction::triggered, this, &MainMenu::tablesChosen);
    QAction *events = withKeywords(menu.addAction(tr("Events")), tr("incidents, what happened, failovers"));
    connect(events, &QAction::triggered, this, &MainMenu::eventsChosen);
    ofProject_ << tables << events;
    for (const Step step : wizardSteps) {
        QAction *action = menu.addAction(tr("Set up: %1").arg(title(step)));
        if (step == Step::Review)
            withKeywords(action, tr("plan, apply or deploy changes"));
        action->setShortcut(QKeySequence(Qt::ALT | static_cast<Qt::Key>(Qt::Key_1 + static_cast<int>(step))));
        connect(action, &QAction::triggered, this, [this, step] { Q_EMIT stepChosen(step); });
        ofProject_ << action;
    }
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

void MainMenu::fillMaintenance(QMenu &menu, const ProjectDocument &document, const MonitorActions &actions)
{
    const auto offer = [&](const char *picture, const QString &text, Maintenance task, const QString &keywords = {}) {
        QAction *action = withKeywords(add(menu, picture, text), keywords);
        connect(action, &QAction::triggered, this, [this, task] { Q_EMIT maintenanceChosen(task); });
        return action;
    };
    offer("view-refresh", tr("Update pac&kages…"), Maintenance::Update,
          tr("minor upgrade, patch, reboot, operating system"));
    menu.addAction(withKeywords(actions.upgrade, tr("pg_upgrade, new PostgreSQL version, rollback")));
    menu.addAction(withKeywords(actions.migrate, tr("import, move or copy data, RDS, pg_dump, new operating system")));
    menu.addSeparator();
    offer("lock", tr("Rotate pass&words…"), Maintenance::RotatePasswords, tr("change password, secrets"));
    QAction *renew =
        offer("view-refresh", tr("Re&new certificates…"), Maintenance::RenewCertificates, QStringLiteral("TLS, SSL"));
    QAction *authority = offer("fingerprint", tr("Rotate the C&A…"), Maintenance::RotateAuthority,
                               tr("TLS, SSL, certificate authority"));
    menu.addSeparator();
    menu.addActions({withKeywords(actions.configure, tr("edit-config, YAML, ttl, dynamic configuration")),
                     actions.report, actions.supportBundle});
    fillAlerting(menu, document);
    menu.addSeparator();
    QAction *giveBack = offer("edit-undo", tr("Undo adoption of existin&g servers…"), Maintenance::GiveBack);
    offer("edit-delete", tr("Decommission cluster…"), Maintenance::Decommission,
          tr("delete, destroy, uninstall, shut down"));
    const auto follow = [&document, renew, authority, giveBack] {
        const Project &project = document.project();
        for (QAction *action : {renew, authority})
            action->setVisible(project.security.tls);
        giveBack->setVisible(project.hasAdoptedHost());
    };
    connect(&document, &ProjectDocument::changed, this, follow);
    follow();
}

void MainMenu::fillAlerting(QMenu &menu, const ProjectDocument &document)
{
    QAction *test = add(menu, "alerting", tr("Send a test alert…"));
    connect(test, &QAction::triggered, this, &MainMenu::testAlertChosen);
    QAction *exportFiles = add(*unlisted_, "document-export", tr("Export monitoring configuration…"));
    connect(exportFiles, &QAction::triggered, this, &MainMenu::monitoringExportChosen);
    const auto follow = [&document, test, exportFiles] {
        const Project &project = document.project();
        test->setVisible(project.monitoring.prometheus);
        exportFiles->setEnabled(!project.hosts.empty() && !project.isForeign());
    };
    connect(&document, &ProjectDocument::changed, this, follow);
    follow();
}

void MainMenu::fillOperations(Workspace &workspace, MonitorActions &actions)
{
    QMenu *cluster = addProjectMenu(tr("&Cluster"));
    cluster->addAction(withKeywords(actions.clients, tr("connection string, URL, JDBC, show password")));
    cluster->addAction(withKeywords(actions.operations, tr("runs, progress, history, run log")));
    cluster->addSeparator();
    cluster->addActions({withKeywords(actions.switchover, tr("promote, move or change the leader, primary")),
                         actions.cancelSwitchover, withKeywords(actions.failover, tr("promote, emergency, primary")),
                         withKeywords(actions.drill, tr("test high availability"))});
    cluster->addSeparator();
    cluster->addActions({withKeywords(actions.pause, tr("maintenance mode, automatic failover")),
                         withKeywords(actions.recover, tr("repair, start the cluster, power failure, quorum"))});
    cluster->addSeparator();
    cluster->addActions(
        {withKeywords(actions.addReplica, tr("new standby, member, node, scale out")), actions.replaceHost});
    connect(withKeywords(add(*cluster, "list-remove", tr("Re&move host…")), tr("delete a replica, member, node")),
            &QAction::triggered, this, [this] { Q_EMIT maintenanceChosen(Maintenance::RemoveHost); });
    addSite_ = withKeywords(cluster->addAction(tr("Add standby site…")), tr("disaster recovery, second data center"));
    cluster->addSeparator();
    production_ = withKeywords(cluster->addAction(tr("Mark as production")), tr("color, band, environment"));
    production_->setCheckable(true);
    connect(cluster, &QMenu::aboutToShow, &actions, &MonitorActions::update); // work may have begun or ended since

    QMenu *member = addProjectMenu(tr("&Member"));
    member->addActions({withKeywords(actions.restart, tr("rolling restart of PostgreSQL")), actions.cancelRestart,
                        actions.reload, withKeywords(actions.reinitialize, tr("rebuild or resynchronize a replica")),
                        actions.services,
                        withKeywords(actions.takeOut, tr("patch, maintenance, drain, may this host go down")),
                        withKeywords(actions.reboot, tr("restart hosts, new kernel")), actions.drift});
    member->addSeparator();
    member->addActions({actions.files, actions.terminal, actions.psql});

    QMenu *backups = addProjectMenu(tr("&Backups"));
    backups->addActions({withKeywords(actions.backUp, tr("create a backup")),
                         withKeywords(actions.restorePoint, tr("named recovery target, before a release")),
                         withKeywords(actions.testRestore, tr("verify a backup")),
                         withKeywords(actions.restore, tr("restore a backup, PITR")),
                         withKeywords(actions.recoverTable, tr("restore a dropped or deleted table, undo")),
                         actions.keptCopies});
    QAction *settings = add(*unlisted_, "view-calendar-day", tr("&Repository, schedule and retention"));
    connect(settings, &QAction::triggered, this, [this] { Q_EMIT stepChosen(Step::Backups); });
    ofProject_ << settings;

    sites_ = addProjectMenu(tr("Sites"));

    QMenu *maintenance = addProjectMenu(tr("Maintenance"));
    fillMaintenance(*maintenance, workspace.document, actions);
    connect(maintenance, &QMenu::aboutToShow, &actions, &MonitorActions::update);
}

} // namespace howdah::ui
