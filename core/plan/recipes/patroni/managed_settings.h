#pragma once

#include "core/plan/context.h"

namespace howdah {

// Which parts of the dynamic configuration are Howdah's. They are removed when they no longer apply; all others are the DBA's own. An entry
// is NAME=VALUE for a parameter, and "slot NAME" for a declared slot. ClusterRecord::managed stores them.

inline constexpr QLatin1String preloadParameter("shared_preload_libraries");

[[nodiscard]] QStringList parameterEntries(const QMap<QString, QString> &parameters);
[[nodiscard]] QStringList libraryNames(const QString &value);

/// As a member's Patroni reports it, preferably the leader's. Absent if none responds.
[[nodiscard]] std::optional<QJsonObject> presentConfig(const PlanContext &context);

[[nodiscard]] QStringList wantedEntries(const PlanContext &context);

/// What earlier deployments have written.
[[nodiscard]] QStringList managedEntries(const PlanContext &context);
/// For learnContext(): infers them from the revisions of a record of release 0.10.0 or earlier (record_upgrade.cpp).
[[nodiscard]] QStringList inferManagedEntries(const PlanContext &context, const ClusterRecord &record);

/// Those of managedEntries() whose parameter the project no longer sets or implies. Without `present`, they are not compared with the DCS.
[[nodiscard]] QStringList obsoleteParameters(const PlanContext &context, const std::optional<QJsonObject> &present);

/// Preloaded libraries that stay although their extension has left the project, because a database may still have it.
[[nodiscard]] QStringList keptLibraries(const PlanContext &context);

} // namespace howdah
