#pragma once

#include <QObject>

#include <functional>

namespace howdah::ui {

class PauseKeeper;
class ProjectFiles;
class RestartFlow;
class Workspace;

/// What stands between a window and the end of its project: work that is under way, and changes that are not saved. Staying is the default
/// of every question.
class LeaveFlow final : public QObject {
    Q_OBJECT

public:
    LeaveFlow(Workspace &workspace, ProjectFiles &files, PauseKeeper &pause, RestartFlow &restart, QWidget *window);

    /// `then` follows when no work is under way any more and the user has nothing left to save; or never.
    void leaveProject(const std::function<void()> &then);
    /// May the window close now? If not, it closes by itself once the user has agreed.
    [[nodiscard]] bool mayClose();

private:
    /// Of work that somebody should know the end of. If the user agrees, the window closes when the work has stopped.
    bool askAboutWork();
    void closeWhenIdle();
    /// Of a pause of failover whose end was promised: without this window nobody keeps that. `then` follows once it is answered.
    bool askAboutPause(const std::function<void()> &then);
    /// Of a rolling restart that is about to follow a deployment.
    bool askAboutRestart(const std::function<void()> &then);
    /// Ends a check and a comparison, which change nothing on the hosts; `then` follows.
    void endChecks(const std::function<void()> &then);
    void ask(const QString &what, const QString &meaning, const QString &leave, const std::function<void()> &left);

    Workspace &workspace_;
    ProjectFiles &files_;
    PauseKeeper &pause_;
    RestartFlow &restart_;
    QWidget *window_;
    bool isClosing_ = false; ///< when the runs have stopped
    bool released_ = false;  ///< nothing is to be saved
};

} // namespace howdah::ui
