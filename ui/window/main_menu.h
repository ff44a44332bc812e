#pragma once

#include "ui/widgets/panes.h"
#include "ui/window/flows/deploy_flow.h"
#include "ui/wizard/step.h"

#include <QKeySequence>
#include <QObject>

#include <functional>

class QMenu;
class QMenuBar;

namespace howdah::ui {

class ContextHelp;
class MonitorActions;
struct Target;

/// The entries of the File menu; what they do is the window's.
struct FileActions {
    QAction *create = nullptr;
    QAction *open = nullptr;
    QAction *save = nullptr;
    QAction *saveAs = nullptr;
    QAction *saveKit = nullptr;
    QAction *pull = nullptr;
    QAction *import = nullptr;
    QAction *closeProject = nullptr;
    QAction *quit = nullptr;
};

/// The menu bar. What an entry does is the window's; most of those of Cluster, Member and Backups are the monitor's own actions.
class MainMenu final : public QObject {
    Q_OBJECT

public:
    MainMenu(QMenuBar &bar, Workspace &workspace, MonitorActions &actions, QWidget *window);

    [[nodiscard]] const FileActions &file() const { return file_; }
    [[nodiscard]] QMenu &sites() const { return *sites_; } ///< SiteFlow fills it
    [[nodiscard]] QAction &addSite() const { return *addSite_; }
    [[nodiscard]] QAction &production() const { return *production_; }
    /// Entries that make sense with a project alone are off without one.
    void setHasProject(bool hasProject);
    /// The page of the manual for F1 when no focused widget has a topic of its own (context_help.h).
    void setHelpPage(std::function<QString()> page) { helpPage_ = std::move(page); }
    void openManual(const QString &topic);
    /// Every entry that can be chosen now, and every page of the manual.
    [[nodiscard]] std::vector<Target> targets() const;

Q_SIGNALS:
    void told(const QString &text); ///< what an entry has done
    void setUpChosen();
    void clustersChosen();
    void stepChosen(howdah::ui::Step step);
    void monitorChosen();
    void backupsChosen(); ///< the mode, not the step
    void maintenanceChosen(howdah::ui::Maintenance task);
    void historyChosen();
    void tablesChosen();
    void eventsChosen();
    void testAlertChosen();
    void monitoringExportChosen();
    void locatorWanted();
    void paneWanted(howdah::ui::PaneOrder order);
    void settingsWanted();
    void secretManagerWanted();

private:
    void fillFile(QMenu &menu);
    void fillEdit(QMenu &menu, Workspace &workspace);
    void fillPlaces(const MonitorActions &actions);
    void fillOperations(Workspace &workspace, MonitorActions &actions);
    void fillMaintenance(QMenu &menu, const ProjectDocument &document, const MonitorActions &actions);
    void fillAlerting(QMenu &menu, const ProjectDocument &document);
    QMenu *addProjectMenu(const QString &title);
    QAction *add(QMenu &menu, const char *picture, const QString &text, const QKeySequence &shortcut = {});

    QMenuBar &bar_;
    QMenu *unlisted_; ///< what a page or tab already offers; reached through Go to and shortcuts
    std::function<QString()> helpPage_;
    ContextHelp *help_;
    FileActions file_;
    QMenu *sites_ = nullptr;
    QAction *addSite_ = nullptr;
    QAction *production_ = nullptr;
    QList<QAction *> ofProject_; ///< make sense with a project alone
};

} // namespace howdah::ui
