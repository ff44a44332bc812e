#pragma once

#include "core/remote/ssh/endpoint.h"
#include "core/remote/ssh/patience.h"
#include "core/remote/ssh/ssh_transport.h"

#include <QMap>
#include <QStringList>

namespace howdah::ssh {

/// What ~/.ssh/config makes of a host.
struct HostConfig {
    Endpoint endpoint;
    QString alias; ///< as asked for: what sections of the configuration are matched with
    /// From `ssh -G`, with a line for each value of a keyword; empty without that program.
    QMap<QString, QString> settings;
    QStringList changedKeywords;  ///< those that differ from OpenSSH's built-in defaults
    QStringList identityFiles;    ///< in the order to try
    QString agentSocket;          ///< "" = no agent
    QString jumpHost;             ///< `[user@]host[:port]`, several joined with commas
    QString proxyCommand;         ///< ready for /bin/sh
    QString knownHostsFile;       ///< replaces the user's files; "" = none
    QStringList knownHostsFiles;  ///< all that apply; an accepted key is written to the first
    QByteArrayList revokedKeys;   ///< "TYPE BASE64". A key that is revoked for one host is accepted from none
    bool hasNegatedHosts = false; ///< in a known hosts file; libssh ignores the negation
    bool isListed = false;        ///< a known hosts file has a line for the host, even if libssh cannot read it
    bool acceptsNewKeys = false;
    bool compress = false;
    std::chrono::milliseconds connectLimit{0}; ///< longer with a ProxyCommand or a ConnectTimeout

    [[nodiscard]] bool hasOpenSsh() const { return !settings.isEmpty(); }
};

/// OpenSSH's own client answers (`ssh -G`), so that Match, Include and tokens mean what they mean there, and because
/// libssh 0.11 tells nobody about a ProxyJump. Without that program libssh's parser does, and a configuration with
/// jump hosts is refused: a hop that cannot be had is never left out.
Result<HostConfig> readHostConfig(const HostAddress &address, const SshOptions &options, const Patience &patience);

/// The OpenSSH client with the options that say where to connect, and as whom. The destination is not included.
[[nodiscard]] QByteArrayList openSshCommand(const HostAddress &address, const SshOptions &options);

/// The value of a keyword that has several paths on one line.
[[nodiscard]] QStringList pathsOf(const HostConfig &config, const char *keyword);

} // namespace howdah::ssh
