#include "core/cluster/status/writers.h"

#include <QJsonArray>

#include <algorithm>

namespace howdah {

namespace {

/// Patroni queries the server for each response, which is newer than Howdah's own query. Without a WAL position, its query has failed.
bool isOutOfRecovery(const HostFacts &host)
{
    const bool wasWritable = host.live && !host.live->inRecovery;
    if (!host.patroni)
        return wasWritable;
    const QString state = host.patroni->value(u"state").toString();
    return reportedRole(host) == MemberRole::Leader
           && (host.patroni->value(u"xlog").toObject().contains(u"location")
               || (wasWritable && (state == u"running" || state == u"unknown")));
}

/// The hosts are not queried at the same moment. One that read its own name in the leader lock was the leader at that time.
bool hasSeenOwnLock(const HostFacts &host, const QString &name)
{
    const QJsonArray members = host.patroniCluster.value_or(QJsonObject()).value(u"members").toArray();
    return std::any_of(members.begin(), members.end(), [&](const QJsonValue &entry) {
        return entry[u"name"] == name && parseMemberRole(entry[u"role"].toString()) == MemberRole::Leader;
    });
}

} // namespace

void addWriters(ClusterStatus &status, const ClusterFacts &facts, int postgresPort)
{
    for (MemberStatus &member : status.members) {
        const HostFacts &host = hostIn(facts, member.name);
        member.isWritable = isOutOfRecovery(host);
        member.isRoleUnread =
            host.isListening(postgresPort) && !host.live && !(host.patroni && host.patroni->contains(u"xlog"));
    }
    const bool hasOtherWriter =
        !status.leader.isEmpty() || std::ranges::count_if(status.members, &MemberStatus::isWritable) > 1;
    for (MemberStatus &member : status.members) {
        member.takesWrites = member.isWritable && hasOtherWriter && member.name != status.leader
                             && !hasSeenOwnLock(hostIn(facts, member.name), member.name);
        if (member.takesWrites && member.isListed()) {
            member.role = MemberRole::Other;
            member.otherRole = QStringLiteral("primary");
        }
    }
}

QStringList secondWriters(const ClusterStatus &status)
{
    QStringList names;
    for (const MemberStatus &member : status.members) {
        if (member.takesWrites)
            names << member.name;
    }
    return names;
}

} // namespace howdah
