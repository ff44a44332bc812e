#pragma once

#include "core/facts/facts.h"
#include "core/project/project.h"
#include "core/remote/transport.h"
#include "core/run/engine/executor.h"

#include <functional>

namespace howdah {

/// Everything that could be learned of a project's hosts at one moment, and the connections over which it was.
struct Survey {
    ClusterFacts facts;
    Transports transports;         ///< of the hosts that answered
    QMap<QString, Error> failures; ///< of the others, by host
};

/// Told of each host as soon as it has answered or failed. Called from worker threads, one call at a time.
using SurveyAnswer = std::function<void(const QString &host, const Result<HostFacts> &)>;

struct SurveyOptions {
    bool candidates = false; ///< also ask what the package sources offer
    QString knownHostsFile;  ///< "" = ~/.ssh/known_hosts
    bool live = false;       ///< ask what the services do now (watchRequest()) instead of what is on the hosts
    std::function<FactRequest(const Project &, const Host &)> request{}; ///< something else than these two
    bool timeSync = true;                                                ///< see FactRequest; no plan depends on it
};

/// Where the host's SSH server is, by the project.
[[nodiscard]] HostAddress addressOf(const Project &project, const Host &host, const QString &knownHostsFile = {});

/// Connects to every host, all at once. A host that cannot be had is among the failures; there are no facts yet.
[[nodiscard]] Survey connectHosts(const Project &project, const TransportFactory &connect,
                                  const QString &knownHostsFile, std::stop_token stop);

/// Connects to every host (or uses a connection of `known`) and runs its fact script, all at once, one thread a host.
/// A host that cannot be had is among the failures; the others go on.
[[nodiscard]] Survey survey(const Project &project, const TransportFactory &connect, const Transports &known,
                            const SurveyOptions &options, const SurveyAnswer &answered, std::stop_token stop);

} // namespace howdah
