#pragma once

#include "core/plan/context.h"
#include "core/remote/command.h"

namespace howdah {

// The commands of the program that waits for a member: core/programs/howdah/wait.

enum class MemberStart {
    Bootstrap, ///< it makes the cluster, and leads
    Replica,   ///< of a cluster that is made in the same run
    Rejoin,    ///< of a cluster that was there before, as whatever it is
    Election,  ///< the same, of a cluster that nobody leads: until this one or another does
};

/// Waits until the member runs, and ends as soon as it is certain that it cannot, with the cause.
///
/// A host that goes down during initdb, or while the leader's data is copied, leaves a data directory that nobody can use and that Patroni
/// tries again for ever, and in etcd the sign that somebody is at it. With `mayBeginAnew` the command moves such a directory aside, once.
/// Of a member that makes the cluster it does so only while Patroni says that nobody ever led it and nothing in the directory is younger than
/// initdb; then it also removes the keys of that try from etcd. Of a replica only while there is a leader to copy from, and room for the copy.
/// A member that rejoins may be a copy that was cut off and that Patroni recovered as if it had led; it is moved aside, too.
/// A directory that a program uses is left alone, and Patroni stays stopped there.
///
/// Data that went another way than the cluster's do not start either, until there is a leader beside whom Patroni rewinds them: that is waited
/// for. A replica that was stopped in the middle of its promotion has such data.
///
/// After pg_rewind a member may wait for the leader's next write. While one that rejoins is starting, the command has the leader write an empty
/// transaction every few seconds.
[[nodiscard]] Command awaitMember(const PlanContext &context, const Host &host, MemberStart start, bool mayBeginAnew);

/// The same wait for a member that is being reinitialized, or was started beside a leader. It moves nothing aside.
/// Both fail when the copy, the rewind or the replay stops advancing.
[[nodiscard]] Command awaitReplica(const Project &project, const QString &member, const QString &address,
                                   const QString &data);

/// Ends when every other member is running, and fails with those that are not.
[[nodiscard]] Command awaitOtherMembers(const PlanContext &context, const Host &host);

/// Ends when this member is the leader, or streams and has replayed nearly all WAL. A delayed replica only has to stream.
[[nodiscard]] Command awaitCaughtUp(const PlanContext &context, const Host &host);

} // namespace howdah
