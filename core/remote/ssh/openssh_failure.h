#pragma once

#include "core/remote/ssh/host_config.h"

namespace howdah::ssh {

/// Why the OpenSSH client has exited before a login, from its error output.
[[nodiscard]] Error failedLogin(const HostConfig &config, const QString &output, bool canAsk,
                                const std::stop_token &stop);
/// For a client that is still running at the end of the patience.
[[nodiscard]] Error unfinishedLogin(const HostConfig &config, const Patience &patience, const QString &output);

} // namespace howdah::ssh
