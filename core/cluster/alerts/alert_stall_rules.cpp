#include "core/cluster/alerts/alert_rules.h"

#include "core/base/task_table.h"
#include "core/cluster/operation/leader_stop.h"
#include "core/cluster/status/member_report.h"
#include "core/project/availability/member_check_names.h"

namespace howdah {

namespace {

constexpr qint64 rememberedSeconds = 3600;

QString faultCause(const MemberFault &fault)
{
    if (fault.kind == u"disk")
        return AlertText::tr("writes to the disk of %1 do not complete").arg(fault.detail);
    if (fault.kind == u"wal")
        return AlertText::tr("sessions are waiting for %1, and no WAL is being flushed").arg(fault.detail);
    if (fault.kind == u"standby")
        return AlertText::tr("no synchronous standby confirms them (synchronous_standby_names = %1)").arg(fault.detail);
    if (fault.kind == u"promotion")
        return fault.detail.isEmpty() ? AlertText::tr("it is still replaying WAL")
                                      : AlertText::tr("its startup process is waiting for %1").arg(fault.detail);
    return AlertText::tr("PostgreSQL does not respond to new connections");
}

FailedPart faultComponent(const MemberFault &fault)
{
    if (fault.kind == u"standby")
        return FailedPart::Unknown;
    return fault.kind == u"disk" || fault.kind == u"wal" ? FailedPart::Disk : FailedPart::Postgres;
}

QString stalledLeaderAdvice(const Project &project, const QString &leader, const QString &obstacle)
{
    if (obstacle == u"paused")
        return AlertText::tr("Fix the host, or resume automatic failover.");
    if (obstacle == u"operation")
        return AlertText::tr("Fix the host, or stop the running Howdah operation, which suspends self-fencing.");
    if (obstacle == u"no-candidate" || obstacle == u"no-etcd")
        return AlertText::tr(
            "Fix the host; it does not fence itself, because Patroni could not promote a healthy replica.");
    if (obstacle == u"recent-fence")
        return AlertText::
            tr("Look for a common cause, because a member was fenced recently, or power off %1 to force a failover.")
                .arg(leader);
    return project.patroni.selfFencing && obstacle != u"disabled"
               ? AlertText::tr(
                     "Check the host; if the fault persists, %1 fences itself, and Patroni promotes a replica.")
                     .arg(leader)
               : AlertText::tr("Fix the host, or power off %1 to force a failover, because self-fencing is off.")
                     .arg(leader);
}

Alert awaitedArchiveAlert(const QString &member)
{
    Alert alert = alertOn(
        member, AlertKind::PromotionStalled, AlertLevel::Problem,
        AlertText::tr("%1 holds the leader lock, but its promotion has not finished.").arg(member),
        AlertText::tr("%1 lacks WAL of the former leader, and cannot read the backup repository").arg(member),
        withCommand(AlertText::tr("Restore the connection to the repository; only if that is impossible, fail over and "
                                  "lose the commits that the new leader lacks."),
                    taskCommand(TaskId::Failover, "PROJECT %1", member)));
    alert.component = FailedPart::Repository;
    return alert;
}

/// Only the first fault is reported: a disk that hangs causes the others.
Alert stallAlert(const AlertInput &input, const QString &member, const MemberReport &report)
{
    const MemberFault &fault = report.faults.front();
    const auto alert = [&](AlertKind kind, const QString &what, const QString &next) {
        Alert stall = alertOn(member, kind, AlertLevel::Problem, what.arg(member), faultCause(fault), next);
        stall.component = faultComponent(fault);
        return stall;
    };
    if (fault.kind == u"promotion" && report.awaitsArchive)
        return awaitedArchiveAlert(member);
    if (fault.kind == u"promotion")
        return alert(
            AlertKind::PromotionStalled, AlertText::tr("%1 holds the leader lock, but its promotion has not finished."),
            AlertText::tr("Check the PostgreSQL log on %1; writes resume when it has replayed all WAL.").arg(member));
    if (member != input.status.leader)
        return alert(AlertKind::MemberStalled, AlertText::tr("%1 is stalled."),
                     AlertText::tr("Check the disks, the load and the kernel log of %1.").arg(member));
    return alert(AlertKind::CommitsStalled, AlertText::tr("Commits on the leader %1 are stalled."),
                 fault.kind == u"standby"
                     ? AlertText::tr("Bring a replica back online, or turn off strict synchronous mode.")
                     : stalledLeaderAdvice(input.project, member, report.obstacle));
}

Alert failedDiskAlert(const QString &member, const MemberFault &disk)
{
    return alertOn(
        member, AlertKind::DiskFailed, AlertLevel::Problem,
        AlertText::tr("The disk of %1 on %2 has failed.").arg(disk.detail, member), disk.error,
        withCommand(
            AlertText::tr("Stop the member, and repair or replace %1 before you start it again.").arg(disk.detail),
            taskCommand(TaskId::Stop, "PROJECT %1 patroni", member)));
}

Alert fenceAlert(const QString &member, const MemberFault &fence, bool isActive)
{
    Alert alert =
        isActive ? alertOn(
            member, AlertKind::MemberFenced, AlertLevel::Problem, AlertText::tr("%1 has fenced itself.").arg(member),
            faultCause(fence),
            AlertText::tr("Fix the host, or reboot it; the member rejoins automatically once its disks respond."))
                 : alertOn(member, AlertKind::MemberFenced, AlertLevel::Notice,
                           AlertText::tr("%1 was fenced, and has been restarted.").arg(member), faultCause(fence),
                           AlertText::tr("Check the disks, the load and the kernel log of %1.").arg(member));
    alert.since = fence.since;
    alert.component = faultComponent(fence);
    return alert;
}

void addCheckState(const AlertInput &input, const MemberStatus &member, const MemberReport &report,
                   std::vector<Alert> &found)
{
    using State = MemberReport::State;
    const QString cause = AlertText::tr("stalled commits and disks may go unnoticed");
    const bool isBlind = report.state == State::Blind && report.faults.empty() && member.started.isValid()
                         && member.started.secsTo(input.now) > 60;
    if (report.state == State::NotInstalled && member.name == input.status.leader)
        found.push_back(alertOn(member.name, AlertKind::MemberCheck, AlertLevel::Notice,
                                AlertText::tr("The member check is not installed on %1.").arg(member.name), cause,
                                byDeploying(AlertText::tr("Deploy the project, which does not restart PostgreSQL."))));
    else if (member.state.acceptsConnections() && (report.state == State::Silent || isBlind))
        found.push_back(
            alertOn(member.name, AlertKind::MemberCheck, AlertLevel::Unknown,
                    AlertText::tr("The member check on %1 has no current result.").arg(member.name), cause,
                    AlertText::tr("Read its log with journalctl -u %1; a deployment starts it if it is stopped.")
                        .arg(MemberCheckNames{input.project.cluster}.unit())));
}

} // namespace

void addMemberReports(const AlertSight &sight, std::vector<Alert> &found)
{
    const AlertInput &input = sight.input;
    for (const MemberStatus &member : input.status.members) {
        const MemberReport report = memberReport(input.project.cluster, hostIn(input.facts, member.name));
        addCheckState(input, member, report, found);
        if (report.fence && (report.isFenced || report.fence->since.secsTo(input.now) < rememberedSeconds))
            found.push_back(fenceAlert(member.name, *report.fence, report.isFenced));
        if (const MemberFault *disk = report.failedDisk())
            found.push_back(failedDiskAlert(member.name, *disk));
        else if (!report.faults.empty() && !report.isFenced)
            found.push_back(stallAlert(input, member.name, report));
        if (report.backlogFiles > 0)
            found.push_back(alertOn(
                member.name, AlertKind::WalBacklog,
                report.backlogSince.secsTo(input.now) < sight.limits.archivingLate ? AlertLevel::Warning
                                                                                   : AlertLevel::Problem,
                AlertText::tr("%1 keeps unarchived WAL in %2 (files: %3).")
                    .arg(member.name, report.backlogDirectory, QString::number(report.backlogFiles)),
                AlertText::tr("the leader changed before this WAL was archived"),
                AlertText::tr("Keep these files; they are archived automatically when the repository responds.")));
        if (report.walCommandFails)
            found.push_back(alertOn(
                member.name, AlertKind::WalCommand, AlertLevel::Warning,
                AlertText::tr(
                    "%1 archives and replays WAL with plain pgBackRest, because Howdah's program cannot start.")
                    .arg(member.name),
                AlertText::tr(
                    "a failover can wait for a repository that does not respond, and leave a gap in the archive"),
                AlertText::tr("Run %1 %2 check on %3 to see the error; a deployment installs the program again.")
                    .arg(MemberCheckNames::walProgram, input.project.cluster, member.name)));
        if (!report.disconnected.isEmpty() && report.disconnectedAt.secsTo(input.now) < rememberedSeconds)
            found.push_back(alertOn(member.name, AlertKind::ConsumerDisconnected, AlertLevel::Notice,
                                    disconnectedConsumersText(member.name, report), {},
                                    AlertText::tr("Check that these consumers have reconnected, and that they confirm "
                                                  "the changes that they receive.")));
    }
}

} // namespace howdah
