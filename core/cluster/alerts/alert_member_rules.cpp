#include "core/cluster/alerts/alert_rules.h"

#include "core/base/amount.h"
#include "core/base/task_table.h"
#include "core/cluster/status/following.h"
#include "core/cluster/status/member_detail.h"
#include "core/cluster/status/member_report.h"
#include "core/facts/postgres/lsn.h"

#include <algorithm>

namespace howdah {

namespace {

constexpr int settlingSeconds = 90;

/// What holds a replica back, as far as its own activity shows it.
QString causeOfLag(const HostFacts &facts, const AlertLimits &limits)
{
    if (!facts.live || !facts.live->oldest || facts.live->oldest->seconds < limits.longTransaction)
        return {};
    const OldestTransaction &oldest = *facts.live->oldest;
    return AlertText::tr(
               "a transaction has been open on this replica for %1 (PID %2, user %3) and may be delaying WAL replay")
        .arg(spanText(oldest.seconds))
        .arg(oldest.pid)
        .arg(oldest.user);
}

/// pg_rewind takes the place where the leader will write next for the end of what a member has to replay. At the beginning of a page that
/// lies behind the page's header, where no record ends, so that the member does not serve before the leader has written another one.
/// PostgreSQL 13 to 18 do so.
bool waitsForTheNextWrite(const ClusterFacts &facts, const MemberStatus &member, const QString &leader)
{
    const std::optional<qint64> written = memberDetail(hostIn(facts, leader), leader).written;
    if (!written || !member.state.isStarting())
        return false;
    const QMap<QString, ControlData> &directories = hostIn(facts, member.name).control;
    return std::any_of(directories.begin(), directories.end(), [&](const ControlData &control) {
        constexpr quint64 page = 8192;
        constexpr quint64 header = 24;
        constexpr quint64 smallestFile = quint64{1} << 20U;
        constexpr quint64 headerOfAFile = 40;
        const quint64 end = lsnFrom(control.minRecoveryEnd).value_or(0);
        const bool isBehindAHeader = end % page == header || end % smallestFile == headerOfAFile;
        return isBehindAHeader && static_cast<quint64>(*written) <= end;
    });
}

void addLag(const AlertSight &sight, const MemberStatus &member, std::vector<Alert> &found)
{
    const ClusterStatus &status = sight.input.status;
    const qint64 limit = status.lagLimit;
    const qint64 behind = member.behind().value_or(0);
    const std::optional<LivePostgres> &live = hostIn(sight.input.facts, member.name).live;
    if (behind <= limit && member.cutOff)
        found.push_back(alertOn(
            member.name, AlertKind::Lag, AlertLevel::Warning,
            AlertText::tr("%1 is not receiving WAL, although it reports that it is streaming.").arg(member.name),
            AlertText::tr("no member has a replication connection from this replica; queries on it return stale data"),
            AlertText::tr("Check the network and the PostgreSQL log on %1.").arg(member.name)));
    if (behind <= limit || member.name == status.leader
        || (live && live->replayPaused)) // which has an alert of its own
        return;
    Alert alert = alertOn(member.name, AlertKind::Lag, AlertLevel::Warning,
                          AlertText::tr("%1 is %2 behind the leader.").arg(member.name, bytesText(behind)),
                          causeOfLag(hostIn(sight.input.facts, member.name), sight.limits), {});
    if (followsNobody(status, member, sight.input.facts)) {
        alert.cause = AlertText::tr("the replica is not streaming: it is restoring WAL from the archive, cannot reach "
                                    "the leader, or has diverged");
        alert.next = AlertText::tr("Check the PostgreSQL log on %1, and reinitialize the replica only if the log "
                                   "reports unavailable WAL, a failed rewind or an incorrect prev-link.")
                         .arg(member.name);
    } else if (member.lag.value_or(behind) > status.patroni.maximumLagOnFailover) {
        alert.next = AlertText::tr("Check its disks, network and long-running queries; a replica that lags by more "
                                   "than %1 is not a failover candidate.")
                         .arg(bytesText(limit));
    } else {
        alert.next = AlertText::tr("Check the replica for long-running queries; it can be promoted, but returns stale "
                                   "data until replay catches up.");
    }
    found.push_back(alert);
}

void addSecondWriter(const AlertSight &sight, const MemberStatus &member, std::vector<Alert> &found)
{
    const ClusterStatus &status = sight.input.status;
    const HostFacts &facts = hostIn(sight.input.facts, member.name);
    QString cause = AlertText::tr("Patroni on this member has not demoted PostgreSQL yet");
    if (!facts.patroni) // one that hangs still holds its port
        cause = facts.isListening(sight.input.project.patroni.restPort)
                    ? AlertText::tr("Patroni on this member is hung and has not demoted PostgreSQL")
                    : AlertText::tr("Patroni on this member is not running and has not demoted PostgreSQL");
    else if (status.paused)
        cause = AlertText::tr("Patroni does not demote a primary while the cluster is paused");
    found.push_back(alertOn(
        member.name, AlertKind::SecondWriter, AlertLevel::Problem,
        status.leader.isEmpty()
            ? AlertText::tr("Split-brain: %1 is accepting writes, and so is another member.").arg(member.name)
            : AlertText::tr("Split-brain: %1 is accepting writes, although %2 is the leader.")
                  .arg(member.name, status.leader),
        cause,
        withCommand(AlertText::tr("Stop %1 now, and save any rows that exist only there before you start it again.")
                        .arg(member.name),
                    taskCommand(TaskId::Stop, "PROJECT %1 patroni", member.name))));
    if (!facts.patroni)
        found.back().component = FailedPart::Patroni;
}

void addMissing(const AlertSight &sight, const MemberStatus &member, std::vector<Alert> &found)
{
    const HostFacts &facts = hostIn(sight.input.facts, member.name);
    const bool listed = std::any_of(sight.input.facts.begin(), sight.input.facts.end(),
                                    [](const HostFacts &other) { return other.patroniCluster.has_value(); });
    if (!sight.input.facts.contains(member.name) || (!listed && facts.patroni))
        return;
    if (!facts.patroni && facts.isListening(sight.input.project.patroni.restPort)) {
        found.push_back(
            alertOn(member.name, AlertKind::MemberMissing, AlertLevel::Problem,
                    AlertText::tr("Patroni on %1 is running but not responding.").arg(member.name),
                    AlertText::tr("PostgreSQL on this member keeps its current state and is no longer managed"),
                    withCommand(AlertText::tr("Stop Patroni on %1, then start it again.").arg(member.name),
                                taskCommand(TaskId::Stop, "PROJECT %1 patroni", member.name))));
        return;
    }
    const QString words = lastWordsOf(sight.input, member.name);
    found.push_back(
        alertOn(member.name, AlertKind::MemberMissing, AlertLevel::Problem,
                listed ? AlertText::tr("%1 is missing from Patroni’s list of cluster members.").arg(member.name)
                       : AlertText::tr("Patroni on %1 is not responding.").arg(member.name),
                !words.isEmpty() ? words
                : !listed        ? QString()
                : facts.patroni  ? AlertText::tr("Patroni on this host is responding")
                                 : AlertText::tr("Patroni on this host is not responding"),
                facts.patroni
                    ? AlertText::tr("Find the reason in the Patroni log on %1.").arg(member.name)
                    : AlertText::tr("Check the Patroni log on %1, then start the Patroni service.").arg(member.name)));
    if (facts.patroni)
        found.back().component = FailedPart::Unknown;
}

Alert stateAlert(const AlertInput &input, const MemberStatus &member)
{
    if (hostIn(input.facts, member.name).isRewinding)
        return alertOn(
            member.name, AlertKind::MemberState, AlertLevel::Warning,
            AlertText::tr("Patroni is rewinding the data of %1.").arg(member.name),
            AlertText::tr("a former leader needs pg_rewind before it can follow the new one"),
            AlertText::tr(
                "Follow it in the log, and do not stop Patroni: an interrupted pg_rewind leaves unusable data."));
    const bool isIdle = waitsForTheNextWrite(input.facts, member, input.status.leader);
    if (const std::optional<Alert> explained = explainedOutage(input, member); explained && !isIdle)
        return *explained;
    // Patroni's list keeps a stopped member until its key expires.
    if (const HostFacts &facts = hostIn(input.facts, member.name);
        member.state.isStopped() && !facts.live && !facts.patroni
        && facts.unit(input.project.patroniUnit()).active == u"inactive")
        return alertOn(member.name, AlertKind::MemberState, AlertLevel::Warning,
                       AlertText::tr("Patroni and PostgreSQL are stopped on %1.").arg(member.name), {},
                       withCommand(AlertText::tr("Start Patroni on %1.").arg(member.name),
                                   taskCommand(TaskId::Start, "PROJECT %1 patroni", member.name)));
    const bool failed = member.state.hasFailed() || member.state.hasCrashed();
    Alert alert = alertOn(
        member.name, AlertKind::MemberState, failed ? AlertLevel::Problem : AlertLevel::Warning,
        AlertText::tr("PostgreSQL on %1 is not accepting connections (state: %2).").arg(member.name, member.state),
        isIdle
            ? AlertText::tr("after pg_rewind, the replica is waiting for the next write on the leader, which is idle")
            : lastWordsOf(input, member.name),
        isIdle ? AlertText::tr("Generate WAL on %1, for example with SELECT txid_current().").arg(input.status.leader)
               : AlertText::tr("Check the Patroni and PostgreSQL logs on %1.").arg(member.name));
    if (!failed && !isIdle)
        alert.patience =
            patienceWith(input, member.name, settlingSeconds, AlertText::tr("Wait until %1 for the member to start."));
    return alert;
}

int leaderTimeline(const ClusterStatus &status)
{
    const auto leader = std::ranges::find(status.members, status.leader, &MemberStatus::name);
    return leader == status.members.end() ? 0 : leader->timeline;
}

bool isOnAnotherTimeline(const ClusterStatus &status, const MemberStatus &member)
{
    const int current = leaderTimeline(status);
    return current != 0 && member.timeline != 0 && member.timeline != current && !member.takesWrites;
}

void addMember(const AlertSight &sight, const MemberStatus &member, std::vector<Alert> &found)
{
    const HostFacts &facts = hostIn(sight.input.facts, member.name);
    if (member.takesWrites) {
        addSecondWriter(sight, member, found);
        return;
    }
    if (const MemberReport report = memberReport(sight.input.project.cluster, facts);
        report.isFenced || report.failedDisk() != nullptr)
        return; // addMemberReports() has the cause
    if (const std::optional<Alert> unmounted = unmountedMember(sight.input, member.name)) {
        found.push_back(*unmounted);
        return;
    }
    if (!member.state.acceptsConnections() && !portRivalOn(sight.input, member.name).isEmpty())
        return; // addServers() has the cause
    if (!member.isListed()) {
        addMissing(sight, member, found);
        return;
    }
    if (member.name == sight.input.status.leader && !member.patroniAnswers && sight.input.facts.contains(member.name))
        found.push_back(alertOn(member.name, AlertKind::MemberMissing, AlertLevel::Problem,
                                AlertText::tr("Patroni on %1 is not responding.").arg(member.name),
                                AlertText::tr("this member is the leader, and its lock expires unless Patroni returns"),
                                AlertText::tr("Check the Patroni and PostgreSQL logs on %1.").arg(member.name)));
    // A server in a crash loop is up part of the time.
    if (!member.state.acceptsConnections() || facts.lastWords.contains(sight.input.project.patroniUnit()))
        found.push_back(stateAlert(sight.input, member));
    const std::size_t before = found.size();
    addLag(sight, member, found);
    if (member.state.isInArchiveRecovery() && found.size() == before
        && !isOnAnotherTimeline(sight.input.status, member)) {
        found.push_back(alertOn(member.name, AlertKind::Lag, AlertLevel::Warning,
                                AlertText::tr("%1 is not streaming (state: in archive recovery).").arg(member.name), {},
                                AlertText::tr("Check the network and the PostgreSQL log on %1.").arg(member.name)));
        found.back().patience = patienceWith(sight.input, member.name, settlingSeconds,
                                             AlertText::tr("Wait until %1 for the replica to reconnect."));
    }
    if (member.pendingRestart)
        found.push_back(alertOn(member.name, AlertKind::PendingRestart, AlertLevel::Warning,
                                AlertText::tr("%1 has a pending restart.").arg(member.name),
                                AlertText::tr("changed settings require a restart to take effect"),
                                AlertText::tr("Run a rolling restart, which uses a safe order.")));
}

/// Patroni elects by position alone, so such a member comes first.
void addAhead(const AlertSight &sight, std::vector<Alert> &found)
{
    const std::vector<MemberStatus> &members = sight.input.status.members;
    for (const MemberStatus &member : members) {
        if (!member.ahead)
            continue;
        // After an election that such a member has won, the others are ahead of it, and have the rows that it lacks.
        const bool othersFollow = std::any_of(members.begin(), members.end(), [&](const MemberStatus &other) {
            return other.name != sight.input.status.leader && other.replayBehind;
        });
        found.push_back(alertOn(
            member.name, AlertKind::Ahead, AlertLevel::Problem,
            AlertText::tr("%1 has diverged: it is %2 ahead of the leader.").arg(member.name, bytesText(*member.ahead)),
            AlertText::tr("the member has written its own WAL and is not replicating; if the leader fails now, it is "
                          "promoted without the latest commits"),
            othersFollow ? withCommand(AlertText::tr("Reinitialize the member now."),
                                       taskCommand(TaskId::Reinit, "PROJECT %1", member.name))
                         : Advice(AlertText::tr("Compare the data before you reinitialize %1, which may have the only "
                                                "copy of the latest commits.")
                                      .arg(member.name))));
    }
}

/// Nobody reads from a replica through a slot that was made on a leader, and it holds back all WAL since.
void addLeftSlots(const AlertSight &sight, std::vector<Alert> &found)
{
    // Without Patroni's configuration, any slot may be a permanent one.
    if (std::ranges::none_of(sight.input.facts, [](const HostFacts &host) { return host.patroniConfig.has_value(); }))
        return;
    for (const MemberStatus &member : sight.input.status.members) {
        const HostFacts &facts = hostIn(sight.input.facts, member.name);
        if (member.ownSlots.isEmpty() || !facts.live->inRecovery)
            continue;
        found.push_back(alertOn(
            member.name, AlertKind::LeftSlot, AlertLevel::Warning,
            AlertText::tr("%1 is retaining WAL for a logical replication slot: %2.")
                .arg(member.name, member.ownSlots.join(QStringLiteral(", "))),
            AlertText::tr("the slot was left behind by a leader change, and the disk is filling up"),
            AlertText::tr("If the slot has no consumer on %1, drop it there: SELECT pg_drop_replication_slot('%2').")
                .arg(member.name, member.ownSlots.first())));
    }
}

void addTimelines(const AlertSight &sight, std::vector<Alert> &found)
{
    const ClusterStatus &status = sight.input.status;
    for (const MemberStatus &member : status.members) {
        if (!isOnAnotherTimeline(status, member))
            continue;
        found.push_back(alertOn(
            member.name, AlertKind::Timeline, AlertLevel::Warning,
            AlertText::tr("%1 is on timeline %2, but the leader is on timeline %3.")
                .arg(member.name)
                .arg(member.timeline)
                .arg(leaderTimeline(status)),
            AlertText::tr("the replica did not follow the last leader change; its pg_rewind may have failed, or "
                          "it may be waiting for the rest of an incomplete WAL record"),
            AlertText::tr("Reinitialize %2 only if it stays on the old timeline after you have run SELECT "
                          "txid_current(), pg_switch_wal() on %1 several times.")
                .arg(status.leader, member.name)));
        found.back().patience = patienceWith(sight.input, member.name, settlingSeconds,
                                             AlertText::tr("Wait until %1 for the replica to reconnect."));
    }
}

} // namespace

void addMembers(const AlertSight &sight, std::vector<Alert> &found)
{
    for (const MemberStatus &member : sight.input.status.members)
        addMember(sight, member, found);
    addAhead(sight, found);
    addLeftSlots(sight, found);
    addTimelines(sight, found);
}

} // namespace howdah
