#include "core/cluster/status/cluster_status.h"

#include "core/cluster/status/restore_estimate.h"
#include "core/cluster/status/restore_tests.h"
#include "core/cluster/status/unit_state.h"

#include <algorithm>

namespace howdah {

namespace {

template <typename T> QJsonValue numberOrNull(const std::optional<T> &number)
{
    return number ? QJsonValue(*number) : QJsonValue();
}

QJsonObject toJson(const EtcdStatus &etcd)
{
    QJsonArray members;
    for (const EtcdVoterStatus &voter : etcd.voters)
        members.append(QJsonObject{{QStringLiteral("host"), voter.host},
                                   {QStringLiteral("reached"), voter.reached},
                                   {QStringLiteral("healthy"), voter.healthy},
                                   {QStringLiteral("leads"), voter.leads},
                                   {QStringLiteral("version"), voter.version},
                                   {QStringLiteral("bytes"), voter.size}});
    return {{QStringLiteral("voters"), static_cast<int>(etcd.voters.size())},
            {QStringLiteral("healthy"), etcd.healthy()},
            {QStringLiteral("needed"), etcd.needed()},
            {QStringLiteral("quorum"), etcd.spare() >= 0},
            {QStringLiteral("quorum_known"), etcd.isQuorumKnown()},
            {QStringLiteral("survives"), std::max(0, etcd.spare())},
            {QStringLiteral("leader"), etcd.leader},
            {QStringLiteral("alarms"), QJsonArray::fromStringList(etcd.alarms)},
            {QStringLiteral("members"), members}};
}

QJsonObject toJson(const BalancedPort &port)
{
    QJsonArray servers;
    for (const BalancedServer &server : port.servers)
        servers.append(QJsonObject{{QStringLiteral("member"), server.member},
                                   {QStringLiteral("up"), server.up},
                                   {QStringLiteral("status"), server.status},
                                   {QStringLiteral("check"), server.check},
                                   {QStringLiteral("sessions"), server.sessions}});
    return {{QStringLiteral("port"), port.port},
            {QStringLiteral("sessions"), port.sessions},
            {QStringLiteral("up"), port.up()},
            {QStringLiteral("servers"), servers}};
}

QJsonArray poolersJson(const BalancerStatus &balancer)
{
    QJsonArray all;
    for (const PoolerStatus &pooler : balancer.poolers) {
        const PoolerFact figures = pooler.figures.value_or(PoolerFact());
        const auto known = [&](const QJsonValue &value) { return pooler.figures ? value : QJsonValue(); };
        all.append(QJsonObject{{QStringLiteral("port"), pooler.port},
                               {QStringLiteral("read_only"), pooler.readOnly},
                               {QStringLiteral("runs"), balancer.reached ? QJsonValue(pooler.runs) : QJsonValue()},
                               {QStringLiteral("paused"), known(figures.paused)},
                               {QStringLiteral("active_clients"), known(figures.active)},
                               {QStringLiteral("waiting_clients"), known(figures.waiting)},
                               {QStringLiteral("max_clients"), known(figures.maxClients)},
                               {QStringLiteral("longest_wait_ms"), known(figures.longestWait)}});
    }
    return all;
}

QJsonValue virtualIpJson(const BalancerStatus &balancer)
{
    if (!balancer.virtualIp)
        return {};
    const VirtualIpStatus &own = *balancer.virtualIp;
    return QJsonObject{{QStringLiteral("address"), own.address},
                       {QStringLiteral("held"), own.held ? QJsonValue(*own.held) : QJsonValue()},
                       {QStringLiteral("keepalived_runs"),
                        balancer.reached ? QJsonValue(isUnitRunning(own.unitState)) : QJsonValue()}};
}

QJsonArray toJson(const std::vector<BalancerStatus> &balancers)
{
    QJsonArray all;
    for (const BalancerStatus &balancer : balancers) {
        QJsonObject object{{QStringLiteral("host"), balancer.host},
                           {QStringLiteral("reached"), balancer.reached},
                           {QStringLiteral("runs"), balancer.runs}};
        object.insert(QStringLiteral("primary"),
                      balancer.hasStatistics ? QJsonValue(toJson(balancer.primary)) : QJsonValue());
        QJsonObject replicas = toJson(balancer.replicas);
        replicas.insert(QStringLiteral("uses_fallback"), balancer.replicas.usesFallback);
        replicas.insert(QStringLiteral("fallback_sessions"), balancer.replicas.fallbackSessions);
        object.insert(QStringLiteral("replicas"), balancer.hasStatistics ? QJsonValue(replicas) : QJsonValue());
        object.insert(QStringLiteral("poolers"), poolersJson(balancer));
        object.insert(QStringLiteral("virtual_ip"), virtualIpJson(balancer));
        all.append(object);
    }
    return all;
}

QJsonArray repositoriesJson(const ClusterStatus &status)
{
    QJsonArray all;
    for (int number = 1; number <= (status.secondRepository ? 2 : 1); ++number) {
        const RepositoryStatus repository = status.repository(number);
        all.append(
            QJsonObject{{QStringLiteral("number"), number},
                        {QStringLiteral("read"), repository.read},
                        {QStringLiteral("error"), repository.fault},
                        {QStringLiteral("archived"), QJsonObject{{QStringLiteral("from"), repository.archivedFrom},
                                                                 {QStringLiteral("to"), repository.archivedTo}}}});
    }
    return all;
}

QJsonArray backupDisksJson(const std::vector<BackupDisk> &disks)
{
    QJsonArray all;
    for (const BackupDisk &disk : disks)
        all.append(QJsonObject{{"repository", disk.repository},
                               {"host", disk.host},
                               {"mount", disk.mount},
                               {"size_bytes", disk.size},
                               {"free_bytes", disk.available},
                               {"needed_bytes", disk.needed},
                               {"days_left", disk.daysLeft ? QJsonValue(*disk.daysLeft) : QJsonValue()}});
    return all;
}

QJsonArray backupsJson(const std::vector<BackupStatus> &backups)
{
    QJsonArray list;
    for (const BackupStatus &backup : backups)
        list.append(QJsonObject{
            {QStringLiteral("label"), backup.label},
            {QStringLiteral("type"), backup.type},
            {QStringLiteral("stopped"), backup.stopped},
            {QStringLiteral("database_bytes"), backup.databaseSize},
            {QStringLiteral("repository_bytes"), backup.repositorySize},
            {QStringLiteral("repository"), backup.repository},
            {QStringLiteral("replica"), backup.replica.isEmpty() ? QJsonValue() : QJsonValue(backup.replica)},
            {QStringLiteral("version"), backup.version}});
    return list;
}

} // namespace

QJsonObject toJson(const ClusterStatus &status)
{
    QJsonArray members;
    for (const MemberStatus &member : status.members) {
        QJsonObject object{
            {QStringLiteral("name"), member.name},         {QStringLiteral("address"), member.address},
            {QStringLiteral("role"), member.roleName()},   {QStringLiteral("state"), member.state},
            {QStringLiteral("timeline"), member.timeline}, {QStringLiteral("pending_restart"), member.pendingRestart}};
        object.insert(QStringLiteral("lag_bytes"), numberOrNull(member.lag));
        object.insert(QStringLiteral("receive_lag_bytes"), numberOrNull(member.receiveBehind));
        object.insert(QStringLiteral("replay_lag_bytes"), numberOrNull(member.replayBehind));
        object.insert(QStringLiteral("ahead_bytes"), numberOrNull(member.ahead));
        object.insert(QStringLiteral("takes_writes"), member.takesWrites);
        object.insert(QStringLiteral("in_project"), member.inProject);
        object.insert(QStringLiteral("watchdog_failed"), member.watchdogFailed);
        object.insert(QStringLiteral("replay_lag_ms"), numberOrNull(member.replayDelay));
        object.insert(QStringLiteral("sessions"), numberOrNull(member.sessions));
        object.insert(QStringLiteral("max_sessions"), numberOrNull(member.maxSessions));
        object.insert(QStringLiteral("takes_clients"), numberOrNull(member.takesClients()));
        object.insert(QStringLiteral("no_readers"), member.noReaders.isEmpty() ? QJsonValue() : member.noReaders);
        members.append(object);
    }
    QJsonArray certificates;
    for (const CertificateStatus &certificate : status.certificates)
        certificates.append(QJsonObject{{QStringLiteral("host"), certificate.host},
                                        {QStringLiteral("file"), certificate.file},
                                        {QStringLiteral("until"), certificate.until.toString(Qt::ISODate)},
                                        {QStringLiteral("renewal_due"), certificate.renewalDue}});
    return QJsonObject{{QStringLiteral("cluster"), status.cluster},
                       {QStringLiteral("healthy"), status.isHealthy()},
                       {QStringLiteral("leader"), status.leader.isEmpty() ? QJsonValue() : QJsonValue(status.leader)},
                       {QStringLiteral("leader_known"), !status.isLeaderUnknown()},
                       {QStringLiteral("paused"), status.paused},
                       {QStringLiteral("site"), status.site ? QJsonValue(toJson(*status.site)) : QJsonValue()},
                       {QStringLiteral("members"), members},
                       {QStringLiteral("etcd"), toJson(status.etcd)},
                       {QStringLiteral("etcd_silent"), status.store.silent},
                       {QStringLiteral("failsafe"), status.store.failsafe},
                       {QStringLiteral("balancers"), toJson(status.balancers)},
                       {QStringLiteral("backups"), backupsJson(status.backups)},
                       {QStringLiteral("earlier_backups"), backupsJson(status.earlierBackups)},
                       {QStringLiteral("logical_replication"), toJson(status.logical)},
                       {QStringLiteral("repositories"), repositoriesJson(status)},
                       {QStringLiteral("restore_tests"), toJson(status.restoreTests)},
                       {QStringLiteral("restore_estimates"), restoreEstimatesJson(status)},
                       {QStringLiteral("certificates"), certificates},
                       {QStringLiteral("backup_disks"), backupDisksJson(status.backupDisks)},
                       {QStringLiteral("absent_hosts"), toJson(status.absences)},
                       {QStringLiteral("unreachable"), QJsonArray::fromStringList(status.unreachable)}};
}

} // namespace howdah
