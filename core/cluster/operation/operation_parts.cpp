#include "core/cluster/operation/operation_parts.h"

namespace howdah {

QString anyMember(const ClusterStatus &status)
{
    if (const MemberStatus *leader = memberOf(status, status.leader); leader != nullptr && leader->patroniAnswers)
        return leader->name;
    QString stopped;
    for (const MemberStatus &member : status.members) {
        if (member.patroniAnswers && member.state.acceptsConnections())
            return member.name;
        if (member.patroniAnswers && member.isListed() && stopped.isEmpty())
            stopped = member.name;
    }
    return stopped;
}

} // namespace howdah
