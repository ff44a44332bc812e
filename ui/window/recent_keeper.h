#pragma once

#include "ui/document/files/recent_projects.h"
#include "ui/document/workspace.h"

namespace howdah::ui {

/// Keeps in the list of projects what this window sees of its cluster: the start page tells it, and the next window knows that it runs.
class RecentKeeper final : public QObject {
    Q_OBJECT

public:
    RecentKeeper(Workspace &workspace, RecentProjects &recent, QObject *parent = nullptr);

    /// Another project was opened: tells the workspace whether its cluster was seen with a leader before.
    void begin();

private:
    void keep(const ClusterStatus &status, const ClusterFacts &facts, const std::vector<Alert> &alerts = {});
    void keepUnfinished(bool hasEnded);

    Workspace &workspace_;
    RecentProjects &recent_;
    QDateTime kept_;
    QString leader_;            ///< as it was kept
    std::vector<Alert> alerts_; ///< likewise
};

} // namespace howdah::ui
