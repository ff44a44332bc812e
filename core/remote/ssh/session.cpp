#include "core/remote/ssh/session.h"

#include "core/remote/remote_text.h"
#include "core/remote/ssh/libssh_wire.h"

#include <QFile>

#include <algorithm>
#include <array>
#include <poll.h>
#include <unistd.h>

namespace howdah::ssh {

namespace {

// A lost wake-up costs this much and no more.
constexpr auto slice = std::chrono::milliseconds(100);

int ignoreWake(socket_t, int, void *)
{
    return 0;
}

/// False if libssh has none of the configured algorithms of some kind.
bool setOptions(ssh_session session, const HostConfig &config, const SshOptions &options)
{
    const int off = 0;
    const int on = 1;
    ssh_options_set(session, SSH_OPTIONS_PROCESS_CONFIG, &off);
    if (!config.hasOpenSsh()) { // for its algorithms; the rest is overruled by what readHostConfig() found
        ssh_options_set(session, SSH_OPTIONS_HOST, config.alias.toUtf8().constData());
        ssh_options_parse_config(
            session, options.configFile.isEmpty() ? nullptr : QFile::encodeName(options.configFile).constData());
    }
    const auto port = static_cast<unsigned int>(config.endpoint.port);
    ssh_options_set(session, SSH_OPTIONS_HOST, config.endpoint.address.toUtf8().constData());
    ssh_options_set(session, SSH_OPTIONS_PORT, &port);
    ssh_options_set(session, SSH_OPTIONS_USER, config.endpoint.user.toUtf8().constData());
    ssh_options_set(session, SSH_OPTIONS_NODELAY, &on);
    ssh_options_set(session, SSH_OPTIONS_KNOWNHOSTS, QFile::encodeName(config.knownHostsFiles.value(0)).constData());
    if (config.compress)
        ssh_options_set(session, SSH_OPTIONS_COMPRESSION, "zlib@openssh.com,none");
    static constexpr std::array<std::pair<const char *, ssh_options_e>, 5> algorithms{
        {{"ciphers", SSH_OPTIONS_CIPHERS_C_S},
         {"ciphers", SSH_OPTIONS_CIPHERS_S_C},
         {"macs", SSH_OPTIONS_HMAC_C_S},
         {"macs", SSH_OPTIONS_HMAC_S_C},
         {"kexalgorithms", SSH_OPTIONS_KEY_EXCHANGE}}};
    return std::ranges::all_of(algorithms, [&](const auto &kind) {
        const QLatin1String keyword(kind.first);
        return !config.changedKeywords.contains(keyword)
               || ssh_options_set(session, kind.second, config.settings.value(keyword).toUtf8().constData()) == SSH_OK;
    });
}

} // namespace

Result<std::unique_ptr<Session>> Session::open(int fd, const HostConfig &config, const SshOptions &options,
                                               const Patience &patience)
{
    SessionHandle handle(ssh_new());
    if (!handle) {
        close(fd);
        return fail(ErrorKind::Connect,
                    RemoteText::tr("Could not create a libssh session for %1.").arg(config.endpoint.text()));
    }
    const auto failedHandshake = [&](const QString &evidence) {
        return fail(
            Error{ErrorKind::Connect, RemoteText::tr("The SSH handshake with %1 failed.").arg(config.endpoint.text()),
                  RemoteText::tr("Compare the algorithms that the host's sshd_config and your ~/.ssh/config allow."),
                  evidence, handshakeCode});
    };
    if (!setOptions(handle.get(), config, options)) {
        close(fd);
        return failedHandshake(QString::fromUtf8(ssh_get_error(handle.get())));
    }
    ssh_options_set(handle.get(), SSH_OPTIONS_FD, &fd);
    ssh_set_blocking(handle.get(), 0);
    std::unique_ptr<Session> session(new Session(std::move(handle), config.endpoint));
    const int code = session->drive(SSH_AGAIN, patience, [&] { return ssh_connect(session->raw()); });
    if (code == SSH_OK)
        return session;
    if (patience.stopped())
        return stopped(config.endpoint);
    if (code == SSH_AGAIN && patience.expired())
        return noAnswer(config.endpoint, patience.limit());
    // A peer that ended the connection before its banner can be tried again, one that speaks another SSH cannot.
    if (ssh_get_serverbanner(session->raw()) == nullptr)
        return closedEarly(config.endpoint, session->lastError());
    return failedHandshake(session->lastError());
}

Session::~Session()
{
    // Says good-bye where somebody listens; never waits for an answer.
    if (!session_ || !ssh_is_connected(session_.get()))
        return;
    // ssh_disconnect() forgets a descriptor from SSH_OPTIONS_FD without closing it, unless the option is unset.
    ssh_options_set(session_.get(), SSH_OPTIONS_FD, nullptr);
    ssh_disconnect(session_.get());
}

std::unique_ptr<Wire> Session::newWire()
{
    return std::make_unique<LibsshWire>(*this);
}

bool Session::alive()
{
    return ssh_is_connected(session_.get()) != 0 && !isClosed();
}

QString Session::lastError() const
{
    return QString::fromUtf8(ssh_get_error(session_.get())).trimmed();
}

void Session::waitForPeer(const Patience &patience) const
{
    const bool writes = (ssh_get_poll_flags(session_.get()) & SSH_WRITE_PENDING) != 0;
    patience.wait(ssh_get_fd(session_.get()), true, writes, slice);
}

bool Session::pump(const Patience &patience, std::chrono::milliseconds time)
{
    // ssh_event is the one public way to process packets whatever the state of a channel (ssh_channel_poll stops at EOF).
    const EventHandle event(ssh_event_new());
    ssh_event_add_fd(event.get(), patience.wakeFd(), POLLIN, &ignoreWake, nullptr);
    ssh_event_add_session(event.get(), session_.get());
    const auto left = std::min({time, slice, patience.left()});
    const int code = ssh_event_dopoll(event.get(), static_cast<int>(left.count()));
    ssh_event_remove_session(event.get(), session_.get());
    ssh_event_remove_fd(event.get(), patience.wakeFd());
    return code != SSH_ERROR && alive();
}

} // namespace howdah::ssh
