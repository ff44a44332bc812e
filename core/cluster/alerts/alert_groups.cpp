#include "core/cluster/alerts/alert_groups.h"

#include "core/cluster/alerts/alert_causes.h"
#include "core/cluster/alerts/alert_rules.h"
#include "core/cluster/alerts/alert_table.h"

#include <QRegularExpression>

#include <algorithm>

namespace howdah {

namespace {

/// Without its host and its figures.
QString patternOf(const Alert &alert)
{
    static const QRegularExpression figure(QStringLiteral(R"(\b\d[\d.,:]*( ?(bytes|[KMGT]iB|s|min|h|days)\b)?)"));
    return QStringList{alert.subject, alert.what, alert.cause}.join(u'\n').remove(alert.host).remove(figure);
}

bool isRepeatOf(const Alert &alert, const Alert &first)
{
    if (alert.kind != first.kind || alert.host.isEmpty() || first.host.isEmpty() || alert.host == first.host
        || alert.isExpected != first.isExpected || componentOf(alert) != componentOf(first))
        return false;
    return alert.kind == AlertKind::HostNotReached
           || (alert.level == first.level && patternOf(alert) == patternOf(first));
}

bool isSplitBrain(const Alert &alert)
{
    return alert.kind == AlertKind::SecondWriter || alert.kind == AlertKind::SiteTwoWriters;
}

/// Of the load balancers that report their state.
bool hasNoWriteRoute(const ClusterStatus &status)
{
    return !status.balancers.empty() && std::ranges::all_of(status.balancers, [](const BalancerStatus &balancer) {
        return balancer.reached && (!balancer.runs || (balancer.hasStatistics && balancer.primary.up() == 0));
    });
}

/// Whether the leader and a way to it were seen working, and no alert casts doubt on them.
bool acceptsWrites(const std::vector<Alert> &alerts, const ClusterStatus &status)
{
    const auto leader = std::ranges::find(status.members, status.leader, &MemberStatus::name);
    const auto routes = [](const BalancerStatus &balancer) {
        return balancer.runs && balancer.hasStatistics && balancer.primary.up() > 0;
    };
    const auto raisesDoubt = [&](const Alert &alert) {
        const Layer layer = layerOf(alert);
        if (alert.kind == AlertKind::SessionsBlocked)
            return alert.host == status.leader;
        if (layer >= Layer::Balancer)
            return layer != Layer::None && alert.kind != AlertKind::OutOfRotation
                   && !alert.subject.endsWith(u"/readers");
        return alert.level == AlertLevel::Problem && layer != Layer::Configuration
               && (alert.host.isEmpty() || alert.host == status.leader) && alert.kind != AlertKind::LoginFails;
    };
    const auto confirms = [](const MemberStatus &member) {
        return isSynchronous(member.role) && member.replayBehind && member.patroniAnswers;
    };
    return leader != status.members.end() && leader->isWritable && leader->takesClients() == true
           && (status.patroni.synchronousMode == SynchronousMode::Off || std::ranges::any_of(status.members, confirms))
           && (status.balancers.empty() || std::ranges::any_of(status.balancers, routes))
           && std::ranges::none_of(alerts, raisesDoubt);
}

QString effectOnClients(const std::vector<Alert> &alerts, const ClusterStatus &status)
{
    if (status.site && status.site->role == SiteRole::Standby)
        return {};
    if (std::ranges::any_of(alerts, isSplitBrain))
        return {};
    const bool isStalled = std::ranges::find(alerts, AlertKind::CommitsStalled, &Alert::kind) != alerts.end();
    const bool hasWriter = std::ranges::any_of(status.members, &MemberStatus::isWritable);
    if (isStalled || hasNoWriteRoute(status) || (status.leader.isEmpty() && !status.isLeaderUnknown() && !hasWriter))
        return AlertText::tr("Clients cannot write.");
    return acceptsWrites(alerts, status) ? AlertText::tr("Clients can still write.")
                                         : AlertText::tr("Writes may have stopped.");
}

bool isCurrentOutage(const AlertGroup &group, const Alert &first)
{
    const Layer layer = layerOf(first);
    const bool isLatent = layer == Layer::Configuration || layer == Layer::Replication
                          || first.kind == AlertKind::NoConnections || first.kind == AlertKind::OutOfRotation
                          || first.kind == AlertKind::PoolerWaiting;
    return layer != Layer::None && group.level != AlertLevel::Notice && (!isLatent || !group.consequences.empty());
}

void describe(AlertGroup &group, const std::vector<Alert> &alerts, const ClusterStatus &status)
{
    const Alert &first = alerts[group.alerts.front()];
    QStringList others;
    for (const std::size_t index : group.alerts) {
        group.hosts << failedHostsOf(alerts[index]);
        if (index != group.alerts.front())
            others << alerts[index].host;
    }
    group.component = componentOf(first);
    group.cause = first.cause;
    if (group.cause.isEmpty() && group.component == FailedPart::Unknown && layerOf(first) != Layer::None)
        group.cause = AlertText::tr("unknown");
    QStringList sentences{first.what.endsWith(u'.') ? first.what : first.what + u'.'};
    if (!others.isEmpty())
        sentences << AlertText::tr("Also on %1.").arg(others.join(QStringLiteral(", ")));
    if (isCurrentOutage(group, first) && first.kind != AlertKind::NoLeader)
        sentences << effectOnClients(alerts, status);
    group.headline = sentences.join(u' ').trimmed();
}

int rankOf(const Alert &alert)
{
    using enum AlertKind;
    if (alert.kind == OperationRunning || alert.kind == OperationInterrupted || alert.kind == Migration
        || alert.kind == OutOfService)
        return -2;
    return isSplitBrain(alert) ? -1 : static_cast<int>(layerOf(alert));
}

Advice logsCommand(const Alert &alert)
{
    static const QMap<FailedPart, QString> services{{FailedPart::Etcd, QStringLiteral("etcd")},
                                                    {FailedPart::Haproxy, QStringLiteral("haproxy")},
                                                    {FailedPart::Pooler, QStringLiteral("pgbouncer")},
                                                    {FailedPart::Keepalived, QStringLiteral("keepalived")}};
    const Layer layer = layerOf(alert);
    const QString service =
        services.value(layer == Layer::Balancer && componentOf(alert) == FailedPart::Unknown ? FailedPart::Haproxy
                                                                                             : componentOf(alert));
    return taskCommand(TaskId::Logs,
                       service.isEmpty() ? QStringLiteral("PROJECT %1") : QStringLiteral("PROJECT %1 --of ") + service,
                       alert.host.isEmpty() ? QStringLiteral("HOST") : alert.host);
}

} // namespace

std::vector<AlertGroup> groupsOf(const std::vector<Alert> &alerts, const ClusterStatus &status)
{
    const std::vector<std::size_t> causes = causesOf(alerts, status);
    std::vector<AlertGroup> groups;
    std::vector<std::size_t> groupOf(alerts.size());
    for (std::size_t index = 0; index < alerts.size(); ++index) {
        if (causes[index] != index)
            continue;
        const auto same = std::ranges::find_if(
            groups, [&](const AlertGroup &group) { return isRepeatOf(alerts[index], alerts[group.alerts.front()]); });
        groupOf[index] = static_cast<std::size_t>(same - groups.begin());
        (same == groups.end() ? groups.emplace_back() : *same).alerts.push_back(index);
    }
    for (std::size_t index = 0; index < alerts.size(); ++index) {
        AlertGroup &group = groups[groupOf[causes[index]]];
        group.level = std::min(group.level, alerts[index].level);
        if (causes[index] != index)
            group.consequences.push_back(index);
    }
    for (AlertGroup &group : groups)
        describe(group, alerts, status);
    std::ranges::stable_sort(groups, {}, [&](const AlertGroup &group) {
        return std::pair(group.level, rankOf(alerts[group.alerts.front()]));
    });
    return groups;
}

Advice commandFor(const Alert &alert)
{
    if (alert.isWaiting || alert.isDeferred)
        return {};
    if (!alert.next.tasks.empty())
        return alert.next.tasks.front().command;
    switch (alert.isExpected ? AlertAction::None : definitionOf(alert.kind).action) {
    case AlertAction::Logs: return logsCommand(alert);
    case AlertAction::Activity: return taskCommand(TaskId::Activity, "PROJECT");
    case AlertAction::Review:
    case AlertAction::ResumeOperation: return taskCommand(TaskId::Deploy, "PROJECT");
    case AlertAction::Resume: return taskCommand(TaskId::Resume, "PROJECT");
    case AlertAction::CancelSwitchover: return taskCommand(TaskId::CancelSwitchover, "PROJECT");
    case AlertAction::RollingRestart: return taskCommand(TaskId::RollingRestart, "PROJECT");
    case AlertAction::Restart: return taskCommand(TaskId::Restart, "PROJECT %1", alert.host);
    case AlertAction::Reinitialize: return taskCommand(TaskId::Reinit, "PROJECT %1", alert.host);
    case AlertAction::Backup:
        return taskCommand(TaskId::Backup, alert.subject.startsWith(u"repo2") ? "PROJECT --repo 2" : "PROJECT");
    case AlertAction::TestRestore:
        return taskCommand(TaskId::Verify, alert.subject.startsWith(u"repo2") ? "PROJECT --repo 2" : "PROJECT");
    case AlertAction::ReleaseSlot:
    case AlertAction::KeptCopies:
    case AlertAction::None: break;
    }
    return {};
}

QJsonArray toJson(const std::vector<AlertGroup> &groups, const std::vector<Alert> &alerts)
{
    const auto indexes = [](const std::vector<std::size_t> &list) {
        QJsonArray array;
        for (const std::size_t index : list)
            array << static_cast<qint64>(index);
        return array;
    };
    QJsonArray array;
    for (const AlertGroup &group : groups) {
        const Alert &first = alerts[group.alerts.front()];
        const Advice command = commandFor(first);
        array << QJsonObject{{"level", name(group.level)},
                             {"what", group.headline},
                             {"cause", group.cause},
                             {"component", name(group.component)},
                             {"hosts", QJsonArray::fromStringList(group.hosts)},
                             {"next", withoutCommand(first.next)},
                             {"command", command.isEmpty() ? QJsonValue() : command},
                             {"alerts", indexes(group.alerts)},
                             {"consequences", indexes(group.consequences)}};
    }
    return array;
}

} // namespace howdah
