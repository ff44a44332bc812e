#include "core/remote/ssh/endpoint.h"

#include "core/remote/remote_text.h"

namespace howdah::ssh {

QString Endpoint::text() const
{
    return QStringLiteral("%1 (%2@%3, port %4)").arg(name, user, address).arg(port);
}

QString Endpoint::addressText() const
{
    return QStringLiteral("%1 (%2, port %3)").arg(name, address).arg(port);
}

QString Endpoint::knownName() const
{
    return port == 22 ? address : QStringLiteral("[%1]:%2").arg(address).arg(port);
}

tl::unexpected<Error> stopped(const Endpoint &endpoint)
{
    return fail(ErrorKind::Cancelled, RemoteText::tr("Stopped on %1.").arg(endpoint.name));
}

tl::unexpected<Error> outOfDescriptors(const Endpoint &endpoint)
{
    return fail(ErrorKind::Connect,
                RemoteText::tr("Could not connect to %1: out of file descriptors.").arg(endpoint.text()));
}

tl::unexpected<Error> noAnswer(const Endpoint &endpoint, std::chrono::milliseconds limit)
{
    return fail(ErrorKind::Timeout,
                RemoteText::tr("%1 did not respond within %2 s.")
                    .arg(endpoint.text())
                    .arg(static_cast<double>(limit.count()) / 1000),
                RemoteText::tr("Check that the host is up and that no firewall blocks port %1.").arg(endpoint.port));
}

tl::unexpected<Error> connectionLost(const Endpoint &endpoint, const QString &during)
{
    return fail(ErrorKind::Connect,
                RemoteText::tr("The connection to %1 was lost while running `%2`.").arg(endpoint.text(), during),
                RemoteText::tr("The command may still be running on the host. Check that the host is up (`ping %1`), "
                               "then try again. Completed steps are kept.")
                    .arg(endpoint.address));
}

tl::unexpected<Error> notConnected(const Endpoint &endpoint, const QString &before)
{
    return fail(ErrorKind::Connect,
                RemoteText::tr("The connection to %1 was lost before `%2` was started.").arg(endpoint.text(), before),
                RemoteText::tr("Check that the host is up (`ping %1`), then try again. Completed steps are kept.")
                    .arg(endpoint.address));
}

tl::unexpected<Error> closedEarly(const Endpoint &endpoint, const QString &reason)
{
    return fail(
        ErrorKind::Connect,
        RemoteText::tr("%1 closed the connection before the SSH handshake completed.").arg(endpoint.text()),
        RemoteText::tr("Either a service other than sshd listens on port %1, or sshd is rejecting new connections "
                       "(MaxStartups, PerSourcePenalties, fail2ban). Check `journalctl -u ssh` on the host.")
            .arg(endpoint.port),
        reason);
}

tl::unexpected<Error> tooManyKeys(const Endpoint &endpoint, const QString &evidence)
{
    return fail(Error{
        ErrorKind::Auth,
        RemoteText::tr("%1 refused the login, because too many keys were offered (MaxAuthTries).").arg(endpoint.text()),
        RemoteText::tr("Set the correct key in the project, or set IdentityFile and `IdentitiesOnly yes` "
                       "for the host in ~/.ssh/config."),
        evidence, QStringLiteral("ssh-too-many-keys")});
}

} // namespace howdah::ssh
