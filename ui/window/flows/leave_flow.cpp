#include "ui/window/flows/leave_flow.h"

#include "core/base/moment.h"
#include "ui/document/workspace.h"
#include "ui/monitor/operations/pause_keeper.h"
#include "ui/widgets/confirmation.h"
#include "ui/widgets/forms/open_editor.h"
#include "ui/window/flows/restart_flow.h"
#include "ui/window/project_files.h"

#include <QPushButton>

#include <utility>

namespace howdah::ui {

LeaveFlow::LeaveFlow(Workspace &workspace, ProjectFiles &files, PauseKeeper &pause, RestartFlow &restart,
                     QWidget *window)
    : QObject(window), workspace_(workspace), files_(files), pause_(pause), restart_(restart), window_(window)
{
    // Queued: a run that has ended may still edit and save the project.
    connect(&workspace.deployment, &Run::finished, this, &LeaveFlow::closeWhenIdle, Qt::QueuedConnection);
    connect(&workspace.operations, &Operations::ended, this, &LeaveFlow::closeWhenIdle, Qt::QueuedConnection);
}

void LeaveFlow::leaveProject(const std::function<void()> &then)
{
    const auto again = [this, then] { leaveProject(then); };
    if (!askAboutWork() && !askAboutRestart(again) && !askAboutPause(again))
        files_.leave([this, then] { endChecks(then); });
}

bool LeaveFlow::mayClose()
{
    // For this one time: if the window stays after all, what is changed then is asked about anew.
    const bool agreed = std::exchange(released_, false);
    takeTyped(*window_);
    const auto again = [this] { window_->close(); };
    if (askAboutWork() || askAboutRestart(again) || askAboutPause(again))
        return false;
    if (agreed || !workspace_.document.isModified())
        return true;
    files_.leave([this] {
        released_ = true;
        window_->close();
    });
    return false;
}

bool LeaveFlow::askAboutWork()
{
    const bool isDeploying = workspace_.deployment.isRunning();
    const QStringList titles = workspace_.operations.titles();
    if (!isDeploying && titles.isEmpty())
        return false;
    ask(isDeploying ? tr("The deployment is still running.") : tr("%1 is still in progress.").arg(titles.first()),
        isDeploying
            ? tr("If you quit, the running steps are stopped cleanly. You can resume later without repeating completed "
                 "steps.")
            : tr("If you quit, the remaining steps are skipped. During a restore or an upgrade the database may be "
                 "down, so "
                 "Howdah first finishes the steps that cannot be interrupted. The window stays open until then."),
        tr("Stop and quit"), [this] {
            isClosing_ = true;
            workspace_.deployment.requestStop();
            workspace_.operations.requestStop();
            closeWhenIdle();
        });
    return true;
}

void LeaveFlow::closeWhenIdle()
{
    if (!workspace_.deployment.isRunning() && workspace_.operations.titles().isEmpty()
        && std::exchange(isClosing_, false))
        window_->close();
}

bool LeaveFlow::askAboutRestart(const std::function<void()> &then)
{
    if (!restart_.isWaiting())
        return false;
    ask(tr("The rolling restart is about to start."),
        tr("Without it, the deployed settings that require a restart do not take effect."),
        tr("Leave without the restart"), [this, then] {
            restart_.cancel();
            then();
        });
    return true;
}

bool LeaveFlow::askAboutPause(const std::function<void()> &then)
{
    const QDateTime end = pause_.resumesAt();
    const QDateTime now = QDateTime::currentDateTimeUtc();
    if (!end.isValid() || end <= now)
        return false;
    auto *question = new Confirmation(
        tr("Operation in progress"), tr("Automatic failover is paused until %1.").arg(clockText(end, now)),
        tr("Failover resumes automatically only while this window is open. Otherwise it stays "
           "paused until you resume it, and no replica is promoted if the leader fails."),
        window_);
    connect(question->addDiscard(tr("Leave paused")), &QPushButton::clicked, this, [this, then] {
        pause_.forget();
        then();
    });
    QPushButton *resume = question->addAnswer(tr("Resume now"));
    question->setDefaultButton(resume);
    connect(resume, &QPushButton::clicked, this, [this, then] {
        // If it does not succeed, the window stays and says why.
        connect(
            &pause_, &PauseKeeper::resumed, this,
            [this, then] {
                if (!pause_.resumesAt().isValid())
                    then();
            },
            static_cast<Qt::ConnectionType>(Qt::QueuedConnection | Qt::SingleShotConnection));
        pause_.resumeNow();
    });
    question->open();
    return true;
}

void LeaveFlow::endChecks(const std::function<void()> &then)
{
    // Queued: the answers are handed on after isRunning() has changed, and must not reach the next project.
    constexpr auto once = static_cast<Qt::ConnectionType>(Qt::QueuedConnection | Qt::SingleShotConnection);
    const auto again = [this, then] { endChecks(then); };
    if (workspace_.check.isRunning()) {
        connect(&workspace_.check, &HostCheck::runningChanged, this, again, once);
        workspace_.check.requestStop();
    } else if (workspace_.comparison.isRunning()) {
        connect(&workspace_.comparison, &Comparison::runningChanged, this, again, once);
        workspace_.comparison.requestStop();
    } else if (!askAboutWork()) { // a run may have gone on while a question was open
        then();
    }
}

void LeaveFlow::ask(const QString &what, const QString &meaning, const QString &leave,
                    const std::function<void()> &left)
{
    auto *question = new Confirmation(tr("Operation in progress"), what, meaning, window_);
    question->button(QMessageBox::Cancel)->setText(tr("Keep running"));
    connect(question->addAnswer(leave), &QPushButton::clicked, this, left);
    question->open();
}

} // namespace howdah::ui
