#include "ui/monitor/alerts/monitor_findings.h"

#include "core/cluster/alerts/alert_groups.h"
#include "core/cluster/alerts/alert_table.h"

#include <QCoreApplication>

#include <algorithm>

namespace howdah::ui {

namespace {

struct Words {
    Q_DECLARE_TR_FUNCTIONS(howdah::ui::MonitorFindings)
};

State stateOf(const Alert &alert)
{
    if (alert.kind == AlertKind::OperationRunning)
        return State::Running;
    switch (isMuted(alert) ? AlertLevel::Notice : alert.level) {
    case AlertLevel::Problem: return State::Problem;
    case AlertLevel::Warning: return State::Warning;
    case AlertLevel::Unknown: return State::Unknown;
    case AlertLevel::Notice: break;
    }
    return State::Waiting;
}

/// A finding that only the desktop app reports. Its kind selects the action and the manual entry.
MonitorFinding silenceOf(const QString &host, AlertKind kind, const QString &text)
{
    Alert alert;
    alert.kind = kind;
    alert.level = AlertLevel::Unknown;
    alert.subject = alert.host = host;
    alert.what = text;
    return {State::Unknown, text, false, alert};
}

MonitorFinding findingOf(const AlertGroup &group, const ClusterMonitor &monitor)
{
    const Alert &first = monitor.alerts().at(group.alerts.front());
    MonitorFinding finding{stateOf(first), group.headline, isResolvedByResume(first, monitor.status()), first};
    finding.alert.cause = group.cause;
    for (const std::size_t index : group.consequences) {
        finding.consequences.push_back(monitor.alerts().at(index));
        finding.state = worse(finding.state, stateOf(finding.consequences.back()));
    }
    return finding;
}

} // namespace

QString resumeText(const Alert &alert)
{
    return alert.subject == u"deploy"     ? Words::tr("Resume deployment…")
           : alert.subject == u"rollback" ? Words::tr("Resume rollback…")
                                          : Words::tr("Resume upgrade…");
}

std::optional<Task> taskFor(const Alert &alert)
{
    const AlertAction action = definitionOf(alert.kind).action;
    const std::vector<Task> tasks = tasksIn(alert.next);
    if (alert.isExpected || tasks.empty()
        || (action != AlertAction::None && action != AlertAction::Logs && action != AlertAction::KeptCopies))
        return std::nullopt;
    return tasks.front();
}

bool isResolvedByResume(const Alert &alert, const ClusterStatus &status)
{
    const auto isStopped = [&](const MemberStatus &member) {
        return member.name == alert.host && member.state.isStopped();
    };
    if (alert.isExpected)
        return false;
    return alert.kind == AlertKind::Paused
           || (status.paused && alert.kind == AlertKind::MemberState && std::ranges::any_of(status.members, isStopped));
}

std::vector<MonitorFinding> findingsOf(const ClusterPicture &picture, const ClusterMonitor &monitor)
{
    std::vector<MonitorFinding> found;
    if (picture.waiting)
        return found;
    for (const AlertGroup &group : groupsOf(monitor.alerts(), monitor.status()))
        found.push_back(findingOf(group, monitor));
    // A host that hangs has no error yet: what was seen of it last is old.
    for (const MemberView &member : picture.members) {
        if (monitor.status().isExcused(member.name))
            continue;
        const bool isExplained = std::ranges::any_of(found, [&](const MonitorFinding &finding) {
            return finding.state == State::Problem && finding.alert.host == member.name;
        });
        if (member.patroniSilent && !isExplained && !picture.expectsOutage(member.name))
            found.push_back(silenceOf(member.name, AlertKind::MemberState,
                                      Words::tr("Patroni on %1 is not responding.").arg(member.name)));
        if (member.inProject && !member.reached && monitor.host(member.name).facts
            && !monitor.host(member.name).isLost())
            found.push_back(silenceOf(member.name, AlertKind::HostNotReached,
                                      Words::tr("%1 is not responding: %2.").arg(member.name, member.age.text)));
    }
    std::stable_sort(found.begin(), found.end(),
                     [](const MonitorFinding &a, const MonitorFinding &b) { return a.state < b.state; });
    return found;
}

} // namespace howdah::ui
