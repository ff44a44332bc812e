#pragma once

#include "core/facts/facts.h"

namespace howdah {

/// Everything that would work differently if this member were the leader. Pure. It is the one comparison behind alerts, `check`, `adopt`
/// and the preview of a switchover. What was not requested from both hosts is not compared.
///
/// Parameters of the dynamic configuration and ALTER SYSTEM are left to unmet_settings.h. Values that may be secrets are never quoted.
/// Compared with itself, the leader reports only the libraries that its databases refer to and that it lacks, and collation versions.
[[nodiscard]] std::vector<MemberDifference> compareWithLeader(const HostFacts &member, const HostFacts &leader);

/// Whether it is the library of TimescaleDB Community Edition, which Howdah's package sources do not have.
[[nodiscard]] bool isCommunityLibrary(const Requirement &requirement);

/// The facts of a host with the result of probeRequirements() in place of the requirements of its own server.
[[nodiscard]] HostFacts withRequirements(HostFacts facts, std::vector<Requirement> probed);

/// The first few names, and how many more there are.
[[nodiscard]] QString shortList(const QStringList &names);

} // namespace howdah
