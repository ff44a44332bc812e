#include "ui/window/flows/leave_flow.h"

#include "core/base/moment.h"
#include "ui/document/workspace.h"
#include "ui/monitor/operations/pause_keeper.h"
#include "ui/widgets/forms/open_editor.h"
#include "ui/window/project_files.h"

#include <QMessageBox>
#include <QPushButton>

#include <utility>

namespace howdah::ui {

LeaveFlow::LeaveFlow(Workspace &workspace, ProjectFiles &files, PauseKeeper &pause, QWidget *window)
    : QObject(window), workspace_(workspace), files_(files), pause_(pause), window_(window)
{}

void LeaveFlow::leaveProject(const std::function<void()> &then)
{
    if (!askAboutWork() && !askAboutPause([this, then] { leaveProject(then); }))
        files_.leave([this, then] { endChecks(then); });
}

bool LeaveFlow::mayClose()
{
    // For this one time: if the window stays after all, what is changed then is asked about anew.
    const bool agreed = std::exchange(released_, false);
    const bool leavesOperations = std::exchange(leavesOperations_, false);
    takeTyped(*window_);
    if (askAboutWork(leavesOperations) || askAboutPause([this, leavesOperations] {
            leavesOperations_ = leavesOperations;
            window_->close();
        }))
        return false;
    if (agreed || !workspace_.document.isModified())
        return true;
    files_.leave([this, leavesOperations] {
        released_ = true;
        leavesOperations_ = leavesOperations;
        window_->close();
    });
    return false;
}

void LeaveFlow::endBehind()
{
    if (workspace_.operations.titles().isEmpty() || !window_->testAttribute(Qt::WA_DeleteOnClose))
        return;
    window_->setAttribute(Qt::WA_DeleteOnClose, false);
    atWork_ = std::make_unique<QEventLoopLocker>();
    connect(&workspace_.operations, &Operations::ended, window_, &QObject::deleteLater);
    for (QWidget *child : window_->findChildren<QWidget *>()) {
        if (child->isWindow() && child->isVisible())
            child->close();
    }
    files_.letGo();
    workspace_.operations.requestStop();
    workspace_.interaction->close(); // nobody is there to answer
}

bool LeaveFlow::askAboutWork(bool leavesOperations)
{
    if (workspace_.deployment.isRunning()) {
        ask(tr("The deployment is still running."),
            tr("If you quit, the running steps are stopped cleanly. You can resume later without repeating completed "
               "steps."),
            tr("Keep running"), tr("Stop and quit"), true, [this] {
                if (!workspace_.deployment.isRunning()) { // it ended while the question was open
                    window_->close();
                    return;
                }
                connect(&workspace_.deployment, &Deployment::finished, window_, &QWidget::close,
                        Qt::SingleShotConnection);
                workspace_.deployment.requestStop();
            });
        return true;
    }
    if (!leavesOperations && !workspace_.operations.titles().isEmpty()) {
        ask(tr("%1 is still in progress.").arg(workspace_.operations.titles().first()),
            tr("If you close the window, steps already started continue on the hosts and the rest are skipped. Repeat "
               "the operation to complete them. A restore is the exception: it continues until the cluster has a "
               "leader."),
            tr("Keep open"), tr("Close"), false, [this] {
                leavesOperations_ = true;
                window_->close();
            });
        return true;
    }
    return false;
}

bool LeaveFlow::askAboutPause(const std::function<void()> &then)
{
    const QDateTime end = pause_.resumesAt();
    const QDateTime now = QDateTime::currentDateTimeUtc();
    if (!end.isValid() || end <= now)
        return false;
    QMessageBox *question = ask(tr("Automatic failover is paused until %1.").arg(clockText(end, now)),
                                tr("Failover resumes automatically only while this window is open. Otherwise it stays "
                                   "paused until you resume it, and no replica is promoted if the leader fails."),
                                tr("Cancel"), tr("Leave paused"), true, [this, then] {
                                    pause_.forget();
                                    then();
                                });
    QPushButton *resume = question->addButton(tr("Resume now"), QMessageBox::AcceptRole);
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

QMessageBox *LeaveFlow::ask(const QString &what, const QString &meaning, const QString &stay, const QString &leave,
                            bool dangerous, const std::function<void()> &left)
{
    auto *question =
        new QMessageBox(QMessageBox::NoIcon, tr("Operation in progress"), what, QMessageBox::NoButton, window_);
    question->setInformativeText(meaning);
    question->setAttribute(Qt::WA_DeleteOnClose);
    QPushButton *keep = question->addButton(stay, QMessageBox::RejectRole);
    QPushButton *go = question->addButton(leave, QMessageBox::DestructiveRole);
    question->setDefaultButton(keep);
    question->setEscapeButton(keep);
    if (dangerous)
        go->setProperty("tone", QStringLiteral("danger"));
    connect(go, &QPushButton::clicked, this, left);
    question->open();
    return question;
}

} // namespace howdah::ui
