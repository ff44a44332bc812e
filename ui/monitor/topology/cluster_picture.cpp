#include "ui/monitor/topology/cluster_picture.h"

#include "core/base/moment.h"
#include "core/cluster/alerts/alert_rules.h"
#include "core/cluster/alerts/what_if.h"
#include "core/cluster/operation/leader_lock.h"
#include "core/cluster/status/member_detail.h"
#include "ui/monitor/alerts/monitor_findings.h"
#include "ui/monitor/topology/picture_endpoints.h"
#include "ui/monitor/topology/picture_services.h"
#include "ui/widgets/text.h"

#include <QCoreApplication>

#include <algorithm>

namespace howdah::ui {

namespace {

struct Words {
    Q_DECLARE_TR_FUNCTIONS(howdah::ui::ClusterPicture)
};

constexpr qint64 expectedInterval = 5000; // milliseconds between two samples of a host

Chip chipOf(const MemberView &member, MemberRole role)
{
    if (member.leads)
        return leaderChip(role == MemberRole::StandbyLeader ? Words::tr("Standby leader") : Words::tr("Leader"));
    if (member.takesWrites)
        return {Words::tr("Second primary"), Tone::Problem};
    if (member.ledLast)
        return {Words::tr("last known leader"), Tone::Unknown};
    if (role == MemberRole::QuorumStandby)
        return {Words::tr("Quorum replica"), Tone::Sync, std::nullopt, Glyph::SyncReplica};
    if (member.synchronous)
        return {Words::tr("Sync replica"), Tone::Sync, std::nullopt, Glyph::SyncReplica};
    if (!member.listed || member.isRoleUnknown)
        return {Words::tr("Member"), Tone::Unknown};
    return replicaChip(Words::tr("Replica"));
}

std::vector<DiskUse> disksOf(const Project &project, const HostFacts &facts)
{
    std::vector<DiskUse> disks;
    for (const Mount &mount : dataMounts(project, facts)) {
        if (mount.size <= 0)
            continue;
        const double used = 1 - static_cast<double>(mount.available) / static_cast<double>(mount.size);
        const std::optional<AlertLevel> level = diskLevel(mount, used, project.thresholds);
        const State state = level == AlertLevel::Problem ? State::Problem : level ? State::Warning : State::Ok;
        disks.push_back({mount.target, mount.size, used, state});
    }
    return disks;
}

void judgeDisks(MemberView &member)
{
    for (const DiskUse &disk : member.disks) {
        // A full disk explains a failed start better than the failure does.
        if (disk.state != State::Ok && worse(disk.state, member.state) == disk.state) {
            member.state = disk.state;
            member.reason = Words::tr("%1 is %2 % full").arg(disk.mount).arg(qRound(disk.used * 100));
        }
    }
}

void judgeMember(MemberView &member, const MonitoredHost &host, const QString &why)
{
    if (!member.inProject) {
        member.state = State::Warning;
        member.reason = Words::tr("not in the project");
        member.age.text = Words::tr("as reported by Patroni");
        return;
    }
    if (!member.reached) {
        member.state = State::Unknown;
        member.reason = why;
        if (!member.listed)
            member.stateText = host.error || host.facts ? Words::tr("unreachable") : Words::tr("not checked yet");
        else if (member.leads) // the others call it running for as long as its lease lasts
            member.stateText = Words::tr("not responding");
        return;
    }
    if (member.takesWrites) {
        member.state = State::Problem;
        member.reason = Words::tr("split-brain: accepts writes but is not the leader");
        if (!member.listed)
            member.stateText = Words::tr("not in the cluster");
    } else if (!member.listed) {
        member.state = State::Problem;
        member.stateText = Words::tr("not in the cluster");
        member.reason = Words::tr("not listed by Patroni");
    } else if (member.patroniSilent) {
        member.state = State::Unknown;
        member.stateText = Words::tr("Patroni is not responding");
    } else if (member.isRoleUnknown && member.runs) {
        member.state = State::Unknown;
        member.reason = Words::tr("it has not confirmed that it is a replica");
    } else if (!member.runs) {
        member.state = member.stateText.contains(QLatin1String("fail")) || member.stateText == QLatin1String("crashed")
                           ? State::Problem
                           : State::Warning;
        member.reason = Words::tr("PostgreSQL is not accepting connections");
    } else if (member.ahead) {
        member.state = State::Problem;
        member.reason = Words::tr("diverged: %1 ahead of the leader").arg(sizeText(*member.ahead));
    } else if (member.cutOff) {
        member.state = State::Warning;
        member.reason = Words::tr("not receiving WAL");
    } else if (member.lagOverLimit) {
        member.state = State::Warning;
        member.reason = Words::tr("replication lag exceeds the limit");
    } else if (member.pendingRestart) {
        member.state = State::Warning;
        member.reason = Words::tr("restart required");
    } else {
        member.state = State::Ok;
    }
    judgeDisks(member);
}

EdgeKind edgeTo(const MemberView &member, const ClusterStatus &status)
{
    if (status.leader.isEmpty() || !member.listed || (member.isRoleUnknown && member.runs))
        return EdgeKind::Unknown;
    if (!member.runs || member.ahead || member.takesWrites || (member.patroniSilent && !member.lag))
        return EdgeKind::OutOfRotation;
    return member.synchronous ? EdgeKind::Synchronous : EdgeKind::Asynchronous;
}

MemberView memberOf(const ClusterMonitor &monitor, const MemberStatus &status, qint64 now)
{
    const Project &project = monitor.project();
    const MonitoredHost &host = monitor.host(status.name);
    MemberView view;
    view.name = status.name;
    view.address = status.address;
    view.listed = status.isListed();
    view.age = ageOf(host, now);
    view.reached = host.facts && view.age.state != State::Unknown;
    view.leads = monitor.status().leader == status.name;
    view.ledLast = monitor.status().leader.isEmpty() && monitor.lastLeader() == status.name;
    view.synchronous = isSynchronous(status.role);
    view.runs = status.state.acceptsConnections();
    view.inProject = status.inProject;
    view.isRoleUnknown = !view.leads && !status.takesWrites && (status.isWritable || status.isRoleUnread);
    view.patroniSilent = view.inProject && view.reached && view.runs && !status.patroniAnswers;
    view.stateText = status.state;
    view.timeline = status.timeline;
    view.lag = view.patroniSilent ? status.replayBehind : status.behind(); // its entry in etcd is outdated
    view.ahead = status.ahead;
    view.cutOff = status.cutOff;
    view.takesWrites = status.takesWrites;
    view.receiveLag = status.receiveBehind;
    view.lagTime = status.replayDelay;
    if (status.sessions && host.facts && host.facts->live) {
        view.sessions = std::max(0, *status.sessions - host.facts->live->ownSessions);
        view.waitingSessions = host.facts->live->risks.blocked.waiting;
    }
    view.lagOverLimit = view.lag && *view.lag > monitor.status().lagLimit;
    view.pendingRestart = status.pendingRestart;
    view.restartsAt = status.restartsAt;
    if (host.facts) {
        const MemberDetail detail = memberDetail(*host.facts, status.name);
        // Whoever is promoted replays all that it has received first.
        view.position = detail.written ? detail.written : std::max(detail.received, detail.replayed);
        view.disks = disksOf(project, *host.facts);
    }
    judgeMember(view, host, host.error ? host.error->what : QString());
    view.chip = chipOf(view, status.role);
    view.edge = edgeTo(view, monitor.status());
    return view;
}

/// The first host to answer can tell of a fault. That there is none takes all of them.
bool isTooEarly(const ClusterMonitor &monitor)
{
    const auto isFault = [](const Alert &alert) { return alert.level != AlertLevel::Notice; };
    return !monitor.hasAnswers() || (!monitor.hasHeardAll() && std::ranges::none_of(monitor.alerts(), isFault));
}

/// Where nothing was made, nothing has failed.
void showUndeployed(ClusterPicture &picture)
{
    const QString words = picture.decommissioned ? Words::tr("decommissioned") : Words::tr("not deployed yet");
    for (MemberView &member : picture.members) {
        if (!member.reached)
            continue;
        member.state = State::Waiting;
        member.stateText = words;
        member.reason.clear();
    }
    for (BalancerView &balancer : picture.balancers) {
        if (balancer.state == State::Problem) {
            balancer.state = State::Waiting;
            balancer.stateText = words;
        }
    }
    for (EtcdVoter &voter : picture.etcd.voters)
        voter.state = voter.state == State::Problem ? State::Waiting : voter.state;
    picture.etcd.state = State::Waiting;
    picture.etcd.verdict = words;
    picture.etcd.meaning.clear();
}

/// A host that is not expected to serve has not failed.
void showAbsences(ClusterPicture &picture, const ClusterStatus &status)
{
    const auto wordsFor = [&](const QString &host) {
        return status.isExcused(host) ? absenceText(status.absenceOf(host)->kind) : QString();
    };
    for (MemberView &member : picture.members) {
        if (wordsFor(member.name).isEmpty() || member.takesWrites)
            continue;
        member.state = State::Waiting;
        member.stateText = wordsFor(member.name);
        member.reason.clear();
        member.outOfRotation.clear();
    }
    for (BalancerView &balancer : picture.balancers) {
        if (!wordsFor(balancer.name).isEmpty()) {
            balancer.state = State::Waiting;
            balancer.stateText = wordsFor(balancer.name);
        }
    }
    for (EtcdVoter &voter : picture.etcd.voters) {
        if (!wordsFor(voter.name).isEmpty() && voter.state != State::Ok)
            voter = {voter.name, State::Waiting, wordsFor(voter.name)};
    }
}

QString headlineOf(const ClusterPicture &picture, qint64 now)
{
    if (std::ranges::any_of(picture.members, &MemberView::takesWrites))
        return {}; // its alert comes first
    if (!picture.expectsOutage() && !picture.news.event.isEmpty() && picture.lockWait.isEmpty())
        return picture.news.event;
    const auto hasNoRoute = [](const BalancerView &view) { return view.primary.known && view.primary.up().isEmpty(); };
    if (!picture.lockWait.isEmpty() && !picture.operation)
        return (!picture.balancers.empty() && std::ranges::all_of(picture.balancers, hasNoRoute)
                    ? Words::tr("Writes have stopped: the leader, %1, is not responding.")
                    : Words::tr("The leader, %1, is not responding; writes may have stopped."))
            .arg(picture.leader);
    static const QString user = whoIsHere();
    if (picture.operation && picture.operation->isRunning && picture.operation->who == user)
        return Words::tr("%1 in progress.").arg(picture.operation->title); // the Operations panel has its start time
    return picture.operation ? operationText(*picture.operation, QDateTime::fromMSecsSinceEpoch(now)) : QString();
}

QString healthText(const ClusterPicture &picture)
{
    if (picture.decommissioned)
        return Words::tr("decommissioned");
    if (picture.undeployed)
        return Words::tr("not deployed yet");
    if (picture.leader.isEmpty())
        return picture.isLeaderUnknown ? Words::tr("leader unknown") : Words::tr("no leader");
    const MemberView *leading = picture.member(picture.leader);
    if (leading != nullptr && !leading->inProject)
        return Words::tr("the leader is not in the project");
    if (leading != nullptr && (!leading->reached || leading->patroniSilent))
        return Words::tr("the leader is not responding");
    if (picture.state() == State::Problem)
        return Words::tr("needs attention");
    return picture.findings.empty()
               ? Words::tr("healthy")
               : Words::tr("running, %n alert(s)", nullptr, static_cast<int>(picture.findings.size()));
}

} // namespace

State ClusterPicture::state() const
{
    State worst = waiting ? State::Running : State::Ok;
    for (const MonitorFinding &finding : findings)
        worst = worse(worst, finding.state);
    return worst;
}

QString ClusterPicture::verdict() const
{
    if (waiting)
        return Words::tr("checking hosts");
    if (nobodyReached)
        return Words::tr("unreachable");
    const bool isExplained = std::ranges::none_of(findings, [](const MonitorFinding &finding) {
        return finding.state == State::Problem && !finding.alert.isExpected;
    });
    if (operation && (isExplained || (!operation->isRunning && (expectsOutage() || undeployed))))
        return (operation->isRunning ? Words::tr("%1 in progress") : Words::tr("%1 interrupted")).arg(operation->title);
    return operation && !operation->isRunning ? Words::tr("%1 interrupted, %2").arg(operation->title, healthText(*this))
                                              : healthText(*this);
}

const MemberView *ClusterPicture::member(const QString &name) const
{
    const auto found =
        std::find_if(members.begin(), members.end(), [&](const MemberView &view) { return view.name == name; });
    return found == members.end() ? nullptr : &*found;
}

ClusterPicture pictureOf(const ClusterMonitor &monitor, qint64 now)
{
    const ClusterStatus &status = monitor.status();
    ClusterPicture picture;
    picture.leader = status.leader;
    picture.isLeaderUnknown = status.isLeaderUnknown();
    picture.paused = status.paused;
    picture.waiting = isTooEarly(monitor);
    picture.nobodyReached = !picture.waiting && monitor.answering() == 0;
    const auto has = [&](AlertKind kind) {
        return std::ranges::find(monitor.alerts(), kind, &Alert::kind) != monitor.alerts().end();
    };
    picture.decommissioned = has(AlertKind::Decommissioned);
    picture.undeployed = picture.decommissioned || has(AlertKind::NotDeployed);
    if (!picture.waiting)
        picture.operation = operationOf(monitor.project(), monitor.facts());
    for (const MemberStatus &member : status.members)
        picture.members.push_back(memberOf(monitor, member, now));
    for (const Host *host : monitor.project().withRole(Role::Haproxy))
        picture.balancers.push_back(balancerOf(monitor, *host, picture, now));
    for (BalancerView &balancer : picture.balancers)
        addEndpointViews(monitor, picture.undeployed, balancer);
    for (MemberView &member : picture.members)
        member.outOfRotation = whyOutOfRotation(picture.balancers, member);
    picture.etcd = etcdOf(monitor, now);
    if (picture.undeployed)
        showUndeployed(picture);
    showAbsences(picture, status);
    picture.repository = repositoryOf(monitor, now);
    picture.otherSite = otherSiteOf(monitor);
    const MemberView *leader = picture.member(status.leader);
    const bool isJudged = leader != nullptr && leader->inProject && !picture.expectsOutage(leader->name);
    if (isJudged && (leader->patroniSilent || monitor.host(leader->name).isLost())) {
        picture.lockWait = silentLockHolder(leader->name, status.patroni.ttl, status.paused).what + QLatin1Char('.');
    } else if (isJudged && leader->reached && monitor.hasHeardAll()) {
        const HostLoss loss = ifHostDies(monitor.project(), status, status.leader);
        picture.whatIf = loss.sentence;
    }
    picture.findings = findingsOf(picture, monitor);
    picture.news = leaderNewsOf(monitor, now);
    picture.headline = headlineOf(picture, now);
    return picture;
}

void doubtDeployment(ClusterPicture &picture)
{
    for (MonitorFinding &finding : picture.findings) {
        if (finding.alert.kind != AlertKind::NobodyReached)
            continue;
        finding.state = State::Unknown;
        finding.alert.kind = AlertKind::NotDeployed;
        finding.alert.cause = finding.alert.what;
        finding.text = Words::tr("This computer has no record of a deployment of this cluster.");
    }
}

QString lagText(const MemberView &member)
{
    return member.leads ? QString() : member.lag ? sizeText(*member.lag) : Words::tr("unknown");
}

QString promotionLossText(const MemberView *old, const MemberView &next)
{
    if (old == nullptr || !old->position || !next.position || old->name == next.name)
        return Words::tr("Data loss is unknown: no WAL position was recorded for the previous leader.");
    if (*old->position <= *next.position)
        return Words::tr("No data loss up to the last sample of %1 (%2). Any later writes on %1 are unknown.")
            .arg(old->name, old->age.text);
    return Words::tr(
               "At least %1 of WAL is lost, based on the last sample of %2 (%3). Any later writes on %2 are unknown.")
        .arg(sizeText(*old->position - *next.position), old->name, old->age.text);
}

QString waitingText(const MemberView &member)
{
    return Words::tr("%1 waiting for locks").arg(member.waitingSessions);
}

QString sentenceOf(const MemberView &member)
{
    QStringList parts{member.name, member.chip.text, word(member.state), member.stateText};
    if (!member.reason.isEmpty())
        parts << member.reason;
    if (member.listed && !member.leads)
        parts << Words::tr("replay lag %1").arg(lagText(member));
    if (!member.outOfRotation.isEmpty())
        parts << Words::tr("out of rotation: %1").arg(member.outOfRotation);
    if (member.waitingSessions > 0)
        parts << waitingText(member);
    if (member.pendingRestart)
        parts << Words::tr("restart pending");
    if (member.age.isStale)
        parts << member.age.warning();
    return parts.join(QStringLiteral(", "));
}

QString Age::warning() const
{
    return !isStale ? QString() : state == State::Unknown ? text : Words::tr("sample %1").arg(text);
}

Age ageOf(const MonitoredHost &host, qint64 now)
{
    if (!host.answered.isValid())
        return {Words::tr("no sample"), State::Unknown};
    const qint64 silence = std::max<qint64>(0, now - host.answered.toMSecsSinceEpoch());
    if (host.isLost() || silence > 6 * expectedInterval)
        return {Words::tr("last seen %1").arg(clockText(host.answered, QDateTime::fromMSecsSinceEpoch(now))),
                State::Unknown};
    // Between its complete polls, a member is only asked for the leader.
    const qint64 rest = std::max<qint64>(0, now - host.told.toMSecsSinceEpoch());
    const bool isLate = silence > 2 * expectedInterval;
    const bool isPartial = rest - silence > 6 * expectedInterval;
    return {isPartial ? Words::tr("up to %1 s old").arg(rest / 1000) : Words::tr("%1 s old").arg(silence / 1000),
            isLate ? State::Warning : State::Ok, isLate || isPartial};
}

} // namespace howdah::ui
