#include "core/cluster/status/cluster_status.h"

#include "core/cluster/status/backup_disk.h"
#include "core/cluster/status/following.h"
#include "core/cluster/status/local_commits.h"
#include "core/cluster/status/member_detail.h"
#include "core/cluster/status/member_list.h"
#include "core/cluster/status/member_report.h"
#include "core/cluster/status/repository_status.h"
#include "core/cluster/status/restore_tests.h"
#include "core/cluster/status/writers.h"
#include "core/facts/member/member_comparison.h"
#include "core/facts/postgres/running_versions.h"
#include "core/project/availability/effective_patroni.h"
#include "core/project/availability/patroni_keys.h"
#include "core/project/member_slot.h"
#include "core/project/tls_names.h"
#include "core/tls/certificate.h"
#include "core/tls/cluster_certificates.h"

#include <QSet>

#include <algorithm>

namespace howdah {

namespace {

/// Does a member that is listed as the leader say itself that it is none? Without etcd's quorum Patroni goes on telling the list it last
/// read, while the leader has long become read-only; and whoever has the lock of a leader takes no writes before it is promoted.
bool deniesLeading(const HostFacts &facts)
{
    const MemberRole role = reportedRole(facts);
    return role == MemberRole::Replica || role == MemberRole::Demoted;
}

/// What a member's own answer has of its entry in the list, where it arrives with a delay of up to loop_wait. That it runs says nothing of
/// whether it follows, so that alone is no newer state. A whole answer, which PostgreSQL took part in, names whatever is set.
QJsonObject ownFigures(const QJsonObject &own)
{
    QJsonObject figures;
    const QString state = own.value(QLatin1String("state")).toString();
    const QString follows = own.value(QLatin1String("replication_state")).toString();
    if (const QString &told = state == QLatin1String("running") ? follows : state; !told.isEmpty())
        figures.insert(QStringLiteral("state"), told);
    if (const QJsonValue timeline = own.value(QLatin1String("timeline")); timeline.toInt() > 0)
        figures.insert(QStringLiteral("timeline"), timeline);
    const bool isWhole = postmasterStart(own).isValid();
    for (const char *key : {"pending_restart", "pending_restart_reason", "tags", "scheduled_restart"}) {
        const QJsonValue value = own.value(QLatin1String(key));
        if (isWhole || !value.isUndefined())
            figures.insert(QLatin1String(key), value.isUndefined() ? QJsonValue(QJsonValue::Null) : value);
    }
    return figures;
}

/// An entry of the list with what the member itself answers, if it does, in place of what the list has. Role and lag are the cluster's to
/// tell.
QJsonObject withOwnFigures(QJsonObject entry, const HostFacts &facts)
{
    if (!facts.patroni)
        return entry;
    const QJsonObject figures = ownFigures(*facts.patroni);
    for (auto it = figures.begin(); it != figures.end(); ++it)
        entry.insert(it.key(), it.value());
    return entry;
}

/// A member's entry in a list that nobody can read.
QJsonObject ownEntry(const QString &name, const QJsonObject &own, const std::optional<qint64> &written)
{
    QJsonObject entry{{QStringLiteral("name"), name}, {QStringLiteral("state"), own.value(QLatin1String("state"))}};
    entry.insert(QStringLiteral("role"), own.value(QLatin1String("role")).toString());
    for (const QLatin1String role : {QLatin1String("sync_standby"), QLatin1String("quorum_standby")}) {
        if (own.value(role).toBool())
            entry.insert(QStringLiteral("role"), role);
    }
    const QJsonValue replayed = own.value(QLatin1String("xlog"))[QLatin1String("replayed_location")];
    if (written && replayed.isDouble())
        entry.insert(QStringLiteral("lag"), std::max<qint64>(0, *written - replayed.toInteger()));
    return entry;
}

/// The members one by one, where none of them can read the list.
QJsonArray askedOneByOne(const ClusterFacts &facts)
{
    std::optional<qint64> written;
    for (const HostFacts &host : facts) {
        if (saysLeader(host))
            written = host.patroni->value(QLatin1String("xlog"))[QLatin1String("location")].toInteger();
    }
    QJsonArray members;
    for (auto it = facts.cbegin(); it != facts.cend(); ++it) {
        if (it->patroni)
            members.append(ownEntry(it.key(), *it->patroni, written));
    }
    return members;
}

/// Patroni goes on telling the list that it last read: whether it reads the store is seen in when it did so last.
StoreLink storeLink(const Project &project, const ClusterFacts &facts)
{
    StoreLink link;
    qint64 seen = 0;
    bool told = false;
    bool reads = false;
    bool leadsWithoutLock = false;
    for (const HostFacts &host : facts) {
        if (!host.patroni) {
            reads = reads || host.patroniCluster;
            continue;
        }
        told = true;
        const qint64 last = host.patroni->value(QLatin1String("dcs_last_seen")).toInteger();
        seen = std::max(seen, last);
        // Both times are of the host's own clock.
        const bool fresh = last == 0 || host.clock / 1000 - last <= project.patroni.ttl;
        reads = reads || (host.patroniCluster && fresh);
        const bool isInFailsafe = host.patroni->value(QLatin1String("failsafe_mode_is_active")).toBool();
        link.failsafe = link.failsafe || isInFailsafe;
        leadsWithoutLock = leadsWithoutLock || (isInFailsafe && saysLeader(host));
    }
    // If only the leader is cut off from etcd, the replicas read a list without it, although it still accepts writes.
    link.silent = told && (!reads || leadsWithoutLock);
    if (!link.silent)
        return {};
    if (seen > 0)
        link.seen = QDateTime::fromSecsSinceEpoch(seen, Qt::UTC);
    return link;
}

/// What the leader's PostgreSQL sees of those who follow it.
void addReplication(ClusterStatus &status, const ClusterFacts &facts)
{
    const HostFacts &leader = hostIn(facts, status.leader);
    int timeline = 0;
    for (const MemberStatus &member : status.members)
        timeline = member.name == status.leader ? member.timeline : timeline;
    for (MemberStatus &member : status.members) {
        const HostFacts &own = hostIn(facts, member.name);
        member.loginFault = own.loginFault;
        if (own.live) {
            member.sessions = own.live->sessions;
            if (own.live->connections > 0)
                member.maxSessions = own.live->connections - own.live->reserved;
        }
        if (!leader.live)
            continue;
        const std::vector<SlotFact> &leaderSlots = leader.live->risks.replicationSlots;
        member.slotLost = std::any_of(leaderSlots.begin(), leaderSlots.end(), [&](const SlotFact &slot) {
            return slot.lost && slot.name == memberSlotName(member.name);
        });
        for (const ReplicationFact &row : leader.live->replication) {
            if (row.name != member.name)
                continue;
            member.receiveBehind = row.receiveBehind;
            member.replayBehind = row.replayBehind;
            member.replayDelay = row.replayDelay;
            // Patroni may go on naming the old timeline of a replica that was copied during a failover, long after it went over to the new
            // one. To who could not follow, the leader streams nothing.
            if (timeline != 0 && row.state == QLatin1String("streaming"))
                member.timeline = timeline;
        }
    }
}

void addComparison(ClusterStatus &status, const ClusterFacts &facts)
{
    const auto leader = facts.constFind(status.leader);
    for (MemberStatus &member : status.members) {
        const auto own = facts.constFind(member.name);
        if (own != facts.constEnd() && own->member && !own->member->unloggedOnReplica.isEmpty())
            status.unloggedOnReplicas = own->member->unloggedOnReplica;
        if (leader == facts.constEnd() || own == facts.constEnd())
            continue;
        member.differences = compareWithLeader(*own, *leader);
        if (own == leader && own->member && (own->member->complete || !own->member->unloggedTables.isEmpty()))
            member.unloggedTables = own->member->unloggedTables;
    }
}

QStringList ownSlots(const HostFacts &facts, const QJsonObject &permanent)
{
    QStringList names = facts.live ? facts.live->logicalSlots : QStringList();
    names.removeIf([&](const QString &name) { return permanent.contains(name); });
    return names;
}

QDateTime timeOf(const QJsonValue &value)
{
    return QDateTime::fromString(value.toString(), Qt::ISODateWithMs).toUTC();
}

std::optional<ScheduledSwitchover> scheduledIn(const QJsonObject &list)
{
    const QJsonValue found = list.value(QLatin1String("scheduled_switchover"));
    const QDateTime at = timeOf(found[QLatin1String("at")]);
    if (!at.isValid())
        return std::nullopt;
    return ScheduledSwitchover{at, found[QLatin1String("from")].toString(), found[QLatin1String("to")].toString()};
}

std::optional<qint64> diskUsed(const Project &project, const HostFacts &facts)
{
    std::optional<qint64> used;
    for (const Mount &mount : dataMounts(project, facts))
        used = used.value_or(0) + mount.size - mount.available;
    return used;
}

MemberStatus memberFrom(const Project &project, const Host &host, const QJsonArray &listed, const HostFacts &facts)
{
    MemberStatus member;
    member.name = host.name;
    member.address = host.memberAddress();
    member.state = QStringLiteral("missing");
    member.patroniAnswers = facts.patroni || facts.patroniCluster;
    member.noFailover = host.tags.noFailover;
    member.noSync = host.tags.noSync;
    member.diskUsed = diskUsed(project, facts);
    if (!facts.control.isEmpty()) {
        member.dataDirectory = facts.control.firstKey();
        // The sum only rules out what cannot fit; copy_beside.sh checks each filesystem.
        std::set<const Mount *> mounts;
        for (const QString &directory : QStringList{member.dataDirectory} + linkedDirectories(facts)) {
            if (const Mount *mount = mountOf(directory, facts); mount != nullptr && mounts.insert(mount).second)
                member.freeBesideData = member.freeBesideData.value_or(0) + mount->available;
        }
    }
    if (facts.patroni) {
        member.patroni = facts.patroni->value(QLatin1String("patroni"))[QLatin1String("version")].toString();
        member.watchdogFailed = facts.patroni->value(QLatin1String("watchdog_failed")).toBool();
        member.systemIdentifier = facts.patroni->value(QLatin1String("database_system_identifier")).toString();
    }
    for (const QJsonValue listedEntry : listed) {
        if (listedEntry[QLatin1String("name")].toString() != host.name)
            continue;
        const QJsonObject entry = withOwnFigures(listedEntry.toObject(), facts);
        const QString role = entry.value(QLatin1String("role")).toString();
        member.role = parseMemberRole(role);
        if (member.role == MemberRole::Other)
            member.otherRole = role;
        member.state = entry.value(QLatin1String("state")).toString();
        member.timeline = entry.value(QLatin1String("timeline")).toInt();
        member.pendingRestart = entry.value(QLatin1String("pending_restart")).toBool();
        member.pending = pendingSettings(entry.value(QLatin1String("pending_restart_reason")).toObject());
        if (const QJsonValue lag = entry.value(QLatin1String("lag")); lag.isDouble())
            member.lag = lag.toInteger();
        const QJsonValue tags = entry.value(QLatin1String("tags"));
        member.noFailover = tags[u"nofailover"].toBool() || tags[u"failover_priority"].toInt(1) <= 0;
        member.noSync = tags[u"nosync"].toBool() || tags[u"sync_priority"].toInt(1) <= 0;
        member.noLoadBalance = tags[QLatin1String("noloadbalance")].toBool();
        member.restartsAt = timeOf(entry.value(QLatin1String("scheduled_restart"))[QLatin1String("schedule")]);
        if (facts.patroni)
            member.started = postmasterStart(*facts.patroni);
    }
    const MemberReport report = memberReport(project.cluster, facts);
    member.isStalled = report.isFenced || !report.faults.empty();
    member.awaitsArchive = report.awaitsArchive;
    member.noReaders = report.noReaders;
    if (isLeaderRole(member.role) && deniesLeading(facts))
        member.role = MemberRole::Replica;
    return member;
}

void markUnreadMembers(ClusterStatus &status, const ClusterFacts &facts)
{
    for (MemberStatus &member : status.members) {
        if (facts.contains(member.name))
            continue;
        member.state = QStringLiteral("unknown");
        status.isListUnread = true;
    }
}

/// Adds the members that Patroni lists and the project lacks. Without etcd the list is out of date; then only a leader that still confirms
/// itself to the other members, in failsafe mode, is known to be there.
void addMembersNotInProject(ClusterStatus &status, const Project &project, const QJsonArray &listed)
{
    for (const QJsonValue entry : listed) {
        Host host;
        host.name = entry[QLatin1String("name")].toString();
        host.address = entry[QLatin1String("host")].toString();
        if (const Host *known = project.findHost(host.name);
            host.name.isEmpty() || (known != nullptr && known->has(Role::Postgres)))
            continue;
        MemberStatus member = memberFrom(project, host, listed, {});
        member.inProject = false;
        const bool isLeader = isLeaderRole(member.role);
        if (status.store.silent && !(isLeader && status.store.failsafe && status.leader.isEmpty()))
            continue;
        if (isLeader)
            status.leader = member.name;
        status.members.push_back(std::move(member));
    }
}

/// Of the files that were asked for with their content, those that are certificates.
void addCertificates(ClusterStatus &status, const HostFacts &facts)
{
    const QDateTime renewedBefore = QDateTime::fromMSecsSinceEpoch(facts.clock, Qt::UTC).addDays(renewalDays);
    for (auto file = facts.files.cbegin(); file != facts.files.cend(); ++file) {
        const Result<CertificateInfo> info =
            file->content ? readCertificate(*file->content) : fail(ErrorKind::Parse, {});
        if (!info)
            continue;
        const bool isCompany = file.key() == tlsCertificateFile(status.cluster, companyServerService)
                               || file.key() == tlsCertificateFile(status.cluster, companyPoolerService);
        const bool isOwn = file.key().startsWith(tlsDirectory(status.cluster)) && !info->isAuthority && !isCompany;
        status.certificates.push_back(
            {facts.host, file.key(), info->until, isOwn && info->until <= renewedBefore, isOwn, isCompany});
    }
}

/// Keys that were read under a leader may be out of date.
std::optional<SyncState> syncStateWithoutLeader(const ClusterStatus &status, const ClusterFacts &facts)
{
    for (const HostFacts &host : facts) {
        if (status.leader.isEmpty() && host.patroniKeys && host.patroniKeys->configured
            && host.patroniKeys->leader.isEmpty())
            return host.patroniKeys->sync;
    }
    return std::nullopt;
}

qint64 lagLimitOf(const PatroniSettings &live, const PatroniSettings &wanted)
{
    return live.maximumLagOnFailover < unlimitedLag ? live.maximumLagOnFailover : wanted.maximumLagOnFailover;
}

} // namespace

std::optional<bool> MemberStatus::takesClients() const
{
    if (loginFault && loginFault->kind != LoginFault::Kind::Unseen)
        return loginFault->kind == LoginFault::Kind::Barred; // somebody answered
    return sessions ? std::optional(!isFull()) : std::nullopt;
}

ClusterStatus ClusterStatus::withOnlyRepository(int number) const
{
    const RepositoryStatus only = repository(number);
    ClusterStatus status = *this;
    for (std::vector<BackupStatus> *list : {&status.backups, &status.earlierBackups})
        std::erase_if(*list, [number](const BackupStatus &backup) { return backup.repository != number; });
    status.repositoryRead = only.read;
    status.repositoryFault = only.fault;
    status.archivedFrom = only.archivedFrom;
    status.archivedTo = only.archivedTo;
    status.secondRepository.reset();
    return status;
}

bool ClusterStatus::isHealthy() const
{
    const bool allRun = std::all_of(members.begin(), members.end(), [this](const MemberStatus &member) {
        // A replica that is not in the project has its alerts. Nothing can be checked on such a leader, and unknown is not healthy.
        if (!member.inProject || isExcused(member.name))
            return member.name != leader;
        return (member.patroniAnswers || member.name != leader) && !member.ahead && !member.cutOff
               && !member.takesWrites && !member.isStalled && member.takesClients().value_or(!member.loginFault)
               && member.state.isHealthy();
    });
    // Patroni 3.0 says running also of a replica that could not follow the last failover.
    QSet<int> timelines;
    for (const MemberStatus &member : members) {
        if (member.inProject && member.timeline != 0 && !isExcused(member.name))
            timelines << member.timeline;
    }
    const auto excusedVoters = std::ranges::count_if(
        etcd.voters, [this](const EtcdVoterStatus &voter) { return !voter.healthy && isExcused(voter.host); });
    return !leader.isEmpty() && allRun && timelines.size() <= 1 && etcdHealthy + excusedVoters == etcdVoters
           && (excusedVoters == 0 || etcdHealthy > 0) && etcd.alarms.isEmpty()
           && std::ranges::all_of(unreachable, [this](const QString &host) { return isExcused(host); });
}

ClusterStatus clusterStatus(const Project &project, const ClusterFacts &facts)
{
    ClusterStatus status;
    status.cluster = project.cluster;
    status.patroniUnit = project.patroniUnit();
    status.postgresPort = project.postgres.port;
    status.services = serviceStatuses(project, facts);
    status.patroni = effectivePatroni(project, {oldestRunningPatroni(facts)});
    QJsonObject permanentSlots;
    for (const HostFacts &host : facts) {
        if (!host.patroniConfig)
            continue;
        permanentSlots = host.patroniConfig->value(QLatin1String("slots")).toObject();
        status.patroni = liveSettings(project.patroni, *host.patroniConfig);
        status.accessRules = host.patroniConfig->value(u"postgresql")[u"pg_hba"].toVariant().toStringList();
    }
    status.lagLimit = lagLimitOf(status.patroni, project.patroni);
    const QJsonObject list = memberList(facts);
    status.store = storeLink(project, facts);
    // Patroni cannot report its configuration without etcd.
    status.failsafeMode = status.patroni.failsafeMode == FailsafeMode::On || status.store.failsafe;
    const QJsonArray members =
        status.store.silent ? askedOneByOne(facts) : list.value(QLatin1String("members")).toArray();
    status.etcd = etcdStatus(project, facts);
    status.etcdVoters = static_cast<int>(status.etcd.voters.size());
    status.etcdHealthy = status.etcd.healthy();
    status.balancers = balancerStatuses(project, facts);
    status.paused = list.value(QLatin1String("pause")).toBool()
                    || (status.store.silent && std::any_of(facts.begin(), facts.end(), [](const HostFacts &host) {
                            return host.patroni && host.patroni->value(QLatin1String("pause")).toBool();
                        }));
    status.scheduled = scheduledIn(list);
    status.hasForeignHttps = project.isForeign() && list[u"members"][0][u"api_url"].toString().startsWith(u"https:");
    status.restoreTests = restoreTestsOf(project, facts);
    for (const Host &host : project.hosts) {
        const HostFacts &found = hostIn(facts, host.name);
        if (!facts.contains(host.name))
            status.unreachable << host.name;
        addCertificates(status, found);
        if (!host.has(Role::Postgres))
            continue;
        status.members.push_back(memberFrom(project, host, members, found));
        if (isLeaderRole(status.members.back().role))
            status.leader = host.name;
    }
    if (status.store.silent || list.isEmpty())
        markUnreadMembers(status, facts);
    status.site = siteStatus(project, facts);
    addRepositoryStatus(status, project, facts);
    addBackupDisks(status, project, facts);
    addMembersNotInProject(status, project, list.value(QLatin1String("members")).toArray());
    std::stable_sort(status.certificates.begin(), status.certificates.end(),
                     [](const CertificateStatus &a, const CertificateStatus &b) { return a.until < b.until; });
    status.sync = syncStateWithoutLeader(status, facts);
    addReplication(status, facts);
    addWriters(status, facts, project.postgres.port);
    addComparison(status, facts);
    status.localCommits = localCommitScopes(facts, status.leader);
    status.logical = logicalReplication(project, status.leader, facts);
    for (MemberStatus &member : status.members) {
        member.ownSlots = ownSlots(hostIn(facts, member.name), permanentSlots);
        member.ahead = member.takesWrites ? std::nullopt : aheadOfLeader(status, member, facts);
        member.cutOff = !member.ahead && !member.takesWrites && onlySeemsToStream(status, member, facts);
        if (member.ahead || member.takesWrites) {
            member.lag.reset();
            member.receiveBehind.reset();
            member.replayBehind.reset();
        }
    }
    status.absences = hostAbsences(project, facts, status);
    return status;
}

} // namespace howdah
