#pragma once

#include "core/remote/ssh/host_config.h"

namespace howdah::ssh {

/// If the file of --known-hosts has the host under its address, that replaces its HostKeyAlias.
void preferPinnedName(HostConfig &config, const std::stop_token &stop);

/// Why the host needs the OpenSSH client, as a clause; empty if libssh does the same as OpenSSH would, or is all there is.
[[nodiscard]] QString reasonForOpenSsh(const HostConfig &config, const std::stop_token &stop);

} // namespace howdah::ssh
