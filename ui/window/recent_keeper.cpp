#include "ui/window/recent_keeper.h"

#include "core/cluster/journal/served_mark.h"

#include <algorithm>

namespace howdah::ui {

namespace {

constexpr qint64 often = 60; // seconds; the list is a file that all windows share

} // namespace

RecentKeeper::RecentKeeper(Workspace &workspace, RecentProjects &recent, QObject *parent)
    : QObject(parent), workspace_(workspace), recent_(recent)
{
    connect(&workspace.monitor, &ClusterMonitor::changed, this, [this] {
        const ClusterMonitor &monitor = workspace_.monitor;
        const bool isNews = monitor.status().leader != leader_ || !std::ranges::equal(monitor.alerts(), alerts_, isSame)
                            || !kept_.isValid() || kept_.secsTo(QDateTime::currentDateTimeUtc()) >= often;
        const std::vector<Host> &hosts = monitor.project().hosts;
        const bool isWhole = std::all_of(hosts.begin(), hosts.end(), [&](const Host &host) {
            const MonitoredHost &seen = monitor.host(host.name);
            return seen.facts || seen.isLost();
        });
        if (isNews && isWhole)
            keep(monitor.status(), monitor.facts(), monitor.alerts());
    });
    connect(&workspace.deployment, &Deployment::finished, this, [this] {
        const Deployment &deployment = workspace_.deployment;
        if (deployment.end() && deployment.end()->status && deployment.compared())
            keep(*deployment.end()->status, deployment.compared()->facts);
        else if (deployment.end() && deployment.end()->run)
            keepUnfinished(true);
    });
    connect(&workspace.deployment, &Deployment::events, this, [this](const std::vector<RunEvent> &events) {
        if (std::holds_alternative<RunStarted>(events.front().what))
            keepUnfinished(false);
    });
}

void RecentKeeper::begin()
{
    kept_ = {};
    leader_.clear();
    const RecentProject *entry = recent_.find(workspace_.document.path());
    const bool seen = entry != nullptr && entry->seen
                      && std::any_of(entry->seen->members.begin(), entry->seen->members.end(),
                                     [](const SeenMember &member) { return member.role != MemberRole::Missing; });
    workspace_.setServed(seen || isMarkedAsServed(workspace_.document.project().id));
    workspace_.setUnfinishedDeployment(entry != nullptr && entry->unfinished == u"deploy");
    workspace_.setSeenFault(std::nullopt); // nothing else is known of it yet; the rail hears of both
}

void RecentKeeper::keep(const ClusterStatus &status, const ClusterFacts &facts, const std::vector<Alert> &alerts)
{
    if (workspace_.document.path().isEmpty() || facts.isEmpty())
        return;
    workspace_.setUnfinishedDeployment(std::ranges::any_of(alerts, [](const Alert &alert) {
        return alert.kind == AlertKind::OperationInterrupted && alert.subject == u"deploy";
    }));
    kept_ = QDateTime::currentDateTimeUtc();
    leader_ = status.leader;
    alerts_ = alerts;
    recent_.updateBehind(workspace_.document.path(), [&](RecentProject &entry) {
        observe(entry, workspace_.document.project(), status, facts, kept_, alerts);
    });
}

/// Written at once, because the program may be about to quit. Other workflows are not resumed by a deployment.
void RecentKeeper::keepUnfinished(bool hasEnded)
{
    if (workspace_.deployment.info().name != u"deploy")
        return;
    workspace_.setUnfinishedDeployment(true);
    kept_ = {}; // Monitor's next poll is recorded
    recent_.update(workspace_.document.path(), [hasEnded](RecentProject &entry) {
        observeUnfinished(entry, hasEnded, QDateTime::currentDateTimeUtc());
    });
}

} // namespace howdah::ui
