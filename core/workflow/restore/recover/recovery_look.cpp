#include "core/workflow/restore/recover/recovery_look.h"

#include "core/cluster/operation/operation_parts.h"
#include "core/cluster/status/cluster_status.h"
#include "core/cluster/status/data_disk.h"
#include "core/cluster/status/promotion_rule.h"
#include "core/facts/host/fstab.h"
#include "core/facts/postgres/lsn.h"
#include "core/facts/postgres/other_servers.h"
#include "core/plan/context.h"
#include "core/plan/out_of_service.h"
#include "core/workflow/restore/point_in_time/restore_commands.h"
#include "core/workflow/restore/recover/held_lock.h"
#include "core/workflow/restore/recover/recovery_request.h"
#include "core/workflow/restore/recovery_text.h"

#include <algorithm>

namespace howdah {

namespace {

QString silenceOf(const QString &host, const QMap<QString, Error> &failures)
{
    const auto failure = failures.constFind(host);
    return failure == failures.constEnd() ? RecoveryText::tr("no information is available") : failure->what;
}

void addControl(MemberFound &member, const ControlData &control, const std::optional<WalFact> &wal)
{
    member.data = control.systemIdentifier.isEmpty() ? DataFound::Unreadable : DataFound::Cluster;
    member.systemIdentifier = control.systemIdentifier;
    member.state = control.state;
    member.lastCheckpoint = control.checkpointTime;
    if (member.data != DataFound::Cluster)
        return;
    WalPosition position{control.timeline.toInt(), lsnFrom(control.checkpointLocation).value_or(0)};
    position =
        std::max(position, WalPosition{control.minRecoveryLine.toInt(), lsnFrom(control.minRecoveryEnd).value_or(0)});
    // A server that was shut down in order has nothing behind that checkpoint.
    member.isExact = control.state == QLatin1String("shut down");
    if (wal && wal->timeline > 0 && WalPosition{wal->timeline, wal->end} > position)
        position = {wal->timeline, wal->end};
    if (wal) {
        member.isExact = member.isExact || wal->isExact;
        member.switches = wal->switches;
    }
    if (position.timeline > 0)
        member.position = position;
}

std::optional<WalFact> walIn(const QString &directory, const HostFacts &facts)
{
    const auto wal = facts.wal.constFind(directory);
    return wal == facts.wal.constEnd() ? std::nullopt : std::optional(*wal);
}

/// A server that runs knows better than its files.
void addRunning(MemberFound &member, const HostFacts &facts)
{
    if (!facts.patroni)
        return;
    const QJsonValue xlog = facts.patroni->value(QLatin1String("xlog"));
    WalPosition now{facts.patroni->value(QLatin1String("timeline")).toInt(), 0};
    for (const char *key : {"location", "received_location", "replayed_location"})
        now.lsn = std::max(now.lsn, static_cast<quint64>(xlog[QLatin1String(key)].toInteger()));
    if (!member.postgresRuns || now.timeline == 0 || now.lsn == 0)
        return; // still starting: it says nothing of how far it will come
    member.position = std::max(member.position.value_or(now), now);
    member.isExact = true;
}

/// A restore renames the data, and keeps the member from starting with its host until it is through. Who has lost his data otherwise is not
/// given those of long ago.
void addRenamed(MemberFound &member, const QStringList &directories, const HostFacts &facts)
{
    if (member.data != DataFound::Absent || member.patroniEnabled || member.postgresRuns)
        return;
    for (const QString &directory : directories) {
        const QString begin = dataBeforeRestore(directory, {});
        const auto renamed = facts.control.lowerBound(begin);
        if (renamed == facts.control.cend() || !renamed.key().startsWith(begin))
            continue;
        addControl(member, *renamed, walIn(renamed.key(), facts));
        member.data = DataFound::Renamed;
        member.dataDirectory = directory;
        member.renamedTo = renamed.key();
        return;
    }
}

void addWorkingCopy(MemberFound &member, const QStringList &directories, const HostFacts &facts)
{
    for (const QString &directory : directories) {
        if (member.data == DataFound::Absent && facts.partialCopies.contains(workingCopy(directory))) {
            member.hasWorkingCopy = true;
            member.dataDirectory = directory;
        }
    }
}

void addFaults(MemberFound &member, const Project &project, const QStringList &directories, const HostFacts &facts)
{
    if (!facts.live)
        member.failure = facts.lastWords.value(project.patroniUnit());
    member.unmounted = unmountedDataDisk(project, directories, facts);
    if (member.unmounted.isEmpty()) {
        member.fullDisk = fullDataDisk(project, facts);
        return;
    }
    member.isInFstab = !unmountedFstabEntry(member.unmounted, facts).isEmpty();
    member.data = DataFound::Unreadable; // what lies below the empty mount point is not its data
    member.recovering = false;
}

/// The mark of restored data is gone before the control data show the new timeline. A unit that has ended is "active (exited)".
bool isBeingOpened(const HostFacts &facts)
{
    const UnitFact unit = facts.unit(endRecoveryUnit());
    return unit.active == QLatin1String("activating")
           || (unit.active == QLatin1String("active") && unit.sub != QLatin1String("exited"));
}

MemberFound memberFrom(const Project &project, const Host &host, const ClusterFacts &all,
                       const QMap<QString, Error> &failures)
{
    MemberFound member;
    member.name = host.name;
    if (!all.contains(host.name)) {
        member.silence = silenceOf(host.name, failures);
        return member;
    }
    const HostFacts &facts = *all.constFind(host.name);
    const UnitFact unit = facts.unit(ClusterPaths(project.cluster).patroniUnit());
    member.hasUnit = unit.load == QLatin1String("loaded");
    member.patroniRuns = facts.patroni.has_value() || unit.active == QLatin1String("active")
                         || unit.active == QLatin1String("activating");
    member.patroniEnabled = unit.enabled == QLatin1String("enabled");
    member.portTaker = strangerOn(project.postgres.port, project.patroniUnit(), facts);
    member.postgresRuns =
        member.portTaker.isEmpty() && (facts.live.has_value() || facts.isListening(project.postgres.port));
    member.leads = saysLeader(facts) && saysRunning(facts);
    member.restorable = startFailuresOf(project.cluster, host.name, all);
    std::erase_if(member.restorable, [](const StartFailure &failure) { return !failure.lastStarted; });
    member.data = DataFound::Absent;
    const QStringList directories = recoveryRequest(project, host).dataDirectories;
    for (const QString &directory : directories) {
        const FileFact &file = facts.file(directory);
        const auto control = facts.control.constFind(directory);
        const bool isThere = control != facts.control.constEnd() || file.kind != FileKind::Absent;
        if (!isThere && !member.dataDirectory.isEmpty())
            continue;
        member.dataDirectory = directory;
        if (control != facts.control.constEnd()) {
            addControl(member, *control, walIn(directory, facts));
            break;
        }
        if (isThere)
            member.data = file.kind == FileKind::Directory && file.empty ? DataFound::Empty : DataFound::Unreadable;
    }
    member.recovering = project.backup.type != RepositoryType::None && !member.postgresRuns
                        && (isBeingOpened(facts) || (facts.recovering.contains(member.dataDirectory) && !member.led()));
    addRenamed(member, directories, facts);
    addWorkingCopy(member, directories, facts);
    addRunning(member, facts);
    addFaults(member, project, directories, facts);
    return member;
}

VoterFound voterFrom(const Project &project, const Host &host, const ClusterFacts &all,
                     const QMap<QString, Error> &failures)
{
    VoterFound voter;
    voter.host = host.name;
    if (!all.contains(host.name)) {
        voter.silence = silenceOf(host.name, failures);
        return voter;
    }
    const HostFacts &facts = *all.constFind(host.name);
    voter.unit = facts.unit(project.etcdUnit()).active;
    voter.answers = facts.etcd.has_value();
    voter.healthy = facts.hasQuorum();
    voter.leads = facts.etcd && !facts.etcd->member.isEmpty() && facts.etcd->leader == facts.etcd->member;
    voter.runs = voter.healthy || voter.answers || voter.unit == QLatin1String("active")
                 || voter.unit == QLatin1String("activating");
    voter.hasData = facts.etcdStore.has_value();
    if (!voter.hasData && !voter.answers)
        voter.unmounted = unmountedFstabEntry(etcdDataDirectory(project), facts);
    if (facts.etcdStore) {
        voter.term = facts.etcdStore->term;
        voter.index = facts.etcdStore->index;
        voter.revision = facts.etcdStore->revision;
    }
    if (facts.etcd) {
        voter.term = std::max(voter.term, facts.etcd->term);
        voter.index = std::max(voter.index, facts.etcd->index);
    }
    if (voter.healthy && facts.etcdMembers) {
        // One that has not been given its vote has not joined: the joining was cut short.
        for (const QJsonValue member : *facts.etcdMembers) {
            if (!member[QLatin1String("isLearner")].toBool())
                voter.members << member[QLatin1String("name")].toString();
        }
        voter.members.sort();
    }
    return voter;
}

bool canRecoverWithout(const QString &name, const Project &project, const ClusterFacts &facts)
{
    const auto hasVote = [&](const Host *host) {
        return host->name != name && voterFrom(project, *host, facts, {}).hasData;
    };
    const auto hasData = [&](const Host *host) {
        return host->name != name && memberFrom(project, *host, facts, {}).position;
    };
    const std::vector<const Host *> voters = project.withRole(Role::Etcd);
    return std::ranges::count_if(voters, hasVote) > std::ssize(voters) / 2
           && std::ranges::any_of(project.withRole(Role::Postgres), hasData);
}

} // namespace

QString text(const WalPosition &position)
{
    return RecoveryText::tr("timeline %1, %2").arg(position.timeline).arg(lsnText(position.lsn));
}

bool RecoveryLook::hasQuorum() const
{
    return std::any_of(voters.begin(), voters.end(), [](const VoterFound &voter) { return voter.healthy; });
}

const MemberFound *RecoveryLook::member(const QString &name) const
{
    const auto found =
        std::find_if(members.begin(), members.end(), [&](const MemberFound &member) { return member.name == name; });
    return found == members.end() ? nullptr : &*found;
}

RecoveryLook recoveryLook(const Project &project, const ClusterFacts &allFacts, const QMap<QString, Error> &allFailures)
{
    // Nothing can be started on a host that is out of service. If the others suffice, it counts as one that does not answer.
    ClusterFacts facts = allFacts;
    QMap<QString, Error> failures = allFailures;
    for (const QString &name : hostsOutOfService(project, allFacts)) {
        if (canRecoverWithout(name, project, facts) && facts.remove(name) > 0)
            failures.insert(name, refusalOfOutOfService(name, Words::tr("takes no part in the recovery")));
    }
    RecoveryLook look;
    look.copiesBackups = project.backup.type != RepositoryType::None && project.backup.replicasFromBackup;
    for (const Host *host : project.withRole(Role::Postgres))
        look.members.push_back(memberFrom(project, *host, facts, failures));
    for (const Host *host : project.withRole(Role::Etcd))
        look.voters.push_back(voterFrom(project, *host, facts, failures));
    for (const HostFacts &host : facts) {
        if (host.patroniKeys && (!look.keys || !host.patroniKeys->initialize.isEmpty()))
            look.keys = host.patroniKeys;
    }
    const ClusterStatus status = clusterStatus(project, facts);
    look.silentStore = status.store.silent;
    look.fullEtcd = status.etcd.isFull();
    look.isSynchronous = synchronousModeInEffect(status) != SynchronousMode::Off;
    if (status.leader.isEmpty())
        look.awaited = awaitedByElection(candidateVerdicts(status, {}));
    look.paused = status.paused || (look.keys && look.keys->paused);
    // The lock outlives a crash of its holder: a member that answers is the leader only if it says so itself.
    for (const MemberFound &member : look.members) {
        if (member.leads)
            look.leader = member.name;
    }
    addLockHolder(look, status);
    return look;
}

} // namespace howdah
