#include "core/remote/ssh/openssh_failure.h"

#include "core/base/home_path.h"
#include "core/remote/remote_text.h"
#include "core/remote/ssh/handles.h"
#include "core/remote/ssh/user_certificates.h"

#include <QRegularExpression>

namespace howdah::ssh {

namespace {

Error refusedLogin(const HostConfig &config, const QString &output, bool canAsk, const std::stop_token &stop)
{
    const Endpoint &endpoint = config.endpoint;
    static const QRegularExpression open(QStringLiteral("Permissions \\d+ for '(.*)' are too open"));
    if (const QString key = open.match(output).captured(1); !key.isEmpty())
        return {ErrorKind::Auth,
                RemoteText::tr("Could not log in to %1: ssh ignores the key %2, because other users can read it.")
                    .arg(endpoint.text(), key),
                RemoteText::tr("Copy the key with `install -m 600 %1 ~/.ssh/`, and use the copy. On a Windows drive, "
                               "chmod has no effect.")
                    .arg(shellQuoted(key)),
                {}};
    if (std::optional<Error> certificate = invalidUserCertificate(config, stop))
        return *certificate;
    if (output.contains(QLatin1String("Too many authentication failures")))
        return tooManyKeys(endpoint, output).value();
    for (const QString &path : config.identityFiles) {
        if (!canAsk && readKeyFile(path).isLocked)
            return {ErrorKind::Auth,
                    RemoteText::tr("Could not log in to %1: the key %2 needs a passphrase, but prompts are disabled.")
                        .arg(endpoint.text(), withTilde(path)),
                    RemoteText::tr("Allow prompts, or load the key with ssh-add."), output};
    }
    static const QRegularExpression onlyPrompts(QStringLiteral(R"(\((,?(keyboard-interactive|password))+\))"));
    const bool needsAnswer = !canAsk && output.contains(onlyPrompts);
    return {ErrorKind::Auth,
            (needsAnswer ? RemoteText::tr("%1 requires a password or a one-time code, but prompts are disabled.")
                         : RemoteText::tr("%1 refused the login."))
                .arg(endpoint.text()),
            needsAnswer ? RemoteText::tr("Allow prompts. For a jump host, you can instead log in with ssh first, with "
                                         "ControlMaster and ControlPersist in ~/.ssh/config.")
                        : RemoteText::tr("Check that `ssh -l %1 -p %2 %3` works in a terminal.")
                              .arg(endpoint.user, QString::number(endpoint.port), config.alias),
            output};
}

Error masterFailure(const HostConfig &config, const QString &output, bool canAsk, const std::stop_token &stop)
{
    const auto says = [&](const char *text) { return output.contains(QLatin1String(text)); };
    if (says("Error checking host key"))
        return {ErrorKind::KeyChanged,
                RemoteText::tr("Could not verify the host key of %1 against %2.")
                    .arg(config.endpoint.addressText(), config.settings.value(QStringLiteral("revokedhostkeys"))),
                RemoteText::tr("Check that your account can read the file."), output};
    if (says("Host key verification failed"))
        return {ErrorKind::KeyChanged,
                RemoteText::tr("The host key of %1 has changed or is revoked.").arg(config.endpoint.addressText()),
                RemoteText::tr("Either the host was reinstalled, or this is a man-in-the-middle attack. Compare the "
                               "fingerprint on the host's console before you remove the old key."),
                output};
    if (says(": Permission denied (") || says("Too many authentication failures"))
        return refusedLogin(config, output, canAsk, stop);
    if (says("Connection timed out") && config.proxyCommand.isEmpty()) {
        Error silent = noAnswer(config.endpoint, config.connectLimit).value();
        silent.evidence = output;
        return silent;
    }
    if (!config.jumpHost.isEmpty() && says("forwarding request failed"))
        return {ErrorKind::Connect,
                RemoteText::tr("%1 is unreachable through %2.")
                    .arg(config.endpoint.text(), RemoteText::tr("jump host %1").arg(config.jumpHost)),
                RemoteText::tr("Check that the host is up and that port %1 is reachable from the jump host.")
                    .arg(config.endpoint.port),
                output};
    return {ErrorKind::Connect, RemoteText::tr("Could not connect to %1.").arg(config.endpoint.text()),
            RemoteText::tr("Check that `ssh -l %1 -p %2 %3` works in a terminal.")
                .arg(config.endpoint.user, QString::number(config.endpoint.port), config.alias),
            output};
}

} // namespace

Error failedLogin(const HostConfig &config, const QString &output, bool canAsk, const std::stop_token &stop)
{
    Error error = masterFailure(config, output, canAsk, stop);
    // If the ProxyCommand has exited, the error is about its host.
    static const QRegularExpression exited(QStringLiteral("kex_exchange_identification|Connection closed by UNKNOWN"));
    if (!config.proxyCommand.isEmpty() && error.evidence.contains(exited))
        error.what = RemoteText::tr("%1 is unreachable through %2.")
                         .arg(config.endpoint.text(), QStringLiteral("ProxyCommand `%1`").arg(config.proxyCommand));
    return error;
}

Error unfinishedLogin(const HostConfig &config, const Patience &patience, const QString &output)
{
    Error error = noAnswer(config.endpoint, patience.limit()).value();
    error.evidence = output;
    error.hint = config.proxyCommand.isEmpty()
                     ? RemoteText::tr("Check whether your SSH agent or security key is waiting for a confirmation.")
                     : RemoteText::tr("Run the ProxyCommand in a terminal. If it needs more time, set ConnectTimeout "
                                      "in ~/.ssh/config.");
    return error;
}

} // namespace howdah::ssh
