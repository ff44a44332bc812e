#include "core/cluster/alerts/alert_rules.h"

#include "core/base/task_table.h"
#include "core/cluster/alerts/what_if.h"
#include "core/cluster/status/data_disk.h"
#include "core/cluster/status/member_report.h"
#include "core/facts/host/fstab.h"
#include "core/remote/command.h"

#include <QRegularExpression>

#include <algorithm>

namespace howdah {

namespace {

/// Where the data directory of a member may be; without a data_parent that depends on the host's system.
QStringList possibleDataDirectories(const Project &project, const HostFacts &facts)
{
    if (project.isForeign())
        return {project.patroni.foreign.dataDirectory};
    const QString name = QStringLiteral("/data_") + project.cluster;
    if (!project.postgres.dataParent.isEmpty())
        return {project.postgres.dataParent + name};
    QStringList directories = facts.files.keys();
    directories.removeIf([&](const QString &path) { return !path.endsWith(name); });
    return directories;
}

/// The best member with free space, if the cluster takes no writes because of `full`; "" = none.
QString successorWithSpace(const AlertInput &input, const QString &full)
{
    const std::vector<MemberStatus> &members = input.status.members;
    const bool othersRun = std::all_of(members.begin(), members.end(), [&](const MemberStatus &member) {
        return member.name == full || member.state.acceptsConnections();
    });
    if (input.status.leader != full && !(input.status.leader.isEmpty() && othersRun))
        return {};
    for (const CandidateVerdict &verdict : candidateVerdicts(input.status, full)) {
        const auto member = std::ranges::find(members, verdict.member, &MemberStatus::name);
        if (member != members.end() && member->state.acceptsConnections()
            && !isBarred(*member, input.status, Promotion::Election)
            && fullDataDisk(input.project, hostIn(input.facts, member->name)).isEmpty())
            return member->name;
    }
    return {};
}

} // namespace

std::optional<Alert> unmountedMember(const AlertInput &input, const QString &host)
{
    const HostFacts &facts = hostIn(input.facts, host);
    const QString mountPoint = unmountedDataDisk(input.project, possibleDataDirectories(input.project, facts), facts);
    if (mountPoint.isEmpty())
        return std::nullopt;
    Alert alert = alertOn(
        host, AlertKind::MemberMissing, AlertLevel::Problem,
        AlertText::tr("PostgreSQL cannot start on %1: %2 is not mounted.").arg(host, mountPoint),
        AlertText::tr(
            "part of the member's data is on that disk, which was unmounted or was not available in time at boot"),
        unmountedDiskAdvice(host, mountPoint, !unmountedFstabEntry(mountPoint, facts).isEmpty()));
    alert.component = FailedPart::Disk;
    return alert;
}

std::optional<Alert> firstUnmountedMember(const AlertInput &input)
{
    for (const MemberStatus &member : input.status.members) {
        if (std::optional<Alert> alert = unmountedMember(input, member.name))
            return alert;
    }
    return std::nullopt;
}

std::optional<Alert> explainedOutage(const AlertInput &input, const MemberStatus &member)
{
    if (member.state.isBeingCreated())
        return std::nullopt;
    const HostFacts &facts = hostIn(input.facts, member.name);
    const QString words = lastWordsOf(input, member.name);
    const auto problem = [&](const QString &what, const Advice &next) {
        return alertOn(member.name, AlertKind::MemberState, AlertLevel::Problem, what, words, next);
    };
    if (const QString full = fullDataDisk(input.project, facts); !full.isEmpty()) {
        Alert alert = problem(AlertText::tr("PostgreSQL is down on %1: %2 is full.").arg(member.name, full),
                              fullDiskAdvice(member.name, full, successorWithSpace(input, member.name)));
        alert.component = FailedPart::Disk;
        return alert;
    }
    if (input.status.paused && member.state.isStopped())
        return problem(
            AlertText::tr("PostgreSQL is stopped on %1, and Patroni does not start it while the cluster is paused.")
                .arg(member.name),
            withCommand(AlertText::tr("Resume automatic failover."), taskCommand(TaskId::Resume, "PROJECT")));
    if (!facts.lastWords.contains(input.project.patroniUnit()))
        return std::nullopt;
    // The startup process reports this when it replays CREATE TABLESPACE.
    static const QRegularExpression missingDirectory(
        QStringLiteral(R"re(FATAL: +directory "(/[^"]*)" does not exist)re"));
    if (const QString directory = missingDirectory.match(words).captured(1); !directory.isEmpty())
        return problem(
            AlertText::tr("PostgreSQL is down on %1: the tablespace directory %2 is missing.")
                .arg(member.name, directory),
            AlertText::tr("On %1, mount the disk for that directory, and run: sudo install -d -o postgres -g postgres "
                          "-m 700 %2.")
                .arg(member.name, shellQuoted(directory)));
    // Patroni tries pg_rewind once. One that fails halfway, for example on a full disk, leaves data that never starts.
    if (isDivergenceError(words) && !input.status.leader.isEmpty() && input.status.leader != member.name)
        return alertOn(
            member.name, AlertKind::Timeline, AlertLevel::Problem,
            AlertText::tr("%1 cannot start, because its data has diverged or its rewind has failed.").arg(member.name),
            words,
            withCommand(AlertText::tr("Reinitialize the member now."),
                        taskCommand(TaskId::Reinit, "PROJECT %1", member.name)));
    // Patroni's state cycles through "starting", "start failed" and "stopped", so the alert does not mention it.
    return problem(
        AlertText::tr("PostgreSQL has failed on %1.").arg(member.name),
        input.status.paused
            ? withCommand(AlertText::tr("Fix the error, then resume automatic failover."),
                          taskCommand(TaskId::Resume, "PROJECT"))
            : withCommand(AlertText::tr("Fix the error in the log; Patroni keeps trying to start PostgreSQL."),
                          taskCommand(TaskId::Logs, "PROJECT %1", member.name)));
}

} // namespace howdah
