#pragma once

#include "core/remote/ssh/connect_limiter.h"
#include "core/remote/ssh/host_key.h"
#include "core/remote/ssh/jump_host.h"
#include "core/remote/ssh/refused_logins.h"
#include "core/remote/ssh/session.h"
#include "core/remote/ssh/shared_answers.h"

namespace howdah::ssh {

/// What the transports of one factory share.
struct SharedState {
    SharedState(std::shared_ptr<InteractionHandler> handler, SshOptions sshOptions)
        : interaction(std::move(handler)),
          options(std::move(sshOptions)),
          limiter(options.unauthenticatedConnects),
          jumpHosts({options, *interaction, answers})
    {}

    const std::shared_ptr<InteractionHandler> interaction;
    const SshOptions options;
    ConnectLimiter limiter;
    SharedAnswers answers;
    HostKeyLocks hostKeyLocks;
    RefusedLogins refusals;
    JumpHosts jumpHosts;
    std::mutex mutex;                  ///< for the members below
    QSet<QString> checkedKeys;         ///< of the user's own connections
    QHash<QString, QString> fallbacks; ///< by endpoint, why only OpenSSH has logged in
};

/// A session that is logged in, with the program that carries it when there is one.
struct Connection {
    std::unique_ptr<ChildProcess> proxy; // outlives the session that uses its stream
    std::unique_ptr<Link> link;
};

/// Chooses the client, and logs in. sshd may drop a connection (MaxStartups), so there are a few attempts.
Result<Connection> connectTo(const HostAddress &address, SharedState &shared, const std::stop_token &stop);

} // namespace howdah::ssh
