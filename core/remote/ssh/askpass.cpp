#include "core/remote/ssh/askpass.h"

#include "core/base/home_path.h"
#include "core/remote/remote_text.h"

#include <QRegularExpression>
#include <QStandardPaths>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

namespace howdah::ssh {

namespace {

// "none" is a notice, such as a request to touch a security key.
constexpr auto askpassScript = R"(#!/bin/sh
[ "$SSH_ASKPASS_PROMPT" != none ] || exit 0
[ "$PPID" = "$HOWDAH_MASTER" ] && asker=master || asker=$PPID
printf '%s %s\0' "$asker" "$1" >"${0%/*}/question" && IFS= read -r answer <"${0%/*}/answer" && printf '%s\n' "$answer"
)";

int openFifo(const QString &path)
{
    const QByteArray name = QFile::encodeName(path);
    return mkfifo(name.constData(), 0600) == 0 ? open(name.constData(), O_RDWR | O_NONBLOCK | O_CLOEXEC) : -1;
}

} // namespace

Askpass::Askpass(const HostConfig &config, InteractionHandler &interaction, SharedAnswers &answers, bool sharesPassword)
    : endpoint_(config.endpoint),
      interaction_(interaction),
      answers_(answers),
      sharesPassword_(sharesPassword),
      acceptsNewKeys_(config.acceptsNewKeys)
{
    constexpr qsizetype longestParent = 64; // the path of a socket in it is limited
    for (const QString &parent :
         {QDir::tempPath(), qEnvironmentVariable("XDG_RUNTIME_DIR", QDir::tempPath()),
          QStandardPaths::writableLocation(QStandardPaths::GenericCacheLocation), QStringLiteral("/tmp")}) {
        if (QFile::encodeName(parent).size() > longestParent)
            continue;
        directory_.emplace(parent + QStringLiteral("/howdah-XXXXXX"));
        if (directory_->isValid() && install("askpass", askpassScript))
            break;
    }
    questions_.reset(openFifo(path("question")));
    replies_.reset(openFifo(path("answer")));
}

bool Askpass::install(const char *name, const QByteArray &content) const
{
    QFile file(path(name));
    return file.open(QIODevice::WriteOnly) && file.write(content) == content.size()
           && file.setPermissions(QFile::ReadOwner | QFile::ExeOwner) && file.flush()
           && access(QFile::encodeName(file.fileName()).constData(), X_OK) == 0;
}

QString Askpass::path(const char *name) const
{
    return directory_->filePath(QLatin1String(name));
}

QByteArrayList Askpass::wrapped(const QByteArrayList &command) const
{
    return QByteArrayList{"env", "SSH_ASKPASS_REQUIRE=force", "SSH_ASKPASS=" + QFile::encodeName(path("askpass"))}
           + command;
}

void Askpass::serve(ChildProcess &program, Patience &patience)
{
    QByteArray chunk(4096, Qt::Uninitialized);
    received_ += chunk.first(std::max<qsizetype>(0, read(questions_.get(), chunk.data(), chunk.size())));
    if (!received_.endsWith('\0'))
        return;
    const QString message = QString::fromLocal8Bit(std::exchange(received_, {}).chopped(1));
    const QString prompt = message.section(u' ', 1).trimmed();
    asker_ = message.section(u' ', 0, 0);
    const auto before = std::chrono::steady_clock::now();
    const std::optional<Secret> answer = prompt.startsWith(QLatin1String("The authenticity of host"))
                                             ? confirmHostKey(prompt, program.said(), patience.token())
                                             : askSecret(prompt, patience.token());
    patience.extend(std::chrono::ceil<std::chrono::milliseconds>(std::chrono::steady_clock::now() - before));
    const QByteArray line = answer ? answer->reveal().split('\n').first() + '\n' : QByteArray();
    if (!answer || write(replies_.get(), line.constData(), line.size()) != line.size())
        program.killAll();
}

std::optional<Secret> Askpass::confirmHostKey(const QString &prompt, const QString &errorOutput,
                                              const std::stop_token &stop)
{
    static const QRegularExpression invalid(QStringLiteral("Certificate invalid: (.*\\S)"));
    if (const QRegularExpressionMatch reason = invalid.match(errorOutput); reason.hasMatch()) {
        declined_ = Error{
            ErrorKind::KeyChanged,
            RemoteText::tr("The host certificate of %1 is not valid: %2.")
                .arg(endpoint_.addressText(), reason.captured(1)),
            RemoteText::tr("Have your SSH CA sign the host's key again, with the principal %1.").arg(endpoint_.address),
            {},
            ErrorCode::sshCertificate};
        return std::nullopt;
    }
    static const QRegularExpression parts(
        QStringLiteral(R"(\AThe authenticity of host '([^ ']+).*\n(\S+) key fingerprint is:? (SHA256:[\w+/]+))"),
        QRegularExpression::DotMatchesEverythingOption);
    const QRegularExpressionMatch match = parts.match(prompt);
    const QString type =
        match.captured(2) == u"ECDSA" ? QStringLiteral("ecdsa") : QStringLiteral("ssh-") + match.captured(2).toLower();
    const bool isHost = asker_ == u"master";
    if (match.hasMatch()
        && ((isHost && acceptsNewKeys_)
            || interaction_.acceptHostKey({endpoint_.name, match.captured(1), type, match.captured(3)}, stop)))
        return Secret(QByteArray("yes"));
    declined_ = Error{ErrorKind::HostKey,
                      RemoteText::tr("The host key of %1 is unknown and was not accepted: %2 %3.")
                          .arg(isHost ? endpoint_.addressText() : match.captured(1), type, match.captured(3)),
                      RemoteText::tr("Compare the fingerprint with the output of `ssh-keygen -lf "
                                     "/etc/ssh/ssh_host_ed25519_key.pub` on the host's console, then accept the key."),
                      {}};
    return std::nullopt;
}

// ssh puts "(user@host) " before a prompt that the server has written, so a server cannot ask for a stored passphrase.
std::optional<Secret> Askpass::askSecret(const QString &prompt, const std::stop_token &stop)
{
    static const QRegularExpression passphrase(QStringLiteral(R"(\AEnter passphrase for key '(.*)':\z)"));
    static const QRegularExpression password(QStringLiteral(R"(\A[^ (]+'s password:\z)"));
    static const QRegularExpression decoration(QStringLiteral(R"(\A\(\S+\) |:\z)"));
    const QString keyFile = passphrase.match(prompt).captured(1);
    QString what = QString(prompt).remove(decoration);
    QString key;
    if (!keyFile.isEmpty()) {
        key = what = RemoteText::tr("passphrase for %1").arg(withTilde(keyFile));
    } else if (sharesPassword_ && asker_ == u"master" && password.match(prompt).hasMatch()) {
        key = RemoteText::tr("password for %1").arg(endpoint_.text());
    }
    if (shared_.contains(key) && asked_.contains(asker_ + prompt)) // ssh asks again after a wrong answer
        answers_.forget(key, shared_.take(key));
    asked_.insert(asker_ + prompt);
    const auto ask = [&] { return interaction_.askSecret({endpoint_.name, what}, stop); };
    std::optional<Secret> answer = key.isEmpty() ? ask() : answers_.get(key, stop, ask);
    if (answer && !key.isEmpty())
        shared_.insert(key, *answer);
    if (answer || !keyFile.isEmpty()) { // an empty passphrase only skips that key
        if (!answered_.contains(what))
            answered_ << what;
        return answer.value_or(Secret());
    }
    declined_ = Error{ErrorKind::Auth,
                      RemoteText::tr("%1 asked for \"%2\", but nothing was entered.").arg(endpoint_.text(), what),
                      RemoteText::tr("Try again and answer the prompt."),
                      {},
                      ErrorCode::loginRefused};
    return std::nullopt;
}

std::optional<Error> Askpass::failure(const QString &errorOutput)
{
    static const QRegularExpression refused(QStringLiteral("Permission denied|Too many authentication failures"));
    if (declined_ || answered_.isEmpty() || !errorOutput.contains(refused))
        return declined_;
    for (auto it = shared_.cbegin(); it != shared_.cend(); ++it)
        answers_.forget(it.key(), it.value());
    return Error{ErrorKind::Auth,
                 RemoteText::tr("%1 refused the login after the answer to \"%2\".")
                     .arg(endpoint_.text(), answered_.join(QStringLiteral("\", \""))),
                 RemoteText::tr("Check the password or code, then try again. A one-time code is valid only once."),
                 errorOutput, ErrorCode::loginRefused};
}

} // namespace howdah::ssh
