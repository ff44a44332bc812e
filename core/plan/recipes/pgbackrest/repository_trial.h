#pragma once

#include "core/plan/context.h"
#include "core/project/repositories.h"

namespace howdah {

// Commands that use a repository as the project describes it, before the host is configured for it.

/// The content of the repository's CA file; empty if it has none.
[[nodiscard]] QByteArray caOf(const Repository &repository, const PlanInputs &inputs);

/// The stdin of a script that sources trial_repository.sh. The repository is number 1 there. `more` is appended to its configuration.
[[nodiscard]] Secret trialInput(const Repository &repository, const Secrets &secrets, const QByteArray &ca,
                                const QByteArray &more = {});

[[nodiscard]] Command listTrialRepository(const Repository &repository, const QString &stanza, const Secrets &secrets,
                                          const QByteArray &ca);

/// Requires a running primary on the host.
[[nodiscard]] Command createTrialStanza(const PlanContext &context, const Host &host, const Repository &repository);

} // namespace howdah
