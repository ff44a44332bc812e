#pragma once

#include "core/run/survey/survey.h"
#include "core/workflow/update/update.h"

namespace howdah {

/// The hosts with what their package sources offer by now: what planUpdate() needs. Only their lists of packages change. Waits for an election,
/// and for an installation that a run which was cut has left at work; `waiting` is told for what.
/// Errors: of the first host that does not answer or cannot ask its sources; Blocked for packages from a folder; Cancelled.
[[nodiscard]] Result<Survey> surveyForUpdate(const Project &project, const PlanInputs &inputs,
                                             const TransportFactory &connect, const Transports &known,
                                             const QString &knownHostsFile,
                                             const std::function<void(const QString &what)> &waiting,
                                             const std::stop_token &stop);

/// Somebody agreed to an update hours before it begins. Another member may lead by then, but no version comes that nobody has seen. Error: Blocked.
[[nodiscard]] Result<> confirmVersions(const Project &project, const ClusterFacts &agreed, const ClusterFacts &now);

} // namespace howdah
