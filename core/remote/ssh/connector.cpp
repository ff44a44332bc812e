#include "core/remote/ssh/connector.h"

#include "core/remote/remote_text.h"
#include "core/remote/ssh/authentication.h"
#include "core/remote/ssh/client_choice.h"
#include "core/remote/ssh/host_key.h"
#include "core/remote/ssh/tcp_connect.h"

#include <QRandomGenerator>
#include <QRegularExpression>

#include <array>
#include <fcntl.h>
#include <sys/socket.h>

namespace howdah::ssh {

namespace {

constexpr int attempts = 5;
constexpr auto longThought = std::chrono::seconds(20);

struct Way {
    int fd = -1;
    std::unique_ptr<ChildProcess> proxy;
};

/// libssh gets a ProxyCommand only if the OpenSSH client is not installed.
Result<Way> findWay(const HostConfig &config, const HostAddress &address, SharedState &shared, const Patience &patience)
{
    if (config.proxyCommand.isEmpty()) {
        const Result<int> fd = tcpConnect(config.endpoint, patience);
        if (!fd)
            return fail(fd.error());
        watchForSilence(*fd, address.silence.count() > 0 ? address.silence : shared.options.silenceLimit);
        return Way{*fd, nullptr};
    }
    Way way{-1, std::make_unique<ChildProcess>()};
    const QByteArrayList command{"/bin/sh", "-c", "exec " + QFile::encodeName(config.proxyCommand)};
    std::array<int, 2> ends{};
    if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) != 0)
        return outOfDescriptors(config.endpoint);
    Descriptor ours(ends[0]);
    const Descriptor theirs(ends[1]);
    if (const QString failure = way.proxy->start(command, theirs.get(), theirs.get()); !failure.isEmpty())
        return closedEarly(config.endpoint, failure);
    fcntl(ours.get(), F_SETFL, O_NONBLOCK);
    way.fd = ours.release();
    return way;
}

/// One login to a host, with the client that it needs.
class Login {
public:
    Login(const HostAddress &address, HostConfig config, SharedState &shared, const std::stop_token &stop)
        : address_(address), config_(std::move(config)), shared_(shared), stop_(stop)
    {}

    Result<Connection> run()
    {
        preferPinnedName(config_, stop_);
        // ssh does not know the project's jump host, so its connection may lead to another host with the same address.
        if (address_.jumpHost.isEmpty() || address_.jumpHost == config_.settings.value(QStringLiteral("proxyjump"))) {
            if (std::unique_ptr<ControlMaster> own = ControlMaster::borrow(config_, context(), stop_)) {
                announce(true, RemoteText::tr("you have an open connection to the host"));
                return checkKeyOfBorrowed().map([&] { return Connection{nullptr, std::move(own)}; });
            }
        }
        std::unique_lock lock(shared_.mutex);
        QString reason = shared_.fallbacks.value(config_.endpoint.text());
        lock.unlock();
        reason = reason.isEmpty() ? reasonForOpenSsh(config_, stop_) : reason;
        if (!reason.isEmpty())
            return withOpenSsh(reason);
        announce(false, config_.hasOpenSsh() ? RemoteText::tr("nothing requires OpenSSH")
                                             : RemoteText::tr("the OpenSSH client is not installed"));
        Result<Connection> first = repeated(&Login::attemptWithLibssh);
        if (first || fallback_.isEmpty() || !config_.hasOpenSsh())
            return first;
        Result<Connection> second = withOpenSsh(fallback_);
        if (second) {
            lock.lock();
            shared_.fallbacks.insert(config_.endpoint.text(), fallback_);
        }
        // libssh's error lists what was tried.
        const bool isSameRefusal = !second && second.error().kind == first.error().kind && second.error().code.isEmpty()
                                   && first.error().kind == ErrorKind::Auth;
        return std::move(isSameRefusal ? first : second);
    }

private:
    [[nodiscard]] LoginContext context() const { return {shared_.options, *shared_.interaction, shared_.answers}; }

    void announce(bool isOpenSsh, const QString &reason) const
    {
        if (shared_.options.onClient)
            shared_.options.onClient(address_.name, {isOpenSsh, reason});
    }

    /// The user's ssh may have accepted a key that Howdah would not. A connection without a login method checks it.
    Result<> checkKeyOfBorrowed()
    {
        std::unique_lock lock(shared_.mutex);
        const bool wasChecked = config_.knownHostsFile.isEmpty() && config_.revokedKeys.isEmpty()
                                && !config_.acceptsNewKeys && !config_.changedKeywords.contains(u"revokedhostkeys");
        const QString key = config_.endpoint.text() + config_.knownHostsFile;
        if (wasChecked || shared_.checkedKeys.contains(key))
            return {};
        lock.unlock();
        config_.settings.insert(QStringLiteral("preferredauthentications"), QStringLiteral("none"));
        const Result<Connection> probe = attemptWithOpenSsh();
        if (!probe && probe.error().kind != ErrorKind::Auth)
            return fail(probe.error());
        lock.lock();
        shared_.checkedKeys.insert(key);
        return {};
    }

    Result<Connection> withOpenSsh(const QString &reason)
    {
        announce(true, reason);
        Result<Connection> connection = repeated(&Login::attemptWithOpenSsh);
        // ssh offers the agent's keys before the project's.
        if (!connection && connection.error().code == u"ssh-too-many-keys" && !address_.keyFile.isEmpty()) {
            config_.settings.insert(QStringLiteral("identitiesonly"), QStringLiteral("yes"));
            connection = repeated(&Login::attemptWithOpenSsh);
        }
        return connection;
    }

    Result<Connection> repeated(Result<Connection> (Login::*attempt)())
    {
        const Endpoint &endpoint = config_.endpoint;
        for (int round = 1;; ++round) {
            {
                ConnectLimiter::Slot slot(shared_.limiter, endpoint.knownName());
                if (!slot.enter(stop_))
                    return stopped(endpoint);
                wasDropped_ = false;
                Result<Connection> connection = (this->*attempt)();
                if (connection || !wasDropped_ || round == attempts)
                    return connection;
            }
            // Many at once were dropped together; they must not come back together.
            const std::chrono::milliseconds jitter(QRandomGenerator::global()->bounded(100, 200 + 200 * round));
            Patience(stop_, jitter).pause(jitter);
            if (stop_.stop_requested())
                return stopped(endpoint);
        }
    }

    Result<Connection> attemptWithOpenSsh()
    {
        const Result<QByteArrayList> forwarder = shared_.jumpHosts.forwarderTo(config_, address_, stop_);
        if (!forwarder)
            return fail(forwarder.error());
        const auto opened = std::chrono::steady_clock::now();
        Result<std::unique_ptr<ControlMaster>> master =
            ControlMaster::open(address_, config_, *forwarder, ControlMaster::Purpose::Host, context(), stop_);
        if (master)
            return Connection{nullptr, std::move(*master)};
        // Any other first line is the cause, such as a proxy's error. In between the two times, a prompt may have been answered.
        static const QRegularExpression closed(
            QStringLiteral(R"(\A(kex_exchange_identification|Connection (closed|reset) by))"));
        const auto elapsed = std::chrono::steady_clock::now() - opened;
        wasDropped_ = master.error().kind == ErrorKind::Connect && master.error().evidence.contains(closed)
                      && (elapsed < std::chrono::seconds(2) || elapsed > longThought);
        return fail(master.error());
    }

    Result<Connection> attemptWithLibssh()
    {
        const Patience patience(stop_, config_.connectLimit);
        Result<Way> way = findWay(config_, address_, shared_, patience);
        if (!way)
            return fail(way.error());
        Result<std::unique_ptr<Session>> session = Session::open(way->fd, config_, shared_.options, patience);
        if (!session)
            return fail(failedHandshake(session.error(), way->proxy.get()));
        const auto opened = std::chrono::steady_clock::now();
        if (const Result<> known = checkHostKey(**session, config_, *shared_.interaction, shared_.hostKeyLocks, stop_);
            !known)
            return fail(known.error());
        Patience login(stop_, config_.connectLimit);
        Authentication authentication(**session, config_, *shared_.interaction, shared_.answers, login);
        const Result<> loggedIn = authentication.run();
        if (loggedIn)
            return Connection{std::move(way->proxy), std::move(*session)};
        // sshd hangs up on somebody who thinks for long (LoginGraceTime); what was answered is known the next time.
        wasDropped_ = !(*session)->alive() && std::chrono::steady_clock::now() - opened > longThought;
        if (loggedIn.error().kind == ErrorKind::Auth && authentication.leavesOtherMethods())
            fallback_ = RemoteText::tr("libssh has no login method that the host accepts");
        return fail(loggedIn.error());
    }

    Error failedHandshake(Error error, ChildProcess *proxy)
    {
        if (proxy != nullptr) {
            proxy->killAll();
            error.evidence = proxy->said().isEmpty() ? error.evidence : proxy->said();
            error.hint = RemoteText::tr(
                "Run the ProxyCommand in a terminal. If it needs more time, set ConnectTimeout in ~/.ssh/config.");
        }
        if (std::exchange(error.code, {}) == Session::handshakeCode)
            fallback_ = RemoteText::tr("libssh shares no algorithm with the host");
        else
            wasDropped_ = error.kind == ErrorKind::Connect && (proxy == nullptr || proxy->said().isEmpty());
        return error;
    }

    const HostAddress &address_;
    HostConfig config_;
    SharedState &shared_;
    const std::stop_token &stop_;
    bool wasDropped_ = false; ///< the connection ended before it was set up, so another attempt may help
    QString fallback_;        ///< why OpenSSH may succeed where libssh has failed
};

} // namespace

Result<Connection> connectTo(const HostAddress &address, SharedState &shared, const std::stop_token &stop)
{
    Result<HostConfig> config = readHostConfig(address, shared.options, Patience(stop, shared.options.connectLimit));
    if (!config)
        return fail(config.error());
    return Login(address, std::move(*config), shared, stop).run();
}

} // namespace howdah::ssh
