#include "ui/monitor/operations/pause_keeper.h"

#include "core/base/text_only.h"
#include "core/cluster/status/writers.h"

#include <QSettings>

namespace howdah::ui {

namespace {

QString keyOf(const QString &project)
{
    return QStringLiteral("pausedUntil/%1").arg(project);
}

} // namespace

PauseKeeper::PauseKeeper(Workspace &workspace, QObject *parent) : QObject(parent), workspace_(workspace)
{
    timer_.setSingleShot(true);
    connect(&timer_, &QTimer::timeout, this, &PauseKeeper::resume);
    // Somebody else resumed: the promise is kept.
    connect(&workspace.monitor, &ClusterMonitor::changed, this, [this] {
        const ClusterMonitor &monitor = workspace_.monitor;
        takeUp();
        wasSeen_ = wasSeen_ || monitor.status().paused; // the first samples after the pause may be older than it
        if (resumesAt_.isValid() && wasSeen_ && monitor.answering() > 0 && !monitor.status().leader.isEmpty()
            && !monitor.status().paused)
            forget();
    });
}

void PauseKeeper::resumeAfter(std::chrono::milliseconds time)
{
    timer_.start(time);
    wasSeen_ = false;
    project_ = workspace_.document.project().id;
    resumesAt_ = QDateTime::currentDateTimeUtc().addMSecs(time.count());
    QSettings().setValue(keyOf(project_), resumesAt_);
    Q_EMIT changed();
}

void PauseKeeper::forget()
{
    timer_.stop();
    resumesAt_ = {};
    QSettings().remove(keyOf(project_));
    Q_EMIT changed();
}

void PauseKeeper::takeUp()
{
    const QString &watched = workspace_.monitor.project().id;
    if (watched == project_)
        return;
    timer_.stop();
    project_ = watched;
    resumesAt_ = QSettings().value(keyOf(watched)).toDateTime();
    wasSeen_ = true; // by whoever promised it
    const qint64 left = QDateTime::currentDateTimeUtc().msecsTo(resumesAt_);
    if (resumesAt_.isValid() && left > 0)
        timer_.start(std::chrono::milliseconds(left));
    Q_EMIT changed();
}

void PauseKeeper::resumeNow()
{
    if (run_ && run_->isRunning())
        return;
    if (const QStringList writers = secondWriters(workspace_.monitor.status()); !writers.isEmpty()) {
        Q_EMIT resumed(tr("not done, because it would discard the commits of %1, which also accepts writes")
                           .arg(writers.join(QStringLiteral(", "))));
        return;
    }
    run_ = &OperationRun::launch(workspace_, Resume{});
    connect(run_, &Run::finished, this, [this, run = run_] {
        const RunEnd end = run->end().value_or(RunEnd());
        if (end.hasSucceeded())
            forget();
        Q_EMIT resumed(end.error ? end.error->what : textOnly(end.summary));
    });
}

void PauseKeeper::resume()
{
    if (workspace_.document.project().id != project_)
        return; // whoever watches that cluster next goes on with it
    // A deployment may hold the hosts, or nobody answer for a moment. Once it is seen to be resumed the promise is kept.
    timer_.start(std::chrono::minutes(1));
    const bool sees = workspace_.monitor.isWatching() && workspace_.monitor.answering() > 0;
    if (sees && !workspace_.monitor.status().paused)
        forget();
    else if (sees)
        resumeNow();
}

} // namespace howdah::ui
