#pragma once

#include "core/plan/context.h"
#include "core/plan/plan_builder.h"

namespace howdah {

// A PostgreSQL that was there before (Host::adopt) becomes a member by one rename of its data directory, inside one restart.

/// What a host keeps of it.
namespace take_over {
inline constexpr QLatin1String state("/var/lib/howdah/taken-over");
/// Is there while it is under way, in either direction.
inline constexpr QLatin1String open("/var/lib/howdah/taken-over/open");
inline constexpr QLatin1String role("/var/lib/howdah/taken-over/role"); ///< "primary" or "standby": what it was
/// The Unix time at which the primary was adopted after a give-back.
inline constexpr QLatin1String adoptedAgain("/var/lib/howdah/taken-over/adopted-again");
inline constexpr QLatin1String giveBack("/usr/local/sbin/howdah-give-back");
/// Exists from a give-back until archiving has been verified.
inline constexpr QLatin1String unverified("/var/lib/howdah/archiving-unverified");
/// The old server archives with its own /etc/pgbackrest.conf until it has stopped. Howdah's file has this name until then.
inline constexpr QLatin1String stagedBackupConfig("/etc/pgbackrest.conf.howdah-next");
} // namespace take_over

/// Whether the cluster's data comes from an adopted server, whose access rules, passwords and archiving are then preserved. This outlasts the
/// adopted hosts. For the adoption itself and for give-back, use Project::hasAdoptedHost().
[[nodiscard]] bool isAdopted(const Project &project);
/// Of data that still have their old name; null = there are none.
[[nodiscard]] const ControlData *oldDataOf(const PlanContext &context, const Host &host);
/// They have, or the run that renamed them was cut.
[[nodiscard]] bool awaitsTakeOver(const PlanContext &context, const Host &host);
/// Whose old server takes the writes; null = nobody's any more.
[[nodiscard]] const Host *oldPrimary(const PlanContext &context);

/// Whether the stanza has a full backup that started after the latest adoption.
[[nodiscard]] bool hasFullBackupSinceAdoption(const PlanContext &context, const QJsonObject &stanza);
/// Whether the primary is adopted again and has no new backup yet. The repository may then hold backups, but not the WAL that was written
/// since the give-back.
[[nodiscard]] bool isAdoptedAgain(const PlanContext &context);
/// Whether pgBackRest's configuration is written to take_over::stagedBackupConfig on this host.
[[nodiscard]] bool stagesBackupConfig(const PlanContext &context, const Host &host);
/// The old server's data_directory setting. It differs from Host::adopt if it contains a symbolic link.
[[nodiscard]] QString configuredOldData(const PlanContext &context, const Host &host);
/// The files whose originals give-back does not restore, because the mounts and services that use them remain.
[[nodiscard]] QStringList filesInUseAfterGiveBack(const PlanContext &context, const Host &host);
/// The new listen_addresses of an adopted server if they include an address that `before` does not; otherwise empty.
[[nodiscard]] QString widerListenAddresses(const Project &project, const Host &host, const HostFacts &facts,
                                           const QString &before);

void askForTakeOver(const Project &project, const Host &host, FactRequest &request);
/// Whatever would end in an empty cluster, in two that take writes, or with somebody locked out.
void refuseUnsafeTakeOver(const PlanContext &context, PlanBuilder &plan);
/// <host>/old-server, <leader>/roles, <host>/take-over
void planTakeOver(const PlanContext &context, PlanBuilder &plan);

} // namespace howdah
