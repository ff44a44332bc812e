#include "ui/window/flows/restart_flow.h"

#include "ui/monitor/operations/operation_run.h"

#include <algorithm>
#include <utility>

namespace howdah::ui {

RestartFlow::RestartFlow(Workspace &workspace, QObject *parent) : QObject(parent), workspace_(workspace)
{
    patience_.setSingleShot(true);
    connect(&workspace.deployment, &Run::finished, this, &RestartFlow::followDeployment);
    connect(&workspace.deployment, &Run::started, &patience_, &QTimer::stop);
    connect(&workspace, &Workspace::wasReset, &patience_, &QTimer::stop);
    connect(&workspace.monitor, &ClusterMonitor::changed, this, &RestartFlow::restartWhenSeen, Qt::QueuedConnection);
    connect(&patience_, &QTimer::timeout, this, [this] {
        reportNotStarted(
            tr("Patroni has not reported a pending restart of %1").arg(pending_.join(QStringLiteral(", "))));
    });
}

void RestartFlow::reportNotStarted(const QString &why)
{
    Q_EMIT refused(
        {ErrorKind::Blocked,
         tr("The rolling restart was not started: %1").arg(why),
         tr("When the deployment is complete and the cluster is healthy, click “Rolling restart…” in its result."),
         {}});
}

void RestartFlow::followDeployment()
{
    const bool isAgreed = std::exchange(isAgreed_, false);
    const std::optional<DeploymentEnd> &end = workspace_.deployment.end();
    if (isAgreed && !(end && end->isProven()))
        reportNotStarted(tr("the deployment was not verified"));
    if (!end || !end->settings)
        return;
    pending_.clear();
    for (const UnmetSetting &setting : end->settings->unmet) {
        if (setting.why == UnmetSetting::Why::AwaitsRestart && !pending_.contains(setting.member))
            pending_ << setting.member;
    }
    if (pending_.isEmpty())
        return;
    if (isAgreed && end->isProven())
        patience_.start(std::chrono::seconds(workspace_.deployment.compared()->project.patroni.loopWait + 30));
    workspace_.deployment.setFollowUp({tr("Rolling restart…"), [this] {
                                           patience_.stop();
                                           Q_EMIT dialogRequested();
                                       }});
}

/// The restart is planned from Monitor's facts, and skips a member that has no pending restart in them.
void RestartFlow::restartWhenSeen()
{
    const auto isSeen = [this](const QString &name) {
        return std::ranges::any_of(workspace_.monitor.status().members, [&](const MemberStatus &member) {
            return member.name == name && member.pendingRestart;
        });
    };
    if (!patience_.isActive() || !std::ranges::all_of(pending_, isSeen))
        return;
    patience_.stop();
    if (workspace_.isReadOnly())
        reportNotStarted(tr("read-only mode is on"));
    else
        Q_EMIT workspace_.operations.showRequested(
            &OperationRun::launch(workspace_, RollingRestart{RollingRestart::Of::All, true}));
}

} // namespace howdah::ui
