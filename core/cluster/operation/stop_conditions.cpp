#include "core/cluster/operation/stop_conditions.h"

#include "core/base/task_table.h"
#include "core/cluster/operation/operation_parts.h"
#include "core/cluster/status/promotion_rule.h"

namespace howdah {

namespace {

using StopCondition = std::optional<std::pair<MemberCondition, Condition>>;

bool includesService(const OperationIntent &intent, ServiceId service)
{
    return intent.service.value_or(service) == service;
}

/// In a paused cluster, a stop of Patroni leaves PostgreSQL running.
bool stopsPostgres(const OperationIntent &intent, const ClusterStatus &status)
{
    const MemberStatus *member = memberOf(status, intent.member);
    return includesService(intent, ServiceId::Patroni) && member != nullptr && member->state.acceptsConnections()
           && !status.isExcused(intent.member) && !(status.paused && intent.service);
}

bool stopsEtcdMember(const OperationIntent &intent, const ClusterStatus &status)
{
    return includesService(intent, ServiceId::Etcd)
           && std::ranges::any_of(status.etcd.voters, [&](const EtcdVoterStatus &voter) {
                  return voter.host == intent.member && voter.healthy;
              });
}

Advice howToRegainRedundancy(const ClusterStatus &status)
{
    for (const HostAbsence &absence : status.absences) {
        if (absence.kind == HostAbsence::Kind::OutOfService)
            return withCommand(Words::tr("Return %1 to service first.").arg(absence.host),
                               taskCommand(TaskId::Return, "PROJECT %1", absence.host));
    }
    return advise(Words::tr("Find the cause with %1."), {taskCommand(TaskId::Status)});
}

QString writesStopUntil(const QString &host)
{
    return Words::tr("Writes stop until %1 is back").arg(host);
}

StopCondition quorumCondition(const OperationIntent &intent, const ClusterStatus &status)
{
    const EtcdStatus &etcd = status.etcd;
    const int left = etcd.votingWithout(intent.member);
    if (!stopsEtcdMember(intent, status) || left >= etcd.needed())
        return {};
    // In failsafe mode, the leader continues only while every member answers.
    const bool mayContinue = status.failsafeMode && !stopsPostgres(intent, status)
                             && std::ranges::all_of(status.members, [](const MemberStatus &member) {
                                    return member.state.acceptsConnections();
                                });
    const QString what =
        mayContinue ? Words::tr("Writes can stop: etcd loses its quorum without %1, and no failover is possible.")
                    : Words::tr("Writes will stop: etcd loses its quorum without %1.");
    return std::pair(
        std::ssize(etcd.voters) > etcd.needed() ? MemberCondition::LosesQuorum : MemberCondition::NoRedundancy,
        Condition{{},
                  QStringLiteral("loses-quorum"),
                  intent.member,
                  what.arg(intent.member),
                  howToRegainRedundancy(status),
                  mayContinue ? Words::tr("Writes stop at the next fault, until %1 is back").arg(intent.member)
                              : writesStopUntil(intent.member)});
}

StopCondition memberCondition(const OperationIntent &intent, const ClusterStatus &status)
{
    if (!stopsPostgres(intent, status))
        return {};
    const QString &host = intent.member;
    const auto others = std::ranges::count_if(status.members, [&](const MemberStatus &member) {
        return member.name != host && member.state.acceptsConnections() && !status.isExcused(member.name);
    });
    const std::vector<CandidateVerdict> verdicts =
        candidateVerdicts(status, host, intent.service ? Promotion::Election : Promotion::Switchover);
    const auto condition = [&](MemberCondition kind, const char *name, const QString &what) {
        return std::pair(kind, Condition{{},
                                         QLatin1String(name),
                                         host,
                                         what.arg(host),
                                         howToRegainRedundancy(status),
                                         kind == MemberCondition::LastReplica ? QString() : writesStopUntil(host)});
    };
    if (others == 0 || (host == status.leader && std::ranges::none_of(verdicts, &CandidateVerdict::can)))
        return condition(status.members.size() > 1 ? MemberCondition::NoSuccessor : MemberCondition::NoRedundancy,
                         "no-successor",
                         Words::tr("Writes will stop: no other member can be the leader instead of %1."));
    if (stopsWrites(status, host == status.leader ? verdicts.front().member : host))
        return condition(
            MemberCondition::StopsWrites, "stops-writes",
            Words::tr("Writes will stop: synchronous mode is strict, and too few replicas remain without %1."));
    if (others == 1)
        return condition(MemberCondition::LastReplica, "last-replica",
                         Words::tr("Without %1, the leader has no replica, so no failover is possible."));
    return {};
}

StopCondition balancerCondition(const OperationIntent &intent, const ClusterStatus &status)
{
    for (const ServiceId id : {ServiceId::Haproxy, ServiceId::PgBouncer, ServiceId::Keepalived}) {
        QStringList hosts;
        for (const ServiceStatus &service : status.services) {
            if (service.id == id && service.running > 0)
                hosts << service.host;
        }
        if (includesService(intent, id) && hosts == QStringList{intent.member})
            return std::pair(
                MemberCondition::LastBalancer,
                Condition{
                    {},
                    QStringLiteral("last-balancer"),
                    intent.member,
                    Words::tr("Clients will lose the cluster: %1 is the last load balancer that runs %2.")
                        .arg(intent.member, titleOf(clusterService(id))),
                    howToRegainRedundancy(status),
                    Words::tr("Clients cannot connect through a load balancer until %1 is back").arg(intent.member)});
    }
    return {};
}

} // namespace

std::vector<std::pair<MemberCondition, Condition>> stopConditions(const OperationIntent &intent,
                                                                  const ClusterStatus &status)
{
    std::vector<std::pair<MemberCondition, Condition>> found;
    for (const StopCondition &one :
         {quorumCondition(intent, status), memberCondition(intent, status), balancerCondition(intent, status)}) {
        if (one)
            found.push_back(*one);
    }
    return found;
}

bool stopsWorkingMember(const OperationIntent &intent, const ClusterStatus &status)
{
    return stopsPostgres(intent, status) || stopsEtcdMember(intent, status);
}

bool endangersReturn(AlertKind kind)
{
    using enum AlertKind;
    return kind == StartFails || kind == NotAtBoot || kind == PortTaken || kind == WalBacklog;
}

} // namespace howdah
