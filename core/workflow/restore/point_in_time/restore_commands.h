#pragma once

#include "core/remote/command.h"
#include "core/workflow/restore/recover/recovery_picture.h"

namespace howdah {

// What a restore runs on the hosts. Each may be interrupted at any point and repeated. Only an in-place restore removes data. `data` is the host's data
// directory; `stamp`, "20261123-101500", stands in the name of what was there before.

/// Where the copy lies, by its moment: asked for again, it is gone on with.
[[nodiscard]] QString restoredCopy(const QString &data, const RestoreOrder &order);
[[nodiscard]] QString dataBeforeRestore(const QString &data, const QString &stamp);
/// The directory that an in-place restore works on. It is never the only copy of any data, so `recover` may remove it.
[[nodiscard]] QString workingCopy(const QString &data);
/// Ends the stamp of an in-place restore. `recover` knows by it that the renamed data was not going to be kept.
inline constexpr QLatin1String inPlaceMark("-in-place");

/// On the leader: writes a record that is younger than every moment until now, and waits until the repository has it. Without it,
/// recovery would look in vain for the end of a quiet hour.
[[nodiscard]] Command archiveWal(const Project &project);
/// Restores and verifies a copy beside the data. Its new timeline is not archived. Detached.
[[nodiscard]] Command restoreCopy(const Project &project, const RestoreOrder &order, const QString &data);
/// Of a member whose Patroni was stopped: waits for the end of its server, and keeps Patroni from starting with the host, which would copy data
/// from a backup of what is left behind.
[[nodiscard]] Command putDataAside(const Project &project, const QString &data, const QString &stamp);
/// As putDataAside(), but the data becomes the working copy of an in-place restore.
[[nodiscard]] Command releaseData(const Project &project, const QString &data);
/// Runs before releaseData(), while the member is still a replica.
[[nodiscard]] Command prepareRelease(const Project &project, const RestoreOrder &order, const QString &data);
/// `renamedTo`: where the data are.
[[nodiscard]] Command putDataBack(const QString &data, const QString &renamedTo);
/// Puts the data aside and the copy in their place. Patroni does not start with the host until the copy has been opened.
[[nodiscard]] Command takeCopy(const Project &project, const RestoreOrder &order, const QString &data,
                               const QString &stamp);
/// Archives the new timeline of the copy that is now the data directory. Detached.
[[nodiscard]] Command endRecovery(const Project &project, const QString &data);
[[nodiscard]] QString endRecoveryUnit(); ///< in which that runs, be Howdah there or not
/// Keeps the backups that retention would remove after it: one of them may be wanted for another try. Detached.
[[nodiscard]] Command fullBackup(const Project &project);
/// The same, but differential unless the restore has met a damaged backup.
[[nodiscard]] Command backUpNewTimeline(const Project &project);
[[nodiscard]] Command checkpoint(const Project &project);
/// Creates `data` from the renamed data `kept` and the member `source`, which is the leader. If pg_rewind fails, the command succeeds and `data`
/// stays absent. `kept` is overwritten only if its name ends with inPlaceMark. Detached.
[[nodiscard]] Command rewindMember(const Project &project, const QString &data, const QString &kept,
                                   const QString &source, int repository);
/// Removes workingCopy() with its parts, if `data` does not exist.
[[nodiscard]] Command discardWorkingCopy(const QString &data);

/// The command, and before it, if the project has two repositories, one that keeps an outage of either from delaying PostgreSQL.
[[nodiscard]] std::vector<Command> withRepositoryBypass(const Project &project, const Command &command);

} // namespace howdah
