#include "core/cluster/alerts/alert_rules.h"

#include "core/base/amount.h"
#include "core/cluster/status/following.h"
#include "core/cluster/status/member_detail.h"
#include "core/facts/postgres/lsn.h"
#include "core/facts/postgres/other_servers.h"

#include <algorithm>

namespace howdah {

namespace {

/// What holds a replica back, as far as its own activity shows it.
QString causeOfLag(const HostFacts &facts, const AlertLimits &limits)
{
    if (!facts.live || !facts.live->oldest || facts.live->oldest->seconds < limits.longTransaction)
        return {};
    const OldestTransaction &oldest = *facts.live->oldest;
    return AlertText::tr("a transaction is open on it for %1 (pid %2, user %3) and may hold replay back")
        .arg(spanText(oldest.seconds))
        .arg(oldest.pid)
        .arg(oldest.user);
}

/// pg_rewind takes the place where the leader will write next for the end of what a member has to replay. At the beginning of a page that
/// lies behind the page's header, where no record ends, so that the member does not serve before the leader has written another one.
/// PostgreSQL 13 to 18 do so.
bool waitsForTheNextWrite(const ClusterFacts &facts, const MemberStatus &member, const QString &leader)
{
    const std::optional<qint64> written = memberDetail(facts.value(leader), leader).written;
    if (!written || member.state != QLatin1String("starting"))
        return false;
    const QMap<QString, ControlData> directories = facts.value(member.name).control;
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
    const qint64 limit = status.patroni.maximumLagOnFailover;
    const qint64 behind = member.behind().value_or(0);
    const std::optional<LivePostgres> live = sight.input.facts.value(member.name).live;
    if (behind <= limit && member.cutOff)
        found.push_back(alertOn(member.name, AlertKind::Lag, AlertLevel::Warning,
                                AlertText::tr("%1 gets no WAL, although it says that it streams.").arg(member.name),
                                AlertText::tr("no member has a connection of it; its readers see old data"),
                                AlertText::tr("It connects anew within a minute. If not, look at its network and at "
                                              "PostgreSQL’s log on %1.")
                                    .arg(member.name)));
    if (behind <= limit || member.name == status.leader
        || (live && live->replayPaused)) // which has an alert of its own
        return;
    Alert alert = alertOn(member.name, AlertKind::Lag, AlertLevel::Warning,
                          AlertText::tr("%1 is %2 behind the leader.").arg(member.name, bytesText(behind)),
                          causeOfLag(sight.input.facts.value(member.name), sight.limits), {});
    if (followsNobody(status, member, sight.input.facts)) {
        alert.cause =
            AlertText::tr("nobody streams WAL to it: it reads the archive, cannot reach the leader, or its data "
                          "went another way");
        alert.next = AlertText::tr("If it does not catch up, look at PostgreSQL’s log on %1. Where it asks in vain for "
                                   "WAL, or finds an incorrect prev-link, copy it anew.")
                         .arg(member.name);
    } else if (member.lag.value_or(behind) > limit) {
        alert.next = AlertText::tr("It cannot take over beyond %1. Look at its disks, its network and long queries.")
                         .arg(bytesText(limit));
    } else {
        alert.next =
            AlertText::tr("It has received the rest and can take over, but its readers see old data. Look at long "
                          "queries on it.");
    }
    found.push_back(alert);
}

void addSecondWriter(const AlertSight &sight, const MemberStatus &member, std::vector<Alert> &found)
{
    // One that hangs still holds its port.
    const bool hangs = sight.input.facts.value(member.name).isListening(sight.input.project.patroni.restPort);
    found.push_back(alertOn(
        member.name, AlertKind::SecondWriter, AlertLevel::Problem,
        AlertText::tr("Two servers take writes: %1 does, although %2 leads.")
            .arg(member.name, sight.input.status.leader),
        hangs ? AlertText::tr(
            "its Patroni hangs, and PostgreSQL goes on as it was; what clients write there is lost when "
            "it follows again")
              : AlertText::tr("its Patroni does not run, and PostgreSQL goes on as it was; what clients write there is "
                              "lost when it follows again"),
        hangs
            ? AlertText::tr("Stop it now: howdahctl stop PROJECT %1 patroni. Its data stay as they are; save what only "
                            "they have before you start it again.")
                  .arg(member.name)
            : AlertText::tr("Keep clients away from it and save what they wrote there; then howdahctl start PROJECT %1 "
                            "patroni makes it a replica.")
                  .arg(member.name)));
}

void addMissing(const AlertSight &sight, const MemberStatus &member, std::vector<Alert> &found)
{
    const HostFacts facts = sight.input.facts.value(member.name);
    const bool listed = std::any_of(sight.input.facts.begin(), sight.input.facts.end(),
                                    [](const HostFacts &other) { return other.patroniCluster.has_value(); });
    if (!sight.input.facts.contains(member.name) || (!listed && facts.patroni))
        return;
    if (!facts.patroni && facts.isListening(sight.input.project.patroni.restPort)) {
        found.push_back(
            alertOn(member.name, AlertKind::MemberMissing, AlertLevel::Problem,
                    AlertText::tr("Patroni on %1 hangs: it runs, and does not answer.").arg(member.name),
                    AlertText::tr("its PostgreSQL goes on as it was, and nobody looks after it"),
                    AlertText::tr("Stop it and start it again: howdahctl stop PROJECT %1 patroni, then howdahctl "
                                  "start PROJECT %1 patroni.")
                        .arg(member.name)));
        return;
    }
    const QString words = lastWordsOf(sight.input, member.name);
    found.push_back(alertOn(member.name, AlertKind::MemberMissing, AlertLevel::Problem,
                            listed
                                ? AlertText::tr("%1 is not in the cluster: Patroni does not list it.").arg(member.name)
                                : AlertText::tr("No Patroni answers on %1.").arg(member.name),
                            !words.isEmpty() ? words
                            : !listed        ? QString()
                            : facts.patroni  ? AlertText::tr("its own Patroni answers")
                                             : AlertText::tr("no Patroni answers on it"),
                            AlertText::tr("Look at Patroni’s log on %1, and start its service.").arg(member.name)));
}

Alert stateAlert(const AlertInput &input, const MemberStatus &member)
{
    const bool isIdle = waitsForTheNextWrite(input.facts, member, input.status.leader);
    if (const std::optional<Alert> explained = explainedOutage(input, member); explained && !isIdle)
        return *explained;
    const bool failed = member.state.contains(QLatin1String("fail")) || member.state == QLatin1String("crashed");
    return alertOn(
        member.name, AlertKind::MemberState, failed ? AlertLevel::Problem : AlertLevel::Warning,
        AlertText::tr("%1: %2, PostgreSQL does not serve.").arg(member.name, member.state),
        isIdle ? AlertText::tr("after pg_rewind it waits for the leader’s next write, and nothing is written")
               : lastWordsOf(input, member.name),
        isIdle   ? AlertText::tr("Write something on %1; SELECT txid_current() is enough.").arg(input.status.leader)
        : failed ? AlertText::tr("Look at the logs of Patroni and PostgreSQL on %1.").arg(member.name)
                 : AlertText::tr("Wait; if it stays so, look at its logs."));
}

void addMember(const AlertSight &sight, const MemberStatus &member, std::vector<Alert> &found)
{
    const HostFacts facts = sight.input.facts.value(member.name);
    if (member.takesWrites) {
        addSecondWriter(sight, member, found);
        return;
    }
    if (const std::optional<Alert> unmounted = unmountedMember(sight.input, member.name)) {
        found.push_back(*unmounted);
        return;
    }
    if (!servesIn(member.state) && !strangerOn(sight.input.project.postgres.port, facts).isEmpty())
        return; // addServers() has the cause
    if (!member.isListed()) {
        addMissing(sight, member, found);
        return;
    }
    // A server in a crash loop is up part of the time.
    if (!servesIn(member.state) || facts.lastWords.contains(sight.input.project.patroniUnit()))
        found.push_back(stateAlert(sight.input, member));
    addLag(sight, member, found);
    if (member.pendingRestart)
        found.push_back(alertOn(member.name, AlertKind::PendingRestart, AlertLevel::Warning,
                                AlertText::tr("%1 waits for a restart.").arg(member.name),
                                AlertText::tr("settings were changed that take effect with a restart"),
                                AlertText::tr("Restart it when that suits.")));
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
        found.push_back(
            alertOn(member.name, AlertKind::Ahead, AlertLevel::Problem,
                    AlertText::tr("%1 is %2 ahead of the leader: its data went another way.")
                        .arg(member.name, bytesText(*member.ahead)),
                    AlertText::tr("it wrote WAL of its own and follows nobody; if the leader is lost now, it takes "
                                  "over without the last rows"),
                    othersFollow ? AlertText::tr("Copy it anew now: howdahctl reinit PROJECT %1.").arg(member.name)
                                 : AlertText::tr("Nobody else follows the leader, so this may be the only copy of "
                                                 "the last rows. Compare them before you copy %1 anew.")
                                       .arg(member.name)));
    }
}

/// Nobody reads from a replica through a slot that was made on a leader, and it holds back all WAL since.
void addLeftSlots(const AlertSight &sight, std::vector<Alert> &found)
{
    for (const MemberStatus &member : sight.input.status.members) {
        const HostFacts facts = sight.input.facts.value(member.name);
        if (member.ownSlots.isEmpty() || !facts.live->inRecovery)
            continue;
        found.push_back(alertOn(member.name, AlertKind::LeftSlot, AlertLevel::Warning,
                                AlertText::tr("%1 keeps WAL for a logical replication slot: %2.")
                                    .arg(member.name, member.ownSlots.join(QStringLiteral(", "))),
                                AlertText::tr("it was left behind when another member took over, and its disk fills"),
                                AlertText::tr("If nobody reads through it there, drop it on %1: SELECT "
                                              "pg_drop_replication_slot('%2').")
                                    .arg(member.name, member.ownSlots.first())));
    }
}

void addTimelines(const AlertSight &sight, std::vector<Alert> &found)
{
    const ClusterStatus &status = sight.input.status;
    const auto leader = std::find_if(status.members.begin(), status.members.end(),
                                     [&](const MemberStatus &member) { return member.name == status.leader; });
    if (leader == status.members.end() || leader->timeline == 0)
        return;
    for (const MemberStatus &member : status.members) {
        if (member.timeline != 0 && member.timeline != leader->timeline)
            found.push_back(
                alertOn(member.name, AlertKind::Timeline, AlertLevel::Warning,
                        AlertText::tr("%1 is on timeline %2, the leader on %3.")
                            .arg(member.name)
                            .arg(member.timeline)
                            .arg(leader->timeline),
                        AlertText::tr("it did not follow the last change of leader; after a crash of the old leader, "
                                      "it may be waiting for the rest of an incomplete WAL record"),
                        AlertText::tr("If the cluster is idle, run SELECT txid_current(), pg_switch_wal() on %1 "
                                      "several times. If %2 stays on the old timeline, reinitialize it.")
                            .arg(leader->name, member.name)));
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
