#include "core/remote/ssh/jump_host.h"

#include "core/remote/remote_text.h"
#include "core/remote/ssh/refused_logins.h"

namespace howdah::ssh {

namespace {

constexpr std::size_t mostHops = 8;

/// "[user@]host[:port]" or ssh:// as in -J
struct HopName {
    QString user;
    QString host;
    int port = 0;
};

HopName parsed(QString text)
{
    HopName name;
    if (text.startsWith(QLatin1String("ssh://")))
        text = text.mid(6);
    const qsizetype at = text.lastIndexOf(QLatin1Char('@'));
    name.user = text.left(std::max<qsizetype>(at, 0));
    text = text.mid(at + 1);
    const qsizetype colon = text.lastIndexOf(QLatin1Char(':'));
    const bool isBracketed = text.startsWith(QLatin1Char('['));
    if (colon > 0 && (isBracketed ? text[colon - 1] == QLatin1Char(']') : text.count(QLatin1Char(':')) == 1)) {
        name.port = text.mid(colon + 1).toInt();
        text = text.left(colon);
    }
    name.host = text.startsWith(QLatin1Char('[')) ? text.mid(1, text.size() - 2) : text;
    return name;
}

/// The last of the comma-separated jump hosts.
HostAddress lastHop(const QString &jumpHosts, HostAddress address)
{
    const HopName name = parsed(jumpHosts.section(u',', -1));
    address.name = RemoteText::tr("jump host %1").arg(name.host);
    address.address = name.host;
    address.user = name.user;
    address.port = name.port;
    address.jumpHost = jumpHosts.section(u',', 0, -2);
    address.compress = false;
    return address;
}

QByteArrayList forwarding(const QByteArrayList &client, const Endpoint &to)
{
    if (client.isEmpty())
        return {};
    return client + QByteArrayList{"-W", QStringLiteral("[%1]:%2").arg(to.address).arg(to.port).toUtf8(), "host"};
}

} // namespace

Result<QByteArrayList> JumpHosts::forwarderTo(const HostConfig &config, const HostAddress &address,
                                              const std::stop_token &stop)
{
    Result<QByteArrayList> client = reach(config.jumpHost, address, stop);
    if (client)
        return forwarding(*client, config.endpoint);
    if (stop.stop_requested())
        return stopped(config.endpoint);
    if (client.error().kind != ErrorKind::Connect && client.error().kind != ErrorKind::Timeout)
        return client;
    return fail(ErrorKind::Connect,
                RemoteText::tr("%1 is unreachable: could not connect through jump host %2.")
                    .arg(config.endpoint.text(), config.jumpHost),
                RemoteText::tr("Try `ssh -J %1 %2@%3 -p %4` in a terminal.")
                    .arg(config.jumpHost, config.endpoint.user, config.endpoint.address)
                    .arg(config.endpoint.port),
                client.error().evidence.isEmpty() ? client.error().what : client.error().evidence);
}

Result<QByteArrayList> JumpHosts::reach(const QString &jumpHosts, const HostAddress &address,
                                        const std::stop_token &stop)
{
    std::vector<std::pair<HostAddress, HostConfig>> chain; // the last hop first
    QByteArrayList client;
    for (QString rest = jumpHosts; !rest.isEmpty() && client.isEmpty();) {
        if (chain.size() == mostHops)
            return fail(ErrorKind::Usage, RemoteText::tr("The jump hosts of %1 form a loop.").arg(address.name),
                        RemoteText::tr("Set `ProxyJump none` for the first jump host in ~/.ssh/config."));
        const HostAddress hop = lastHop(rest, address);
        const Result<HostConfig> config =
            readHostConfig(hop, context_.options, Patience(stop, context_.options.connectLimit));
        if (!config)
            return fail(config.error());
        client = usersOwnClient(*config, context_.options, stop);
        if (client.isEmpty())
            chain.emplace_back(hop, *config);
        rest = config->jumpHost;
    }
    for (; !chain.empty(); chain.pop_back()) {
        const auto &[hop, config] = chain.back();
        Result<QByteArrayList> next = connectHop(hop, config, forwarding(client, config.endpoint), stop);
        if (!next)
            return next;
        client = *next;
    }
    return client;
}

Result<QByteArrayList> JumpHosts::connectHop(const HostAddress &address, const HostConfig &config,
                                             const QByteArrayList &forwarder, const std::stop_token &stop)
{
    std::unique_lock lock(mutex_);
    Hop &hop = hops_[QStringList{config.endpoint.text(), config.jumpHost, address.keyFile, address.knownHostsFile}.join(
        u'\n')];
    const bool sharesAttempt = hop.isConnecting;
    if (!changed_.wait(lock, stop, [&] { return !hop.isConnecting; }))
        return stopped(config.endpoint);
    if (hop.master && hop.master->responds())
        return hop.master->client();
    if (hop.failure && (sharesAttempt || (address.isAutomatic && needsPerson(*hop.failure))))
        return fail(*hop.failure);
    hop.isConnecting = true;
    lock.unlock();
    Result<std::unique_ptr<ControlMaster>> master =
        ControlMaster::open(address, config, forwarder, ControlMaster::Purpose::JumpHost, context_, stop);
    lock.lock();
    hop.isConnecting = false;
    hop.failure = master || stop.stop_requested() ? std::nullopt : std::optional(master.error());
    changed_.notify_all();
    if (!master)
        return fail(master.error());
    hop.master = std::move(*master);
    return hop.master->client();
}

} // namespace howdah::ssh
