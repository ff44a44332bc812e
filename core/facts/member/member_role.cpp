#include "core/facts/member/member_role.h"

#include "core/facts/facts.h"

namespace howdah {

MemberRole parseMemberRole(const QString &word)
{
    // GET /patroni reports the leader as "master" up to Patroni 3, and as "primary" from 4 on.
    if (word == QLatin1String("master") || word == QLatin1String("primary"))
        return MemberRole::Leader;
    const QString spaced = QString(word).replace(QLatin1Char('_'), QLatin1Char(' '));
    for (int value = 0; value < static_cast<int>(MemberRole::Other); ++value) {
        if (const auto role = static_cast<MemberRole>(value); name(role) == spaced)
            return role;
    }
    return MemberRole::Other;
}

QString name(MemberRole role)
{
    switch (role) {
    case MemberRole::Missing: break;
    case MemberRole::Leader: return QStringLiteral("leader");
    case MemberRole::StandbyLeader: return QStringLiteral("standby leader");
    case MemberRole::SyncStandby: return QStringLiteral("sync standby");
    case MemberRole::QuorumStandby: return QStringLiteral("quorum standby");
    case MemberRole::Replica: return QStringLiteral("replica");
    case MemberRole::Demoted: return QStringLiteral("demoted");
    case MemberRole::Other: return QStringLiteral("other");
    }
    return {};
}

MemberRole reportedRole(const HostFacts &facts)
{
    return parseMemberRole(facts.patroni ? facts.patroni->value(QLatin1String("role")).toString() : QString());
}

} // namespace howdah
