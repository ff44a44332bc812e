#pragma once

#include "core/base/result.h"
#include "core/facts/member/member_facts.h"
#include "core/remote/transport.h"

namespace howdah {

/// Parses the output of member.sh. Absent if the section is empty.
[[nodiscard]] std::optional<MemberFacts> parseMemberFacts(const QByteArray &output);

/// The leader's requirements that another host must meet: those that the leader meets itself. A host that already has data may keep its
/// tablespaces elsewhere.
[[nodiscard]] std::vector<Requirement> requirementsFor(const MemberFacts &leader, bool hasData);

/// Checks requirements on a host that need not run a server. Returns them with `found` as on that host.
[[nodiscard]] Result<std::vector<Requirement>> probeRequirements(const std::vector<Requirement> &requirements,
                                                                 const QString &binDir, Transport &transport,
                                                                 const std::stop_token &stop);

/// Completes the facts of a replica that has skipped its databases, by checking the leader's list on its host.
void takeLeadersRequirements(MemberFacts &replica, const MemberFacts &leader, Transport &transport,
                             const std::stop_token &stop);

/// The same check as a command of a plan. It fails, and names what is missing, unless all are met.
[[nodiscard]] Command verifyRequirements(const std::vector<Requirement> &requirements, const QString &binDir);

} // namespace howdah
