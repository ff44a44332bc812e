#include "core/remote/ssh/user_certificates.h"

#include "core/base/home_path.h"
#include "core/base/moment.h"
#include "core/remote/remote_text.h"
#include "core/remote/ssh/child_process.h"

#include <QRegularExpression>

namespace howdah::ssh {

std::optional<Error> invalidUserCertificate(const HostConfig &config, const std::stop_token &stop)
{
    QByteArrayList arguments{"env", "TZ=UTC", "SSH_AUTH_SOCK=" + QFile::encodeName(config.agentSocket)};
    arguments << "/bin/sh"
              << "-c"
              << R"({ cat -- "$@" </dev/null; ssh-add -L; } | grep -e -cert-v | ssh-keygen -L -f -)"
              << "sh";
    for (const QString &file : config.settings.value(QStringLiteral("certificatefile")).split(u'\n'))
        arguments << QFile::encodeName(expandHome(file));
    for (const QString &file : config.identityFiles)
        arguments << QFile::encodeName(file + QStringLiteral("-cert.pub"));
    ChildProcess program;
    const QByteArray listing =
        program.capture(arguments, Patience(stop, std::chrono::seconds(5))).value_or(QByteArray());

    static const QRegularExpression certificate(QStringLiteral(
        R"re(Key ID: "(.*)"\n.*\n\s*Valid: (?:forever|(?:from|after) (\S+))? ?(?:(?:to|before) (\S+))?)re"));
    const QDateTime now = QDateTime::currentDateTimeUtc();
    QString cause;
    for (const QRegularExpressionMatch &match : certificate.globalMatch(QString::fromUtf8(listing))) {
        const QDateTime from = QDateTime::fromString(match.captured(2) + u'Z', Qt::ISODate);
        const QDateTime until = QDateTime::fromString(match.captured(3) + u'Z', Qt::ISODate);
        if (until.isValid() && until <= now)
            cause = RemoteText::tr("%1 refused the login: your SSH certificate \"%2\" expired at %3.")
                        .arg(config.endpoint.text(), match.captured(1), momentText(until));
        else if (from.isValid() && from > now)
            cause = RemoteText::tr("%1 refused the login: your SSH certificate \"%2\" is not valid before %3.")
                        .arg(config.endpoint.text(), match.captured(1), momentText(from));
        else
            return std::nullopt;
    }
    if (cause.isEmpty())
        return std::nullopt;
    return Error{ErrorKind::Auth,
                 cause,
                 RemoteText::tr("Get a new certificate from your SSH CA, then try again."),
                 {},
                 ErrorCode::sshCertificate};
}

} // namespace howdah::ssh
