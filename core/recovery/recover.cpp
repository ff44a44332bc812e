#include "core/recovery/recover.h"

#include "core/base/redacted.h"
#include "core/plan/context.h"
#include "core/plan/etcd_member_commands.h"
#include "core/recovery/etcd_commands.h"
#include "core/recovery/recovery_reach.h"
#include "core/recovery/recovery_text.h"
#include "core/recovery/restore_commands.h"
#include "core/recovery/restore_picture.h"
#include "core/recovery/ways_into_copy.h"
#include "core/run/diagnosis/diagnosis.h"

#include <algorithm>

namespace howdah {

namespace {

using Clock = std::chrono::steady_clock;
using namespace std::chrono_literals;

constexpr auto longestStart = 2h; // a replay is bounded by max_wal_size

/// Carries out one picture, step by step.
class Recovery {
public:
    Recovery(const RecoverInput &input, std::stop_token stop) : input_(input), reach_(input, std::move(stop)) {}

    Result<RecoverOutcome> run();

private:
    [[nodiscard]] bool restores() const { return input_.picture.verdict == RecoveryVerdict::Restore; }
    [[nodiscard]] Result<> confirmPicture();
    [[nodiscard]] Result<bool> take(const RecoveryStep &step);
    [[nodiscard]] Result<> carryOut(const RecoveryStep &step);
    [[nodiscard]] Result<> rejoin(const RecoveryStep &step);
    [[nodiscard]] Result<> makeCopy(const RecoveryStep &step);
    [[nodiscard]] QString placeBefore(const RecoveryStep &step) const;
    [[nodiscard]] Result<> putAside(const RecoveryStep &step);
    [[nodiscard]] Result<> takeTheCopy(const RecoveryStep &step);
    [[nodiscard]] Result<> awaitQuorum();
    [[nodiscard]] Result<> awaitLeader(const RecoveryStep &step);
    [[nodiscard]] Result<> awaitMember(const RecoveryStep &step);
    [[nodiscard]] Result<QString> servingVoter();
    [[nodiscard]] std::chrono::seconds patience() const;
    [[nodiscard]] Command patroni(bool start) const;
    [[nodiscard]] Error leftBehind(Error error);
    [[nodiscard]] bool goBack();

    const RecoverInput &input_;
    RecoveryReach reach_;
    RecoverOutcome outcome_;
    bool hasLeader_ = false;
    bool isCopyTaken_ = false;
};

std::chrono::seconds Recovery::patience() const
{
    const PatroniSettings &patroni = input_.project.patroni;
    return std::chrono::seconds(patroni.ttl + 2 * patroni.loopWait + 60);
}

/// A member that is brought back starts with its host from then on, too: a restore switches that off.
Command Recovery::patroni(bool start) const
{
    const QString unit = ClusterPaths(input_.project.cluster).patroniUnit();
    const QString script = start ? QStringLiteral("systemctl reset-failed \"$1\" 2>/dev/null || :\n"
                                                  "systemctl -q enable \"$1\"\nsystemctl start \"$1\"\n")
                                 : QStringLiteral("systemctl stop \"$1\"\n");
    return Command::script(script, {unit})
        .within(120s)
        .shownAs(QStringLiteral("systemctl %1 %2").arg(start ? QStringLiteral("start") : QStringLiteral("stop"), unit));
}

Result<QString> Recovery::servingVoter()
{
    const auto serving = [this] {
        const auto &voters = reach_.status().etcd.voters;
        return std::find_if(voters.begin(), voters.end(), [](const EtcdVoterStatus &voter) { return voter.healthy; });
    };
    if (!reach_.until(30s, [&] { return serving() != reach_.status().etcd.voters.end(); }))
        return fail(ErrorKind::NotConverged, RecoveryText::tr("no voter of etcd serves"),
                    RecoveryText::tr("see howdahctl logs PROJECT HOST --of etcd"));
    return serving()->host;
}

Result<> Recovery::awaitQuorum()
{
    if (reach_.until(90s, [this] { return reach_.status().etcdHealthy > 0; }))
        return {};
    QStringList why;
    for (const EtcdVoterStatus &voter : reach_.status().etcd.voters) {
        const QString unit = reach_.facts().value(voter.host).unit(input_.project.etcdUnit()).active;
        why << QStringLiteral("%1: %2").arg(voter.host, voter.reached ? unit : RecoveryText::tr("does not answer"));
    }
    return fail(
        ErrorKind::NotConverged, RecoveryText::tr("etcd has no quorum after 90 s"),
        RecoveryText::tr(
            "see howdahctl logs PROJECT HOST --of etcd. A voter whose data are damaged counts as lost once they "
            "are renamed (mv %1 %1.damaged): do that, and look again")
            .arg(QStringLiteral("/var/lib/etcd/%1.etcd").arg(input_.project.cluster)),
        why.join(QStringLiteral("; ")));
}

Result<> Recovery::awaitLeader(const RecoveryStep &step)
{
    const auto leads = [this] {
        const HostFacts leader = reach_.facts().value(reach_.status().leader);
        return !reach_.status().leader.isEmpty() && saysLeader(leader) && saysRunning(leader);
    };
    // A server that replays what it had written before the crash may take its time; one that lacks WAL for it starts for ever.
    const Clock::time_point began = Clock::now();
    Clock::time_point told = began;
    const auto replays = [&] {
        const HostFacts host = reach_.facts().value(step.host);
        if (!host.patroni || host.patroni->value(QLatin1String("state")).toString() != QLatin1String("starting"))
            return false;
        if (Clock::now() - told >= 60s) {
            told = Clock::now();
            reach_.note(RecoveryText::tr("%1 still starts; its PostgreSQL log says how far it is").arg(step.host));
        }
        return Clock::now() - began < longestStart;
    };
    if (reach_.until(patience(), leads, replays)) {
        reach_.note(RecoveryText::tr("%1 leads").arg(reach_.status().leader));
        return {};
    }
    return fail(
        ErrorKind::NotConverged,
        RecoveryText::tr("%1 does not lead after %2 s")
            .arg(step.host)
            .arg(std::chrono::duration_cast<std::chrono::seconds>(Clock::now() - began).count()),
        reach_.status().paused
            ? RecoveryText::tr(
                  "the cluster is paused: resume it (howdahctl resume PROJECT), or name the leader (howdahctl "
                  "failover PROJECT %1)")
                  .arg(step.host)
        : !input_.picture.unknown.isEmpty()
            ? RecoveryText::tr("%1 may lack commits that only %2 has. Bring %2 back, and run howdahctl recover again. "
                               "To give up those commits instead: howdahctl failover PROJECT %1")
                  .arg(step.host, input_.picture.unknown.join(QStringLiteral(", ")))
            : RecoveryText::tr(
                  "see howdahctl logs PROJECT %1. If Patroni holds it for too far behind, or for no synchronous "
                  "standby, name it: howdahctl failover PROJECT %1")
                  .arg(step.host));
}

Result<> Recovery::awaitMember(const RecoveryStep &step)
{
    const auto state = [&] {
        const auto found = std::find_if(reach_.status().members.begin(), reach_.status().members.end(),
                                        [&](const MemberStatus &member) { return member.name == step.host; });
        return found == reach_.status().members.end() ? QString() : found->state;
    };
    const auto follows = [&] { return state() == QLatin1String("streaming") || state() == QLatin1String("running"); };
    if (reach_.until(patience(), follows))
        return {};
    if (state() == QLatin1String("creating replica")) {
        reach_.note(RecoveryText::tr("%1 still copies; that goes on by itself").arg(step.host));
        return {};
    }
    return fail(ErrorKind::NotConverged, RecoveryText::tr("%1 does not follow yet: \"%2\"").arg(step.host, state()),
                RecoveryText::tr("it goes on by itself: see howdahctl status"));
}

Result<> Recovery::rejoin(const RecoveryStep &step)
{
    const Host *host = input_.project.findHost(step.host);
    const Result<QString> server = servingVoter();
    if (!server)
        return fail(server.error());
    // Another recovery may have been here since the picture was made.
    const auto &voters = reach_.status().etcd.voters;
    if (std::any_of(voters.begin(), voters.end(),
                    [&](const EtcdVoterStatus &voter) { return voter.host == step.host && voter.healthy; }))
        return {};
    if (Result<> stopped = reach_.run(step.host, stopEtcd(input_.project)); !stopped)
        return stopped;
    const Result<QString> cluster = reach_.ask(*server, addEtcdLearner(input_.project, *host));
    if (!cluster)
        return fail(cluster.error());
    if (Result<> joined =
            reach_.run(step.host, joinEtcd(input_.project, input_.stamp).withInput(cluster->toUtf8() + '\n'));
        !joined)
        return joined;
    return reach_.run(*server, promoteEtcdLearner(input_.project, *host));
}

Result<> Recovery::makeCopy(const RecoveryStep &step)
{
    const RestoreOrder &order = input_.picture.restore;
    const QString copy = step.host + QLatin1Char(':') + restoredCopy(step.directory, order);
    if (const Result<> possible = reach_.run(step.host, refuseTablespaces(step.directory)); !possible)
        return fail(explained(possible.error()));
    Result<> made = reach_.run(step.host, restoreCopy(input_.project, order, step.directory));
    outcome_.restored = reach_.restored();
    if (made && order.onlyCopy) {
        outcome_.kept << copy;
        outcome_.intoCopy = waysIntoCopy(input_.project, restoredCopy(step.directory, order));
        return {};
    }
    // That took its time: the cluster may have another leader by now, or be paused.
    if (made)
        made = confirmPicture();
    if (made)
        return {};
    Error error = made.error();
    error.what += RecoveryText::tr("; the cluster was not changed");
    if (!error.hint.isEmpty())
        error.hint += error.hint.endsWith(QLatin1Char('.')) ? QStringLiteral(" ") : QStringLiteral(". ");
    error.hint += RecoveryText::tr("Any files that were restored remain in %1; a restore to the same target on that "
                                   "member reuses them.")
                      .arg(copy);
    return fail(std::move(error));
}

/// Where a restore has put what the host had: "pg1:/data1/data_prod.before-restore-20261123-101500".
QString Recovery::placeBefore(const RecoveryStep &step) const
{
    return step.host + QLatin1Char(':') + dataBeforeRestore(step.directory, input_.stamp);
}

Result<> Recovery::putAside(const RecoveryStep &step)
{
    Result<> moved = reach_.run(step.host, putDataAside(input_.project, step.directory, input_.stamp));
    if (moved)
        outcome_.kept << placeBefore(step);
    return moved;
}

Result<> Recovery::takeTheCopy(const RecoveryStep &step)
{
    Result<> taken =
        reach_.run(step.host, takeCopy(input_.project, input_.picture.restore, step.directory, input_.stamp));
    if (taken) {
        isCopyTaken_ = true;
        outcome_.kept << placeBefore(step);
    }
    return taken;
}

/// Until the copy has taken the place of the data, the cluster can go on as it was. Whoever was stopped last led, and starts first.
bool Recovery::goBack()
{
    bool isBack = true;
    for (auto step = input_.picture.steps.rbegin(); step != input_.picture.steps.rend(); ++step) {
        Result<> done;
        if (step->act == RecoveryAct::PutDataAside || step->act == RecoveryAct::TakeCopy) {
            done =
                reach_.run(step->host, putDataBack(step->directory, dataBeforeRestore(step->directory, input_.stamp)));
            if (done)
                outcome_.kept.removeAll(placeBefore(*step));
        } else if (step->act == RecoveryAct::StopPatroni) {
            done = reach_.run(step->host, patroni(true));
        }
        isBack = isBack && done;
    }
    return isBack;
}

/// An error before there is a leader, and how it leaves the cluster.
Error Recovery::leftBehind(Error error)
{
    if (!restores() || !reach_.isProtected())
        return error;
    if (!isCopyTaken_ && goBack()) {
        error.what += RecoveryText::tr("; Patroni was started again with the data of before");
        return error;
    }
    QStringList hints{RecoveryText::tr("the cluster may be down: howdahctl recover brings it back")};
    if (!error.hint.isEmpty())
        hints.prepend(error.hint);
    if (!outcome_.kept.isEmpty())
        hints << RecoveryText::tr("the data of before are in %1").arg(outcome_.kept.join(QStringLiteral(", ")));
    error.hint = hints.join(QStringLiteral("; "));
    return error;
}

Result<> Recovery::carryOut(const RecoveryStep &step)
{
    switch (step.act) {
    case RecoveryAct::StopPatroni: return reach_.run(step.host, patroni(false));
    case RecoveryAct::StartPatroni: return reach_.run(step.host, patroni(true));
    case RecoveryAct::StartEtcd: return reach_.run(step.host, startEtcd(input_.project));
    case RecoveryAct::StopEtcd: return reach_.run(step.host, stopEtcd(input_.project));
    case RecoveryAct::KeepEtcdData: {
        Result<> kept = reach_.run(step.host, keepEtcdData(input_.project, input_.stamp));
        if (kept)
            outcome_.kept << step.host + QLatin1Char(':') + keptEtcdData(input_.project, input_.stamp);
        return kept;
    }
    case RecoveryAct::ForceEtcd: return reach_.run(step.host, forceEtcd(input_.project));
    case RecoveryAct::CompactEtcd: return reach_.run(step.host, compactEtcd(input_.project));
    case RecoveryAct::DefragmentEtcd: return reach_.run(step.host, defragmentEtcd(input_.project));
    case RecoveryAct::DisarmEtcd: return reach_.run(step.host, disarmEtcd(input_.project));
    case RecoveryAct::RejoinEtcd: return rejoin(step);
    case RecoveryAct::AwaitQuorum: return awaitQuorum();
    case RecoveryAct::AwaitLeader: return awaitLeader(step);
    case RecoveryAct::AwaitMember: return awaitMember(step);
    case RecoveryAct::ArchiveWal: return reach_.run(step.host, archiveWal(input_.project));
    case RecoveryAct::RestoreCopy: return makeCopy(step);
    case RecoveryAct::PutDataAside: return putAside(step);
    case RecoveryAct::ForgetPosition: {
        const Result<QString> server = servingVoter();
        return server ? reach_.run(*server, forgetPosition(input_.project)) : Result<>(fail(server.error()));
    }
    case RecoveryAct::TakeCopy: return takeTheCopy(step);
    case RecoveryAct::EndRecovery: return reach_.run(step.host, endRecovery(input_.project, step.directory));
    case RecoveryAct::PutDataBack: return reach_.run(step.host, putDataBack(step.directory, step.renamedTo));
    case RecoveryAct::BackUp: return reach_.run(step.host, fullBackup(input_.project));
    }
    return {};
}

/// Somebody read the picture before agreeing to it, and a cluster may have come back by itself meanwhile. What would end its leader, or
/// make an etcd anew that has its quorum, must not be done then.
Result<> Recovery::confirmPicture()
{
    const auto makesEtcdAnew = [](const RecoveryStep &step) { return step.act == RecoveryAct::ForceEtcd; };
    const std::vector<RecoveryStep> &steps = input_.picture.steps;
    reach_.look();
    const ClusterStatus &now = reach_.status();
    const HostFacts leader = reach_.facts().value(now.leader);
    QString change;
    if (restores()) {
        const bool allThere = std::all_of(steps.begin(), steps.end(), [this](const RecoveryStep &step) {
            return step.host.isEmpty() || reach_.facts().contains(step.host);
        });
        change = now.leader.isEmpty()               ? RecoveryText::tr("nobody leads any more")
                 : now.leader != steps.front().host ? RecoveryText::tr("%1 leads by now").arg(now.leader)
                 : !allThere                        ? RecoveryText::tr("not all members answer")
                 : now.paused && steps.size() > 2   ? RecoveryText::tr("the cluster is paused")
                                                    : QString();
        // The copy has taken the next free timeline number, which a promotion takes as well.
        const int timeline = input_.picture.restore.leaderTimeline;
        if (change.isEmpty() && timeline > 0 && leaderTimeline(now, reach_.facts()) > timeline)
            change = RecoveryText::tr("the cluster has switched to a new timeline");
    } else if (!input_.picture.newest.isEmpty() && saysLeader(leader) && saysRunning(leader))
        change = RecoveryText::tr("%1 leads by now").arg(now.leader);
    else if (now.etcdHealthy > 0 && std::any_of(steps.begin(), steps.end(), makesEtcdAnew))
        change = RecoveryText::tr("etcd has its quorum again");
    if (change.isEmpty())
        return {};
    return fail(ErrorKind::Blocked, RecoveryText::tr("%1: nothing was done").arg(change),
                RecoveryText::tr("look again: there is something else to do than was agreed to"));
}

/// False: it ends here, and what is open is told.
Result<bool> Recovery::take(const RecoveryStep &step)
{
    reach_.note(step.title);
    // From here to the next leader there is no good place to stop.
    if (restores() && !hasLeader_ && step.act == RecoveryAct::StopPatroni && !reach_.isProtected()) {
        reach_.note(RecoveryText::tr("from here until there is a leader this cannot be stopped"));
        reach_.protect(true);
    }
    const Result<> done = carryOut(step);
    if (!done && !hasLeader_ && !reach_.isStopped())
        return fail(leftBehind(done.error()));
    if (step.act == RecoveryAct::AwaitLeader)
        reach_.protect(false);
    if (reach_.isStopped())
        return fail(ErrorKind::Cancelled, RecoveryText::tr("stopped at \"%1\"").arg(step.title),
                    !done && step.act == RecoveryAct::RestoreCopy
                        ? done.error().hint
                        : RecoveryText::tr("what was done before is kept: look again (howdahctl recover)"));
    // With a leader, a member that does not come back is told at the end. Before etcd is made anew, what it had must be safe, and no
    // other voter may answer.
    // Where etcd stays full, nobody can be chosen to lead.
    const bool mustHold = step.act == RecoveryAct::KeepEtcdData || step.act == RecoveryAct::StopEtcd
                          || step.act == RecoveryAct::CompactEtcd || step.act == RecoveryAct::DefragmentEtcd
                          || step.act == RecoveryAct::DisarmEtcd;
    if (!done && mustHold)
        return fail(done.error());
    if (!done)
        outcome_.open << describe(done.error());
    // Nobody is copied from a backup of what a restore has left behind.
    if (!done && step.act == RecoveryAct::BackUp) {
        outcome_.open << RecoveryText::tr("%1 serves alone: howdahctl recover makes the backup, and starts the others")
                             .arg(step.host);
        return false;
    }
    hasLeader_ = hasLeader_ || step.act == RecoveryAct::AwaitLeader;
    return true;
}

Result<RecoverOutcome> Recovery::run()
{
    const Clock::time_point began = Clock::now();
    if (const Result<> confirmed = confirmPicture(); !confirmed)
        return fail(confirmed.error());
    hasLeader_ = input_.picture.newest.isEmpty() && !restores();
    for (const RecoveryStep &step : input_.picture.steps) {
        const Result<bool> goesOn = take(step);
        if (!goesOn)
            return fail(goesOn.error());
        if (!*goesOn)
            break;
    }
    reach_.look();
    outcome_.after = reach_.status();
    if (const HostFacts leader = reach_.facts().value(reach_.status().leader); !reach_.status().leader.isEmpty()) {
        if (leader.patroni)
            outcome_.timeline = leader.patroni->value(QLatin1String("timeline")).toInt();
        if (!leader.control.isEmpty())
            outcome_.systemIdentifier = leader.control.first().systemIdentifier;
    }
    outcome_.took = std::chrono::duration_cast<std::chrono::milliseconds>(Clock::now() - began);
    return std::move(outcome_);
}

} // namespace

Result<RecoverOutcome> recover(const RecoverInput &input, std::stop_token stop)
{
    const OperationForecast &forecast = input.picture.forecast;
    if (forecast.refused)
        return fail(*forecast.refused);
    if (const Result<> agreed = input.consent.covers(forecast.peril.losses); !agreed)
        return fail(agreed.error());
    Result<RecoverOutcome> outcome = Recovery(input, std::move(stop)).run();
    if (!outcome)
        return fail(redacted(outcome.error(), input.redactor));
    for (QString &open : outcome->open)
        open = input.redactor.redact(open);
    return outcome;
}

} // namespace howdah
