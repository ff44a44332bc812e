#pragma once

#include <QEventLoopLocker>
#include <QObject>

#include <functional>
#include <memory>

class QMessageBox;

namespace howdah::ui {

class PauseKeeper;
class ProjectFiles;
class Workspace;

/// What stands between a window and the end of its project: work that is under way, and changes that are not saved. Staying is the default
/// of every question.
class LeaveFlow final : public QObject {
    Q_OBJECT

public:
    LeaveFlow(Workspace &workspace, ProjectFiles &files, PauseKeeper &pause, QWidget *window);

    /// `then` follows when no work is under way any more and the user has nothing left to save; or never.
    void leaveProject(const std::function<void()> &then);
    /// May the window close now? If not, it closes by itself once the user has agreed.
    [[nodiscard]] bool mayClose();
    /// For a window that closes while something is asked of the cluster: it is not seen any more, and is deleted when that has ended. What
    /// can be left out is; a restore goes on until there is a leader. The program ends no sooner.
    void endBehind();

private:
    /// Of work that somebody should know the end of. Whoever agrees closes the window.
    bool askAboutWork(bool leavesOperations = false);
    /// Of a pause of failover whose end was promised: without this window nobody keeps that. `then` follows once it is answered.
    bool askAboutPause(const std::function<void()> &then);
    /// Ends a check and a comparison, which change nothing on the hosts; `then` follows.
    void endChecks(const std::function<void()> &then);
    QMessageBox *ask(const QString &what, const QString &meaning, const QString &stay, const QString &leave,
                     bool dangerous, const std::function<void()> &left);

    Workspace &workspace_;
    ProjectFiles &files_;
    PauseKeeper &pause_;
    QWidget *window_;
    bool released_ = false;         ///< nothing is to be saved
    bool leavesOperations_ = false; ///< they end without their window
    std::unique_ptr<QEventLoopLocker> atWork_;
};

} // namespace howdah::ui
