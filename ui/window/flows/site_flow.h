#pragma once

#include "ui/monitor/site/site_dialogs.h"

#include <map>

class QMenu;

namespace howdah::ui {

class RecentProjects;

/// The menu Sites, and the order of its tasks.
class SiteFlow final : public QObject {
    Q_OBJECT

public:
    SiteFlow(Workspace &workspace, RecentProjects &recent, QMenu &menu, QWidget *window);

    /// For a command of ui/document/tasks.cpp; null if it is not about sites.
    [[nodiscard]] QAction *actionFor(const QString &command) const;

Q_SIGNALS:
    void standbyWanted(const howdah::Project &project); ///< in a new window
    void otherSiteWanted(const QString &path);
    void reviewWanted();
    void refused(const howdah::Error &why);

private:
    void updateActions();
    void addStandby();
    /// Looks next to this project and among the known clusters, and otherwise asks for the file.
    void withPeer(const std::function<void(const PeerFiles &)> &then);
    void openRole(SiteRoleDialog::Action action, const Project &peer = {});
    void rebuild(const PeerFiles &peer);
    void updateBoth(const PeerFiles &peer);
    void offerUpdate();
    void show(WorkflowDialog *dialog);

    Workspace &workspace_;
    RecentProjects &recent_;
    QWidget *window_;
    std::map<QString, QAction *> actions_;
};

/// With a secrets file, each site has its own: next to its project, with the same suffix.
[[nodiscard]] QString secretsFileOfSite(const QString &project, const QString &ownSecretsFile);

} // namespace howdah::ui
