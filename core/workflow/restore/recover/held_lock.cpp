#include "core/workflow/restore/recover/held_lock.h"

#include "core/cluster/operation/leader_lock.h"
#include "core/cluster/operation/operation_parts.h"

namespace howdah {

namespace {

QString lockHolder(const RecoveryLook &look, const ClusterStatus &status)
{
    if (look.keys)
        return look.keys->leader;
    // Without a quorum, Patroni reports the last list that it read.
    return look.voters.empty() || look.hasQuorum() || status.store.failsafe ? status.leader : QString();
}

void addUnlistedMember(RecoveryLook &look, const QString &name)
{
    if (look.member(name) == nullptr)
        look.members.push_back({name, Words::tr("it is not in the project")});
}

} // namespace

void addLockHolder(RecoveryLook &look, const ClusterStatus &status)
{
    for (const MemberStatus &member : status.members)
        addUnlistedMember(look, member.name);
    const QString holder = lockHolder(look, status);
    if (holder.isEmpty())
        return;
    addUnlistedMember(look, holder);
    if (look.leader.isEmpty() && !look.member(holder)->answered())
        look.leader = holder;
}

void heedLeaderLock(const Project &project, const RecoveryLook &look, RecoveryPicture &picture)
{
    const MemberFound *leader = look.member(look.leader);
    if (leader == nullptr || leader->answered() || picture.forecast.refused)
        return;
    const Host *host = project.findHost(leader->name);
    const bool inProject = host != nullptr && host->has(Role::Postgres);
    const Error why =
        inProject ? silentLockHolder(leader->name, project.patroni.ttl, look.paused) : leaderNotInProject(leader->name);
    picture.summary = QStringLiteral("%1; %2.").arg(why.what, why.hint);
    if (picture.steps.empty()) {
        picture.verdict = inProject ? RecoveryVerdict::Heals : RecoveryVerdict::Nothing;
        return;
    }
    picture.steps.clear();
    picture.verdict = RecoveryVerdict::Refused;
    picture.summary = why.what;
    picture.forecast = {picture.forecast.title, {}, 0, {}, why};
}

} // namespace howdah
