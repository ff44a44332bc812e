#include "core/cluster/alerts/alert_rules.h"

#include "core/base/task_table.h"
#include "core/cluster/status/member_report.h"

#include <algorithm>

namespace howdah {

namespace {

Advice startFailureAdvice(const StartFailure &failure, const QString &member)
{
    if (!failure.lastStarted && failure.source == u"cluster")
        return byDeploying(
            AlertText::tr("Install what is missing on %1, or set a working value in the project and deploy.")
                .arg(member));
    if (!failure.lastStarted)
        return failure.program == u"Patroni"
                   ? byDeploying(AlertText::tr("Correct the file on %1, or deploy to write it again.").arg(member))
                   : Advice(AlertText::tr("Fix the error on %1, and restart no member until then.").arg(member));
    const QString sentence =
        failure.source == u"system"
            ? AlertText::tr("Recover the cluster to %1, which was changed with ALTER SYSTEM.")
            : AlertText::tr("Recover the cluster to %1, and correct the project if it has the wrong value.");
    return withCommand(sentence.arg(failure.remedyText()), taskCommand(TaskId::Recover, "PROJECT"));
}

Alert startFailureAlert(const StartFailure &failure, const MemberStatus &member, bool isRunning)
{
    const QString setting = failure.settingText();
    const QString what = setting.isEmpty()
                             ? (isRunning ? AlertText::tr("%1 on %2 would not work after a restart.")
                                          : AlertText::tr("%1 on %2 cannot start."))
                                   .arg(failure.program, member.name)
                             : (isRunning ? AlertText::tr("%1 on %2 would not work after a restart with %3.")
                                          : AlertText::tr("%1 on %2 does not work with %3."))
                                   .arg(failure.program, member.name, setting);
    Alert alert = alertOn(member.name, AlertKind::StartFails, AlertLevel::Problem, what, failure.message,
                          startFailureAdvice(failure, member.name));
    alert.subject = QStringList{member.name, failure.program, failure.name}.join(u'/');
    alert.component = failure.program == u"Patroni" ? FailedPart::Patroni : FailedPart::Postgres;
    return alert;
}

} // namespace

void addStartFailures(const AlertSight &sight, std::vector<Alert> &found)
{
    const AlertInput &input = sight.input;
    std::vector<Alert> own;
    QStringList named;
    for (const MemberStatus &member : input.status.members) {
        const HostFacts &facts = hostIn(input.facts, member.name);
        for (const StartFailure &failure : startFailuresOf(input.project.cluster, member.name, input.facts)) {
            const bool isRunning = failure.program == u"Patroni" ? facts.patroni.has_value() : facts.live.has_value();
            own.push_back(startFailureAlert(failure, member, isRunning));
            named << member.name;
        }
    }
    for (Alert &alert : found) {
        const bool isConsequence =
            (alert.kind == AlertKind::NoLeader && named.size() >= std::ssize(input.status.members))
            || (named.contains(alert.host)
                && (alert.kind == AlertKind::ConfigFile || alert.kind == AlertKind::Setting
                    || alert.kind == AlertKind::MemberState || alert.kind == AlertKind::NoConnections));
        const auto cause = std::ranges::find(own, alert.host, &Alert::host);
        if (isConsequence)
            alert.next = (cause == own.end() ? own.front() : *cause).next;
    }
    found.insert(found.begin(), own.begin(), own.end()); // they are the cause of other alerts
}

} // namespace howdah
