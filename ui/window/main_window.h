#pragma once

#include "ui/document/workspace.h"
#include "ui/window/sidebar.h"
#include "ui/wizard/step.h"

#include <QMainWindow>

class QStackedWidget;
class QVBoxLayout;

namespace howdah::ui {

class ApplyDialog;
class BackupView;
class ChangesBar;
class DeployFlow;
class KitFlow;
class LeaveFlow;
class MonitorPage;
class Locator;
class MainMenu;
class ProjectBar;
class NoticeArea;
class Notifier;
class ProductionMark;
class ProjectFiles;
class QuestionStack;
class RecentKeeper;
class RecentProjects;
class RestartFlow;
class SetupView;
class SiteFlow;
class StartPage;
class StatusLine;
struct Target;
struct Task;

/// The window of one cluster, or of none yet: menus, sidebar, the start page or the pages of the project, status bar. It puts the parts
/// together and passes on what they say; it decides nothing about a cluster.
class MainWindow final : public QMainWindow {
    Q_OBJECT

public:
    /// `recent` is shared by the windows of the program.
    MainWindow(Access access, RecentProjects &recent, QWidget *parent = nullptr);
    ~MainWindow() override;

    void openProject(const QString &path); ///< in this window, or in a new one when this has a project
    void switchTo(const QString &path, bool readOnly = false); ///< in this window, in the place of its project
    void begin(const Project &project);                        ///< a project that is no file yet
    void importProject();                                      ///< asks for the files of Ansible
    void goTo(Step step);
    [[nodiscard]] Workspace &workspace() { return *workspace_; }
    [[nodiscard]] bool hasProject() const { return hasProject_; }
    void showMonitor();
    void showPlace(Place place);
    void showClusters();

Q_SIGNALS:
    void windowWanted(const QString &path);     ///< a second project
    void newProjectWanted(bool import = false); ///< another window for a project that is to be begun, or imported
    /// A window for the other site. `secretsFile` is empty for the usual store.
    void siteWanted(const QString &path, const QString &secretsFile);
    /// The local lab is up: its project is to be opened with the access that only this computer has.
    void labReady(const QString &project, const QString &secrets, const QString &knownHosts);
    void preferencesChanged(); ///< of the whole program

protected:
    void customEvent(QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void closeEvent(QCloseEvent *event) override;
    void dragEnterEvent(QDragEnterEvent *event) override;
    void dropEvent(QDropEvent *event) override;

private:
    void connectMenu();
    void makeStart();
    void connectStart();
    void makeSetup();
    void makeClusterPages();
    void applyChanges(std::optional<int> undoIndex);
    [[nodiscard]] ApplyDialog &makeApplyDialog(bool isReviewed = false);
    void showHistory(int revision = 0);
    void deploy(const std::shared_ptr<const ComparedPlan> &compared, const Consent &consent, bool restart);
    [[nodiscard]] bool showsClusterPage() const; ///< Databases, Table health or Parameters
    void connectRuns();
    void fillSwitcher();
    void openTask(const Task &task);
    void saveBeforeDeploy(const std::function<void()> &deploy);
    void connectWork();
    void showStart();
    void markPlace();
    void placeNotices();
    void setReadOnly(bool readOnly);
    void showProject();
    void maybeCompare();
    void closeProject();
    void showDeployed(); ///< beside the menus: how far the deployment is
    void updateTitles();
    void markProduction();
    [[nodiscard]] QString helpPage() const;
    [[nodiscard]] std::vector<Target> targets();

    std::unique_ptr<Workspace> workspace_;
    RecentProjects &recent_;
    NoticeArea *notices_;
    ProjectFiles *files_;
    MonitorPage *monitor_;
    RestartFlow *restart_;
    LeaveFlow *leave_;
    DeployFlow *flow_;
    KitFlow *kit_ = nullptr;
    SiteFlow *sites_ = nullptr;
    BackupView *backups_ = nullptr;
    QWidget *tables_ = nullptr;
    Sidebar *sidebar_ = nullptr;
    MainMenu *menu_;
    Locator *locator_;
    ProjectBar *projectBar_;
    QuestionStack *questions_;
    ChangesBar *changes_;
    QStackedWidget *stack_;
    QVBoxLayout *pages_ = nullptr; ///< the stack, and below it the Operations panel of a cluster page
    StartPage *start_ = nullptr;
    SetupView *setup_ = nullptr;
    bool hasProject_ = false;
    std::unique_ptr<StatusLine> status_;
    Notifier *notifier_;
    RecentKeeper *keeper_;
    ProductionMark *production_;
};

} // namespace howdah::ui
