#pragma once

#include "ui/document/workspace.h"
#include "ui/monitor/monitor_tabs.h"
#include "ui/monitor/topology/cluster_picture.h"
#include "ui/widgets/page.h"

#include <QTimer>

class QBoxLayout;
class QLabel;
class QSplitter;
class QStackedWidget;
class QToolBar;

namespace howdah::ui {

class EtcdStrip;
class FigureRow;
class Inspector;
class MembersModel;
class MembersTable;
class MonitorActions;
class MonitorBanner;
class NewsBar;
class OperationsPanel;
class TopologyView;
class ViewSwitch;
class WatchPanel;

/// The live cluster at a look: who leads, whether data is safe, what a loss would mean; and what a DBA may ask of it.
class MonitorPage final : public Page {
    Q_OBJECT

public:
    explicit MonitorPage(Workspace &workspace, QWidget *parent = nullptr);

    /// Begins to watch the project's hosts; when the mode is entered. While it watches the same project already, nothing happens.
    void start();
    /// Ends the monitoring; stateChanged() then reports since when the cluster is not monitored.
    void stop();

    /// With read-only on, nothing that changes a host can be asked for.
    void setReadOnly(bool readOnly);
    [[nodiscard]] MonitorActions &actions() { return *actions_; }
    [[nodiscard]] const ClusterPicture &picture() const { return picture_; }
    [[nodiscard]] const QString &selected() const { return selected_; }
    [[nodiscard]] OperationsPanel &operations() { return *operations_; }
    /// Moves the Operations panel to another page's layout, so that a run appears where it was started. Null takes it back.
    void lendOperations(QBoxLayout *layout);
    void select(const QString &host);
    [[nodiscard]] MonitorTabs::Tab tab() const { return tabs_->current(); }
    void showTab(MonitorTabs::Tab tab);
    void showLogs(const QString &host);  ///< on the Logs tab; "" = of all hosts
    void showFiles(const QString &host); ///< configuration files, in a separate window

    /// Details and Watch: inspector and alerts, where there is no room for them beside and below the graph.
    enum View { Graph, Table, Details, Watch };
    void showView(View view);
    void toggleAlerts();

Q_SIGNALS:
    /// The worst of what is seen, in words, for the window's project bar.
    void stateChanged(howdah::ui::State state, const QString &text);
    void alertRaised(const howdah::Alert &alert); ///< a problem that is new
    void successOutdated();                       ///< a problem has begun
    void tabChanged();
    void tabRequested(); ///< a menu command is about to open a tab, so this page must come to the front

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void makeBar();
    QWidget *makeGraph();
    QWidget *makeTable();
    void connectParts();
    void arrange();
    void placeOperations();
    void shareHeight();
    bool noteProblems();
    void refresh();
    void closeWindowsOfOthers();
    void chooseSelection();
    void showMenu(const QPoint &globalPlace);
    void goOut(const Alert &alert);
    [[nodiscard]] QAction *wayOut(const Alert &alert) const;
    [[nodiscard]] bool isTall() const;

    Workspace &workspace_;
    ClusterPicture picture_;
    QString selected_;
    QString projectId_; ///< whose the open windows are
    MonitorActions *actions_;
    QToolBar *bar_;
    MonitorBanner *banner_;
    NewsBar *news_;
    FigureRow *figures_;
    ViewSwitch *switch_;
    QSplitter *splitter_;
    QSplitter *upright_;
    QStackedWidget *views_;
    WatchPanel *watch_;
    TopologyView *graph_;
    EtcdStrip *etcd_;
    MembersModel *model_;
    MembersTable *table_;
    Inspector *inspector_;
    MonitorTabs *tabs_;
    OperationsPanel *operations_;
    QTimer tick_;
    State state_ = State::Waiting;
    QString stateText_;
    std::vector<Alert> problems_;
    bool alertsWanted_ = true;
    bool stopped_ = false; ///< the picture is old, and is not reported as the state
    bool placed_ = false;  ///< was a first view chosen?
};

} // namespace howdah::ui
