#pragma once

#include "core/project/project.h"

#include <QVersionNumber>

namespace howdah {

/// A maximum_lag_on_failover that no replica reaches: 1 PiB.
inline constexpr qint64 unlimitedLag = qint64{1} << 50;

/// What the automatic settings depend on, besides the project.
struct PatroniEnvironment {
    QVersionNumber oldestPatroni{}; ///< of the members; if it is not known, a current version is assumed
    bool isStandbySite = false;
};

/// The settings that a deployment configures. Nothing in the result is automatic, and quorum commit is On only in synchronous mode. Pure.
[[nodiscard]] PatroniSettings effectivePatroni(const Project &project, const PatroniEnvironment &environment = {});

/// Replaces the automatic timing by its present values, so that one of them can be edited.
void fixTiming(Project &project, const PatroniEnvironment &environment = {});

/// Whether the automatic timing has been shortened.
[[nodiscard]] bool hasShortenedTiming(const Project &project, const PatroniSettings &effective);

} // namespace howdah
