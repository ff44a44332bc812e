#include "core/cluster/operation/conditions.h"

#include "core/base/task_table.h"
#include "core/cluster/alerts/alert_table.h"
#include "core/cluster/operation/operation_parts.h"
#include "core/cluster/operation/stop_conditions.h"
#include "core/cluster/status/member_report.h"
#include "core/cluster/status/writers.h"

#include <algorithm>
#include <set>

namespace howdah {

namespace {

bool isWorkingMember(const AlertInput &input, const QString &name)
{
    const MemberStatus *member = memberOf(input.status, name);
    return member != nullptr && member->state.acceptsConnections() && !member->isStalled
           && hostIn(input.facts, name).live;
}

bool stopsServices(const OperationIntent &intent)
{
    return intent.kind == OperationClass::Stop || intent.kind == OperationClass::TakeOut;
}

/// An operation that has stopped halfway is repaired by running it again.
bool isRepair(const OperationIntent &intent, const AlertInput &input, const std::vector<Alert> &alerts)
{
    if (intent.kind == OperationClass::Stop && intent.service == ServiceId::Patroni)
        return !isWorkingMember(input, intent.member) || secondWriters(input.status).contains(intent.member);
    if (intent.kind == OperationClass::Restart)
        return !isWorkingMember(input, intent.member);
    return intent.kind == OperationClass::Maintenance && std::ranges::any_of(alerts, [](const Alert &alert) {
               return alert.kind == AlertKind::SiteSwitch
                      || (alert.kind == AlertKind::OperationInterrupted && alert.subject != u"deploy");
           });
}

Gate gateOf(const ConditionRow &row, const OperationIntent &intent, const QString &host)
{
    switch (intent.kind) {
    case OperationClass::Switchover:
        return !host.isEmpty() && host == intent.candidate ? row.candidate : row.switchover;
    case OperationClass::Stop: return std::min(host == intent.member ? row.restarted : row.restart, Gate::Confirm);
    case OperationClass::TakeOut:
    case OperationClass::Restart: return host == intent.member ? row.restarted : row.restart;
    case OperationClass::Maintenance: return row.maintenance;
    case OperationClass::Repair:
    case OperationClass::Harmless: break;
    }
    return Gate::Allow;
}

Gate gateOf(const Alert &alert, const OperationIntent &intent, const AlertInput &input)
{
    const ConditionRow row = conditionRow(alert.kind);
    if (intent.kind == OperationClass::TakeOut && alert.host == intent.member && endangersReturn(alert.kind))
        return Gate::Confirm;
    if (stopsServices(intent) && !stopsWorkingMember(intent, input.status))
        return Gate::Allow;
    // Without a known leader, an operation cannot tell which member it would interrupt.
    if (alert.level == AlertLevel::Unknown && alert.kind != AlertKind::NoLeader)
        return Gate::Allow;
    if (alert.kind != AlertKind::StartFails || intent.kind == OperationClass::Maintenance)
        return gateOf(row, intent, alert.host);
    // Only PostgreSQL is started again, and a switchover does that on the former leader.
    if (alert.subject.section(u'/', 1, 1) != u"PostgreSQL")
        return Gate::Allow;
    const bool restartsIt = alert.host == intent.member && isWorkingMember(input, alert.host);
    return restartsIt && intent.kind == OperationClass::Switchover ? row.restarted : gateOf(row, intent, alert.host);
}

void addMemberConditions(const OperationIntent &intent, const AlertInput &input, std::vector<Condition> &found)
{
    const std::vector<MemberStatus> &members = input.status.members;
    const QString failed = memberThatFailsToStart(input.project.patroniUnit(), input.facts);
    const Advice check = advise(Words::tr("Find the cause with %1."), {taskCommand(TaskId::Status)});
    for (const MemberStatus &member : members) {
        const auto add = [&](MemberCondition condition, const char *name, const QString &what) {
            found.push_back(
                {gateOf(conditionRow(condition), intent, member.name), QLatin1String(name), member.name, what, check});
        };
        if (isNotStreaming(member))
            add(MemberCondition::NotStreaming, "not-streaming",
                Words::tr("%1 is not streaming, so it may lack the latest commits.").arg(member.name));
        if (const QStringList balancers = balancersWithoutRoute(input.status, member.name); !balancers.isEmpty())
            add(MemberCondition::NotRouted, "not-routed",
                Words::tr("HAProxy on %1 cannot route to %2, so its clients could not write after a switchover.")
                    .arg(balancers.join(u", "), member.name));
        const auto isDown = [&](const MemberStatus &other) {
            return &other == &member || !other.state.acceptsConnections();
        };
        if (members.size() > 1 && std::ranges::all_of(members, isDown))
            add(MemberCondition::LastRunning, "last-running-member",
                Words::tr("%1 is the last running member.").arg(member.name));
        if (!failed.isEmpty() && member.pendingRestart)
            add(MemberCondition::SharesFailure, "pending-settings",
                Words::tr("%1 fails to start, and the settings that are pending on %2 may be the cause.")
                    .arg(failed, member.name));
    }
}

/// What the button and the advice of an alert propose.
std::vector<OperationIntent> proposalsOf(const Alert &alert, const ClusterStatus &status)
{
    std::vector<NextTask> tasks = alert.next.tasks;
    if (const AlertAction action = definitionOf(alert.kind).action;
        action == AlertAction::Restart || action == AlertAction::RollingRestart)
        tasks.push_back({TaskId::Restart, action == AlertAction::Restart ? alert.host : QString(), {}});
    std::vector<OperationIntent> intents;
    for (const NextTask &task : tasks) {
        const OperationClass kind =
            operationClassOf(QString::fromLatin1(taskRow(task.id).name)).value_or(OperationClass::Harmless);
        for (const MemberStatus &member : status.members) {
            if (kind == OperationClass::Restart && (task.subject.isEmpty() || task.subject == member.name))
                intents.push_back({kind, member.name});
        }
        if (kind == OperationClass::Switchover || kind == OperationClass::Maintenance)
            intents.push_back({kind, status.leader});
    }
    return intents;
}

bool needsHowdahsDeployment(const Alert &alert)
{
    using enum TaskId;
    static const std::set<TaskId> tasks{Backup, Deploy, Plan, Recover, Renew, Restore, Revert, Rotate, Update, Verify};
    const AlertAction action = definitionOf(alert.kind).action;
    return alert.next.tasks.empty()
               ? action == AlertAction::Review || action == AlertAction::Backup || action == AlertAction::TestRestore
               : tasks.contains(alert.next.tasks.front().id);
}

} // namespace

bool isNotStreaming(const MemberStatus &member)
{
    return member.cutOff || member.state.isInArchiveRecovery();
}

QStringList balancersWithoutRoute(const ClusterStatus &status, const QString &member)
{
    QStringList hosts;
    for (const BalancerStatus &balancer : status.balancers) {
        if (balancer.runs && balancer.hasStatistics && canRouteTo(balancer, status.leader)
            && !canRouteTo(balancer, member))
            hosts << balancer.host;
    }
    return hosts;
}

std::vector<Condition> conditionsFor(const OperationIntent &intent, const AlertInput &input,
                                     const std::vector<Alert> &alerts)
{
    std::vector<Condition> found;
    if (isRepair(intent, input, alerts))
        return found;
    for (const Alert &alert : alerts) {
        // A notice reports no present fault, so the DBA could do nothing about a refusal.
        const Gate limit = alert.level == AlertLevel::Notice ? Gate::Warn : Gate::Refuse;
        if (const Gate gate = std::min(gateOf(alert, intent, input), limit); gate != Gate::Allow)
            found.push_back({gate, name(alert.kind), alert.host,
                             alert.kind == AlertKind::StartFails ? alert.what + u' ' + alert.cause : alert.what,
                             alert.next});
    }
    if (stopsServices(intent)) {
        for (auto [kind, condition] : stopConditions(intent, input.status)) {
            condition.gate = gateOf(conditionRow(kind), intent, intent.member);
            found.push_back(condition);
        }
    } else {
        addMemberConditions(intent, input, found);
    }
    std::erase_if(found, [](const Condition &condition) { return condition.gate == Gate::Allow; });
    std::ranges::stable_sort(found, std::greater(), &Condition::gate);
    return found;
}

void withdrawUnsafeAdvice(const AlertInput &input, std::vector<Alert> &alerts)
{
    for (Alert &alert : alerts) {
        if (alert.isExpected)
            continue;
        if (input.project.isForeign() && needsHowdahsDeployment(alert)) {
            alert.next = Words::tr("Resolve this with the tool that deployed the cluster.");
            alert.isDeferred = true;
            continue;
        }
        for (const OperationIntent &intent : proposalsOf(alert, input.status)) {
            const std::vector<Condition> conditions = conditionsFor(intent, input, alerts);
            if (conditions.empty() || conditions.front().gate < Gate::Confirm)
                continue;
            alert.next = Words::tr("First resolve this: %1").arg(conditions.front().what);
            alert.isDeferred = true;
        }
    }
}

} // namespace howdah
