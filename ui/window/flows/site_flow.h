#pragma once

#include "core/base/task_table.h"
#include "ui/monitor/site/site_dialogs.h"

#include <map>

class QMenu;

namespace howdah::ui {

class RecentProjects;
class StandbyGuide;

/// The menu Sites, and the order of its tasks.
class SiteFlow final : public QObject {
    Q_OBJECT

public:
    SiteFlow(Workspace &workspace, RecentProjects &recent, QMenu &menu, QAction &add, QWidget *window);

    /// `id` must be a task of this menu.
    [[nodiscard]] QAction *actionFor(TaskId id) const { return actions_.at(id); }
    [[nodiscard]] StandbyGuide *guide() const { return guide_; } ///< for the window to place
    /// False unless the plan creates a new standby site. Otherwise updates the primary site, after which guide() requests the deployment.
    [[nodiscard]] bool updatePrimaryFirst(const ComparedPlan &compared, const Consent &consent);

Q_SIGNALS:
    void windowWanted(const QString &path, const QString &secretsFile); ///< empty for the usual store
    void reviewWanted();
    void refused(const howdah::Error &why);

private:
    void updateActions();
    void addStandby();
    /// That of the window in which this project is open; null if there is none.
    [[nodiscard]] static SiteFlow *flowOf(const QString &projectId);
    /// With a secrets file, each site has its own: next to its project, with the same suffix.
    [[nodiscard]] QString secretsFileOf(const QString &path) const;
    void openSite(const QString &path);
    /// Looks next to this project and among the known clusters, and otherwise asks for the file.
    void withPeer(const std::function<void(const PeerFiles &)> &then);
    void openRole(SiteRoleDialog::Action action, const Project &peer = {});
    void rebuild(const PeerFiles &peer);
    UpdateSitesDialog *updateDialog(const PeerFiles &peer, bool isFirstStep);
    void updateBoth(const PeerFiles &peer);
    void offerUpdate();
    void show(WorkflowDialog *dialog);

    Workspace &workspace_;
    RecentProjects &recent_;
    QWidget *window_;
    StandbyGuide *guide_;
    std::map<TaskId, QAction *> actions_; ///< None opens the other site, and Remove removes it
};

} // namespace howdah::ui
